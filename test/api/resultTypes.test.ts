// @module-tag deep
import { expect, it } from "vitest";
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

it("judges a compliance as a share of incidents, unless it is stated for years", () => {
  // Every failure misses the objective. A year has none with probability exp(-1/mtbf): 99% for 100 years, 90.5% for 10.
  const judge = (mtbf: string, compliance: string) => {
    const server = `architecture: single\nnode: {failures: {hardware: {mtbf: ${mtbf}, mttr: 8h}}}\nhorizon: 100y`;
    const scenario = `${server}\nobjectives: {rto: 1h, compliance: ${compliance}}`;
    return simulate(scenario, {}, { method: "crude", replications: 100 }).rto!.verdict;
  };
  expect(judge("100y", "95%")).toBe("missed");
  expect(judge("100y", "{years: 95%}")).toBe("met");
  expect(judge("10y", "{years: 95%}")).toBe("missed");
});
