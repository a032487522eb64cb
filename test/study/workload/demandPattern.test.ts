// @module-tag deep

import { describe, expect, it } from "vitest";
import type { Estimate, RunResult } from "../../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { traceOutage } from "../../../src/study/drill/traceTrialOrOutage.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

const HOUR = 3600;
const YEAR = 8766 * HOUR;

const evaluate = (text: string, how: Partial<SolverRunOptions> = {}) =>
  evaluateLongRun(text, { method: "crude", level: 0.999, ...how });

function expectCovers({ low, high }: Estimate, value: number, width = 0.3): void {
  expect(low).toBeLessThanOrEqual(value);
  expect(high).toBeGreaterThanOrEqual(value);
  expect((high - low) / value).toBeLessThan(width);
}

const BASE = "detection: immediate\nfailover: immediate\ncoverage: 100%\ncrews: unlimited";
const formatShares = (shares: readonly number[]) => `[${shares.map((share) => `${100 * share}%`).join(", ")}]`;

/**
 * Builds a load-sharing pool whose nodes are each down for `repair` hours after `life` hours, with the probability that
 * k nodes work.
 */
function pool(nodes: number, life: number, repair: number, service: string, more = "") {
  const q = repair / (life + repair);
  const choose = (k: number): number => (k === 0 ? 1 : (choose(k - 1) * (nodes - k + 1)) / k);
  return {
    text: `architecture: active-active\nnodes: ${nodes}\nservice: {${service}}\n${BASE}\n${more}
node: {failures: {hardware: {mtbf: {exponential: ${life}h}, mttr: {exponential: ${repair}h}}}}`,
    working: (k: number) => choose(k) * (1 - q) ** k * q ** (nodes - k),
    q,
  };
}

describe("a pair in which one node is enough except for an hour a day", () => {
  const hours = [...Array(23).fill(0.1), 1];
  const { text, q } = pool(
    2,
    1200,
    8,
    "demand: 160/s, capacityPerNode: 100/s, minimum: 90%",
    `pattern: {hours: ${formatShares(hours)}}`,
  );
  const one = 2 * q * (1 - q);
  const down = one / 24 + q * q;
  // It goes down when the busy hour starts with one node, when a node fails in that hour, and when the last node fails
  // outside it.
  const outages = one / (24 * HOUR) + ((1 - q) ** 2 * 2) / 24 / (1200 * HOUR) + (one * 23) / 24 / (1200 * HOUR);
  const mean = 3.3 / 24;
  const served = 1 - (one / 24 + q * q * mean) / mean;

  it("is down when both have failed, or one has in that hour, in the exact solution", () => {
    const solved = evaluate(text, { method: "exact" });
    expect(solved.unavailability.mean! / down).toBeCloseTo(1, 9);
    expect(solved.outagesPerYear.mean! / (outages * YEAR)).toBeCloseTo(1, 9);
    expect(solved.served.mean!).toBeCloseTo(served, 9);
    expect(solved.degraded.mean).toBe(0);
    expect(solved.downtimeByPhase.overload!.mean! / ((one / 24) * YEAR)).toBeCloseTo(1, 9);
    expect(solved.downtimeByPhase.capacityLost!.mean! / (q * q * YEAR)).toBeCloseTo(1, 9);
  });

  it.each(["crude", "accelerated"] as const)("has the same metrics in a simulation (%s)", (method) => {
    const simulated = evaluate(text, { method });
    expectCovers(simulated.unavailability, down);
    expectCovers(simulated.outagesPerYear, outages * YEAR);
    expectCovers({ ...simulated.served, low: 1 - simulated.served.high, high: 1 - simulated.served.low }, 1 - served);
  });

  it("recovers when the busy hour ends, long before the node is repaired", () => {
    const { outageDuration } = evaluate(text.replace("exponential: 8h", "exponential: 80h"));
    expect(outageDuration!.p50.mean! / HOUR).toBeCloseTo(1, 2);
  });
});

