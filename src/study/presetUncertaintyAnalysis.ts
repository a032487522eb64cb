import type { ClusterSpec } from "../cluster/clusterSpec.js";
import { memoize } from "../kernel/memoize.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import { meanConfidenceInterval } from "../kernel/statistics/means/meanInterval.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX } from "../kernel/stochasticModel.js";
import { computeExactMetrics } from "../metrics/fromMarkovChain.js";
import type { MonteCarloSampleTable, RareEventSample } from "../metrics/monteCarloSample.js";
import type { DefaultAffectingDowntime, RunResult } from "../results/runResult.js";
import { estimateUnavailabilityFromEpisodes } from "../solvers/episodes/solveEpisodes.js";
import { nullIfTooManyStates } from "../solvers/markov/stateSpace/generateChain.js";
import type { RareEventPilotResult } from "../solvers/rareEvent/pilotRun.js";
import { ReplicationResultColumn } from "../solvers/simulation/observers/measurementSpec.js";
import type { ScenarioWithDesign } from "./evaluateDesign.js";
import { simulateDesign } from "./measureDesign.js";
import { buildMeasurementSpec } from "./method/buildMeasurementSpec.js";
import { ImportanceSamplingRun, predictMonteCarloEventsNeeded } from "./method/rareEventRun.js";
import { isOutOfTime, type SolverRunOptions } from "./method/solverRunOptions.js";
import { estimateMinChainStates, hasLargeStateVector } from "./method/stateSpaceSize.js";
import { computeDefaultWarmup } from "./method/warmup.js";
import { findWhatMattersMost, type VariedInputs } from "./whatMattersMost/findWhatMattersMost.js";

/**
 * The largest chain to solve, as states times cells per world. These solve instantly; larger ones would be slow, since
 * a dozen are needed.
 */
const MAX_CELLS = 20_000;
/**
 * The relative precision of each run. A short run is enough, because presets are uncertain by factors, not by percent.
 */
const PRECISION = 0.15;
const CONFIDENCE_LEVEL = 0.9;
/** The relative precision that a short plain simulation reaches when outages are frequent. */
const ROUGH_PRECISION = 0.5;
/** The approximate number of activities that one fault causes. */
const EVENTS_PER_FAULT = 3;

/** A default, and the query with that default at the unfavorable end of its range. */
interface WorstCasePreset {
  readonly what: string;
  readonly value: string;
  readonly worst: string;
  /** Builds the query on demand: with thousands of nodes, a dozen models take a lot of memory. */
  readonly build: QueryFactory;
}

type QueryFactory = () => ScenarioWithDesign;

/**
 * A query with its variations: all presets used at their favorable end, all at their unfavorable end, and one
 * unfavorable at a time.
 */
export interface PresetRangeVariants {
  readonly baseline: ScenarioWithDesign;
  /** Null if the query uses no preset with a known range. */
  readonly extremes: { readonly good: ScenarioWithDesign; readonly bad: ScenarioWithDesign } | null;
  readonly worstCases: readonly WorstCasePreset[];
  /** Without these, only the downtime is analyzed. */
  readonly inputs?: VariedInputs;
}

/** The number of activities to simulate per variation. Each is more informative in a rare-event simulation. */
const EVENT_BUDGET = { plain: 16_000, accelerated: 8_000 } as const;
/**
 * The replication counts at which a rare-event simulation checks its budget. At the first, it checks whether the
 * cluster is ever fully healthy.
 */
const CHECKPOINTS = [2, 5, 10, 20, 40] as const;
/** A default that changes the downtime by less than this factor is not reported. */
const NEGLIGIBLE_FACTOR = 1.05;
/** A larger factor from a short plain simulation may be due to one rare, long outage, and needs confirmation. */
const SUSPICIOUS_FACTOR = 4;
/** The index of the only variation that should lower the downtime. */
const FAVORABLE = 1;
/** The index of the first variation of a single default, after the baseline and the two extremes. */
const FIRST_SINGLE_DEFAULT = 3;

/** The estimated unavailability of one variation, with its lower confidence bound. */
interface DownEstimate {
  readonly down: number;
  readonly atLeast: number;
}

const exactEstimate = (down: number): DownEstimate => ({ down, atLeast: down });
const ZERO = exactEstimate(0);

/** Analyzes how a result's downtime depends on the presets, and finds the input that decides its verdict. */
export function analyzeInputUncertainty(
  variants: PresetRangeVariants,
  result: RunResult,
  given: SolverRunOptions,
): Pick<RunResult, "inputUncertainty" | "defaultsThatMatter" | "whatMattersMost" | "notes"> {
  const { baseline, inputs } = variants;
  // Ignore the time limit except for the widest models: this takes a second or two, and a replay without a limit must
  // give the same result.
  const options = hasLargeStateVector(baseline.design.model) ? given : { ...given, goOn: undefined, left: undefined };
  const downtime = analyzeDowntime(variants, result, options);
  const whatMattersMost = inputs && findWhatMattersMost(baseline, inputs, { ...result, ...downtime }, options);
  return { ...downtime, ...(whatMattersMost && { whatMattersMost }) };
}

