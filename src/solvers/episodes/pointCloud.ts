import { expm1, log1p } from "../../kernel/math/deterministicMath.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import type { SliceSpread } from "./distributionSlices.js";
import { getLastSliceSpread, getSliceMeans } from "./distributionSlices.js";
import type { WeightedDurations } from "./durationTable.js";
import type { EpisodeState, Transition } from "./episodeGraph.js";
import { NEW_COORDINATE } from "./episodeGraph.js";
import { EpisodeRefusalError } from "./episodeRefusal.js";
import { IndexSorter } from "./indexSorter.js";
import { getSlice, getStride, toSliceCount } from "./lattice.js";
import { NumberArena } from "./numberArena.js";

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

/** The points that take one exit, in the order of the mean value with which one coordinate leaves. */
interface Ranking {
  readonly exit: number;
  readonly coordinate: number;
  /** The offsets of its first and last entries in the arena. */
  readonly first: number;
  readonly last: number;
}

/** A point in the arena: its weight, its first timer, the wait for that, the chance of a failure before, its coordinates. */
const WEIGHT = 0;
const FIRST_TIMER = 1;
const WAIT = 2;
const FAILURE_CHANCE = 3;
const COORDINATES = 4;

/** An entry of a ranking: a point's offset and value, and the sums of weights and weighted values up to and with it. */
const POINT = 0;
const VALUE = 1;
const WEIGHT_SUM = 2;
const VALUE_SUM = 3;
const ENTRY_SIZE = 4;

/** Below this, four terms of the series for 1 − exp(−x) and for log(1 − x) give six digits. */
const SMALL_HAZARD = 0.04;

const toFailureChance = (hazard: number): number =>
  hazard < SMALL_HAZARD ? hazard * (1 - hazard * (1 / 2 - hazard * (1 / 6 - hazard / 24))) : -expm1(-hazard);

const toHazard = (chance: number): number =>
  chance < SMALL_HAZARD ? chance * (1 + chance * (1 / 2 + chance * (1 / 3 + chance / 4))) : -log1p(-chance);

/** Timers that are due within this many seconds of each other differ only by rounding. */
const TIE = 1e-9;

const arena = new NumberArena();
const sorter = new IndexSorter();

/**
 * Weighted points that stand for the joint distribution of a state's timers and ages on entry, and what becomes of each:
 * its first timer fires, unless a failure comes sooner. Failures are integrated exactly.
 */
export class PointCloud {
  /** The share of all time that is spent here. */
  readonly timeShare: number;
  /** The unavailability that arises here, to which an expansion adds that of the clouds that follow. */
  downtimeAhead: number;
  /** The offset in the arena of the rate at which each timer ends the visit. */
  private readonly timerRates: number;
  /** The timers in the order in which the largest flow has started them. As in a simulation, that order breaks ties. */
  private readonly startOrder: number[] = [];
  /** The number of lattice dimensions that the points have used. */
  private dimensions = 0;
  /** The points lie in the arena from `begin` to before `end`, and each takes `size` numbers. */
  private readonly begin: number;
  private end: number;
  private readonly size: number;
  private readonly rankings: Ranking[] = [];

  /** Returns the single point of a healthy state that is entered at this rate. All earlier clouds become invalid. */
  static start(state: EpisodeState, rate: number): PointCloud {
    arena.clear();
    return new PointCloud(state, [], rate, 1);
  }

  /**
   * Merges the flows into a state. Each gets points in proportion to its rate, and at least one.
   * @param rate that of all flows.
   */
  constructor(
    readonly state: EpisodeState,
    readonly flows: readonly Flow[],
    readonly rate: number,
    points: number,
  ) {
    let capacity = 1;
    for (const flow of flows) capacity += toSliceCount((flow.rate / rate) * points) + 1;
    this.size = COORDINATES + state.width;
    this.timerRates = arena.take(state.timers.length);
    this.begin = this.end = arena.take(capacity * this.size);
    if (flows.length > 0) this.merge(flows, rate, points);
    else {
      arena.numbers[this.begin + WEIGHT] = rate;
      this.end += this.size;
    }
    this.timeShare = this.race();
    this.downtimeAhead = this.timeShare * state.rewards[SERVICE_DOWN_SHARE_REWARD_INDEX];
  }

