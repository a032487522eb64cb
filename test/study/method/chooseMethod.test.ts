// @module-tag deep

import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import { compareDesigns } from "../../../src/study/compare/compareDesigns.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { buildMeasurementSpec } from "../../../src/study/method/buildMeasurementSpec.js";
import { chooseSolverMethod, type SolverSelectionMetrics } from "../../../src/study/method/chooseSolverMethod.js";
import { ImportanceSamplingRun, predictMonteCarloEventsNeeded } from "../../../src/study/method/rareEventRun.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { measureModelForSolverChoice } from "../../../src/study/method/solverSelectionMetrics.js";
import { sampleCases } from "../../sampling.js";

const LARGE: SolverSelectionMetrics["chain"] = null;
const chain = (replacedDistributions = 0) => ({ states: 133, replacedDistributions });
const forecast = (crudeEvents: number, acceleratedEvents: number) => ({ crudeEvents, acceleratedEvents });
const REFUSED = { refused: "the cluster is rarely fully healthy" };

/**
 * Each row has the indicators, then the expected method and how individual outages are sampled. The budget is a million
 * events.
 */
const TABLE: readonly [
  string,
  SolverSelectionMetrics["chain"],
  boolean,
  SolverSelectionMetrics["pilot"],
  string,
  string | null,
][] = [
  ["a small chain with exact distributions", chain(), false, forecast(1e5, 1e4), "exact", "crude"],
  ["a small chain, rare outages", chain(), false, forecast(1e9, 1e4), "exact", "accelerated"],
  ["a small chain, rarely all up", chain(), false, REFUSED, "exact", "crude"],
  ["a small chain with an approximated distribution", chain(1), false, forecast(1e5, 1e4), "crude", "crude"],
  ["a small chain, phases accepted", chain(1), true, forecast(1e5, 1e4), "exact", "crude"],
  ["a large chain, frequent outages", LARGE, false, forecast(1e5, 1e4), "crude", "crude"],
  ["a large chain, phases accepted", LARGE, true, forecast(1e5, 1e4), "crude", "crude"],
  ["outages just frequent enough", LARGE, false, forecast(1e6, 1e4), "crude", "crude"],
  ["rare outages", LARGE, false, forecast(1.01e6, 1e4), "accelerated", "accelerated"],
  ["rare outages that acceleration does not help", LARGE, false, forecast(2e6, 3e6), "crude", "crude"],
  ["rare outages, both beyond the budget", LARGE, false, forecast(9e9, 3e6), "accelerated", "accelerated"],
  [
    "no outage in the pilot",
    LARGE,
    false,
    forecast(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY),
    "crude",
    "crude",
  ],
  ["rarely all up", LARGE, false, REFUSED, "crude", "crude"],
];

describe("the rule of --method auto", () => {
  it.each(TABLE)("%s", (_, chain, phasesAccepted, pilot, method, sampling) => {
    const choice = chooseSolverMethod({ chain, phasesAccepted, pilot, budget: 1e6 });
    expect(choice).toMatchObject({ method, sampling });
    expect(choice.why).not.toBe("");
  });
});

function toQuery(text: string) {
  const read = parseScenario(text, "scenario", loadPresetCatalog());
  if ("problems" in read) throw new Error(JSON.stringify(read.problems));
  const resolved = buildDesignFromScenario(read.scenario);
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved.validationErrors));
  return resolved;
}

function evaluate(text: string, options: Partial<SolverRunOptions> = {}) {
  const { scenario, design } = toQuery(text);
  return evaluateDesign(scenario, design, { ...DEFAULT_RUN_OPTIONS, mttfEvents: 0, ...options });
}

const servers = (architecture: string, nodes: number, life: string, repair: string, more = "") =>
  `architecture: ${architecture}\nnodes: ${nodes}\nnode: {failures: {hardware: {mtbf: ${life}, mttr: ${repair}}}}\ncrews: unlimited\ndetection: immediate\nfailover: immediate\ncoverage: 100%\n${more}`;
const LOGNORMAL = "{lognormal: {mean: 1h, sigma: 1}}";
const threeOfFive = servers("active-active", 5, "{weibull: {mean: 8760h, shape: 2}}", LOGNORMAL, "service: {need: 3}");
const pair = servers("active-passive", 2, "100h", "{exponential: 2h}");