/**
 * Analyzes how the uncertainty of the presets affects the downtime.
 * The range is the reported unavailability per service, scaled by the factors by which it changes when all presets are
 * at one end of their ranges or the other. That is unlikely, so it is not a confidence interval. It is null if there is
 * no estimate to scale or both ends are equal.
 * A one-at-a-time sensitivity analysis then finds the defaults that raise downtime most, to show which to look up
 * first.
 * All variations use one method: a Markov solution with exponential approximations if the chains are small, otherwise
 * short simulations of the result's kind with common random numbers. A result from episodes is varied by episodes.
 */
function analyzeDowntime(
  { baseline, extremes, worstCases }: PresetRangeVariants,
  { method, solver, perService, notes }: Pick<RunResult, "method" | "solver" | "perService" | "notes">,
  options: SolverRunOptions,
): Pick<RunResult, "inputUncertainty" | "defaultsThatMatter" | "notes"> {
  if (extremes === null) return { inputUncertainty: null, defaultsThatMatter: [], notes };
  const builders: readonly QueryFactory[] = [
    () => baseline,
    () => extremes.good,
    () => extremes.bad,
    ...worstCases.map(({ build }) => build),
  ];
  const reported = perService.unavailability.mean;
  const simulated = () =>
    method === "accelerated" && reported !== null
      ? [exactEstimate(reported), ...simulateRareEvents(baseline, builders.slice(1), options)]
      : simulateAllPlain(builders, options);
  const [base = ZERO, good, bad, ...varied] =
    solver === "episodes" ? expandAll(builders, reported ?? 0, options) : (solveAll(builders, options) ?? simulated());
  return {
    inputUncertainty: good && bad ? computeSpread(base.down, [good.down, bad.down], reported) : null,
    defaultsThatMatter: rankInfluentialDefaults(worstCases, base.down, varied),
    notes: varied.length < worstCases.length ? [...notes, formatTimeoutNote(varied.length, worstCases.length)] : notes,
  };
}

const formatTimeoutNote = (done: number, total: number): string =>
  `The time limit was reached after the sensitivity analysis had varied ${done} of ${total} defaults. Raise --max-time to vary them all.`;

/** Maps over items until the time limit is reached. */
function mapWithinTimeLimit<One, Found>(
  items: readonly One[],
  options: SolverRunOptions,
  find: (item: One) => Found,
): Found[] {
  const results: Found[] = [];
  for (const item of items) {
    if (isOutOfTime(options)) break;
    const next = find(item);
    // Discard a result that the time limit cut short.
    if (isOutOfTime(options)) break;
    results.push(next);
  }
  return results;
}

function computeSpread(base: number, [good, bad]: readonly [number, number], reported: number | null) {
  if (reported === null || base === 0 || (good === base && bad === base)) return null;
  const around = [good, bad, base].map((unavailability) => (unavailability / base) * reported);
  return { low: Math.min(...around), high: Math.min(1, Math.max(...around)) };
}

function rankInfluentialDefaults(
  worstCases: readonly WorstCasePreset[],
  base: number,
  varied: readonly DownEstimate[],
): DefaultAffectingDowntime[] {
  if (base === 0) return [];
  return worstCases
    .slice(0, varied.length)
    .map(({ what, value, worst }, i) => ({ what, value, worst, factor: varied[i]!.down / base }))
    .filter((_, i) => varied[i]!.atLeast > NEGLIGIBLE_FACTOR * base)
    .sort((a, b) => b.factor - a.factor);
}

/** Expands the episodes of every variation, and simulates those that do not suit the method. */
const expandAll = (builders: readonly QueryFactory[], reported: number, options: SolverRunOptions): DownEstimate[] =>
  mapWithinTimeLimit([...builders.entries()], options, ([index, build]) => {
    const query = build();
    const unavailability = estimateUnavailabilityFromEpisodes(query.design.model, index === FAVORABLE ? 0 : reported);
    if (unavailability !== null) return exactEstimate(unavailability);
    return index === 0 ? exactEstimate(reported) : (simulateRareEvents(query, [() => query], options)[0] ?? ZERO);
  });

/** Solves the chain of every variation; null if any is too large. */
function solveAll(builders: readonly QueryFactory[], options: SolverRunOptions): DownEstimate[] | null {
  const estimates: DownEstimate[] = [];
  for (const build of builders) {
    if (isOutOfTime(options)) break;
    const unavailability = solveOne(build());
    if (unavailability === null) return null;
    estimates.push(exactEstimate(unavailability));
  }
  return estimates;
}

function solveOne({ design: { model } }: ScenarioWithDesign): number | null {
  const maxStates = Math.floor(MAX_CELLS / model.layout.size);
  if (maxStates < estimateMinChainStates(model)) return null;
  return nullIfTooManyStates(
    () => computeExactMetrics(model, 0, { maxStates, insight: false }).perService.unavailability.mean ?? 0,
  );
}

