import { YEAR } from "../../input/units/timeConstants.js";
import { maxBy } from "../../kernel/collections.js";
import { expm1, log1p } from "../../kernel/math/deterministicMath.js";
import type { SliceSpread } from "./distributionSlices.js";
import { getLastSliceSpread, getSliceMeans } from "./distributionSlices.js";
import type { WeightedDurations } from "./durationTable.js";
import type { EpisodeState, Transition } from "./episodeGraph.js";
import { NEW_COORDINATE } from "./episodeGraph.js";
import { EpisodeRefusalError } from "./episodeRefusal.js";
import { getSlice, getStride, toSliceCount } from "./lattice.js";
import { NumberArena } from "./numberArena.js";
import { replaceWithSortOrder } from "./sortOrder.js";

/** Stands for a failure in place of the index of a timer. */
export const BY_FAILURE = -1;

/** The part of a cloud that takes one transition. */
export interface Flow {
  readonly cloud: PointCloud;
  /** The timer that fires, or `BY_FAILURE`. */
  readonly exit: number;
  readonly transition: Transition;
  /** How often it happens, per second. */
  readonly rate: number;
}

/** The points that take one exit, in the order of one coordinate. */
interface Ranking {
  readonly exit: number;
  readonly coordinate: number;
  readonly points: Float64Array;
  /** Before each point and after the last: the sum of the weights, and that of the weighted coordinate. */
  readonly weights: Float64Array;
  readonly moments: Float64Array;
}

/** Below this, two terms of the series for 1 − exp(−x) give six digits. */
const SMALL_HAZARD = 1e-3;

/**
 * Weighted points that stand for the joint distribution of a state's timers and ages on entry, and what becomes of each:
 * its first timer fires, unless a failure comes sooner. Failures are integrated exactly.
 */
export class PointCloud {
  /** The share of all time that is spent here. */
  timeShare = 0;
  /** The rate at which each timer ends the visit, and at which failures do. */
  readonly timerRates: number[];
  failureRate = 0;
  /** The number of lattice dimensions that the points have used. */
  private dimensions = 0;
  private count = 0;
  /** The coordinates of one point after another. */
  private readonly coordinates: Float64Array;
  private readonly weights: Float64Array;
  private readonly firstTimers: Float64Array;
  private readonly waits: Float64Array;
  private readonly failureChances: Float64Array;
  private readonly rankings: Ranking[] = [];

  private constructor(
    readonly state: EpisodeState,
    capacity: number,
    private readonly arena: NumberArena,
  ) {
    this.timerRates = state.timers.map(() => 0);
    this.coordinates = arena.take(capacity * state.width);
    this.weights = arena.take(capacity);
    this.firstTimers = arena.take(capacity);
    this.waits = arena.take(capacity);
    this.failureChances = arena.take(capacity);
  }

  /** Returns the single point of a healthy state that is entered at this rate. */
  static start(state: EpisodeState, rate: number): PointCloud {
    const cloud = new PointCloud(state, 1, new NumberArena());
    cloud.weights[cloud.count++] = rate;
    cloud.race();
    return cloud;
  }

  /** Merges the flows into a state. Each gets points in proportion to its rate, and at least one. */
  static merge(state: EpisodeState, flows: readonly Flow[], pointsPerRate: number): PointCloud {
    let capacity = 0;
    for (const { rate } of flows) capacity += toSliceCount(rate * pointsPerRate) + 1;
    const tailed = findLongTailedTimer(state);
    const cloud = new PointCloud(state, capacity, flows[0].cloud.arena);
    for (const flow of flows) {
      const count = toSliceCount(flow.rate * pointsPerRate);
      cloud.resample(flow, count);
      cloud.startTimers(flow, count);
      cloud.count += count;
      if (tailed >= 0) cloud.splitTail(flow, count, tailed);
    }
    cloud.race();
    return cloud;
  }

  /** Adds the value that an age has when a flow leaves this cloud to a list of durations. */
  recordAge({ exit, rate }: Flow, coordinate: number, durations: WeightedDurations): void {
    const { width } = this.state;
    const share = rate / this.getExitRate(exit);
    for (let i = 0; i < this.count; i++) {
      const weight = this.getExitWeight(i, exit);
      if (weight === 0) continue;
      durations.seconds.push(this.getMeanWait(i, exit) - this.coordinates[i * width + coordinate]);
      durations.rates.push(weight * share);
    }
  }

  private getExitRate(exit: number): number {
    return exit === BY_FAILURE ? this.failureRate : this.timerRates[exit];
  }

  private getExitWeight(point: number, exit: number): number {
    if (exit === BY_FAILURE) return this.weights[point] * this.failureChances[point];
    return this.firstTimers[point] === exit ? this.weights[point] * (1 - this.failureChances[point]) : 0;
  }

