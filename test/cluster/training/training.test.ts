// @module-tag deep
import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { sampleCases } from "../../sampling.js";
import { evaluateScenarioText } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const MIN = 60;
const HOUR = 3600;
const DAY = 24 * HOUR;

const evaluate = (text: string, how: Partial<SolverRunOptions> = {}) =>
  evaluateScenarioText(text, { method: "crude", level: 0.999, ...how });

/** 24 servers, of which one fails per day. It is replaced at once, and the job restarts after 10 min. */
const daily = (checkpoints: string, more = "") => `architecture: training
nodes: 24
node: {failures: {gpu: {mtbf: {exponential: 24d}, mttr: immediate, crew: false}}}
detection: immediate
failover: immediate
coverage: 100%
horizon: 2y
checkpoints: {restart: 10min, ${checkpoints}}
${more}`;

/** One server that never fails but slows down. */
const slowing = (stragglers: string, checkpoints: string) => `architecture: training
nodes: 1
node: {failures: {gpu: {mtbf: {exponential: 1000000000y}, mttr: immediate, crew: false}}}
failover: immediate
coverage: 100%
horizon: 4y
stragglers: {${stragglers}, mttr: immediate}
checkpoints: {${checkpoints}}`;

function expectCovers(result: RunResult, name: string, value: number): void {
  const { low, high } = result.figures[name]!;
  expect(low, `${name} is ${value}`).toBeLessThanOrEqual(value);
  expect(high, `${name} is ${value}`).toBeGreaterThanOrEqual(value);
  expect((high - low) / value, `${name} is known well`).toBeLessThan(0.1);
}

