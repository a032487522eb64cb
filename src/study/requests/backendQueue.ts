import { sumBy } from "../../kernel/collections.js";
import { countSortedValuesAtMost } from "../../kernel/math/bisection.js";
import type { Backend, ServingTimeline } from "./servingTimeline.js";

const NEVER = Number.POSITIVE_INFINITY;

/**
 * The workers of one backend, behind a first-in, first-out queue. The queue is implicit: a request starts when the
 * earliest worker is free (the Kiefer–Wolfowitz recursion), and since the backend's future is known, so is its end.
 * Times are passed in fields, because a float argument of a call that is not inlined would be allocated.
 */
export class BackendQueue {
  state: Backend;
  /** The attempts that wait or run here. Only kept if a policy needs it. */
  inProgress = 0;
  /** When the running process stops, and loses its queue. */
  stopsAt = NEVER;
  /** The input and the output of `finishWork`. */
  time = 0;
  /** The input of `finishWork`: seconds of work at full speed. */
  work = 0;
  /** In batches, the wait in light traffic is max(0, (Exp(1) + `logWaitProbability`) × `meanWait`). */
  logWaitProbability = 0;
  meanWait = 0;
  /** A min-heap of the times at which the workers are next free. */
  readonly freeAt: Float64Array;

  /** The times at which the speed changes or the process stops or starts, and the state from each on. */
  private readonly changeTimes: number[] = [];
  private readonly changes: Backend[] = [];
  private steadyUntil = NEVER;

  constructor({ periods }: ServingTimeline, index: number, workers: number) {
    this.freeAt = new Float64Array(workers);
    this.state = periods[0]!.backends[index]!;
    for (const { from, backends } of periods) {
      const last = this.changes.at(-1);
      const next = backends[index]!;
      if (last?.speed === next.speed && last.isRunning === next.isRunning) continue;
      this.changeTimes.push(from);
      this.changes.push(next);
    }
  }

  /** Moves on to the state of a period. A backend without a process, or at time 0, is emptied. */
  enter(from: number, state: Backend): void {
    const { changeTimes, changes } = this;
    if (from === 0 || (!state.isRunning && this.state.isRunning)) this.freeAt.fill(0);
    if (from === 0) this.inProgress = 0;
    this.state = state;
    let next = countSortedValuesAtMost(changeTimes, from);
    this.steadyUntil = changeTimes[next] ?? NEVER;
    if (from > 0 && this.stopsAt > from) return;
    while (next < changes.length && changes[next]!.isRunning) next++;
    this.stopsAt = state.isRunning ? (changeTimes[next] ?? NEVER) : from;
  }

  /** Advances `time` from the start of `work` to its end; to +Infinity if the process stops first. */
  finishWork(): void {
    const end = this.time + this.work / this.state.speed;
    if (end <= this.steadyUntil) this.time = end;
    else this.finishWorkAcrossChanges();
  }

  private finishWorkAcrossChanges(): void {
    const { changeTimes, changes, stopsAt } = this;
    let { time, work } = this;
    for (let next = countSortedValuesAtMost(changeTimes, time); time < stopsAt; next++) {
      const { speed } = changes[next - 1]!;
      const until = next < changeTimes.length ? changeTimes[next]! : NEVER;
      if (time + work / speed <= until) {
        this.time = time + work / speed;
        return;
      }
      work -= (until - time) * speed;
      time = until;
    }
    this.time = NEVER;
  }

  /** Returns the seconds of work at full speed that lie ahead of a request that arrives at a time. */
  getBacklog(time: number): number {
    const { changeTimes, changes, freeAt, stopsAt } = this;
    const until = Math.min(freeAt[0]!, stopsAt);
    const overlap = (i: number) => Math.min(until, changeTimes[i + 1] ?? NEVER) - Math.max(time, changeTimes[i]!);
    return until === NEVER ? 0 : sumBy(changes, ({ speed }, i) => speed * Math.max(0, overlap(i)));
  }

  /** Keeps the earliest free worker busy until `time`. */
  occupyWorker(): void {
    const { freeAt, time } = this;
    const count = freeAt.length;
    let i = 0;
    for (let child = 1; child < count; child = 2 * i + 1) {
      if (child + 1 < count) child += +(freeAt[child + 1]! < freeAt[child]!);
      if (time <= freeAt[child]!) break;
      freeAt[i] = freeAt[child]!;
      i = child;
    }
    freeAt[i] = time;
  }
}