describe("a demand that changes by hour and month", () => {
  const hours = Array.from({ length: 24 }, (_, hour) => (hour < 7 ? 0.2 : hour < 18 ? 1 : 0.6));
  const months = Array.from({ length: 12 }, (_, month) => (month >= 10 ? 1 : month < 2 ? 0.5 : 0.7));
  const demands = hours.flatMap((hour) => months.map((month) => 390 * hour * month));
  const pattern = `pattern: {hours: ${formatShares(hours)}, months: ${formatShares(months)}}`;
  const mean = demands.reduce((a, b) => a + b) / demands.length;

  /** Sums over each hour of each month and each number of working nodes. */
  function byHand({ working }: ReturnType<typeof pool>, minimum: number, need = 1) {
    const sums = { down: 0, degraded: 0, missing: 0 };
    for (const demand of demands) {
      for (let nodes = 0; nodes <= 4; nodes++) {
        const chance = working(nodes) / demands.length;
        const isDown = nodes < need || nodes * 100 < minimum * demand;
        if (isDown) sums.down += chance;
        else if (nodes * 100 < demand) sums.degraded += chance;
        sums.missing += chance * (isDown ? demand : Math.max(0, demand - nodes * 100));
      }
    }
    return { ...sums, served: 1 - sums.missing / mean };
  }

  it.each([
    ["all of it must be served", 1, ""],
    ["half of it must", 0.5, ""],
    ["half of it must, and three nodes at any time", 0.5, ", need: 3"],
  ])("%s: matches an hour-by-hour sum", (_, minimum, need) => {
    const four = pool(4, 500, 20, `demand: 390/s, capacityPerNode: 100/s, minimum: ${100 * minimum}%${need}`, pattern);
    const { down, degraded, served } = byHand(four, minimum, need ? 3 : 1);
    const solved = evaluate(four.text, { method: "exact" });
    expect(solved.unavailability.mean! / down).toBeCloseTo(1, 9);
    expect(solved.degraded.mean!).toBeCloseTo(degraded, 9);
    expect(solved.served.mean!).toBeCloseTo(served, 9);
    const simulated = evaluate(four.text);
    expectCovers(simulated.unavailability, down);
    expectCovers({ ...simulated.served, low: 1 - simulated.served.high, high: 1 - simulated.served.low }, 1 - served);
  });

  it("degrades the service whenever it exceeds the capacity of all nodes, even without failures", () => {
    const never = pool(4, 1e9, 1, "demand: 780/s, capacityPerNode: 100/s, minimum: 50%", pattern);
    const above = demands.filter((demand) => 2 * demand > 400).length / demands.length;
    expect(evaluate(never.text, { method: "exact" }).degraded.mean!).toBeCloseTo(above, 6);
  });

  it("gives the same result for pods as for nodes", () => {
    const four = pool(4, 500, 20, "demand: 390/s, capacityPerNode: 100/s", pattern);
    const pods = four.text.replace("active-active", "orchestrated\npods: {count: 4, perNode: 1, are: replicas}");
    expect(evaluate(pods, { method: "exact" }).unavailability.mean! / byHand(four, 1).down).toBeCloseTo(1, 9);
  });
});

describe("simulation and exact solution agree on an hourly demand", () => {
  const hours = Array.from({ length: 24 }, (_, hour) => (hour < 8 ? 0.3 : hour < 20 ? 1 : 0.65));
  const distributions = `pattern: {hours: ${formatShares(hours)}}
node: {failures: {hardware: {mtbf: {exponential: 300h}, mttr: {exponential: 20h}}}}
detection: {exponential: 1h}
failover: {exponential: 30min}
manualRecovery: {exponential: 4h}
coverage: 90%
crews: 1`;
  const places = (kind: string) =>
    `sites: [{name: east, kind: ${kind}, nodes: 2, mtbf: {exponential: 2000h}, mttr: {exponential: 30h}}, {name: west, kind: ${kind}, nodes: 2}]`;

  it.each(
    sampleCases(5, [
      ["active-active", "nodes: 4\nservice: {demand: 400/s, capacityPerNode: 100/s, minimum: 80%}"],
      ["active-active", "nodes: 3\nservice: {demand: 300/s, capacityPerNode: 100/s}\nsurvivorsFailWhileDown: false"],
      [
        "orchestrated",
        "nodes: 3\npods: {count: 4, perNode: 2, are: replicas}\nservice: {demand: 400/s, capacityPerNode: 200/s}",
      ],
      ["multi-site", `nodes: 4\nservice: {demand: 200/s, capacityPerNode: 100/s}\n${places("region")}`],
      ["hot-standby", `nodes: 4\nservice: {demand: 200/s, capacityPerNode: 100/s}\n${places("region")}`],
    ]),
  )("%s, %s", (architecture, service) => {
    const text = `architecture: ${architecture}\n${service}\n${distributions}`;
    const [solved, simulated] = (["exact", "crude"] as const).map((method) => evaluate(text, { method })) as [
      RunResult,
      RunResult,
    ];
    for (const figure of ["unavailability", "served", "degraded", "outagesPerYear"] as const) {
      expect(simulated[figure].low, figure).toBeLessThanOrEqual(solved[figure].mean!);
      expect(simulated[figure].high, figure).toBeGreaterThanOrEqual(solved[figure].mean!);
    }
  });
});

