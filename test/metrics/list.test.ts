import { afterEach, describe, expect, it, vi } from "vitest";
import { type Estimate, simulate, stack } from "../../src/index.js";
import { spread } from "../../src/kernel/statistics/schemas.js";
import type { Shown } from "../../src/metrics/figure.js";
import { FIGURES } from "../../src/metrics/list.js";
import type { Reader } from "../../src/metrics/reader.js";

const keysThat = (are: (figure: Shown) => unknown) =>
  Object.entries<Shown>(FIGURES)
    .filter(([, figure]) => are(figure))
    .map(([key]) => key);

describe("no metric is silently left out of tables", () => {
  it("a metric has a label exactly if it has a unit", () => {
    expect(keysThat(({ words, unit, form }) => form !== spread && Boolean(words) !== Boolean(unit))).toEqual([]);
  });
  it("a compared metric has a label and is per service (isPerService), like the others in a comparison", () => {
    expect(keysThat(({ compared, words, ofOne }) => compared && !(words && ofOne))).toEqual([]);
  });
});

describe("a new metric", () => {
  /** It replaces a metric that both clusters and stacks have. */
  const foundBy = (find: (by: Reader) => Estimate) =>
    vi.spyOn(FIGURES.longestInTenYears, "find").mockImplementation(find);
  afterEach(() => vi.restoreAllMocks());

  /** Down for 10 h out of 1010. */
  const server = {
    architecture: "single",
    node: { failures: { hardware: { life: { exponential: "1000h" }, repair: { exponential: "10h" } } } },
    detection: "immediate",
    takeover: "immediate",
  };

  it("is measured for a stack that is composed of solved services", () => {
    foundBy((by) => by.share("serviceDown", "degraded"));
    const services = { web: { ...server, dependsOn: ["database"] }, database: server };
    const { longestInTenYears } = stack({ stack: { services } }, {}, { method: "exact" });
    expect(longestInTenYears?.mean).toBeCloseTo(1 - (1000 / 1010) ** 2, 12);
  });

  it.each(["exact", "crude", "accelerated"] as const)(
    "finds no time for a reward that the model does not have: %s",
    (method) => {
      foundBy((by) => by.secondsOf("twoWriters"));
      const rarelyDown = { ...server, architecture: "active-active", nodes: 3, service: { need: 1 } };
      const result = simulate(rarelyDown, {}, { method, maxEvents: 50_000, mttfEvents: 1_000 });
      expect([result.method, result.longestInTenYears?.mean]).toEqual([method, method === "exact" ? 0 : null]);
    },
  );
});
