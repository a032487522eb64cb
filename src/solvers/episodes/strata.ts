import type { EpisodeState, Transition } from "./episodeGraph.js";
import { NEW_COORDINATE } from "./episodeGraph.js";
import { toSliceCount } from "./lattice.js";
import type { Band, Ranking } from "./ranking.js";

/** How finely the flows into a state are resolved. */
export interface PointBudget {
  /** The points of all flows together, before their tails get more. */
  readonly points: number;
  /** What an important octave gets even in a small flow. With too few, a tail shrinks each time that it is resampled. */
  readonly octavePoints: number;
  /** The unavailability with which a tail is compared. */
  readonly downtimeScale: number;
  /** A tail is not split further if it lasts for less than this share of the downtime. */
  readonly tolerance: number;
}

/** A flow, or a part of one, whose points have equal weights. */
export interface Stratum {
  /** The rates of a flow's strata add up to that of the flow. */
  readonly rate: number;
  /** The number of points, a power of two. */
  readonly count: number;
  /** Where its leading coordinates lie in their ranking, and where its new lasting timer does; anywhere if null. */
  readonly continued: Band | null;
  readonly started: Band | null;
}

/** The share of a flow's points that an octave gets, however unlikely it is, if it could hold all of the downtime. */
const OCTAVE_SHARE = 1 / 16;

/** Up to this many means, that many equally likely slices of an exponential time are about as fine as octaves. */
const toBulkMeans = (count: number): number => (count >= 64 ? 4 : count >= 8 ? 2 : 1);

/**
 * Divides strata by the length of a lasting timer. Downtime from k further failures grows with the power k + 1 of a
 * repair time, so most of it can lie in a tail that equally likely slices never reach.
 */
export function stratifyTail(
  strata: readonly Stratum[],
  by: "continued" | "started",
  ranking: Ranking,
  { octavePoints, downtimeScale, tolerance }: PointBudget,
): Stratum[] {
  const { weight } = ranking.whole;
  const parts: Stratum[] = [];
  for (const { rate, count, continued, started } of strata)
    for (const band of ranking.splitTail(toBulkMeans(count), (tolerance * downtimeScale) / rate)) {
      const share = band.weight / weight;
      const stake = Math.min(1, (rate * band.valueSum) / weight / downtimeScale);
      parts.push({
        rate: rate * share,
        count: toSliceCount(Math.max(count * share, Math.max(octavePoints, count * OCTAVE_SHARE) * Math.sqrt(stake))),
        continued: by === "continued" ? band : continued,
        started: by === "started" ? band : started,
      });
    }
  return parts;
}

/**
 * Lists the coordinates of the next state by which a flow's points are ranked: its lasting timers that continue, or else
 * the continued timer with the largest variance, the oldest outage, or any timer. It is empty if all are new.
 */
export function listLeadingCoordinates({ to: { timers, lasting }, sources }: Transition): number[] {
  const leading: number[] = [];
  for (const k of lasting) if (sources[k] !== NEW_COORDINATE) leading.push(k);
  if (leading.length > 0) return leading;
  let most = -1;
  for (let k = 0; k < sources.length; k++) {
    const variance = k < timers.length ? timers[k].variance : Number.MIN_VALUE;
    if (sources[k] === NEW_COORDINATE || variance <= most) continue;
    leading[0] = k;
    most = variance;
  }
  return leading;
}

/** Finds the lasting timer with the largest variance that a transition starts. */
export const findStartedLastingTimer = ({ to, sources }: Transition): number | undefined =>
  to.lasting.find((k) => sources[k] === NEW_COORDINATE);

const OVERLAP_WEIGHT = 8;

/**
 * Combines the times left of several lasting timers into the value that ranks a point. The shortest decides how long
 * they overlap, and the longest what follows. The value is proportional to the times, so they can be scaled together.
 */
export const combineTimesLeft = (shortest: number, longest: number): number => shortest + longest / OVERLAP_WEIGHT;

/** Returns the value at which the first octave of a ranking ends: that of the timers' means. Ages have no octaves. */
export function getRankingUnit({ timers }: EpisodeState, coordinates: readonly number[]): number {
  if (coordinates.length === 1) return timers.at(coordinates[0])?.mean || Number.POSITIVE_INFINITY;
  const means = coordinates.map((k) => timers[k].mean);
  return combineTimesLeft(Math.min(...means), Math.max(...means));
}
