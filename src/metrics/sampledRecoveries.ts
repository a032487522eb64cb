// The recovery times of a simulation, from which the compliance with any RTO can be read.

import { type FailureCause, failureCauseIndex } from "../cluster/disruption/failureCause.js";
import type { DurationBin } from "../kernel/statistics/durations/durationHistogram.js";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import {
  countIncidentsOfKinds,
  estimateOnTimeRecoveryShare,
  type IncidentAndFaultCounts,
  type MonteCarloSample,
} from "./monteCarloSample.js";
import { estimateRtoCompliance } from "./rtoCompliance.js";

/** For each incident kind, the incident counts and the histogram of recovery times. */
export type SampledRecoveries = readonly (IncidentAndFaultCounts & { readonly recoveries: readonly DurationBin[] })[];

export const collectSampledRecoveries = (sample: MonteCarloSample): SampledRecoveries =>
  sample.durations.recoveries.map((histogram, kind) => ({
    ...countIncidentsOfKinds(sample, [kind]),
    recoveries: histogram.bins(),
  }));

/** Estimates the share of a cause's incidents that met an RTO. Null if none tested it. */
export const estimateSampledCompliance = (
  kinds: SampledRecoveries,
  of: FailureCause,
  seconds: number,
  level: number,
): Estimate | null =>
  estimateRtoCompliance(
    [failureCauseIndex(of)],
    (kind) => kinds[kind].incidents,
    ([kind]) => estimateOnTimeRecoveryShare(kinds[kind], countLongerThan(kinds[kind].recoveries, seconds), level),
  );

/** Counts the recoveries longer than `seconds`, interpolating linearly within a bin. */
function countLongerThan(bins: readonly DurationBin[], seconds: number): number {
  let longer = 0;
  for (const { count, min, max, minCount } of bins) {
    if (min > seconds) longer += count;
    else if (max > seconds) longer += Math.round(((count - minCount) * (max - seconds)) / (max - min));
  }
  return longer;
}
