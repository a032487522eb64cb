import { YEAR } from "../../../input/units/timeConstants.js";
import type { OutageCostModel } from "./measurementSpec.js";

/** Tracks each service's downtime in each whole billing period (a month or a year), to compute service credits. */
export class SlaCreditLedger {
  /** Number of whole periods in the observation period. */
  private readonly count: number;
  private readonly length: number;
  /** Downtime in seconds, by service and then by period. */
  private readonly down: Float64Array;
  /** The start of the observation period. */
  private from = 0;

  /** @param horizon the length of the observation period, in seconds. */
  constructor(
    private readonly services: number,
    private readonly credits: NonNullable<OutageCostModel["credits"]>,
    horizon: number,
  ) {
    this.length = credits.period;
    this.count = Math.floor(horizon / this.length);
    this.down = new Float64Array(services * this.count);
  }

  begin(from: number): void {
    this.from = from;
    this.down.fill(0);
  }

  /** Records that a service was down during an interval, possibly outside the observation period. */
  add(service: number, since: number, until: number): void {
    const first = Math.max(0, Math.floor((since - this.from) / this.length));
    for (let period = first; period < this.count; period++) {
      const begin = this.from + period * this.length;
      if (until <= begin) return;
      this.down[service * this.count + period]! += Math.min(until, begin + this.length) - Math.max(since, begin);
    }
  }

  /** Returns the total credits paid, and adds each service's share to the year that contains the period. */
  charge(years: Float64Array): number {
    let total = 0;
    for (const [i, seconds] of this.down.entries()) {
      const price = seconds > 0 ? this.credits.amount(seconds) : 0;
      if (price === 0) continue;
      total += price;
      const year = Math.floor((((i % this.count) + 0.5) * this.length) / YEAR);
      if (year < years.length) years[year]! += price / this.services;
    }
    return total;
  }
}
