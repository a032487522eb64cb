import { COST_WEIGHTED_DOWNTIME_REWARD } from "../../../cluster/workload/downtimeCostProfile.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { timeFractionConfidenceInterval } from "../../../kernel/statistics/proportions/timeFractionInterval.js";
import { type Model, SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import type { OutageCostModel } from "./measurementSpec.js";
import type { WorkloadTracker } from "./workProgressTracker.js";

/** How the price of downtime varies with the hour. */
export interface PeakDowntimePricing {
  /** The peak price as a multiple of the average price. */
  readonly peakFactor: number;
  /** Seconds into an outage from which another price replaces the hourly one; infinite if none does. */
  readonly replacedAfter: number;
}

/** Outage costs that may depend on the time of day. `perSecond` is then the average price. */
export interface TimeOfDayOutageCostModel extends OutageCostModel {
  readonly hourly?: PeakDowntimePricing | undefined;
}

/**
 * Sums downtime weighted by its price, in seconds at the peak price, in total and for each whole year. Once another
 * price has replaced the hourly one, a second counts at the average price, because `OutageCostModel.surcharge` adds the
 * difference from that.
 */
export class CostWeightedDowntimeTracker implements WorkloadTracker {
  readonly width = 1;
  readonly isOpen = false;
  readonly metrics: WorkloadTracker["metrics"] = {
    [COST_WEIGHTED_DOWNTIME_REWARD]: ({ column, horizon, level }) =>
      timeFractionConfidenceInterval(column(0), horizon, level),
  };
  readonly years: Float64Array;
  private readonly rewardIndex: number;
  private row: Float64Array = new Float64Array(1);
  private at = 0;
  private start = 0;
  private end = 0;
  private downSince = 0;

  constructor(
    model: Model,
    private readonly price: PeakDowntimePricing,
    years = 0,
  ) {
    this.rewardIndex = model.levels.indexOf(COST_WEIGHTED_DOWNTIME_REWARD);
    this.years = new Float64Array(years);
  }

  begin(row: Float64Array, at: number, from: number, end: number): void {
    [this.row, this.at, this.start, this.end, this.downSince] = [row, at, from, end, 0];
    this.years.fill(0);
  }

  advance(rewards: Float64Array, from: number, to: number): void {
    const down = rewards[SERVICE_DOWN_SHARE_REWARD_INDEX]!;
    if (down === 0) {
      this.downSince = to;
      return;
    }
    const replaced = Math.min(to, Math.max(from, this.downSince + this.price.replacedAfter));
    this.add(from, replaced, rewards[this.rewardIndex]!);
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