  /** Returns the rate at which a timer ends the visit. */
  getTimerRate(timer: number): number {
    return arena.numbers[this.timerRates + timer];
  }

  /** Adds the values that an age has at an exit to a list of durations, for a share of what takes that exit. */
  recordAge(exit: number, share: number, coordinate: number, durations: WeightedDurations): void {
    for (let point = this.begin; point < this.end; point += this.size) {
      const weight = getExitWeight(point, exit);
      if (weight === 0) continue;
      durations.add(this.getMeanWait(point, exit) - arena.numbers[point + COORDINATES + coordinate], weight * share);
    }
  }

  private merge(flows: readonly Flow[], rate: number, points: number): void {
    const tailed = findLongTailedTimer(this.state);
    let largest = flows[0];
    for (const flow of flows) {
      const count = toSliceCount((flow.rate / rate) * points);
      this.addPoints(flow, count);
      this.resample(flow, count);
      this.end += count * this.size;
      if (tailed >= 0) this.splitTail(flow, count, tailed);
      if (flow.rate > largest.rate) largest = flow;
    }
    for (const source of largest.cloud.startOrder) {
      const timer = largest.transition.sources.indexOf(source);
      if (timer >= 0) this.startOrder.push(timer);
    }
    for (const timer of largest.transition.started) this.startOrder.push(timer);
  }

  /** Returns the mean seconds that a point stays, given that it takes this exit. */
  private getMeanWait(point: number, exit: number): number {
    const wait = arena.numbers[point + WAIT];
    if (exit !== BY_FAILURE) return wait;
    const chance = arena.numbers[point + FAILURE_CHANCE];
    if (chance < SMALL_HAZARD) return wait * (1 / 2 - chance / 12);
    return 1 / this.state.failureRate - (chance < 1 ? (wait * (1 - chance)) / chance : 0);
  }

  /** Finds out how each point leaves, and returns the share of time that all of them take. */
  private race(): number {
    const { timers, failureRate } = this.state;
    const { startOrder, timerRates, end, size } = this;
    const { numbers } = arena;
    let timeShare = 0;
    for (let k = 0; k < timers.length; k++) numbers[timerRates + k] = 0;
    for (let point = this.begin; point < end; point += size) {
      let wait = Number.POSITIVE_INFINITY;
      let first = -1;
      for (let i = 0; i < startOrder.length; i++) {
        const left = numbers[point + COORDINATES + startOrder[i]] / timers[startOrder[i]].speed;
        if (!(left < wait - TIE)) continue;
        wait = left;
        first = startOrder[i];
      }
      if (first < 0 && failureRate === 0) throw new EpisodeRefusalError("endless");
      if (wait < TIE) wait = 0;
      const chance = toFailureChance(failureRate * wait);
      numbers[point + WAIT] = wait;
      numbers[point + FIRST_TIMER] = first;
      numbers[point + FAILURE_CHANCE] = chance;
      timeShare += numbers[point + WEIGHT] * (failureRate > 0 ? chance / failureRate : wait);
      if (first >= 0) numbers[timerRates + first] += numbers[point + WEIGHT] * (1 - chance);
    }
    return timeShare;
  }

  private getRanking(exit: number, coordinate: number): Ranking {
    for (const known of this.rankings) if (known.exit === exit && known.coordinate === coordinate) return known;
    const ranking = this.rank(exit, coordinate);
    this.rankings.push(ranking);
    return ranking;
  }

