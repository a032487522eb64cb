import { expm1, log1p } from "../../kernel/math/deterministicMath.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { sliceDistribution } from "./distributionSlices.js";
import type { WeightedDurations } from "./durationTable.js";
import type { EpisodeState, Transition } from "./episodeGraph.js";
import { NEW_COORDINATE } from "./episodeGraph.js";
import { EpisodeRefusalError } from "./episodeRefusal.js";
import { IndexSorter } from "./indexSorter.js";
import { getSlice, getStride, toSliceCount } from "./lattice.js";
import { NumberArena } from "./numberArena.js";
import { ENTRY_POINT, ENTRY_SIZE, ENTRY_VALUE, ENTRY_WEIGHT, Ranking } from "./ranking.js";
import {
  combineTimesLeft,
  findStartedLastingTimer,
  getRankingUnit,
  listLeadingCoordinates,
  type PointBudget,
  type Stratum,
  stratifyTail,
} from "./strata.js";

/** Stands for a failure in place of the index of a timer. */
export const BY_FAILURE = -1;

/** The part of a cloud that takes one transition. Its rate is positive, so some point takes its exit. */
export interface Flow {
  readonly cloud: PointCloud;
  /** The timer that fires, or `BY_FAILURE`. */
  readonly exit: number;
  readonly transition: Transition;
  /** How often it happens, per second. */
  readonly rate: number;
}

/** A point in the arena: its weight, its first timer, the wait for that, the chance of a failure before, its coordinates. */
const WEIGHT = 0;
const FIRST_TIMER = 1;
const WAIT = 2;
const FAILURE_CHANCE = 3;
const COORDINATES = 4;

/** Below this, four terms of the series for 1 − exp(−x) and for log(1 − x) give six digits. */
const SMALL_HAZARD = 0.04;

const toFailureChance = (hazard: number): number =>
  hazard < SMALL_HAZARD ? hazard * (1 - hazard * (1 / 2 - hazard * (1 / 6 - hazard / 24))) : -expm1(-hazard);

const toHazard = (chance: number): number =>
  chance < SMALL_HAZARD ? chance * (1 + chance * (1 / 2 + chance * (1 / 3 + chance / 4))) : -log1p(-chance);

/** Timers that are due within this many seconds of each other differ only by rounding. */
const TIE = 1e-9;

/** The points of one expansion may take 64 MB. */
const MAX_NUMBERS = 8e6;

/** The fractional parts of its multiples fill the unit interval evenly. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** The strata of the current expansion so far. */
let strataCount = 0;
const arena = new NumberArena();
const rankingArena = new NumberArena();
const sorter = new IndexSorter();

