import { mixDistributions, type RestartTiming } from "../../../cluster/stack/pools/poolFailures.js";
import { sumBy } from "../../../kernel/collections.js";
import { sumDistributions } from "../../../kernel/distributions/composite/convolution.js";
import { scaleDistribution } from "../../../kernel/distributions/composite/scaled.js";
import { shiftDistribution } from "../../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { listQuadraturePoints } from "../../../kernel/math/machineRepair.js";
import { getOutageLengths } from "../faultTree/outageLengths.js";

/** The outage of a replica whose host is lost, if there is room for it elsewhere. */
export interface RestartTime {
  /** The probability of this course, and the length of the outage in it. */
  readonly share: number;
  readonly outage: Distribution;
  /** The mean seconds of the host's repair during which the replica has not been released yet. */
  readonly heldSeconds: number;
}

/** Returns the mean of the shorter of two independent durations. */
function meanOfMinimum(a: Distribution, b: Distribution): number {
  const { limitedMean } = getOutageLengths(b);
  if (a.variance === 0) return a.mean > 0 ? limitedMean(a.mean) : 0;
  if (b.variance === 0) return meanOfMinimum(b, a);
  const others = listQuadraturePoints(b);
  return sumBy(
    listQuadraturePoints(a),
    (x) => x.probability * sumBy(others, (y) => y.probability * Math.min(x.seconds, y.seconds)),
  );
}

/**
 * Lists how long replicas are down after the loss of their host. Each outage has the exact mean, and the shape of its
 * longest phase.
 * @param repair the time from detection until the host is back.
 */
export function listRestartTimes(timings: readonly RestartTiming[], repair: Distribution): RestartTime[] {
  return timings.map(({ share, detection, held, endsWithRepair, start }) => {
    const heldSeconds = held ? meanOfMinimum(held, repair) : repair.mean;
    const [wait, waitSeconds] =
      held && !endsWithRepair ? [held, held.mean] : [held && held.mean < repair.mean ? held : repair, heldSeconds];
    const phases = [detection, start, ...(waitSeconds > 0 ? [withMean(wait, waitSeconds)] : [])];
    const widest = phases.reduce((a, b) => (b.variance > a.variance ? b : a));
    const rest = sumBy(phases, (phase) => phase.mean) - widest.mean;
    const outage = widest.variance === 0 ? sumDistributions(phases) : delayBy(widest, rest);
    return { share, outage, heldSeconds };
  });
}

export const withMean = (distribution: Distribution, mean: number): Distribution =>
  mean === distribution.mean ? distribution : scaleDistribution(distribution, mean / distribution.mean);

export const delayBy = (distribution: Distribution, by: number): Distribution =>
  by > 0 ? shiftDistribution({ by, distribution }) : distribution;

/** Returns the distribution of the outage over all courses. */
export const mixRestartTimes = (times: readonly RestartTime[]): Distribution =>
  mixDistributions(times.map(({ share, outage }) => ({ weight: share, distribution: outage })));