  /** Returns the mean seconds that a point stays, given that it takes this exit. */
  private getMeanWait(point: number, exit: number): number {
    const wait = this.waits[point];
    const chance = this.failureChances[point];
    if (exit !== BY_FAILURE) return wait;
    if (chance < SMALL_HAZARD) return wait / 2;
    return 1 / this.state.failureRate - (chance < 1 ? (wait * (1 - chance)) / chance : 0);
  }

  private race(): void {
    const { timers, width, failureRate } = this.state;
    for (let i = 0; i < this.count; i++) {
      let wait = Number.POSITIVE_INFINITY;
      let first = -1;
      for (let k = 0; k < timers.length; k++) {
        const left = this.coordinates[i * width + k] / timers[k].speed;
        if (!(left < wait)) continue;
        wait = left;
        first = k;
      }
      if (first < 0 && failureRate === 0) throw new EpisodeRefusalError("endless");
      wait = Math.max(0, wait);
      const hazard = failureRate * wait;
      const chance = hazard < SMALL_HAZARD ? hazard * (1 - hazard / 2) : -expm1(-hazard);
      this.waits[i] = wait;
      this.firstTimers[i] = first;
      this.failureChances[i] = chance;
      this.timeShare += this.weights[i] * (failureRate > 0 ? chance / failureRate : wait);
      this.failureRate += this.weights[i] * chance;
      if (first >= 0) this.timerRates[first] += this.weights[i] * (1 - chance);
    }
  }

  /** Returns a coordinate at the end of a point's wait if it is an age, and on entry if it is a timer. */
  private getSortKey(point: number, coordinate: number): number {
    const { width, timers } = this.state;
    const value = this.coordinates[point * width + coordinate];
    return coordinate < timers.length ? value : Math.min(YEAR, this.waits[point]) - value;
  }

  private rank(exit: number, coordinate: number): Ranking {
    for (const known of this.rankings) if (known.exit === exit && known.coordinate === coordinate) return known;
    const { count, arena } = this;
    const points = arena.take(count);
    const weights = arena.take(count + 1);
    const moments = arena.take(count + 1);
    for (let i = 0; i < count; i++) points[i] = this.getSortKey(i, coordinate);
    replaceWithSortOrder(points);
    for (let i = 0; i < count; i++) {
      const point = points[i] | 0;
      const weight = this.getExitWeight(point, exit);
      weights[i + 1] = weights[i] + weight;
      moments[i + 1] = moments[i] + weight * this.coordinates[point * this.state.width + coordinate];
    }
    const ranking = { exit, coordinate, points, weights, moments };
    this.rankings.push(ranking);
    return ranking;
  }

  /**
   * Takes one point from each of `count` equally likely strata of a flow. The strata follow the running timer that varies
   * most, which is scaled to its mean in the stratum, so that a long tail is neither lost nor doubled.
   */
  private resample(flow: Flow, count: number): void {
    const { cloud: from, exit, transition, rate } = flow;
    this.weights.fill(rate / count, this.count, this.count + count);
    const leading = findLeadingCoordinate(transition);
    if (leading < 0) return;
    const source = transition.sources[leading];
    const { points, weights, moments } = from.rank(exit, source);
    const isScaled = leading < this.state.timers.length && this.state.timers[leading].distribution.variance > 0;
    const stratum = weights[from.count] / count;
    const stride = getStride(count, from.dimensions);
    const last = from.count - 1;
    let i = 0;
    let moment = 0;
    let expected = 0;
    let sampled = 0;
    for (let j = 0; j < count; j++) {
      while (i < last && weights[i + 1] < (j + 0.5) * stratum) i++;
      const picked = points[i] | 0;
      const end = (j + 1) * stratum;
      while (i < last && weights[i + 1] < end) i++;
      const total =
        moments[i] + (end - weights[i]) * from.coordinates[(points[i] | 0) * from.state.width + source] - moment;
      moment += total;
      this.copyPoint(flow, picked, this.count + j, (getSlice(j, stride, count) + 0.5) / count);
      const value = from.coordinates[picked * from.state.width + source];
      if (!isScaled || value <= 0) continue;
      const factor = total / (stratum * value);
      const at = (this.count + j) * this.state.width + leading;
      this.coordinates[at] *= factor;
      sampled += this.coordinates[at];
      expected += factor * (value - from.state.timers[source].speed * from.getMeanWait(picked, exit));
    }
    // A few points cannot pair every remaining time with every moment of failure, so their mean is corrected.
    if (exit === BY_FAILURE && sampled > 0)
      for (let j = 0; j < count; j++)
        this.coordinates[(this.count + j) * this.state.width + leading] *= expected / sampled;
  }

