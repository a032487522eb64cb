import { YEAR } from "../../input/units/timeConstants.js";
import { range } from "../../kernel/collections.js";
import { IntSequenceInterner } from "../../kernel/sequenceInterner.js";
import type { ActivityOrChoiceKind, Model } from "../../kernel/stochasticModel.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { ACTIVITY_NOT_PENDING } from "../markov/stateSpace/activityPhaseInterner.js";
import type { ActivityIdTable } from "../markov/stateSpace/outcomeEnumerator.js";
import { buildActivityIdTable } from "../markov/stateSpace/outcomeEnumerator.js";
import { StateCanonicalizer } from "../markov/stateSpace/symmetryReduction.js";
import { EpisodeRefusalError } from "./episodeRefusal.js";
import type { ActivityTiming, OpenOutage } from "./stepEnumerator.js";
import { StepEnumerator } from "./stepEnumerator.js";

/** A pending activity of a state. Its transitions are null until some probability flows through them. */
export interface Exit {
  readonly id: number;
  transitions: Transition[] | null;
}

/** An activity that follows from a failure, and keeps its true distribution. */
export interface Timer extends Exit, ActivityTiming {}

/** The identical failure clocks of interchangeable members. */
export interface FailureClock extends Exit {
  /** The same for the clocks of one failure mode in all states. */
  readonly mode: number;
  /** Failures per second, of all these members. */
  rate: number;
}

/**
 * A world with its pending activities and open outages. A point in it has these coordinates: the remaining time of each
 * timer, and for each outage the negated seconds since it began and since it was declared. All fall as time passes.
 *
 * Equal worlds, up to the names of interchangeable members, are one object. A state does not depend on the resolution,
 * and never changes except that its exits learn their transitions.
 */
export interface EpisodeState {
  readonly index: number;
  /** The world's cells, followed by the clocks. */
  readonly packed: Int32Array;
  readonly timers: readonly Timer[];
  /** The timers whose tails are resolved, by falling variance: the one that varies most, and those that come near it. */
  readonly lasting: readonly number[];
  readonly failureClocks: readonly FailureClock[];
  readonly failureRate: number;
  readonly outages: readonly OpenOutage[];
  /** The number of coordinates. A state without any is healthy: its future does not depend on its past. */
  readonly width: number;
  /** The reward variables, followed by the share of each cause. Equal vectors are one object. */
  readonly rewards: Float64Array;
  /** The shortest mean of its timers, and the longest time that one may have left, in seconds. */
  readonly shortest: number;
  readonly longest: number;
}

/** In `Transition.sources`: the coordinate belongs to a timer that starts, or to an age that begins at 0. */
export const NEW_COORDINATE = -1;

/**
 * One outcome of an activity. The probabilities of an exit's transitions add up to 1, and do not depend on the
 * coordinates, since a handler sees only the world.
 */
export interface Transition {
  readonly probability: number;
  readonly to: EpisodeState;
  /** For each coordinate of the next state, the one that it continues. */
  readonly sources: readonly number[];
  /** The timers of the next state that start, in that order. */
  readonly started: readonly number[];
  /** The outages that end, by their index in the previous state. */
  readonly ended: readonly number[];
  /** The `ReplicationResultColumn` of each event that is counted. */
  readonly events: readonly number[];
}

/** A further failure tends to fall into a long repair, so the time left can exceed the mean (the inspection paradox). */
const estimateTimeLeft = (mean: number, variance: number): number =>
  variance > mean * mean ? (mean + variance / mean) / 2 : mean;

/** A lasting timer has at least this share of the largest variance in its state: a tenth of the standard deviation. */
const LASTING_VARIANCE_SHARE = 0.01;

function listLastingTimers(timers: readonly Timer[]): number[] {
  let least = 0;
  for (const { variance } of timers) least = Math.max(least, LASTING_VARIANCE_SHARE * variance);
  const lasting: number[] = [];
  for (let k = 0; k < timers.length; k++) if (timers[k].variance > 0 && timers[k].variance >= least) lasting.push(k);
  return lasting.length > 1 ? lasting.sort((a, b) => timers[b].variance - timers[a].variance) : lasting;
}

