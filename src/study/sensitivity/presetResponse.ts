// How the downtime of each cause responds to one default, anywhere in its range.

import { range, sumBy } from "../../kernel/collections.js";
import { log, pow } from "../../kernel/math/deterministicMath.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import type { DowntimeComparison } from "./downtimeProbe.js";
import { estimateFactor, STANDARD_ERRORS, summarizeReadings } from "./downtimeReadings.js";

/**
 * The trouble that a default stands for, at the ends of its range and as assumed: a failure rate, a duration or a chance
 * of failure, in any unit. It does not fall from `best` to `worst`.
 */
export interface Severities {
  readonly best: number;
  readonly assumed: number;
  readonly worst: number;
  /** True if the default is no quantity but a way of working, which stays as assumed in a draw. */
  readonly isChoice?: boolean;
}

/** A default with its measured effects. Without `best`, that end is extrapolated; without `worst`, it changes nothing. */
export interface PresetEffects {
  readonly severities: Severities;
  readonly worst: DowntimeComparison | undefined;
  readonly best?: DowntimeComparison | undefined;
}

/** Returns the severity at a quantile: log-uniform, or else as likely below the assumed value as above, if it can be zero. */
export function findSeverityAt({ best, assumed, worst, isChoice }: Severities, quantile: number): number {
  if (isChoice) return quantile < 1 ? assumed : worst;
  if (best > 0) return best * pow(worst / best, quantile);
  if (assumed === 0) return worst * Math.max(0, 2 * quantile - 1);
  return quantile < 0.5 ? 2 * quantile * assumed : assumed * pow(worst / assumed, 2 * quantile - 1);
}

/** A cause's share of the scenario's downtime. */
export interface CauseShare {
  readonly cause: string;
  readonly share: number;
}

/** The factor on one cause's downtime as a function of a default's severity. */
export interface Response {
  /** The share of that downtime that is proportional to the severity. 1 if it does not respond linearly. */
  readonly elasticity: number;
  factorAt(severity: number): number;
}

/** Returns the response of each cause of a breakdown, and last that of the whole to what these causes do not explain. */
export function listResponses(
  { severities, worst, best }: PresetEffects,
  breakdown: number,
  causes: readonly CauseShare[],
): Response[] {
  const [atWorst, atBest] = [worst, best].map((end) => end && listFactors(end, breakdown, causes));
  const { assumed } = severities;
  // Without common random numbers, a fall at the unfavorable end is a sample that lacks its long outages.
  const least = worst?.varied.method === "rare-event" ? 1 : 0;
  return range(causes.length + 1).map((i) => {
    const above = fitResponse(assumed, severities.worst, Math.max(least, atWorst?.[i] ?? 1));
    const below = atBest ? fitResponse(assumed, severities.best, atBest[i]) : above;
    return {
      elasticity: Math.max(above.elasticity, below.elasticity),
      factorAt: (severity) => (severity < assumed ? below : above).factorAt(severity),
    };
  });
}

/** A simulated change of fewer standard errors counts as noise, which widens the range instead of shifting it. */
const SIGNIFICANCE = 2;

const isNoise = (change: number, error: number): boolean =>
  !(Math.abs(change) * STANDARD_ERRORS > SIGNIFICANCE * error);

function listFactors(
  { base, varied, factor }: DowntimeComparison,
  breakdown: number,
  causes: readonly CauseShare[],
): number[] {
  const { method } = varied;
  const factors = causes.map(({ cause }) => {
    if (method !== base.method) return 1;
    const [before, after] = [base, varied].map(({ breakdowns }) => breakdowns[breakdown].get(cause) ?? [0]);
    if (summarizeReadings(method, before).value === 0) return 1;
    const { value, error } = estimateFactor({ method, total: before }, { method, total: after });
    return usesSimulation(method) && (value === 0 || isNoise(value - 1, error)) ? 1 : value;
  });
  const explained = sumBy(causes, ({ share }, i) => share * factors[i]);
  const isExplained = explained === 0 || (usesSimulation(method) && isNoise(factor.value - explained, factor.error));
  return [...factors, isExplained ? 1 : factor.value / explained];
}

/**
 * Fits a response to the factor at one end. It is a line if a part of the downtime is proportional to the severity, and a
 * power if the downtime grows faster, as when it takes two faults.
 */
function fitResponse(assumed: number, end: number, factor: number): Response {
  if (end === assumed) return { elasticity: 0, factorAt: () => 1 };
  const slope = (factor - 1) / (end - assumed);
  const elasticity = assumed > 0 ? slope * assumed : 1;
  if (elasticity <= 1 || factor === 0)
    return { elasticity: Math.min(1, elasticity), factorAt: (severity) => 1 + slope * (severity - assumed) };
  const power = log(factor) / log(end / assumed);
  return { elasticity: 1, factorAt: (severity) => pow(severity / assumed, power) };
}