describe("--method auto", () => {
  it("solves a small chain, and still reports outage durations and RTO violations", () => {
    const result = evaluate(`${pair}\nobjectives: {rto: 1h}`);
    expect(result).toMatchObject({ solver: "markov", cut: false, effectiveSampleSize: null });
    expect(result.unavailability.low).toBe(result.unavailability.high);
    // Both are down until the first of two repairs with mean 2 h ends, which is exponential with mean 1 h.
    const { mean, p50 } = result.outageDuration!;
    expect([mean.low < 3600, mean.high > 3600]).toEqual([true, true]);
    expect([p50.low < 3600 * Math.LN2, p50.high > 3600 * Math.LN2 * 0.996]).toEqual([true, true]);
    const expected = result.outagesPerYear.mean! * Math.exp(-1);
    expect(result.rto!.violationsPerYear.low).toBeLessThan(expected);
    expect(result.rto!.violationsPerYear.high).toBeGreaterThan(expected);
  });

  it("simulates frequent outages plainly and rare ones by importance sampling, and reports why and the effective sample size", () => {
    const frequent = evaluate(servers("active-passive", 2, "100h", LOGNORMAL));
    expect(frequent).toMatchObject({ solver: "monte-carlo", choice: { asked: "auto", fellBack: false } });
    expect(frequent.choice.why).toMatch(/outages are frequent/);
    const rare = evaluate(threeOfFive);
    expect(rare).toMatchObject({ solver: "rare-event", choice: { asked: "auto", fellBack: false } });
    expect(rare.choice.why).toMatch(/outages are rare/);
    expect(rare.effectiveSampleSize).toBeGreaterThan(100);
  });

  it("detects frequent outages with a plain pilot, whose prediction matches that of a rare-event pilot", () => {
    const { scenario, design } = toQuery(servers("active-passive", 2, "100h", LOGNORMAL));
    const observation = buildMeasurementSpec(scenario);
    const options = { ...DEFAULT_RUN_OPTIONS, seed: scenario.seed, replications: 300 };
    const { pilot } = measureModelForSolverChoice(design.model, observation, scenario.seed, DEFAULT_RUN_OPTIONS);
    expect(pilot).toMatchObject({ acceleratedEvents: null });
    const sample = new ImportanceSamplingRun(design.model, observation, options.seed).runUntil(options);
    if ("refused" in sample || "refused" in pilot) throw new Error("refused");
    const ratio = pilot.crudeEvents / predictMonteCarloEventsNeeded(sample, sample.eventsPerSecond, options.precision);
    // Both sum squares of skewed durations, so allow a factor of 1.5.
    expect(Math.abs(Math.log(ratio))).toBeLessThan(Math.log(1.5));
  });

  it("refuses to weight thousands of non-exponential clocks at every step", () => {
    const aging = "{weibull: {mean: 1000000h, shape: 2}}";
    const many = servers("active-active", 2000, aging, LOGNORMAL, "service: {need: 1990}");
    const { scenario, design } = toQuery(many);
    const { pilot } = measureModelForSolverChoice(
      design.model,
      buildMeasurementSpec(scenario),
      scenario.seed,
      DEFAULT_RUN_OPTIONS,
    );
    expect(pilot).toEqual({ refused: expect.stringContaining("2000 failure timers run at once") });
  });

  it("never uses a method whose diagnostics fail", () => {
    // The prediction calls for rare-event simulation, but this is too little work to pass its diagnostics.
    const result = evaluate(threeOfFive, { replications: 8 });
    expect(result).toMatchObject({ solver: "monte-carlo", replications: 8, choice: { fellBack: true } });
    expect(result.choice.why).toMatch(
      /Fell back to Monte Carlo, because .*(effective sample size|a single sample|halves)/,
    );
    const fleet = servers("active-active", 2000, "1000h", "100h", "service: {need: 1000}\nhorizon: 30d\nwarmup: 1d");
    const seldomWell = evaluate(fleet, { replications: 2 });
    expect(seldomWell).toMatchObject({
      solver: "monte-carlo",
      choice: { why: "the cluster never returned to full health in the pilot run" },
    });
  });

  it("distrusts a rare-event run in which a rare fault that cannot be biased hardly occurred", () => {
    const shocks = "commonCause: {every: {uniform: [1y, 20000y]}, mttr: {exponential: 2000h}}\n";
    const seldom = evaluate(servers("active-passive", 2, "1000h", "{exponential: 8h}", shocks), {
      method: "accelerated",
      maxEvents: 20_000,
    });
    expect(seldom).toMatchObject({ solver: "monte-carlo", choice: { fellBack: true } });
    expect(seldom.choice.why).toMatch(
      /a rare failure whose distribution cannot be oversampled was expected only 0\.\d+ times/,
    );
  });

  it("reproduces a time-limited result from its number of replications", () => {
    for (const text of sampleCases(3, [threeOfFive, pair, servers("active-passive", 2, "100h", LOGNORMAL)])) {
      // This counts clock checks, of which a rare-event run makes one before each replication.
      let left = 230;
      const cut = evaluate(text, { precision: 0.001, goOn: () => --left > 0 });
      expect(cut.replications).toBeGreaterThanOrEqual(100);
      expect(evaluate(text, { precision: 0.001, replications: cut.replications })).toEqual(cut);
      expect(cut.cut).toBe(cut.solver !== "markov");
    }
  });
});

describe("a comparison", () => {
  it("is exact if both results are, paired if both are plain simulations, and independent if one uses rare-event simulation", () => {
    const options = { ...DEFAULT_RUN_OPTIONS, mttfEvents: 0 };
    const small = compareDesigns(
      [toQuery(pair), toQuery(servers("active-passive", 2, "100h", "{exponential: 4h}"))],
      options,
    );
    expect(small.differences[0]!.downtimePerYear.level).toBe(1);
    const down = small.results.map(({ perService }) => perService.downtimePerYear.mean!);
    expect(small.differences[0]!.downtimePerYear.mean).toBe(down[1]! - down[0]!);
    const mixed = compareDesigns(
      [toQuery(threeOfFive), toQuery(servers("active-passive", 2, "100h", LOGNORMAL))],
      // A stated budget asks for a simulation, and leaves its kind open.
      { ...options, maxEvents: 4_000_000 },
    );
    expect(mixed.results.map(({ solver }) => solver)).toEqual(["rare-event", "monte-carlo"]);
    const { mean, low, high } = mixed.differences[0]!.downtimePerYear;
    expect([mean! > 0, low < mean!, high > mean!]).toEqual([true, true, true]);
  });
});