/**
 * Weighted points that stand for the joint distribution of a state's timers and ages on entry, and what becomes of each:
 * its first timer fires, unless a failure comes sooner. Failures are integrated exactly.
 *
 * The weights are rates per second, and add up to `rate`. So do the rates of its exits: those of its timers, and
 * `timeShare` times the state's failure rate. Its points never change, and are valid until the next `start`.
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
  private readonly rankings: { exit: number; coordinates: readonly number[]; ranking: Ranking }[] = [];

  /** Returns the single point of a healthy state that is entered at this rate. All earlier clouds become invalid. */
  static start(state: EpisodeState, rate: number): PointCloud {
    arena.clear();
    rankingArena.clear();
    strataCount = 0;
    return new PointCloud(state, [], rate, null);
  }

  /**
   * Merges the flows into a state. Each gets points in proportion to its rate, and at least one.
   * @param rate that of all flows.
   * @param budget null for a healthy state, which has no flows.
   */
  constructor(
    readonly state: EpisodeState,
    readonly flows: readonly Flow[],
    readonly rate: number,
    budget: PointBudget | null,
  ) {
    this.size = COORDINATES + state.width;
    this.timerRates = arena.take(state.timers.length);
    this.begin = this.end = arena.take(0);
    if (budget) this.merge(budget);
    else {
      this.end = arena.take(this.size) + this.size;
      arena.numbers[this.begin + WEIGHT] = rate;
    }
    this.timeShare = this.race();
    this.downtimeAhead = this.timeShare * state.rewards[SERVICE_DOWN_SHARE_REWARD_INDEX];
  }

  /** Returns the rate at which a timer ends the visit. */
  getTimerRate(timer: number): number {
    return arena.numbers[this.timerRates + timer];
  }

  /** Returns the mean time that the most variable timer has left at an exit. After several failures it can far exceed its mean. */
  getTimeLeft(exit: number): number {
    const { lasting } = this.state;
    if (lasting.length === 0 || lasting[0] === exit) return 0;
    let weightSum = 0;
    let valueSum = 0;
    for (let point = this.begin; point < this.end; point += this.size) {
      const weight = getExitWeight(point, exit);
      if (weight === 0) continue;
      weightSum += weight;
      valueSum += weight * this.getLeavingValue(point, exit, lasting[0]);
    }
    return valueSum / weightSum || 0;
  }

  /** Adds the values that an age has at an exit to a list of durations, for a share of what takes that exit. */
  recordAge(exit: number, share: number, coordinate: number, durations: WeightedDurations): void {
    for (let point = this.begin; point < this.end; point += this.size) {
      const weight = getExitWeight(point, exit);
      if (weight === 0) continue;
      durations.add(this.getMeanWait(point, exit) - arena.numbers[point + COORDINATES + coordinate], weight * share);
    }
  }

  private merge(budget: PointBudget): void {
    let largest = this.flows[0];
    for (const flow of this.flows) {
      this.addFlow(flow, budget);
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

  /** Returns the mean time left, or the mean age, with which a point takes an exit. */
  private getLeavingValue(point: number, exit: number, coordinate: number): number {
    const { timers } = this.state;
    const speed = coordinate < timers.length ? timers[coordinate].speed : 1;
    return Math.abs(arena.numbers[point + COORDINATES + coordinate] - speed * this.getMeanWait(point, exit));
  }

  /** Returns the value by which a point is ranked. */
  private getRankValue(point: number, exit: number, coordinates: readonly number[]): number {
    let shortest = this.getLeavingValue(point, exit, coordinates[0]);
    if (coordinates.length === 1) return shortest;
    let longest = shortest;
    for (let i = 1; i < coordinates.length; i++) {
      const left = this.getLeavingValue(point, exit, coordinates[i]);
      shortest = Math.min(shortest, left);
      longest = Math.max(longest, left);
    }
    return combineTimesLeft(shortest, longest);
  }

  private getRanking(exit: number, coordinates: readonly number[]): Ranking {
    for (const known of this.rankings)
      if (known.exit === exit && areEqual(known.coordinates, coordinates)) return known.ranking;
    const ranking = this.rank(exit, coordinates);
    this.rankings.push({ exit, coordinates, ranking });
    return ranking;
  }

  /** Ranks the points that take an exit. */
  private rank(exit: number, coordinates: readonly number[]): Ranking {
    const { begin, end, size } = this;
    const keys = sorter.reserveKeys(((end - begin) / size) | 0);
    const { labels } = sorter;
    let count = 0;
    for (let point = begin; point < end; point += size) {
      if (getExitWeight(point, exit) === 0) continue;
      keys[count] = this.getRankValue(point, exit, coordinates);
      labels[count++] = point;
    }
    const order = sorter.sort(count);
    const first = rankingArena.take(count * ENTRY_SIZE);
    const entries = rankingArena.numbers;
    let entry = first;
    for (let i = 0; i < count; i++, entry += ENTRY_SIZE) {
      const point = labels[order[i]];
      entries[entry + ENTRY_POINT] = point;
      entries[entry + ENTRY_VALUE] = keys[order[i]];
      entries[entry + ENTRY_WEIGHT] = getExitWeight(point, exit);
    }
    return new Ranking(entries, first, entry, getRankingUnit(this.state, coordinates));
  }

  /** Adds the points of a flow, stratum by stratum. */
  private addFlow(flow: Flow, budget: PointBudget): void {
    const { timers, lasting } = this.state;
    const { cloud: from, exit, transition, rate } = flow;
    const leading = listLeadingCoordinates(transition);
    const sources: number[] = [];
    for (const k of leading) sources.push(transition.sources[k]);
    const ranking = leading.length > 0 ? from.getRanking(exit, sources) : null;
    const started = findStartedLastingTimer(transition);
    const count = toSliceCount((rate / this.rate) * budget.points);
    let strata: Stratum[] = [{ rate, count, continued: null, started: null }];
    if (ranking && lasting.includes(leading[0])) strata = stratifyTail(strata, "continued", ranking, budget);
    if (started !== undefined)
      strata = stratifyTail(strata, "started", sliceDistribution(timers[started].distribution).ranking, budget);
    for (const stratum of strata) {
      if (arena.take(stratum.count * this.size) > MAX_NUMBERS) throw new EpisodeRefusalError("size");
      this.addPoints(flow, stratum, started);
      if (ranking) this.resample(flow, stratum, ranking, leading);
      this.end += stratum.count * this.size;
      strataCount++;
    }
  }

  /**
   * Writes the weights and the new coordinates of a stratum's points. A timer that starts gets the means of all its
   * slices, in an order that is independent of other coordinates.
   */
  private addPoints({ cloud: from, exit, transition: { sources } }: Flow, stratum: Stratum, started?: number): void {
    const { end, size } = this;
    const { timers } = this.state;
    const { rate, count } = stratum;
    const { numbers } = arena;
    let dimension = from.dimensions + (exit === BY_FAILURE && from.state.width > 0 ? 1 : 0);
    for (let j = 0; j < count; j++) {
      numbers[end + j * size + WEIGHT] = rate / count;
      for (let k = timers.length; k < sources.length; k++) numbers[end + j * size + COORDINATES + k] = 0;
    }
    for (let k = 0; k < timers.length; k++) {
      if (sources[k] !== NEW_COORDINATE) continue;
      const means = sliceDistribution(timers[k].distribution).getMeans(count, k === started ? stratum.started : null);
      const stride = getStride(count, dimension);
      if (timers[k].variance > 0) dimension++;
      for (let j = 0; j < count; j++) numbers[end + j * size + COORDINATES + k] = means[getSlice(j, stride, count)];
    }
    this.dimensions = Math.max(this.dimensions, dimension);
  }

  /**
   * Continues the median point of each slice of a stratum. Its leading timers are scaled to the mean of the slice, so that
   * no time is lost or gained.
   */
  private resample(flow: Flow, { count, continued }: Stratum, ranking: Ranking, leading: readonly number[]): void {
    const { cloud: from, exit } = flow;
    const { end, size } = this;
    const { timers, lasting } = this.state;
    const { numbers } = arena;
    const { entries } = ranking;
    const band = continued ?? ranking.whole;
    const { means, medians } = ranking.slice(band, count);
    const isScaled = leading[0] < timers.length && timers[leading[0]].variance > 0;
    // Overlapping timers have many strata of one point. If each failed halfway, their overlap would be too long.
    const isOverlap = lasting.length > 1;
    const shift = isOverlap ? (strataCount * GOLDEN_RATIO) % 1 : 0.5;
    const stride = getStride(count, from.dimensions);
    let sampled = 0;
    for (let j = 0, into = end; j < count; j++, into += size) {
      const point = entries[medians[j] + ENTRY_POINT] | 0;
      const wait =
        exit === BY_FAILURE
          ? toHazard(((getSlice(j, stride, count) + shift) / count) * numbers[point + FAILURE_CHANCE]) /
            from.state.failureRate
          : numbers[point + WAIT];
      copyCoordinates(flow, point, into, wait);
      if (!isScaled) continue;
      const value = entries[medians[j] + ENTRY_VALUE];
      if (value > TIE)
        for (let i = 0; i < leading.length; i++) numbers[into + COORDINATES + leading[i]] *= means[j] / value;
      sampled += numbers[into + COORDINATES + leading[0]];
    }
    if (exit !== BY_FAILURE || isOverlap || !(sampled > 0)) return;
    // A few points cannot pair every remaining time with every moment of failure, so their mean is corrected.
    const correction = (count * band.valueSum) / (band.weight * sampled);
    for (let j = 0; j < count; j++) numbers[end + j * size + COORDINATES + leading[0]] *= correction;
  }
}

const areEqual = (a: readonly number[], b: readonly number[]): boolean =>
  a.length === b.length && a.every((value, i) => value === b[i]);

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