  private rank(exit: number, coordinate: number): Ranking {
    const {
      begin,
      size,
      state: { timers },
    } = this;
    const count = ((this.end - begin) / size) | 0;
    const speed = coordinate < timers.length ? timers[coordinate].speed : 1;
    const first = arena.take(count * ENTRY_SIZE);
    const { numbers } = arena;
    const keys = sorter.reserveKeys(count);
    for (let i = 0, point = begin; i < count; i++, point += size)
      keys[i] = Math.abs(numbers[point + COORDINATES + coordinate] - speed * this.getMeanWait(point, exit));
    const order = sorter.sort(count);
    let last = first - ENTRY_SIZE;
    let weightSum = 0;
    let valueSum = 0;
    for (let i = 0; i < count; i++) {
      const point = begin + order[i] * size;
      const weight = getExitWeight(point, exit);
      if (weight === 0) continue;
      weightSum += weight;
      valueSum += weight * keys[order[i]];
      last += ENTRY_SIZE;
      numbers[last + POINT] = point;
      numbers[last + VALUE] = keys[order[i]];
      numbers[last + WEIGHT_SUM] = weightSum;
      numbers[last + VALUE_SUM] = valueSum;
    }
    return { exit, coordinate, first, last };
  }

  /**
   * Writes the weights and the new coordinates of a flow's points. A timer that starts gets the means of all its slices,
   * in an order that is independent of other coordinates.
   */
  private addPoints({ cloud: from, exit, rate, transition: { sources } }: Flow, count: number): void {
    const {
      end,
      size,
      state: { timers },
    } = this;
    const { numbers } = arena;
    let dimension = from.dimensions + (exit === BY_FAILURE && from.state.width > 0 ? 1 : 0);
    for (let j = 0; j < count; j++) {
      numbers[end + j * size + WEIGHT] = rate / count;
      for (let k = timers.length; k < sources.length; k++) numbers[end + j * size + COORDINATES + k] = 0;
    }
    for (let k = 0; k < timers.length; k++) {
      if (sources[k] !== NEW_COORDINATE) continue;
      const means = getSliceMeans(timers[k].distribution);
      const stride = getStride(count, dimension);
      if (timers[k].variance > 0) dimension++;
      for (let j = 0; j < count; j++)
        numbers[end + j * size + COORDINATES + k] = means[count + getSlice(j, stride, count)];
    }
    this.dimensions = Math.max(this.dimensions, dimension);
  }

  /**
   * Continues one point from each of `count` equally likely strata of a flow. The strata follow the running timer that
   * varies most, which is scaled to its mean in the stratum, so that a long tail is neither lost nor doubled.
   */
  private resample(flow: Flow, count: number): void {
    const { cloud: from, exit, transition } = flow;
    const leading = findLeadingCoordinate(transition);
    if (leading < 0) return;
    const { first, last } = from.getRanking(exit, transition.sources[leading]);
    const {
      end,
      size,
      state: { timers },
    } = this;
    const { numbers } = arena;
    const isScaled = leading < timers.length && timers[leading].variance > 0;
    const stratum = numbers[last + WEIGHT_SUM] / count;
    const stride = getStride(count, from.dimensions);
    let entry = first;
    let before = 0;
    let sampled = 0;
    for (let j = 0, into = end; j < count; j++, into += size) {
      while (entry < last && numbers[entry + WEIGHT_SUM] < (j + 0.5) * stratum) entry += ENTRY_SIZE;
      const point = numbers[entry + POINT] | 0;
      const wait =
        exit === BY_FAILURE
          ? toHazard(((getSlice(j, stride, count) + 0.5) / count) * numbers[point + FAILURE_CHANCE]) /
            from.state.failureRate
          : numbers[point + WAIT];
      copyCoordinates(flow, point, into, wait);
      if (!isScaled) continue;
      const value = numbers[entry + VALUE];
      while (entry < last && numbers[entry + WEIGHT_SUM] < (j + 1) * stratum) entry += ENTRY_SIZE;
      const upTo =
        numbers[entry + VALUE_SUM] - (numbers[entry + WEIGHT_SUM] - (j + 1) * stratum) * numbers[entry + VALUE];
      if (value > TIE) numbers[into + COORDINATES + leading] *= (upTo - before) / (stratum * value);
      before = upTo;
      sampled += numbers[into + COORDINATES + leading];
    }
    // A few points cannot pair every remaining time with every moment of failure, so their mean is corrected.
    if (exit === BY_FAILURE && sampled > 0)
      for (let j = 0; j < count; j++) numbers[end + j * size + COORDINATES + leading] *= before / (stratum * sampled);
  }