describe("a demand pattern that has no effect or is not fully modeled", () => {
  const hours = `pattern: {hours: ${formatShares([...Array(12).fill(0.5), ...Array(12).fill(1)])}}`;

  it("causes a warning or note", () => {
    const codes = (text: string) => evaluate(text, { method: "exact" }).warnings.map(({ code }) => code);
    const pair = `architecture: active-passive\nservice: {demand: 1/s, capacityPerNode: 1/s}\n${hours}`;
    expect(codes(pair)).toContain("pattern-without-shared-load");
    const { notModelled } = evaluate(`${pair.replace("passive", "active\nnodes: 2")}\nworkingHours: {}`, {
      method: "exact",
    });
    expect(notModelled.join()).toContain("overlap between technicians' working hours and peak load");
  });

  it("is rejected if the demand is zero, too high or missing", () => {
    const all = (text: string) => listScenarioProblems(`architecture: active-active\nnodes: 2\n${text}`).join("\n");
    expect(
      all(`service: {demand: 1/s, capacityPerNode: 1/s}\npattern: {months: ${formatShares(Array(12).fill(0))}}`),
    ).toContain("must have at least one value above 0");
    expect(all(`service: {demand: 5/s, capacityPerNode: 1/s}\n${hours}`)).toContain("be down at every peak");
    expect(all(hours)).toContain("pattern: requires a load");
  });
});

describe("a busy hour in other outputs", () => {
  const hours = [...Array(23).fill(0.1), 1];
  const { text } = pool(
    2,
    1200,
    8,
    "demand: 160/s, capacityPerNode: 100/s",
    `pattern: {hours: ${formatShares(hours)}}`,
  );

  it("appears in the trace of an outage that starts and ends with it", () => {
    const parsed = parseValidScenario(text.replace("{exponential: 8h}", "8h"));
    const found = buildDesignFromScenario(parsed);
    if ("validationErrors" in found) throw new Error("it fits");
    const { story } = traceOutage(found.scenario, found.design, { outage: 1 })!;
    const [before, begins, down, ends, up] = story
      .slice(1)
      .filter(({ what }) => what === "demand" || what === "service");
    expect(before!.detail).toContain("needs 1 of 2 active nodes");
    expect(begins!.detail).toContain("needs 2 of 2 active nodes");
    expect([down!.at, up!.at]).toEqual([begins!.at, ends!.at]);
    expect(up!.at - down!.at).toBeCloseTo(HOUR, 3);
  });

  it("is when an experiment runs, as a note says", () => {
    const found = buildDesignFromScenario(
      parseValidScenario(
        `${text}\nexperiment: {lasts: 1h, faults: [{at: 1min, kind: shutdown, target: one, for: 10min}]}`,
      ),
    );
    if ("validationErrors" in found) throw new Error("it fits");
    const { notes, faults } = simulateChaosExperiment(found.scenario, found.design, found.scenario.experiment!);
    expect(notes.join()).toContain("at the peak of the load pattern");
    expect(faults[0]!.recoveredAfter!).toBeCloseTo(600, 6);
  });
});
