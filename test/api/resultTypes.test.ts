// @module-tag deep
import { describe, expect, it } from "vitest";
import { plan, simulate } from "../../src/index.js";

it("a plan repeats the number 1 as a number", () => {
  const needs = "needs: {constraints: {architectures: [single], repairContracts: [four-hour]}}";
  const { asked } = plan(
    `${needs}\ncoverage: 1.0\nexpect: [{figure: nodes, value: 1}, {figure: nodes, between: [1, 2]}]`,
  );
  expect(asked).toMatchObject({ coverage: 1, expect: [{ value: 1 }, { between: [1, 2] }] });
});

it.each([undefined, 365 * 86_400])(
  "an outage that every replication has is estimated as certain (length %s)",
  (length) => {
    const server = "architecture: single\nnode: {failures: {hardware: {life: 10d, repair: 1h}}}\nhorizon: 2y";
    const { unreliability } = simulate(server, {}, { method: "crude", replications: 20, length }).mission!;
    // Two years without a failure have a probability of exp(-73). The lower bound is Clopper-Pearson's for 20 of 20.
    expect(unreliability).toMatchObject({ mean: 1, low: expect.closeTo(0.025 ** (1 / 20), 6), high: 1 });
  },
);

describe("compliance as a share of incidents, which 0.1.0 read as a share of years", () => {
  // Every failure misses the objective. A year has none with probability exp(-1/life): 99% for 100 years, 90.5% for 10.
  const judge = (life: string, objectives: string) => {
    const server = `architecture: single\nnode: {failures: {hardware: {life: ${life}, repair: 8h}}}\nhorizon: 100y`;
    const { rto, warnings } = simulate(
      `${server}\nobjectives: {${objectives}}`,
      {},
      { method: "crude", replications: 100 },
    );
    return [rto!.verdict, warnings.find(({ code }) => code === "compliance-by-years")?.text];
  };

  it.each(["rto: 1h", "rto: {node: 1h}"])("suggests the per-year form if %s is met that way", (rto) => {
    expect(judge("100y", `${rto}, compliance: 95%`)).toEqual([
      "missed",
      expect.stringContaining("compliance: {years: 95%}"),
    ]);
    expect(judge("100y", `${rto}, compliance: {years: 95%}`)).toEqual(["met", undefined]);
  });

  it("does not warn if the per-year form is missed too, or if no compliance was given", () => {
    expect(judge("10y", "rto: 1h, compliance: 95%")).toEqual(["missed", undefined]);
    expect(judge("100y", "rto: 1h")).toEqual(["missed", undefined]);
  });
});