  /**
   * Splits the point with a flow's longest timer in two, with the mean and the variance of the slice that it stands for.
   * Downtime from a second failure grows with the square of a repair time, most of which can lie in that slice.
   */
  private splitTail({ cloud: from, exit, transition: { sources } }: Flow, count: number, timer: number): void {
    const isNew = sources[timer] === NEW_COORDINATE;
    const { least, mean, meanSquare } = isNew
      ? getLastSliceSpread(this.state.timers[timer].distribution, count)
      : measureLastStratum(from.getRanking(exit, sources[timer]), count);
    const below = Math.min(0.5, 1 - least / mean);
    const above = (meanSquare / (mean * mean) - 1) / below;
    if (!(below > MIN_SPREAD && above > MIN_SPREAD && Number.isFinite(above))) return;
    const { end: added, size } = this;
    const { numbers } = arena;
    let longest = added - size;
    while (isNew && numbers[longest + COORDINATES + timer] !== mean) longest -= size;
    for (let k = COORDINATES; k < size; k++) numbers[added + k] = numbers[longest + k];
    numbers[longest + COORDINATES + timer] *= 1 - below;
    numbers[added + COORDINATES + timer] *= 1 + above;
    numbers[added + WEIGHT] = (numbers[longest + WEIGHT] * below) / (below + above);
    numbers[longest + WEIGHT] -= numbers[added + WEIGHT];
    this.end += size;
  }
}

function getExitWeight(point: number, exit: number): number {
  const { numbers } = arena;
  if (exit === BY_FAILURE) return numbers[point + WEIGHT] * numbers[point + FAILURE_CHANCE];
  return numbers[point + FIRST_TIMER] === exit ? numbers[point + WEIGHT] * (1 - numbers[point + FAILURE_CHANCE]) : 0;
}

/** Copies the coordinates that a flow continues from one point to another, `wait` seconds later. */
function copyCoordinates({ cloud, transition: { sources } }: Flow, point: number, into: number, wait: number): void {
  const { timers } = cloud.state;
  const { numbers } = arena;
  for (let k = 0; k < sources.length; k++) {
    const source = sources[k];
    if (source === NEW_COORDINATE) continue;
    numbers[into + COORDINATES + k] =
      numbers[point + COORDINATES + source] - (source < timers.length ? wait * timers[source].speed : wait);
  }
}

function measureLastStratum({ first, last }: Ranking, count: number): SliceSpread {
  const { numbers } = arena;
  const stratum = numbers[last + WEIGHT_SUM] / count;
  const start = numbers[last + WEIGHT_SUM] - stratum;
  let least = 0;
  let mean = 0;
  let meanSquare = 0;
  for (let entry = last; entry >= first && numbers[entry + WEIGHT_SUM] > start; entry -= ENTRY_SIZE) {
    const before = entry > first ? numbers[entry - ENTRY_SIZE + WEIGHT_SUM] : 0;
    const share = (numbers[entry + WEIGHT_SUM] - Math.max(start, before)) / stratum;
    least = numbers[entry + VALUE];
    mean += share * least;
    meanSquare += share * least * least;
  }
  return { least, mean, meanSquare };
}

/** A slice whose values differ by less than this share is not split. */
const MIN_SPREAD = 1e-3;

/** Returns the timer with the largest variance if its coefficient of variation is over 0.7, and otherwise −1. */
function findLongTailedTimer({ timers }: EpisodeState): number {
  if (timers.length === 0) return -1;
  let widest = 0;
  for (let k = 1; k < timers.length; k++) if (timers[k].variance > timers[widest].variance) widest = k;
  const { mean, variance } = timers[widest];
  return variance > (mean * mean) / 2 ? widest : -1;
}

/** Finds the continued timer with the largest variance, or else the oldest outage, or else any timer; −1 if all are new. */
function findLeadingCoordinate({ to: { timers }, sources }: Transition): number {
  let leading = -1;
  let most = -1;
  for (let k = 0; k < sources.length; k++) {
    const variance = k < timers.length ? timers[k].variance : Number.MIN_VALUE;
    if (sources[k] === NEW_COORDINATE || variance <= most) continue;
    leading = k;
    most = variance;
  }
  return leading;
}