describe("a training job that is interrupted by one failure a day", () => {
  const cycle = DAY * Math.exp(10 / 1440);

  it("has 91.26% effective time with the optimal interval", () => {
    const result = evaluate(daily("every: optimal, takes: 5min"));
    expect(result.figures.checkpointEvery!.mean! / MIN).toBeCloseTo(116.690073327, 8);
    expect(result.figures.youngEvery!.mean! / MIN).toBeCloseTo(120, 10);
    expectCovers(result, "effectiveTime", 0.912605631379);
    expectCovers(result, "betweenInterruptions", DAY);
    const { effectiveTime, checkpointTime, lostTime } = result.figures;
    const whole = [effectiveTime!, checkpointTime!, lostTime!, result.unavailability].map(({ mean }) => mean!);
    expect(whole.reduce((sum, share) => sum + share)).toBeCloseTo(1, 9);
  });

  it.each([
    ["forget their age", "{exponential: 24d}"],
    ["remember it", "{weibull: {shape: 2, mean: 24d}}"],
  ])("is not interrupted again during a restart if idle nodes do not fail, where they %s", (_, life) => {
    const idle = daily("every: 2h, takes: 5min", "survivorsFailWhileDown: false").replace("{exponential: 24d}", life);
    const { unavailability, outageDuration } = evaluate(idle);
    expect(outageDuration!.max).toBeCloseTo(10 * MIN, 6);
    // It takes a day until one of the 24 fails, and the restart takes 10 min.
    const down = 10 / (1440 + 10);
    expect(unavailability.low).toBeLessThan(down);
    expect(unavailability.high).toBeGreaterThan(down);
  });

  it("loses what an asynchronous checkpoint has not yet written", () => {
    const result = evaluate(daily("every: 2h, takes: 1h, asynchronous: true"));
    const saved = (2 * HOUR * Math.exp(-1 / 24)) / Math.expm1(2 / 24);
    expectCovers(result, "effectiveTime", saved / cycle);
    expect(result.figures.checkpointTime!.mean).toBeNull();
  });

  it("loses at each interruption the work that its RPO counts", () => {
    const result = evaluate(daily("every: 2h, takes: 5min", "objectives: {rpo: 1h}"));
    const { rpo, figures, outagesPerYear } = result;
    expect(rpo!.verdict).toBe("missed");
    expectCovers(result, "lostPerInterruption", rpo!.lossPerIncident!.mean.mean!);
    expect(rpo!.causes.interruption!.perYear.mean! / (365.25 * figures.interruptionsPerDay!.mean!)).toBeCloseTo(1, 2);
    expect(rpo!.causes.interruption!.perYear.mean! / outagesPerYear.mean!).toBeCloseTo(1, 2);
    expect(
      evaluate(daily("every: 2h, takes: 5min", "objectives: {rpo: 125min}"), { replications: 2 }).rpo!.verdict,
    ).toBe("met");
  });

  it("starts over if it has no checkpoints", () => {
    expectCovers(evaluate(daily("every: never, work: 2d").replace("2y", "4y")), "jobTakes", cycle * Math.expm1(2));
  });

  it("saves almost nothing of a long job without checkpoints, from the first measured day", () => {
    const text = daily("every: never, work: 10d, takes: 5min").replace("2y", "1y");
    const exact = (10 * DAY) / Math.expm1(10) / cycle;
    const { low, high } = evaluate(text, { replications: 2000 }).figures.effectiveTime!;
    expect(low).toBeLessThan(exact);
    expect(high).toBeGreaterThan(exact);
    // A job that started on the first measured day would have a day of work not yet lost, which is 0.3% of the year.
    expect(high).toBeLessThan(0.002);
  });

  it("writes no checkpoint while it hangs", () => {
    const result = evaluate(
      slowing("every: {exponential: 20h}, speed: 0%, found: 5h", "every: 2h, takes: 1min, restart: 5min"),
    );
    const saved = (2 * HOUR) / Math.expm1((121 * MIN) / (20 * HOUR));
    const cycle = 20 * HOUR + 5 * HOUR + 5 * MIN;
    expectCovers(result, "effectiveTime", saved / cycle);
    expectCovers(result, "slowTime", (5 * HOUR) / cycle);
  });

  it("is solved by the renewal formula if all distributions are memoryless", () => {
    const text = daily("every: 2h, takes: 5min, work: 30d").replace("restart: 10min", "restart: {exponential: 10min}");
    const { effectiveTime, jobTakes } = evaluate(text, { method: "exact" }).figures;
    // An exponential restart has the same remaining time after a further failure as before.
    const saved = (2 * HOUR) / Math.expm1((125 * MIN) / DAY) / (DAY + 10 * MIN);
    expect(effectiveTime!.mean! / saved).toBeCloseTo(1, 9);
    expect((jobTakes!.mean! * saved) / (30 * DAY)).toBeCloseTo(1, 9);
    expectCovers(evaluate(text), "effectiveTime", saved);
  });

  // A server slows down 40 h after it returns, and is removed 20 h later. The job is slow for those 20 h, minus any
  // that fall within its 4 h restart.
  const slow = 20 - (4 - 40 * (1 - Math.exp(-4 / 40)));

  it("waits for a slow node until it is found and removed", () => {
    const result = evaluate(
      slowing(
        "every: {exponential: 40h}, speed: 60%, found: 20h",
        "every: 1s, takes: 1s, asynchronous: true, restart: 4h",
      ),
    );
    const shares = { slowTime: (0.4 * slow) / 60, effectiveTime: (56 - 0.4 * slow) / 60 };
    for (const [name, share] of Object.entries(shares)) expectCovers(result, name, share);
    expect(Object.keys(result.downtimeByOrigin)).toEqual(["straggler"]);
  });

  it("loses nothing to a slow node while writing a checkpoint, and never more than the total time", () => {
    const result = evaluate(
      slowing("every: {exponential: 40h}, speed: 60%, found: 20h", "every: 1s, takes: 9s, restart: 4h"),
    );
    const shares = { slowTime: (0.4 * slow) / 600, effectiveTime: (56 - 0.4 * slow) / 600 };
    for (const [name, share] of Object.entries(shares)) expectCovers(result, name, share);
  });

  it("gives the same result solved and simulated, with each restart attributed to what stopped the job", () => {
    const text = daily("every: 1h, takes: 5min", "service: {spares: 1}")
      .replace("nodes: 24", "nodes: 4")
      .replace("mttr: immediate", "mttr: {exponential: 3d}")
      .replace("restart: 10min", "restart: {exponential: 6h}")
      .replace("horizon: 2y", "horizon: 20y");
    const exact = evaluate(text, { method: "exact" });
    const { low, high } = evaluate(text).unavailability;
    expect(exact.unavailability.mean).toBeGreaterThan(low);
    expect(exact.unavailability.mean).toBeLessThan(high);
    const total = (causes: RunResult["downtimeByPhase"]) =>
      Object.values(causes).reduce((sum, { mean }) => sum + mean!, 0);
    expect(total(exact.downtimeByPhase) / exact.downtimePerYear.mean!).toBeCloseTo(1, 9);
    expect(total(exact.downtimeByOrigin) / exact.downtimePerYear.mean!).toBeCloseTo(1, 9);
    const phases = Object.entries(exact.downtimeByPhase).filter(([, { mean }]) => mean !== 0);
    expect(phases.map(([name]) => name)).toEqual(["capacityLost", "restart"]);
  });
});

