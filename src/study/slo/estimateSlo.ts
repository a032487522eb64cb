import { type Estimate, exactly } from "../../kernel/statistics/estimates.js";
import type { SloFigures } from "../../results/slo.js";
import type { Slo } from "../../scenario/slo.js";
import type { WindowLimits } from "../../solvers/simulation/windowWatch.js";
import type { Ask } from "../method/ask.js";
import { computeLongOutageProbability, computeMissProbability } from "./compoundPoisson.js";
import { RareOutages } from "./rareOutages.js";
import { type Subject, simulateWindows, type WindowCount, type WindowSample } from "./simulateWindows.js";
import {
  MAX_EXACT_OUTAGES,
  MAX_EXACT_STATES,
  type SolvedChain,
  solveExceedance,
  solveQuantile,
  solveSmallChain,
} from "./solveWindows.js";

/** What the main result already knows about the downtime of one service. It takes precedence over the windows' own estimate. */
export interface KnownDowntime {
  readonly unavailability?: number | null | undefined;
  /** The relative downtime by cause. */
  readonly causes?: ReadonlyMap<string, number> | undefined;
  /** True if the windows' own causes are preferable, provided that they had enough outages. */
  readonly areCausesApproximate?: boolean;
}

/** The share of windows in which a target may be missed and still be promised. */
export const ALLOWED_MISSES = 0.05;
/** With fewer occurrences than this, a count of windows is too rough. */
const FEW = 200;
/** Above this share of windows, the Poisson approximation is not used. */
const RARE = 0.02;
/** Below this probability the exact Laplace inversion has fewer than three digits. */
const SMALLEST_EXACT = 1e-4;

/** Returns the downtime that a target allows in a window, in seconds, without the rounding error of 1 − target. */
export const computeErrorBudget = (target: number, window: number): number =>
  Number((Number((1 - target).toFixed(15)) * window).toPrecision(12));

/** Estimates how one service of a model fares against an SLO, in a window that begins at a random moment of the steady state. */
export function estimateSlo(subject: Subject, slo: Slo, ask: Ask, known: KnownDowntime = {}): SloFigures {
  const { target, window, longerThan } = slo;
  const budget = target === undefined ? undefined : computeErrorBudget(target, window);
  const never = Number.POSITIVE_INFINITY;
  const limits = { window, budget: budget ?? never, longerThan: longerThan ?? never };
  const sample = simulateWindows(subject, limits, ask);
  const chain = findExactChain(subject, sample, window, ask);
  const rare = new RareOutages(subject, sample, ask);
  const miss = budget === undefined ? null : estimateMisses(sample, chain, rare, limits, ask.level);
  const long = longerThan === undefined ? null : estimateLongOutages(sample, rare, limits, ask.level);
  const promisable = estimatePromisable(sample, chain, window, ask.level);
  const meanDowntime = (known.unavailability ?? sample.unavailability) * window;
  const prefersOwn = known.areCausesApproximate && sample.outages.count >= FEW;
  const sources = prefersOwn ? [sample.causes, known.causes] : [known.causes, sample.causes];
  const causes = sources.find((one) => one && [...one.values()].some((amount) => amount > 0));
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

function findExactChain({ model }: Subject, sample: WindowSample, window: number, ask: Ask): SolvedChain | null {
  const outagesPerWindow = (sample.outages.count * window) / sample.exposure;
  if (ask.method === "crude" || ask.method === "accelerated" || outagesPerWindow > MAX_EXACT_OUTAGES) return null;
  const solved = solveSmallChain(model, MAX_EXACT_STATES);
  return solved?.chain.approximated.length === 0 ? solved : null;
}

const isRare = ({ effective, share }: WindowCount): boolean => effective < FEW && share < RARE;

function estimateMisses(
  { missed }: WindowSample,
  chain: SolvedChain | null,
  rare: RareOutages,
  { window, budget }: WindowLimits,
  level: number,
): { estimate: Estimate; method: SloFigures["method"] } {
  const exact = chain && solveExceedance(chain, window, budget);
  if (exact !== null && exact >= SMALLEST_EXACT) return { estimate: exactly(exact), method: "exact" };
  const extrapolated =
    isRare(missed) && rare.estimate((outages) => computeMissProbability(outages, window, budget), budget, missed);
  return extrapolated
    ? { estimate: extrapolated, method: "rare-event" }
    : { estimate: missed.estimate(level), method: "simulated" };
}

function estimateLongOutages(
  { withLongOutage: counted }: WindowSample,
  rare: RareOutages,
  { window, longerThan }: WindowLimits,
  level: number,
): Estimate {
  const extrapolated =
    isRare(counted) &&
    rare.estimate((outages) => computeLongOutageProbability(outages, window, longerThan), longerThan, counted);
  return extrapolated || counted.estimate(level);
}

function estimatePromisable(sample: WindowSample, chain: SolvedChain | null, window: number, level: number): Estimate {
  const simulated = sample.downtimes.quantileInterval(1 - ALLOWED_MISSES, level);
  const exact = chain && solveQuantile(chain, window, ALLOWED_MISSES, simulated.mean!);
  // Outages of a fixed length give many windows the same downtime. A budget just below that would be missed in all of them.
  const [mean, high] = [simulated.mean!, simulated.high].map((seconds) => sample.downtimes.roundUp(seconds));
  const downtime = exact === null ? { ...simulated, mean: mean!, high: high! } : exactly(exact);
  const toAvailability = (seconds: number) => Math.max(0, 1 - Number(seconds.toPrecision(exact ? 5 : 9)) / window);
  return {
    mean: toAvailability(downtime.mean!),
    low: toAvailability(downtime.high),
    high: toAvailability(downtime.low),
    level: downtime.level,
  };
}

function listBurn(causes: ReadonlyMap<string, number>, meanDowntime: number, budget?: number): SloFigures["burn"] {
  const found = [...causes].filter(([, amount]) => amount > 0).sort((a, b) => b[1] - a[1]);
  const total = found.reduce((sum, [, amount]) => sum + amount, 0);
  return found.map(([cause, amount]) => {
    const downtime = (meanDowntime * amount) / total;
    return { cause, downtime, share: amount / total, shareOfBudget: budget === undefined ? null : downtime / budget };
  });
}
