import { PRICED_DOWN } from "../../../cluster/demands/priceProfile.js";
import { YEAR } from "../../../input/units/time.js";
import { type Model, SERVICE_DOWN } from "../../../kernel/model.js";
import { shareOfTime } from "../../../kernel/statistics/shares/shareOfTime.js";
import type { Account } from "./account.js";
import type { Charges } from "./observation.js";

/** How the price of downtime varies with the hour. */
export interface HourlyPrice {
  /** The peak price as a multiple of the average price. */
  readonly peakFactor: number;
  /** Seconds into an outage from which another price replaces the hourly one; infinite if none does. */
  readonly replacedAfter: number;
}

/** Outage costs that may depend on the time of day. `perSecond` is then the average price. */
export interface HourlyCharges extends Charges {
  readonly hourly?: HourlyPrice | undefined;
}

/**
 * Sums downtime weighted by its price, in seconds at the peak price, in total and for each whole year. Once another
 * price has replaced the hourly one, a second counts at the average price, because `OutageCostModel.surcharge` adds the
 * difference from that.
 */
export class PricedDowntime implements Account {
  readonly width = 1;
  readonly open = false;
  readonly figures: Account["figures"] = {
    [PRICED_DOWN]: ({ column, horizon, level }) => shareOfTime(column(0), horizon, level),
  };
  readonly years: Float64Array;
  private readonly level: number;
  private row: Float64Array = new Float64Array(1);
  private at = 0;
  private start = 0;
  private end = 0;
  private downSince = 0;

  constructor(
    model: Model,
    private readonly price: HourlyPrice,
    years = 0,
  ) {
    this.level = model.levels.indexOf(PRICED_DOWN);
    this.years = new Float64Array(years);
  }

  begin(row: Float64Array, at: number, from: number, end: number): void {
    [this.row, this.at, this.start, this.end, this.downSince] = [row, at, from, end, 0];
    this.years.fill(0);
  }

  pass(levels: Float64Array, from: number, to: number): void {
    const down = levels[SERVICE_DOWN]!;
    if (down === 0) {
      this.downSince = to;
      return;
    }
    const replaced = Math.min(to, Math.max(from, this.downSince + this.price.replacedAfter));
    this.add(from, replaced, levels[this.level]!);
    this.add(replaced, to, down / this.price.peakFactor);
  }

  private add(from: number, to: number, weight: number): void {
    const { years, start } = this;
    const first = Math.max(from, start) - start;
    const last = Math.min(to, this.end) - start;
    if (!(last > first)) return;
    this.row[this.at]! += weight * (last - first);
    for (let year = Math.floor(first / YEAR); year < years.length && year * YEAR < last; year++)
      years[year]! += weight * (Math.min(last, (year + 1) * YEAR) - Math.max(first, year * YEAR));
  }
}