/** The states that a model passes through after failures. It grows on demand, since few of them matter. */
export class EpisodeGraph {
  readonly states: EpisodeState[] = [];
  readonly first: EpisodeState;
  /** The cells and clocks of all outcomes so far, which time and memory are proportional to. */
  work = 0;
  /** The model is refused beyond this much work. */
  maxWork = Number.POSITIVE_INFINITY;
  private readonly ids: ActivityIdTable;
  private readonly timerIds: readonly number[];
  private readonly failureClockIds: readonly number[];
  private readonly symmetry: StateCanonicalizer;
  private readonly step: StepEnumerator;
  private readonly keys = new IntSequenceInterner();
  private readonly key: Int32Array;
  private readonly rewards: Float64Array;
  private readonly levels: Float64Array;
  private readonly rewardBits: Int32Array;
  private readonly rewardIds = new IntSequenceInterner();
  private readonly rewardVectors: Float64Array[] = [];
  private from: Pick<EpisodeState, "timers" | "outages" | "rewards">;
  private found: Transition[] = [];

  /** @throws EpisodeRefusalError if the model has no healthy state to start from. */
  constructor(private readonly model: Model) {
    this.ids = buildActivityIdTable(model);
    const all = range(this.ids.kindOf.length);
    this.timerIds = all.filter((id) => !this.getKind(id).clock);
    this.failureClockIds = all.filter((id) => this.getKind(id).clock);
    this.symmetry = new StateCanonicalizer(model, this.ids.firstOf);
    this.step = new StepEnumerator(model, this.ids, this.symmetry, (probability) => this.addTransition(probability));
    this.key = new Int32Array(2 + 2 * model.services.count + all.length);
    this.rewards = new Float64Array(model.levels.length + model.causes.length);
    this.levels = this.rewards.subarray(0, model.levels.length);
    this.rewardBits = new Int32Array(this.rewards.buffer);
    this.from = { timers: [], outages: [], rewards: this.rewards.slice() };
    this.step.begin();
    this.first = this.found[0].to;
    if (this.first.width > 0) throw new EpisodeRefusalError("calendar");
  }

  /** Whether every distribution so far is exponential, so that a Markov chain may be exact. */
  get isMarkovian(): boolean {
    return this.step.timings.every(({ distribution }) => distribution.kind === "exponential");
  }

  /** Lists the outcomes of a state's activity. Its handler runs once for each combination of choices. */
  getTransitions(state: EpisodeState, exit: Exit): readonly Transition[] {
    if (exit.transitions) return exit.transitions;
    this.from = state;
    this.found = [];
    this.step.outagesBefore = state.outages;
    this.step.expand(state.packed, 0, exit.id, ACTIVITY_NOT_PENDING);
    exit.transitions = this.found;
    return this.found;
  }

  private getKind(id: number): ActivityOrChoiceKind {
    return this.model.activities[this.ids.kindOf[id]];
  }

  private addTransition(probability: number): void {
    const { step, from, timerIds } = this;
    const { world, clocks } = step;
    this.work += world.cells.length + clocks.length;
    if (this.work > this.maxWork) throw new EpisodeRefusalError("size");
    this.model.measure(world, this.levels);
    const { outages, events } = step.finish(
      from.rewards[SYSTEM_DOWN_REWARD_INDEX] > 0,
      this.levels[SYSTEM_DOWN_REWARD_INDEX] > 0,
    );
    const pending: number[] = [];
    const started: number[] = [];
    for (let i = 0; i < timerIds.length; i++) {
      const id = timerIds[i];
      if (clocks[id] === ACTIVITY_NOT_PENDING) continue;
      pending.push(id);
      if (clocks[id] & 1) started.push(id);
      clocks[id] &= ~1;
    }
    const to = this.intern(pending, outages);
    // Loops instead of `map`, whose arrays change their kind once it is optimized, and then deoptimize their readers.
    const sources: number[] = [];
    for (const id of pending)
      sources.push(started.includes(id) ? NEW_COORDINATE : from.timers.findIndex((timer) => timer.id === id));
    for (const { previous, isJustDeclared } of outages) {
      const age = from.timers.length + 2 * previous;
      sources.push(previous < 0 ? NEW_COORDINATE : age, previous < 0 || isJustDeclared ? NEW_COORDINATE : age + 1);
    }
    const ended: number[] = [];
    for (let i = 0; i < from.outages.length; i++) if (outages.every(({ previous }) => previous !== i)) ended.push(i);
    if (started.length > 1) started.sort((a, b) => step.startedIds.lastIndexOf(a) - step.startedIds.lastIndexOf(b));
    for (let i = 0; i < started.length; i++) started[i] = pending.indexOf(started[i]);
    this.found.push({ probability, to, sources, started, ended, events });
  }

