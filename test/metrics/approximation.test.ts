import { describe, expect, it } from "vitest";
import { solve, stack } from "../../src/index.js";
import { migrateResult } from "../../src/jobs/migration/migrateResult.js";

const server = (mttr: unknown) => ({
  architecture: "single",
  node: { failures: { hardware: { mtbf: "1y", mttr } } },
  detection: { exponential: "5s" },
  failover: { exponential: "10s" },
});
const EXACT = server({ exponential: "4h" });
const FIXED = server({ deterministic: "4h" });

describe("the approximation of a Markov chain", () => {
  it("is absent if all times are exponential", () => {
    expect(solve(EXACT)).not.toHaveProperty("approximation");
  });

  it("counts the replaced distributions, and says whether only their means are kept", () => {
    expect(solve(FIXED).approximation).toEqual({ distributions: 1, areExponential: true });
    const phased = solve(FIXED, {}, { exact: { phases: { repair: 4 } } });
    expect(phased.approximation).toEqual({ distributions: 1, areExponential: false });
  });

  it("adds up over the services of a stack", () => {
    const services = { a: EXACT, b: FIXED, c: { ...FIXED, dependsOn: ["a", "b"] } };
    expect(stack({ stack: { services } }, {}, { method: "exact" }).approximation).toEqual({
      distributions: 2,
      areExponential: true,
    });
  });

  it("is restored in a result that was stored without it", () => {
    const { approximation, ...stored } = solve(FIXED);
    expect(migrateResult("result", stored).approximation).toEqual(approximation);
  });
});