// Meta, "Revisiting Reliability in Large-Scale Machine Learning Research Clusters", HPCA 2025 (arXiv 2410.21680): 6.50
// failures per 1000 node-days, 8 GPUs per node, a 5 min restart and free checkpoints.
describe("Meta's published clusters", () => {
  const run = (nodes: number, every: string) =>
    evaluate(
      `architecture: training
nodes: ${nodes}
node: {failures: {gpu: {mtbf: {exponential: {rate: 0.0065/d}}, mttr: immediate, crew: false}}}
detection: immediate
failover: immediate
coverage: 100%
horizon: 30d
warmup: 1d
checkpoints: {every: ${every}, takes: 0s, restart: 5min}`,
      { replications: 10 },
    );

  it.each(
    sampleCases(2, [
      [16_384, 1.8, 1],
      [131_072, 0.23, 2],
    ]),
  )("%d GPUs run %d h between failures", (gpus, published, digits) => {
    const hours = run(gpus / 8, "5min").figures.betweenInterruptions!.mean! / HOUR;
    expect(Number(hours.toFixed(digits))).toBeCloseTo(published, 10);
  });

  it.each([
    [60 * MIN, 0.7, 1],
    [5 * MIN, 0.93, 2],
  ])("16,000 GPUs with a checkpoint every %d s have an effective time of %d", (every, published, digits) => {
    const between = DAY / (2000 * 0.0065);
    // Their formula, E[ETTR] = 1 − N·r·(u0 + Δt/2), is the first-order approximation of the renewal formula, which the
    // simulation matches.
    expect(Number((1 - (5 * MIN + every / 2) / between).toFixed(digits))).toBe(published);
    const renewal = every / (between * Math.exp((5 * MIN) / between) * Math.expm1(every / between));
    expect(Number(renewal.toFixed(digits))).toBe(published);
    expectCovers(run(2000, `${every}s`), "effectiveTime", renewal);
  });
});

// Interruptions in 54 days on 2048 servers (arXiv 2407.21783, table 5). The source splits the other 126 into further
// kinds.
describe("Llama 3, forecast from the first half of its 54 days", () => {
  const COUNTS = { gpu: 148, memory: 72, network: 35, sram: 19, system: 17, cpu: 2, other: 126 };

  it("the total interruptions lie within the Poisson interval of the forecast", () => {
    // Take half of each kind, rounding odd counts down and up alternately.
    let odd = 0;
    const halves = Object.entries(COUNTS).map(([kind, n]) => [kind, n % 2 ? (n + (odd++ % 2 ? 1 : -1)) / 2 : n / 2]);
    const modes = halves.map(
      ([kind, n]) => `${kind}: {mtbf: {exponential: ${(27 * 2048) / Number(n)}d}, mttr: immediate}`,
    );
    const { mission } = evaluate(
      `architecture: training
nodes: 2048
node: {failures: {${modes.join(", ")}}}
detection: immediate
failover: immediate
coverage: 100%
crews: unlimited
horizon: 54d
warmup: 0s
checkpoints: {restart: 1s}`,
      { replications: 10 },
    );
    const forecast = mission!.outages.mean!;
    expect(Math.abs(forecast - 419)).toBeLessThan(1.96 * Math.sqrt(forecast));
  });
});

describe("invalid checkpoint settings", () => {
  it.each([
    ["architecture: single\ncheckpoints: {every: 1h}", "checkpoints: has no effect unless all nodes run a single job"],
    ["architecture: n+1\nstragglers: {every: 30d}", "stragglers: has no effect unless all nodes run a single job"],
    ["architecture: training\ncheckpoints: {every: never}", "add the run time of the job"],
    ["architecture: training\ncheckpoints: {every: 0s}", "must be greater than 0"],
    ["architecture: training\ncheckpoints: {every: often}", "checkpoints.every"],
    ["architecture: training\ncheckpoints: {takes: 0s}", "the optimal interval is undefined"],
    ["architecture: training\ncheckpoints: {stall: 5s}", "applies only with asynchronous: true"],
    ["architecture: training\ncheckpoints: {asynchronous: true, takes: 5s, stall: 6s}", "to write a checkpoint (5s)"],
    ["architecture: training\ncheckpoints: {asynchronous: true, stall: 1h}", "to write a checkpoint (20s)"],
    [
      "architecture: training\ncheckpoints: {asynchronous: true, takes: 2h, every: 1h}",
      "must be at least the time to write a checkpoint",
    ],
    ["architecture: training\ncheckpoints: {restart: immediate}", "restart: must be greater than 0"],
  ])("%j: %s", (text, message) => {
    expect(listScenarioProblems(text).join("\n")).toContain(message);
  });
});
