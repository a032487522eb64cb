import { YEAR } from "../input/units/timeConstants.js";
import type { DurationHistogram } from "../kernel/statistics/durations/durationHistogram.js";
import { capEstimateUpperBound, exactEstimate } from "../kernel/statistics/estimateArithmetic.js";
import { clopperPearsonInterval } from "../kernel/statistics/proportions/clopperPearson.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX } from "../kernel/stochasticModel.js";
import { getRewardVector, type MarkovChain } from "../solvers/markov/stateSpace/markovChain.js";
import { solveOccupationTime } from "../solvers/markov/transient/occupationTime.js";
import type { YearlyDowntimeDistribution } from "./analysisAndProvenanceSchemas.js";

/** The availability targets against which a single year is compared. */
const AVAILABILITIES = [0.99, 0.999, 0.9995, 0.9999, 0.99999];
const THRESHOLDS = AVAILABILITIES.map((availability) => (1 - availability) * YEAR);

/** Computes the distribution of a year's downtime from a solved chain; null if the chain is too large. */
export function solveYearlyDowntimeDistribution(
  chain: MarkovChain,
  pi: Float64Array,
): YearlyDowntimeDistribution | null {
  const cdf = solveOccupationTime(chain, pi, getRewardVector(chain, SERVICE_DOWN_SHARE_REWARD_INDEX), YEAR, THRESHOLDS);
  if (!cdf) return null;
  return {
    without: exactEstimate(cdf.none),
    within: tabulate((i) => ({ ...cdf.within[i]!, level: 1 })),
    quantiles: null,
  };
}

/** Estimates the distribution of a year's downtime from the whole years of a simulation; null if there are none. */
export function estimateYearlyDowntimeDistribution(
  years: DurationHistogram,
  level: number,
): YearlyDowntimeDistribution | null {
  if (years.count === 0) return null;
  const share = (limit: number) => clopperPearsonInterval(countUpTo(years, limit), years.count, level);
  const at = (q: number) => capEstimateUpperBound(YEAR, years.quantileInterval(q, level));
  return {
    without: share(0),
    within: tabulate((i) => share(THRESHOLDS[i]!)),
    quantiles: { p50: at(0.5), p95: at(0.95), p99: at(0.99) },
  };
}

function tabulate(
  probability: (threshold: number) => YearlyDowntimeDistribution["without"],
): YearlyDowntimeDistribution["within"] {
  return AVAILABILITIES.map((availability, i) => ({
    availability,
    seconds: THRESHOLDS[i]!,
    probability: probability(i),
  }));
}

/**
 * Counts the years with downtime up to `limit`. A bin that straddles it counts in full if its midpoint is not above it.
 */
function countUpTo(years: DurationHistogram, limit: number): number {
  return years.bins().reduce((sum, { count, min, max }) => ((min + max) / 2 <= limit ? sum + count : sum), 0);
}
