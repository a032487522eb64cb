import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { cumulativeServiceHourSeconds } from "../../../src/study/workload/serviceHoursDowntime.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const HOUR = 3600;

const evaluate = (text: string, how: Partial<SolverRunOptions> = {}) =>
  evaluateLongRun(
    `architecture: single\ndetection: immediate\nfailover: immediate\ncoverage: 100%\nscope: cluster\n${text}`,
    {
      method: "crude",
      replications: 40,
      ...how,
    },
  );

describe("availability in service hours", () => {
  it("counts the service seconds of any span as an hour-by-hour count does", () => {
    const hour = fc.integer({ min: 0, max: 23 });
    const moment = fc.integer({ min: 0, max: 24 * 7 * 3 });
    fc.assert(
      fc.property(hour, hour, fc.integer({ min: 1, max: 7 }), moment, moment, (from, to, days, a, b) => {
        fc.pre(from !== to);
        const length = (to - from + 24) % 24;
        const isServed = (at: number) => {
          const began = at - ((at - from + 24 * 7) % 24);
          return (at - from + 24 * 7) % 24 < length && ((Math.floor(began / 24) % 7) + 7) % 7 < days;
        };
        const first = Math.min(a, b);
        const last = Math.max(a, b);
        let counted = 0;
        for (let at = first; at < last; at++) counted += isServed(at) ? 1 : 0;
        const hours = { hours: { from: from * HOUR, to: to * HOUR }, days };
        expect(
          (cumulativeServiceHourSeconds(hours, last * HOUR) - cumulativeServiceHourSeconds(hours, first * HOUR)) / HOUR,
        ).toBe(counted);
      }),
      { numRuns: 300 },
    );
  });

  it("equals the overall availability if failures and repairs are independent of the hour", () => {
    const { figures, unavailability, objectives } = evaluate(
      "node: {failures: {board: {mtbf: {exponential: 990h}, mttr: 10h}}}\nobjectives: {availability: 99.5%, hours: 08:00-20:00, days: 5}",
      { method: "exact" },
    );
    expect(unavailability.mean).toBeCloseTo(0.01, 9);
    expect(figures.availabilityInHours!.mean).toBeCloseTo(0.99, 9);
    expect(figures.downtimeInHours!.mean! / HOUR).toBeCloseTo((0.01 * 8766 * 60) / 168, 6);
    expect(objectives).toMatchObject([{ verdict: "missed", asked: "99.5% (08:00-20:00, 5 days a week)" }]);
  });

  it("loses just the working time of each repair if crews work the same hours", { tags: "deep" }, () => {
    const { figures, outagesPerYear, downtimePerYear } = evaluate(`horizon: 100y
node: {failures: {board: {mtbf: {exponential: 1000h}, mttr: 6h}}}
workingHours: {days: 5, hours: 8h, holidays: 0}
objectives: {availability: 99%, hours: 08:00-16:00, days: 5}`);
    expect(figures.downtimeInHours!.mean! / outagesPerYear.mean! / HOUR).toBeCloseTo(6, 1);
    // The overall downtime also includes nights and weekends.
    expect(downtimePerYear.mean! / outagesPerYear.mean! / HOUR).toBeGreaterThan(20);
  });

  it("is unknown without a simulation if crews have working hours", { tags: "deep" }, () => {
    const { figures, objectives } = evaluate(
      "workingHours: {}\nmttr: 6h\nobjectives: {availability: 99%, hours: 22:00-06:00}",
      { method: "exact" },
    );
    expect(figures.availabilityInHours!.mean).toBeNull();
    expect(objectives[0]!.verdict).toBe("inconclusive");
  });

  it.each(["20 o'clock", "25:00-26:00", "08:00-08:00"])("rejects %s", (hours) => {
    const found = listScenarioProblems(`architecture: single\nobjectives: {hours: "${hours}"}`);
    expect(found).toEqual([expect.stringMatching(/objectives\.hours.*08:00-20:00/)]);
  });
});
