import { DAY } from "../../input/units/timeConstants.js";
import type { Scenario } from "../resolvedScenarioTypes.js";
import { findFirstNonzeroCostRate } from "./escalatingDowntimeCost.js";

/** The prices that a question states, per second. If downtime gets more expensive as it lasts, this is its first nonzero rate. */
export interface LossPrices {
  readonly downtimeCost: number;
  readonly dataLossCost?: number | undefined;
}

/** What lost data costs, after the gaps in the stated prices are filled. */
export interface DataPrices {
  /** The cost of one second of lost writes. */
  readonly perSecond: number;
  /** The most seconds of writes that count in one incident. */
  readonly maxWrites: number;
  /** The cost of losing all the data. */
  readonly dataValue: number;
  /** True if `perSecond` is that of downtime, because no other is stated. */
  readonly isAssumed: boolean;
}

/** The price of downtime says little about months of lost writes, so it is applied to no more than this in one incident. */
const MAX_ASSUMED_WRITES = 30 * DAY;

/** Returns the prices that a scenario states. */
export const readLossPrices = ({ downtimeCost, dataLossCost }: Scenario): LossPrices => ({
  downtimeCost: downtimeCost ? findFirstNonzeroCostRate(downtimeCost) : 0,
  dataLossCost,
});

/**
 * Returns what a cluster's lost data costs; undefined if it costs nothing. Unless lost writes have a price of their own,
 * they cost as much as downtime. Every command prices data by this rule.
 * @param stated a plan passes its own, since its advice varies them.
 */
export function findDataPrices(
  scenario: Pick<Scenario, "state" | "dataValue" | "spec">,
  { downtimeCost, dataLossCost }: LossPrices,
): DataPrices | undefined {
  if (scenario.state === "stateless") return undefined;
  // A job with checkpoints loses work, which its downtime already includes.
  const isAssumed = dataLossCost === undefined && downtimeCost > 0 && !scenario.spec.checkpoints;
  const perSecond = isAssumed ? downtimeCost : (dataLossCost ?? 0);
  // A stated price of lost writes has already given the scenario its default value.
  const { dataValue = isAssumed ? perSecond * MAX_ASSUMED_WRITES : 0 } = scenario;
  if (perSecond === 0 && dataValue === 0) return undefined;
  return { perSecond, maxWrites: isAssumed ? MAX_ASSUMED_WRITES : Number.POSITIVE_INFINITY, dataValue, isAssumed };
}

/** Returns the cost of an incident that loses this many seconds of writes. */
export const priceLostWrites = ({ perSecond, maxWrites }: DataPrices, seconds: number): number =>
  perSecond * Math.min(seconds, maxWrites);

/**
 * Returns the cost of an incident that loses all the data. It is never less than that of a restore, or a design would gain
 * by having no backup.
 */
export const priceTotalLoss = (prices: DataPrices | undefined, costOfRestore: number): number =>
  Math.max(prices?.dataValue ?? 0, costOfRestore);
