import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import type { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

const MINUTE = 60;
const HOUR = 3600;

function evaluate(text: string, how: Partial<typeof DEFAULT_RUN_OPTIONS>): RunResult {
  return evaluateLongRun(text, how);
}

/** Only the first site ever fails. It recovers, and the service fails back at no cost, before it fails again. */
const onlyTheSite = (recovery: string, rest = "") => `
architecture: warm-standby
nodes: 2
state: stateless
sites:
  - {name: main, nodes: 1, mtbf: {deterministic: 40d}, mttr: {deterministic: 20d}, detection: immediate, restart: immediate}
  - {name: other, nodes: 1, fails: false}
node: {failures: {hardware: {mtbf: 1000000y, mttr: 1h}}}
failover: immediate
coverage: 100%
${rest}
recovery:
  failback: {after: immediate, takes: immediate}
  ${recovery}
`;

/**
 * Discretizes a lognormal distribution, given its mean and the sigma of its logarithm, into the probabilities of grid
 * cells.
 */
function lognormalOn(grid: number, cells: number, mean: number, sigma: number): Float64Array {
  const mu = Math.log(mean) - (sigma * sigma) / 2;
  const below = (x: number) => (x <= 0 ? 0 : normalBelow((Math.log(x) - mu) / sigma));
  return Float64Array.from({ length: cells }, (_, i) => below((i + 1) * grid) - below(i * grid));
}

/** Computes Φ by Simpson's rule on the density, in 400 steps from −10. */
function normalBelow(z: number): number {
  if (z <= -10) return 0;
  const steps = 400;
  const h = (z + 10) / steps;
  const density = (x: number) => Math.exp((-x * x) / 2) / Math.sqrt(2 * Math.PI);
  let sum = density(-10) + density(z);
  for (let i = 1; i < steps; i++) sum += (i % 2 === 1 ? 4 : 2) * density(-10 + i * h);
  return (sum * h) / 3;
}

function convolve(a: Float64Array, b: Float64Array): Float64Array {
  const sum = new Float64Array(a.length);
  for (let i = 0; i < a.length; i++) for (let j = 0; i + j < a.length; j++) sum[i + j] += a[i] * b[j];
  return sum;
}

describe("site recovery as a sequence of steps", () => {
  it("declaration, DNS TTL, scale-up and verification end within two hours as often as their convolution predicts", {
    tags: "deep",
  }, () => {
    // Cells are 0.1 min wide. Each of the three distributions is centered in its cell, which adds 1.5 cells to the sum.
    const grid = 0.1;
    const cells = 1200;
    const of = (mean: number, sigma: number) => lognormalOn(grid, cells, mean, sigma);
    const three = convolve(convolve(of(45, 0.5), of(30, 0.4)), of(20, 0.3));
    const left = Math.round((120 - 5) / grid - 1.5);
    const below = three.slice(0, left).reduce((sum, p) => sum + p, 0);

    const text = onlyTheSite(
      `detect: immediate
  declare: {lognormal: {mean: 45min, sigma: 0.5}}
  steps:
    - {name: redirect, takes: 5min, success: 100%}
    - {name: scaleUp, takes: {lognormal: {mean: 30min, sigma: 0.4}}, success: 100%}
    - {name: verify, takes: {lognormal: {mean: 20min, sigma: 0.3}}, success: 100%}`,
      "objectives: {rto: 120min}",
    );
    const { rto } = evaluate(text, { method: "crude", precision: 1e-4, maxEvents: 6e6 });
    // About 400,000 outages give a standard error of 0.0006.
    expect(Math.abs(rto!.withinShare!.mean! - below)).toBeLessThan(0.002);
    expect(rto!.withinShare!.high - rto!.withinShare!.low).toBeLessThan(0.004);
  });

  const fixed = `detect: 10min
  declare: 20min
  steps:
    - {name: redirect, takes: 5min, success: 100%}
    - {name: restore, size: 8TB, rate: 200MB/s, success: 100%}`;

  it("restoring 8 TB at 200 MB/s takes 11.1 h, and every second is attributed to its step", () => {
    // Outages are sixty days apart, so this horizon holds whole cycles and cuts none in two.
    const text = onlyTheSite(fixed, "horizon: 3600d");
    const { outageDuration, timeToRecover, downtimeByPhase } = evaluate(text, { method: "crude" });
    const restore = 8e12 / 200e6;
    expect(restore / HOUR).toBeCloseTo(11.11, 2);
    expect(outageDuration!.p50.mean).toBeCloseTo(35 * MINUTE + restore, 5);
    expect(timeToRecover!.p50.mean, "from the declaration").toBeCloseTo(5 * MINUTE + restore, 5);
    const { detection, manualRecovery, failover, storage } = downtimeByPhase;
    const perYear = 365.25 / 60;
    expect(detection!.mean! / (perYear * 10 * MINUTE)).toBeCloseTo(1, 1);
    expect(manualRecovery!.mean! / detection!.mean!).toBeCloseTo(2, 10);
    expect(failover!.mean! / detection!.mean!).toBeCloseTo(0.5, 10);
    expect(storage!.mean! / detection!.mean!).toBeCloseTo(restore / (10 * MINUTE), 8);
  });

  it("the RTO counts from the disruption, or optionally from the declaration", () => {
    const within = (rtoFrom: string, rto: string) =>
      evaluate(onlyTheSite(fixed, `objectives: {rto: ${rto}, rtoFrom: ${rtoFrom}}`), { method: "crude" }).rto!
        .withinShare!;
    // 11 h 41 min 40 s after the disruption, 11 h 11 min 40 s after the declaration.
    expect(within("disruption", "700min").high).toBeLessThan(0.5);
    expect(within("declaration", "700min").low).toBeGreaterThan(0.5);
    expect(within("disruption", "702min").low).toBeGreaterThan(0.5);
    expect(within("declaration", "671min").high).toBeLessThan(0.5);
  });

  it("an operator finishes a failed step", () => {
    const steps = `detect: immediate
  declare: immediate
  steps: [{name: verify, takes: 10min, success: 80%}]
  manual: 5h`;
    const { outageDuration } = evaluate(onlyTheSite(steps), { method: "crude" });
    const { mean, low, high } = outageDuration!.mean;
    expect(low).toBeLessThan(10 * MINUTE + 0.2 * 5 * HOUR);
    expect(high).toBeGreaterThan(10 * MINUTE + 0.2 * 5 * HOUR);
    expect(mean).toBeGreaterThan(0);
  });

  it("a step's success rate decays between tests, and is averaged over the test interval", () => {
    const { spec } = parseValidScenario(
      onlyTheSite("tests: {every: 180d, halfLife: 360d}\n  steps: [{name: verify, success: 90%}]"),
    );
    const ages = Array.from({ length: 10_000 }, (_, i) => ((i + 0.5) / 10_000) * 180);
    const mean = ages.reduce((sum, age) => sum + 2 ** (-age / 360), 0) / ages.length;
    expect(spec.recovery!.steps[0].success / (0.9 * mean)).toBeCloseTo(1, 8);
  });

  it("failback is a separate, planned outage", () => {
    const text = onlyTheSite("steps: [{name: verify, takes: 30min, success: 100%}]\n  detect: immediate").replace(
      "takes: immediate",
      "takes: 6min",
    );
    const { planned, downtimeByOrigin, outagesPerYear } = evaluate(text, { method: "crude" });
    expect(planned.mean! / downtimeByOrigin.failback!.mean!).toBeCloseTo(1, 10);
    expect(planned.mean! / ((outagesPerYear.mean! / 2) * 6 * MINUTE)).toBeCloseTo(1, 2);
  });
});

describe("data loss in a site recovery", () => {
  const { rpo } = evaluate(
    `${onlyTheSite("detect: immediate\n  lag: {uniform: [3h, 27h]}", "objectives: {rpo: 15h}")}`.replace(
      "state: stateless",
      "state: stateful",
    ),
    { method: "crude" },
  );

  it("is the age of the copy: a nightly backup that takes 3 h is at most 27 h old", () => {
    expect(rpo!.lossPerIncident!.max! / HOUR).toBeCloseTo(27, 6);
    expect(rpo!.lossPerIncident!.p50.mean! / HOUR).toBeCloseTo(15, 6);
  });

  it("also occurs on an unplanned failback, at every move, matching a hand-written chain", { tags: "deep" }, () => {
    const text = `architecture: hot-standby
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
sites:
  - {name: a, nodes: 1, mtbf: {exponential: 100h}, mttr: {exponential: 20h}, detection: immediate, restart: immediate}
  - {name: b, nodes: 1, mtbf: {exponential: 50h}, mttr: {exponential: 10h}, detection: immediate, restart: immediate}
recovery: {detect: immediate, declare: immediate, steps: [{name: verify, takes: immediate, success: 100%}], failback: never, comeBack: immediate, lag: {exponential: 60s}}
objectives: {rpo: 60s}
`;
    const la = 1 / 100;
    const ma = 1 / 20;
    const lb = 1 / 50;
    const mb = 1 / 10;
    // A state is the last active site, whether a works and whether b works: A11, A10, A00, B11, B01, B00. With
    // everything immediate, the service moves when the active site is lost and the other works, or when the other
    // returns first.
    const rates: [from: number, to: number, rate: number, moves: 0 | 1][] = [
      [0, 1, lb, 0],
      [0, 4, la, 1],
      [1, 0, mb, 0],
      [1, 2, la, 0],
      [2, 1, ma, 0],
      [2, 4, mb, 1],
      [3, 4, la, 0],
      [3, 1, lb, 1],
      [4, 3, ma, 0],
      [4, 5, lb, 0],
      [5, 4, mb, 0],
      [5, 1, ma, 1],
    ];
    let share = [1, 0, 0, 0, 0, 0];
    for (let i = 0; i < 20_000; i++) {
      const next = [...share];
      for (const [from, to, rate] of rates) {
        next[from]! -= share[from]! * rate;
        next[to]! += share[from]! * rate;
      }
      share = next;
    }
    const moves = rates.reduce((sum, [from, , rate, isMove]) => sum + share[from]! * rate * isMove, 0);
    const { rpo } = evaluate(text, { method: "exact" });
    expect(rpo!.violationsPerYear.mean! / (8766 * moves * Math.exp(-1))).toBeCloseTo(1, 6);
  });

  it("violates the RPO whenever the copy is older", () => {
    // There is a failover every 60 days, half of them with a copy older than 15 h.
    expect(rpo!.violationsPerYear.mean! / (365.25 / 60 / 2)).toBeCloseTo(1, 1);
    expect(rpo!.verdict).toBe("missed");
  });
});

describe("recovery validation", () => {
  it("rejects automatic failover between two sites without a third vote", () => {
    const found = listScenarioProblems("architecture: warm-standby\nrecovery: {declare: automatic}");
    expect(found.join("\n")).toMatch(/x\.yaml:2:21 .*automatic failover needs a tiebreaker at a third site/);
    expect(listScenarioProblems("architecture: warm-standby\nrecovery: {declare: automatic, thirdSite: true}")).toEqual(
      [],
    );
  });

  it("rejects a test half-life of zero", () => {
    const found = listScenarioProblems("architecture: warm-standby\nrecovery: {tests: {every: 90d, halfLife: 0s}}");
    expect(found.join("\n")).toMatch(/recovery\.tests\.halfLife: must be greater than 0/);
  });

  it("rejects standby: in a design that defines its own", () => {
    const found = listScenarioProblems("architecture: warm-standby\nstandby: cold").join("\n");
    expect(found).toContain("cannot be set with warm-standby");
  });

  it("rejects sites with the wrong node total, duplicate names or no node count", () => {
    const found = listScenarioProblems(`architecture: warm-standby
nodes: 4
sites:
  - {name: a, nodes: 1}
  - {name: a, inside: [{name: b}]}
`).join("\n");
    expect(found).toContain("is the name of two failure domains");
    expect(found).toContain("give the number of nodes in this domain");
    const few = listScenarioProblems(
      "architecture: warm-standby\nnodes: 4\nsites: [{name: a, nodes: 1}, {name: b, nodes: 0}]",
    );
    expect(few.join("\n")).toContain("add up to 1, but the cluster has 4");
  });

  it("rejects fields that do not apply to a step", () => {
    const steps = (step: string) =>
      listScenarioProblems(`architecture: warm-standby\nrecovery: {steps: [${step}]}`).join("\n");
    expect(steps("{name: redirect, size: 1TB, rate: 1MB/s}")).toContain("restore and replay steps, not to redirect");
    expect(steps("{name: replay, size: 1TB}")).toContain("requires rate");
    expect(steps("{name: restore, size: 1TB, rate: 1MB/s, takes: 1h}")).toContain(
      "takes: cannot be combined with size and rate",
    );
    expect(steps("{name: restor}")).toContain("restore");
  });
});