  /** @param quantile that of the moment of the failure, if the flow is due to one. */
  private copyPoint(
    { cloud: from, exit, transition: { sources } }: Flow,
    point: number,
    into: number,
    quantile: number,
  ): void {
    const { timers, width, failureRate } = from.state;
    const wait = exit === BY_FAILURE ? -log1p(-quantile * from.failureChances[point]) / failureRate : from.waits[point];
    for (let k = 0; k < sources.length; k++) {
      const source = sources[k];
      if (source === NEW_COORDINATE) continue;
      this.coordinates[into * sources.length + k] =
        from.coordinates[point * width + source] - (source < timers.length ? wait * timers[source].speed : wait);
    }
  }

  /** Gives each timer that starts the means of all its slices, in an order that is independent of other coordinates. */
  private startTimers({ cloud: from, exit, transition: { sources } }: Flow, count: number): void {
    const { timers, width } = this.state;
    let dimension = from.dimensions + (exit === BY_FAILURE && from.state.width > 0 ? 1 : 0);
    for (let k = 0; k < timers.length; k++) {
      if (sources[k] !== NEW_COORDINATE) continue;
      const { distribution } = timers[k];
      const means = getSliceMeans(distribution);
      const stride = getStride(count, dimension);
      if (distribution.variance > 0) dimension++;
      for (let j = 0; j < count; j++)
        this.coordinates[(this.count + j) * width + k] = means[count + getSlice(j, stride, count)];
    }
    this.dimensions = Math.max(this.dimensions, dimension);
  }

  /**
   * Splits the point with a flow's longest timer in two, with the mean and the variance of the slice that it stands for.
   * Downtime from a second failure grows with the square of a repair time, most of which can lie in that slice.
   */
  private splitTail({ cloud: from, exit, transition: { sources } }: Flow, count: number, timer: number): void {
    const {
      coordinates,
      weights,
      state: { timers, width },
    } = this;
    const isNew = sources[timer] === NEW_COORDINATE;
    const { least, mean, meanSquare } = isNew
      ? getLastSliceSpread(timers[timer].distribution, count)
      : from.measureLastStratum(exit, sources[timer], count);
    const below = Math.min(0.5, 1 - least / mean);
    const above = (meanSquare / (mean * mean) - 1) / below;
    if (!(below > MIN_SPREAD && above > MIN_SPREAD && Number.isFinite(above))) return;
    let longest = this.count - 1;
    for (let i = this.count - count; isNew && i < this.count; i++)
      if (coordinates[i * width + timer] === mean) longest = i;
    const added = this.count++;
    coordinates.copyWithin(added * width, longest * width, (longest + 1) * width);
    coordinates[longest * width + timer] *= 1 - below;
    coordinates[added * width + timer] *= 1 + above;
    weights[added] = (weights[longest] * below) / (below + above);
    weights[longest] -= weights[added];
  }

  private measureLastStratum(exit: number, coordinate: number, count: number): SliceSpread {
    const { points, weights } = this.rank(exit, coordinate);
    const stratum = weights[this.count] / count;
    const start = weights[this.count] - stratum;
    const spread = { least: 0, mean: 0, meanSquare: 0 };
    for (let i = this.count - 1; i >= 0 && weights[i + 1] > start; i--) {
      const share = (weights[i + 1] - Math.max(start, weights[i])) / stratum;
      spread.least = this.coordinates[(points[i] | 0) * this.state.width + coordinate];
      spread.mean += share * spread.least;
      spread.meanSquare += share * spread.least * spread.least;
    }
    return spread;
  }
}

/** A slice whose values differ by less than this share is not split. */
const MIN_SPREAD = 1e-3;

/** Returns the timer with the largest variance if its coefficient of variation is over 0.7, and otherwise −1. */
function findLongTailedTimer({ timers }: EpisodeState): number {
  if (timers.length === 0) return -1;
  const widest = maxBy(timers, ({ distribution }) => distribution.variance);
  const { mean, variance } = widest.distribution;
  return variance > (mean * mean) / 2 ? timers.indexOf(widest) : -1;
}

/** Finds the continued timer with the largest variance, or else the oldest outage, or else any timer; −1 if all are new. */
function findLeadingCoordinate({ to: { timers }, sources }: Transition): number {
  let leading = -1;
  let most = -1;
  for (let k = 0; k < sources.length; k++) {
    const variance = k < timers.length ? timers[k].distribution.variance : Number.MIN_VALUE;
    if (sources[k] === NEW_COORDINATE || variance <= most) continue;
    leading = k;
    most = variance;
  }
  return leading;
}
