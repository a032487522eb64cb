import { YEAR } from "../../../input/units/time.js";
import type { Charges } from "./observation.js";

/** Downtime of each service in each whole period of the long run, a month or a year, for what is paid by the period. */
export class Periods {
  /** Whole periods of the long run. */
  private readonly count: number;
  private readonly length: number;
  /** Seconds, service by service. */
  private readonly down: Float64Array;
  /** When the long run begins. */
  private from = 0;

  /** @param horizon how long the long run lasts; seconds. */
  constructor(
    private readonly services: number,
    private readonly credits: NonNullable<Charges["credits"]>,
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

  /** A service was down from one time to another, perhaps outside the long run. */
  add(service: number, since: number, until: number): void {
    const first = Math.max(0, Math.floor((since - this.from) / this.length));
    for (let period = first; period < this.count; period++) {
      const begin = this.from + period * this.length;
      if (until <= begin) return;
      this.down[service * this.count + period]! += Math.min(until, begin + this.length) - Math.max(since, begin);
    }
  }

  /** Money paid for them in all; for each service its share is added to the year in which a period lies. */
  charge(years: Float64Array): number {
    let total = 0;
    for (const [i, seconds] of this.down.entries()) {
      const price = seconds > 0 ? this.credits.priceOf(seconds) : 0;
      if (price === 0) continue;
      total += price;
      const year = Math.floor((((i % this.count) + 0.5) * this.length) / YEAR);
      if (year < years.length) years[year]! += price / this.services;
    }
    return total;
  }
}