/**
 * Simulates the baseline, the two extremes and the single defaults, in this order. A suspiciously large effect of one
 * default is measured again with another seed, and the new factor replaces it if that is less than half as large.
 */
function simulateAllPlain(builders: readonly QueryFactory[], options: SolverRunOptions): DownEstimate[] {
  const simulateAgain = memoize((build: QueryFactory): number => {
    const { scenario, design } = build();
    return simulatePlain({ scenario: { ...scenario, seed: `${scenario.seed}/confirmation` }, design }, options).down;
  });
  let base = 0;
  return mapWithinTimeLimit([...builders.entries()], options, ([index, build]) => {
    const estimate = simulatePlain(build(), options);
    if (index === 0) base = estimate.down;
    if (index < FIRST_SINGLE_DEFAULT || base === 0 || estimate.down <= SUSPICIOUS_FACTOR * base) return estimate;
    const confirmed = (base * simulateAgain(build)) / simulateAgain(builders[0]!);
    return 2 * confirmed < estimate.down ? exactEstimate(confirmed) : estimate;
  });
}

/**
 * Estimates unavailability with a short plain simulation; common random numbers make up for the few replications. If
 * two replications would exceed the budget, it runs a single one of that length, since starting many nodes is work too.
 */
function simulatePlain({ scenario, design }: ScenarioWithDesign, options: SolverRunOptions): DownEstimate {
  const allowed = EVENT_BUDGET.plain / (EVENTS_PER_FAULT * faultsPerSecond(scenario.spec));
  const horizon = Math.min(scenario.horizon, allowed);
  // With hundreds of nodes, waiting for work to settle on its long-run nodes would be most of the run. What is left of
  // the initial placement is the same in all variations.
  const warmup = scenario.warmup ?? computeDefaultWarmup(scenario.spec, allowed);
  const replications = 2 * horizon > allowed ? 1 : "auto";
  const shortRun = {
    ...options,
    // Several replications are short, and must not depend on the time left.
    ...(replications === 1 ? {} : { left: undefined, goOn: undefined }),
    length: undefined,
    precision: PRECISION,
    replications,
    maxEvents: EVENT_BUDGET.plain,
    progress: undefined,
    isUntimed: true,
  } as const;
  const sample = simulateDesign({ ...scenario, horizon, warmup }, design, shortRun);
  return exactEstimate(estimateUnavailability(sample).mean ?? 0);
}

/** Returns the total rate of independent node faults. The higher it is, the less simulated time is needed. */
const faultsPerSecond = ({ classes }: ClusterSpec): number =>
  classes.reduce((sum, { count, modes }) => sum + count * nodeFaultRate(modes), 0);

const nodeFaultRate = (modes: ClusterSpec["classes"][number]["modes"]): number =>
  modes.reduce((sum, { life, parts }) => sum + parts.count / life.mean, 0);

/**
 * Estimates each variation by rare-event simulation, where common random numbers do not apply. The baseline's pilot
 * serves all, since they are similar. A variation that is rarely fully healthy uses plain Monte Carlo instead.
 */
function simulateRareEvents(
  baseline: ScenarioWithDesign,
  builders: readonly QueryFactory[],
  options: SolverRunOptions,
): DownEstimate[] {
  const begin = ({ scenario, design }: ScenarioWithDesign, pilot?: RareEventPilotResult) =>
    new ImportanceSamplingRun(design.model, buildMeasurementSpec(scenario), scenario.seed, undefined, pilot);
  const { pilot } = begin(baseline);
  return mapWithinTimeLimit(builders, options, (build) => {
    const query = build();
    const run = begin(query, pilot);
    let estimate = ZERO;
    for (const replications of CHECKPOINTS) {
      const sample = run.runUntil({
        replications,
        precision: PRECISION,
        maxEvents: Number.POSITIVE_INFINITY,
        level: CONFIDENCE_LEVEL,
      });
      const isFirst = replications === CHECKPOINTS[0];
      if ("refused" in sample || (isFirst && isFrequent(sample))) return simulatePlain(query, options);
      const { mean, low } = estimateUnavailability(sample);
      estimate = { down: mean ?? 0, atLeast: low };
      if (!isFirst && sample.events >= EVENT_BUDGET.accelerated) break;
    }
    return estimate;
  });
}

/** Checks whether the cluster is so rarely fully healthy that plain Monte Carlo is as precise with less work. */
const isFrequent = (sample: RareEventSample): boolean =>
  sample.events > EVENT_BUDGET.accelerated &&
  predictMonteCarloEventsNeeded(sample, sample.eventsPerSecond, ROUGH_PRECISION) < EVENT_BUDGET.plain;

function estimateUnavailability(sample: MonteCarloSampleTable): ConfidenceInterval {
  const { horizon } = sample.observation;
  return meanConfidenceInterval(
    sample
      .column(ReplicationResultColumn.REWARDS + SERVICE_DOWN_SHARE_REWARD_INDEX)
      .map((seconds) => seconds / horizon),
    CONFIDENCE_LEVEL,
  );
}
