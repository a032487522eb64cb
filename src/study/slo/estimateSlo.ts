import { type Estimate, exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { SloMetrics } from "../../results/sloResultSchema.js";
import type { SloSpec } from "../../scenario/sloSection.js";
import type { SloWindowThresholds } from "../../solvers/simulation/sloWindowSimulator.js";
import type { SolverRunOptions } from "../method/solverRunOptions.js";
import { computeLongOutageProbability, computeSloMissProbability } from "./compoundPoisson.js";
import {
  MAX_EXACT_SLO_OUTAGES,
  MAX_EXACT_SLO_STATES,
  type MarkovChainWithSteadyState,
  solveDowntimeExceedance,
  solveDowntimeQuantile,
  solveModelIfChainFits,
} from "./exactWindowDowntime.js";
import { RareOutageProbabilityEstimator } from "./rareSloMissEstimator.js";
import {
  type SimulatedSloWindowStats,
  type SloSimulationInput,
  type SloWindowEventFrequency,
  simulateSloWindows,
} from "./simulateWindows.js";

/**
 * What the main result already knows about the downtime of one service. It takes precedence over the windows' own
 * estimate.
 */
export interface PrecomputedServiceDowntime {
  readonly unavailability?: number | null | undefined;
  /** The relative downtime by cause. */
  readonly causes?: ReadonlyMap<string, number> | undefined;
  /** True if the windows' own causes are preferable, provided that they had enough outages. */
  readonly areCausesApproximate?: boolean;
}

/** The share of windows in which a target may be missed and still be promised. */
export const MAX_SHARE_OF_SLO_WINDOWS_MISSED = 0.05;
/** With fewer occurrences than this, a count of windows is too rough. */
const MIN_OCCURRENCES = 200;
/** Above this share of windows, the Poisson approximation is not used. */
const MAX_RARE_SHARE = 0.02;
/** Below this probability the exact Laplace inversion has fewer than three digits. */
const SMALLEST_EXACT = 1e-4;

/** Returns the downtime that a target allows in a window, in seconds, without the rounding error of 1 − target. */
export const computeErrorBudget = (target: number, window: number): number =>
  Number((Number((1 - target).toFixed(15)) * window).toPrecision(12));

/**
 * Estimates how one service of a model fares against an SLO, in a window that begins at a random moment of the steady
 * state.
 */
export function estimateSloMetrics(
  subject: SloSimulationInput,
  slo: SloSpec,
  options: SolverRunOptions,
  known: PrecomputedServiceDowntime = {},
): SloMetrics {
  const { target, window, longerThan } = slo;
  const budget = target === undefined ? undefined : computeErrorBudget(target, window);
  const never = Number.POSITIVE_INFINITY;
  const limits = { window, budget: budget ?? never, longerThan: longerThan ?? never };
  const sample = simulateSloWindows(subject, limits, options);
  const chain = findExactChain(subject, sample, window, options);
  const rare = new RareOutageProbabilityEstimator(subject, sample, options);
  const miss = budget === undefined ? null : estimateMisses(sample, chain, rare, limits, options.level);
  const long = longerThan === undefined ? null : estimateLongOutages(sample, rare, limits, options.level);
  const promisable = estimatePromisable(sample, chain, window, options.level);
  const meanDowntime = (known.unavailability ?? sample.unavailability) * window;
  const prefersOwn = known.areCausesApproximate && sample.outages.count >= MIN_OCCURRENCES;
  const sources = prefersOwn ? [sample.causes, known.causes] : [known.causes, sample.causes];
  const causes = sources.find((source) => source && [...source.values()].some((amount) => amount > 0));
  return {
    missProbability: miss?.estimate.mean ?? null,
    promisable: promisable.mean!,
    ...(long && { longOutageProbability: long.mean! }),
    meanDowntime,
    burn: listBurn(causes ?? new Map(), meanDowntime, budget),
    intervals: { missProbability: miss?.estimate ?? null, promisable, ...(long && { longOutageProbability: long }) },
    method: miss?.method ?? "simulated",
    simulatedWindows: sample.windows,
  };
}

function findExactChain(
  { model }: SloSimulationInput,
  sample: SimulatedSloWindowStats,
  window: number,
  options: SolverRunOptions,
): MarkovChainWithSteadyState | null {
  const outagesPerWindow = (sample.outages.count * window) / sample.exposure;
  if (options.method === "crude" || options.method === "accelerated" || outagesPerWindow > MAX_EXACT_SLO_OUTAGES)
    return null;
  const solved = solveModelIfChainFits(model, MAX_EXACT_SLO_STATES);
  return solved?.chain.approximated.length === 0 ? solved : null;
}

const isRare = ({ effective, share }: SloWindowEventFrequency): boolean =>
  effective < MIN_OCCURRENCES && share < MAX_RARE_SHARE;

function estimateMisses(
  { missed }: SimulatedSloWindowStats,
  chain: MarkovChainWithSteadyState | null,
  rare: RareOutageProbabilityEstimator,
  { window, budget }: SloWindowThresholds,
  level: number,
): { estimate: Estimate; method: SloMetrics["method"] } {
  const exact = chain && solveDowntimeExceedance(chain, window, budget);
  if (exact !== null && exact >= SMALLEST_EXACT) return { estimate: exactEstimate(exact), method: "exact" };
  const extrapolated =
    isRare(missed) && rare.estimate((outages) => computeSloMissProbability(outages, window, budget), budget, missed);
  return extrapolated
    ? { estimate: extrapolated, method: "rare-event" }
    : { estimate: missed.estimate(level), method: "simulated" };
}

function estimateLongOutages(
  { withLongOutage: counted }: SimulatedSloWindowStats,
  rare: RareOutageProbabilityEstimator,
  { window, longerThan }: SloWindowThresholds,
  level: number,
): Estimate {
  const extrapolated =
    isRare(counted) &&
    rare.estimate((outages) => computeLongOutageProbability(outages, window, longerThan), longerThan, counted);
  return extrapolated || counted.estimate(level);
}

function estimatePromisable(
  sample: SimulatedSloWindowStats,
  chain: MarkovChainWithSteadyState | null,
  window: number,
  level: number,
): Estimate {
  const simulated = sample.downtimes.quantileInterval(1 - MAX_SHARE_OF_SLO_WINDOWS_MISSED, level);
  const exact = chain && solveDowntimeQuantile(chain, window, MAX_SHARE_OF_SLO_WINDOWS_MISSED, simulated.mean!);
  // Outages of a fixed length give many windows the same downtime. A budget just below that would be missed in all of
  // them.
  const [mean, high] = [simulated.mean!, simulated.high].map((seconds) => sample.downtimes.roundUp(seconds));
  const downtime = exact === null ? { ...simulated, mean: mean!, high: high! } : exactEstimate(exact);
  const toAvailability = (seconds: number) => Math.max(0, 1 - Number(seconds.toPrecision(exact ? 5 : 9)) / window);
  return {
    mean: toAvailability(downtime.mean!),
    low: toAvailability(downtime.high),
    high: toAvailability(downtime.low),
    level: downtime.level,
  };
}

function listBurn(causes: ReadonlyMap<string, number>, meanDowntime: number, budget?: number): SloMetrics["burn"] {
  const sorted = [...causes].filter(([, amount]) => amount > 0).sort((a, b) => b[1] - a[1]);
  const total = sorted.reduce((sum, [, amount]) => sum + amount, 0);
  return sorted.map(([cause, amount]) => {
    const downtime = (meanDowntime * amount) / total;
    return { cause, downtime, share: amount / total, shareOfBudget: budget === undefined ? null : downtime / budget };
  });
}
