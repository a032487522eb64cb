import type { WeightedHistogram } from "../../kernel/statistics/durations/weightedHistogram.js";
import { type Estimate, exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { meanConfidenceInterval } from "../../kernel/statistics/means/meanInterval.js";
import {
  computeOutageRatesByLength,
  type OutageLengthFrequency,
} from "../../solvers/markov/transient/outageLengthDistribution.js";
import { ImportanceSamplingRun } from "../method/rareEventRun.js";
import type { SolverRunOptions } from "../method/solverRunOptions.js";
import { isExactlySolvable } from "../method/solverSelectionMetrics.js";
import { type MarkovChainWithSteadyState, solveModelIfChainFits } from "./exactWindowDowntime.js";
import type { SimulatedSloWindowStats, SloSimulationInput, SloWindowEventFrequency } from "./simulateWindows.js";

/** Computes a probability per window from the rates of outages by length. */
type Probability = (outages: readonly OutageLengthFrequency[]) => number;

/** Sampled outages, and the service-seconds in which they were observed. */
type OutageSample = Pick<SimulatedSloWindowStats, "outages" | "replications" | "exposure">;

/** The confidence interval uses batch means over this many batches of replications. */
const BATCH_COUNT = 8;
/** An estimate that lies outside the direct count's interval at this level is discarded. */
const CONSISTENCY_LEVEL = 0.999;
/**
 * Importance sampling aims at the total downtime, and can miss a rare path to long outages without the batches showing
 * it. Against long simulations, estimates fell short by up to 26%. So the upper bound is at least this much above the
 * estimate.
 */
const MISSED_PATH_MARGIN = 0.4;
const UNBOUNDED: readonly string[] = ["lognormal", "weibull", "gamma", "hyperexponential"];
const MAX_STATES = 2000;
/**
 * Long outages may be a small part of the downtime, so importance sampling aims at this fraction of the requested
 * precision.
 */
const PRECISION_FACTOR = 0.2;
/** The share of `--max-events` that importance sampling may spend. Each of its events costs several plain ones. */
const EVENTS_FACTOR = 0.08;

/**
 * Estimates probabilities that are too small to count in simulated windows, assuming that outages are a Poisson
 * process. Their rates by length come from the Markov chain if that is exact, otherwise from importance sampling or the
 * windows' own outages.
 */
export class RareOutageProbabilityEstimator {
  private chain: MarkovChainWithSteadyState | null | undefined;
  private rareSample: OutageSample | null | undefined;

  constructor(
    private readonly subject: SloSimulationInput,
    private readonly sample: SimulatedSloWindowStats,
    private readonly options: SolverRunOptions,
  ) {}

  /**
   * Estimates a probability per window; null if nothing improves on the direct count. That includes scheduled outages,
   * which are not a Poisson process, so their estimate contradicts the count.
   * @param limit the length in seconds above which a single outage decides the outcome.
   */
  estimate(probability: Probability, limit: number, counted: SloWindowEventFrequency): Estimate | null {
    const { subject, options } = this;
    const bounds = counted.estimate(CONSISTENCY_LEVEL);
    const direct = counted.estimate(options.level);
    const isUsable = (interval: Estimate | null): interval is Estimate =>
      interval !== null && interval.mean! > 0 && interval.mean! >= bounds.low && interval.mean! <= bounds.high;
    const solved = isExactlySolvable(subject.model, subject.seed, { ...options, exact: {} })
      ? this.solve(probability, limit)
      : null;
    if (solved?.mean === 0 || isUsable(solved)) return solved;
    const width = ({ mean, low, high }: Estimate) => (high - low) / mean!;
    const samples = [this.sampleRareEvents(), this.sample];
    const [best] = samples
      .map((sample) => sample && estimateFromSample(sample, probability, limit, direct))
      .filter(isUsable)
      .sort((a, b) => width(a) - width(b));
    if (direct.mean! > 0) return best && width(best) < width(direct) ? best : null;
    const longest = Math.max(...samples.map((sample) => sample?.outages.max ?? 0));
    const guess = longest <= limit && this.mayExceed(longest) ? this.solve(probability, limit) : null;
    // The chain approximates some distributions as exponential, so keep the interval of the direct count.
    return isUsable(guess) && guess.mean! > (best?.mean ?? 0) ? { ...direct, mean: guess.mean } : (best ?? null);
  }

  /**
   * Checks whether the chain is valid for outages longer than the longest sampled. It is not if it makes bounded
   * durations unbounded.
   */
  private mayExceed(longest: number): boolean {
    const replaced = this.findChain()?.chain.approximated ?? [];
    return longest === 0 || replaced.every(({ kind }) => UNBOUNDED.includes(kind));
  }

  private findChain(): MarkovChainWithSteadyState | null {
    if (this.chain === undefined) this.chain = solveModelIfChainFits(this.subject.model, MAX_STATES);
    return this.chain;
  }

  private solve(probability: Probability, limit: number): Estimate | null {
    const solved = this.findChain();
    // With a limit of zero, any span will do to count all outages.
    const outages = solved && computeOutageRatesByLength(solved.chain, solved.pi, limit || 1);
    return outages && exactEstimate(probability(outages));
  }

  private sampleRareEvents(): OutageSample | null {
    if (this.rareSample !== undefined) return this.rareSample;
    const { model, observation, seed } = this.subject;
    const precision = PRECISION_FACTOR * this.options.precision;
    const maxEvents = EVENTS_FACTOR * this.options.maxEvents;
    const plan = { ...this.options, replications: "auto", precision, maxEvents } as const;
    const run = new ImportanceSamplingRun(model, observation, seed).runUntil(plan);
    this.rareSample =
      "refused" in run
        ? null
        : {
            outages: run.durations.outage,
            replications: run.replications,
            exposure: run.replications * run.observation.horizon * model.services.count,
          };
    return this.rareSample;
  }
}

/**
 * Estimates a probability from sampled outages. If none exceeds the limit, the sample says nothing about such outages,
 * and the upper bound is that of the direct count.
 */
function estimateFromSample(
  { outages, replications, exposure }: OutageSample,
  probability: Probability,
  limit: number,
  direct: Estimate,
): Estimate {
  const mean = probability(listRates(outages, exposure, 0, 1));
  const batches = Array.from({ length: BATCH_COUNT }, (_, batch) => {
    const size = Math.ceil((replications - batch) / BATCH_COUNT);
    return size > 0 ? [probability(listRates(outages, (exposure * size) / replications, batch, BATCH_COUNT))] : [];
  }).flat();
  const { low, high, level } = meanConfidenceInterval(batches, direct.level);
  const half = (high - low) / 2;
  const upper = Math.max(mean + half, mean * (1 + MISSED_PATH_MARGIN), outages.max > limit ? 0 : direct.high);
  return { mean, low: Math.max(0, mean - half), high: Math.min(1, upper), level };
}

const listRates = (
  outages: WeightedHistogram,
  exposure: number,
  batch: number,
  batches: number,
): OutageLengthFrequency[] =>
  outages.listBatch(batch, batches).map(({ seconds, weight }) => ({ seconds, rate: weight / exposure }));
