import { lazily, memoize } from "../../../kernel/memoize.js";
import { findOrderStatistic } from "../../../kernel/statistics/orderStatistic.js";
import { countRequiredRecoveries } from "../sampleRecovery.js";

/** The seconds from the loss of a site until something is done, in each of the sampled recoveries. */
export class SampledTimes {
  private readonly getSorted = lazily(() => this.values.toSorted());
  private total: number | undefined;
  private requiredTime: number | undefined;

  /** @param share the share of recoveries that must meet a target. */
  constructor(
    readonly values: Float64Array,
    private readonly share: number,
  ) {}

  /** The time that verdicts use. */
  get required(): number {
    this.requiredTime ??= findOrderStatistic(this.values, countRequiredRecoveries(this.values.length, this.share) - 1);
    return this.requiredTime;
  }

  get mean(): number {
    const { values } = this;
    if (this.total === undefined) {
      let total = 0;
      for (let i = 0; i < values.length; i++) total += values[i]!;
      this.total = total;
    }
    return this.total / values.length;
  }

  /** Returns the mean time by which the recoveries exceed a limit. */
  readonly getMeanExcess = memoize((limit: number): number => {
    const { values } = this;
    let total = 0;
    for (let i = 0; i < values.length; i++) if (values[i]! > limit) total += values[i]! - limit;
    return total / values.length;
  });

  getQuantile = (share: number): number => this.getSorted()[Math.floor(share * this.values.length)]!;

  /** Returns the share of the recoveries that end within a time. */
  getChance = (limit: number): number => this.countWithin(limit) / this.values.length;

  /** Whether `required` is at most a time. It is much faster than finding that. */
  isWithin = (limit = Number.POSITIVE_INFINITY): boolean =>
    this.countWithin(limit) >= countRequiredRecoveries(this.values.length, this.share);

  private readonly countWithin = memoize((limit: number): number => {
    const { values } = this;
    let count = 0;
    for (let i = 0; i < values.length; i++) if (values[i]! <= limit) count++;
    return count;
  });
}

/** Delays each of `times` until `wait` after the same recovery's `event`, if that is later. */
export function raiseTo(times: Float64Array, event: Float64Array, wait = 0): void {
  for (let i = 0; i < times.length; i++) times[i] = Math.max(times[i]!, event[i]! + wait);
}

/** Adds to each of `times` the value of `steps` that lies `offset` places further on, around the end. */
export function addRotated(times: Float64Array, steps: Float64Array, offset: number): void {
  const { length } = times;
  const shift = offset % length;
  const wrap = length - shift;
  for (let i = 0; i < wrap; i++) times[i]! += steps[i + shift]!;
  for (let i = wrap; i < length; i++) times[i]! += steps[i - wrap]!;
}
