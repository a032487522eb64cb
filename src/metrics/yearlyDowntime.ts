import { YEAR } from "../input/units/time.js";
import { SERVICE_DOWN } from "../kernel/model.js";
import type { Durations } from "../kernel/statistics/durations/durations.js";
import { atMost, exactly } from "../kernel/statistics/estimates.js";
import { clopperPearson } from "../kernel/statistics/shares/clopperPearson.js";
import { type Chain, levelVector } from "../solvers/markov/stateSpace/chain.js";
import { occupation } from "../solvers/markov/transient/occupation.js";
import type { YearlyDowntime } from "./forms.js";

/** The availability targets against which a single year is compared. */
const AVAILABILITIES = [0.99, 0.999, 0.9995, 0.9999, 0.99999];
const THRESHOLDS = AVAILABILITIES.map((availability) => (1 - availability) * YEAR);

/** Computes the distribution of a year's downtime from a solved chain; null if the chain is too large. */
export function exactYear(chain: Chain, pi: Float64Array): YearlyDowntime | null {
  const found = occupation(chain, pi, levelVector(chain, SERVICE_DOWN), YEAR, THRESHOLDS);
  if (!found) return null;
  return { without: exactly(found.none), within: table((i) => ({ ...found.within[i]!, level: 1 })), quantiles: null };
}

/** Estimates the distribution of a year's downtime from the whole years of a simulation; null if there are none. */
export function simulatedYear(years: Durations, level: number): YearlyDowntime | null {
  if (years.count === 0) return null;
  const share = (most: number) => clopperPearson(countUpTo(years, most), years.count, level);
  const at = (q: number) => atMost(YEAR, years.quantileInterval(q, level));
  return {
    without: share(0),
    within: table((i) => share(THRESHOLDS[i]!)),
    quantiles: { p50: at(0.5), p95: at(0.95), p99: at(0.99) },
  };
}

function table(probability: (threshold: number) => YearlyDowntime["without"]): YearlyDowntime["within"] {
  return AVAILABILITIES.map((availability, i) => ({
    availability,
    seconds: THRESHOLDS[i]!,
    probability: probability(i),
  }));
}

/**
 * Counts the years with downtime up to `limit`. A bin that straddles it counts in full if its midpoint is not above it.
 */
function countUpTo(years: Durations, most: number): number {
  return years.bins().reduce((sum, { count, min, max }) => ((min + max) / 2 <= most ? sum + count : sum), 0);
}
