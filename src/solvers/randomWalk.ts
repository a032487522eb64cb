// Tells two models apart without solving them, by what their handlers declare along the same random walks.

import type { Distribution } from "../kernel/distributions/distribution.js";
import { murmurMix32 } from "../kernel/random/indexedStreams.js";
import type { ActivityScheduler, Model } from "../kernel/stochasticModel.js";

/** The chance that a step fires a failure clock, by walk. A low one follows a failure to its end, and a high one piles failures up. */
const FAILURE_CHANCES: readonly number[] = [0.3, 0.1, 0.5, 0];

const STEPS = 120;

/** An activity that has been started. */
interface Pending {
  readonly distribution: Distribution;
  speed: number;
}

/** A scheduler that ignores durations and probabilities, so that rare paths are as likely as common ones. */
class RandomWalk implements ActivityScheduler {
  /** A hash of everything that the model has declared. */
  hash = 0;
  private draws: number;
  private readonly bits = new DataView(new ArrayBuffer(8));
  /** By activity, then by subject. */
  private readonly pending: Map<number, Pending>[];
  private immediate: (readonly [activity: number, subject: number])[] = [];

  constructor(
    private readonly model: Model,
    private readonly walk: number,
  ) {
    this.draws = murmurMix32(walk + 1);
    this.pending = model.activities.map(() => new Map());
  }

  record(values: Iterable<number>): void {
    for (const value of values) {
      this.bits.setFloat64(0, Number.isNaN(value) ? -1 : value);
      this.hash = murmurMix32(murmurMix32((this.hash + 1) ^ this.bits.getInt32(0)) ^ this.bits.getInt32(4));
    }
  }

  start(activity: number, subject: number, distribution: Distribution, speed = 1): void {
    this.record([activity, subject, distribution.mean, distribution.variance, speed]);
    this.cancel(activity, subject);
    if (distribution.kind === "immediate") this.immediate.push([activity, subject]);
    else this.pending[activity]!.set(subject, { distribution, speed });
  }

  cancel(activity: number, subject: number): void {
    this.pending[activity]!.delete(subject);
    this.immediate = this.immediate.filter((next) => next[0] !== activity || next[1] !== subject);
  }

  scale(activity: number, subject: number, speed: number): void {
    const pending = this.pending[activity]!.get(subject);
    if (!pending) return;
    pending.speed = speed;
    this.record([activity, subject, speed]);
  }

  choose(_choice: number, _subject: number, weights: readonly number[]): number {
    this.record(weights);
    return this.pick(weights.flatMap((weight, branch) => (weight > 0 ? branch : [])));
  }

  mark(mark: number, subject: number): void {
    this.record([mark, subject]);
  }

  get isSettled(): boolean {
    return this.immediate.length === 0;
  }

  /** Removes and returns the activity to fire next. Each kind is equally likely, however many subjects it has. */
  takeNext(): readonly [activity: number, subject: number] | undefined {
    if (!this.isSettled) return this.immediate.shift();
    const wantsFailure = this.random() < FAILURE_CHANCES[this.walk % FAILURE_CHANCES.length]!;
    const possible = [...this.pending.keys()].filter((activity) => this.listSubjects(activity, 1).length > 0);
    if (possible.length === 0) return undefined;
    const wanted = possible.filter((activity) => Boolean(this.model.activities[activity]!.clock) === wantsFailure);
    const activity = this.pick(wanted.length > 0 ? wanted : possible);
    const subject = this.pick(this.listSubjects(activity));
    this.pending[activity]!.delete(subject);
    return [activity, subject];
  }

  /** Lists the subjects for which an activity can fire. */
  private listSubjects(activity: number, limit = Number.POSITIVE_INFINITY): number[] {
    const subjects: number[] = [];
    for (const [subject, { distribution, speed }] of this.pending[activity]!) {
      if (speed > 0 && Number.isFinite(distribution.mean)) subjects.push(subject);
      if (subjects.length === limit) break;
    }
    return subjects;
  }

  private random(): number {
    return (murmurMix32(++this.draws | 0) >>> 0) / 0x1_0000_0000;
  }

  private pick(options: readonly number[]): number {
    return options[Math.floor(this.random() * options.length)]!;
  }
}

/**
 * Fires a model's activities in a random order, and hashes the distributions, weights, marks and rewards on the way. Models
 * with different hashes differ. Equal hashes for many walks are evidence that they do not, and no proof.
 * @param walk selects the order.
 */
export function hashRandomWalk(model: Model, walk: number): number {
  const scheduler = new RandomWalk(model, walk);
  const world = model.newWorld();
  const rewards = new Float64Array(model.levels.length);
  model.begin(world, scheduler);
  for (let step = 0; step < STEPS; step++) {
    if (scheduler.isSettled) {
      model.measure(world, rewards);
      scheduler.record(rewards);
    }
    const next = scheduler.takeNext();
    if (!next) break;
    model.fire(next[0], next[1], world, scheduler);
  }
  return scheduler.hash;
}