  /** Returns the state that the step has reached, and sorts its timers into that state's order. */
  private intern(timerIds: number[], outages: readonly OpenOutage[]): EpisodeState {
    const { key, symmetry, step } = this;
    const { kindOf, subjectOf } = this.ids;
    let length = 0;
    key[length++] = symmetry.stateId(step.world.cells, step.clocks);
    key[length++] = outages.length;
    if (timerIds.length > 1)
      timerIds.sort(
        (a, b) => kindOf[a] - kindOf[b] || symmetry.compareMembers(this.getKind(a).group, subjectOf[a], subjectOf[b]),
      );
    for (const { kind, isDeclared } of outages) key[length++] = 2 * kind + Number(isDeclared);
    // Symmetry does not say which timer ends which of several outages, so their names must agree.
    if (outages.length > 1) {
      for (const { service } of outages) key[length++] = service;
      for (const id of timerIds) key[length++] = id;
    }
    const index = this.keys.intern(key, 0, length);
    if (index === this.states.length) this.states.push(this.createState(index, timerIds, outages));
    return this.states[index];
  }

  private createState(index: number, timerIds: readonly number[], outages: readonly OpenOutage[]): EpisodeState {
    const { world, clocks, timings } = this.step;
    const packed = new Int32Array(world.cells.length + clocks.length);
    packed.set(world.cells);
    packed.set(clocks, world.cells.length);
    let shortest = YEAR;
    let longest = 0;
    const timers: Timer[] = [];
    for (const id of timerIds) {
      const { distribution, speed, mean, variance } = timings[clocks[id] >> 1];
      shortest = Math.min(shortest, mean / speed);
      longest = Math.max(longest, estimateTimeLeft(mean, variance) / (speed || 1));
      timers.push({ id, transitions: null, distribution, speed, mean, variance });
    }
    const failureClocks = this.mergeFailureClocks();
    const failureRate = failureClocks.reduce((total, { rate }) => total + rate, 0);
    const width = timers.length + 2 * outages.length;
    return {
      index,
      packed,
      timers,
      lasting: listLastingTimers(timers),
      failureClocks,
      failureRate,
      outages,
      width,
      rewards: this.internRewards(),
      shortest,
      longest,
    };
  }

  private mergeFailureClocks(): FailureClock[] {
    const { clocks, timings } = this.step;
    const { kindOf, subjectOf } = this.ids;
    const merged: FailureClock[] = [];
    for (const id of this.failureClockIds) {
      if (clocks[id] === ACTIVITY_NOT_PENDING) continue;
      const { mean, speed } = timings[clocks[id] >> 1];
      if (speed === 0) continue;
      const mode = clocks[id] * this.model.activities.length + kindOf[id];
      const twin = merged.find(
        (other) =>
          other.mode === mode &&
          this.symmetry.areEquivalent(this.getKind(id).group, subjectOf[other.id], subjectOf[id]),
      );
      if (twin) twin.rate += speed / mean;
      else merged.push({ id, transitions: null, mode, rate: speed / mean });
    }
    return merged;
  }

  private internRewards(): Float64Array {
    const { rewards, levels, rewardBits } = this;
    rewards.fill(0, levels.length);
    if (levels[SYSTEM_DOWN_REWARD_INDEX] > 0) this.model.attribute(this.step.world, 1, rewards, levels.length);
    const id = this.rewardIds.intern(rewardBits, 0, rewardBits.length);
    this.rewardVectors[id] ??= rewards.slice();
    return this.rewardVectors[id];
  }
}
