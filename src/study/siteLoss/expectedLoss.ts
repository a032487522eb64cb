import type { FailureDomainSpec } from "../../cluster/failureDomains/failureDomainSpec.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { memoize } from "../../kernel/memoize.js";
import type { SiteLossOutcome } from "../../objectives/siteLoss/siteLossOutcome.js";
import {
  computeOutageEscalationCost,
  type EscalatingDowntimeCost,
  findFirstNonzeroCostRate,
} from "../../scenario/prices/escalatingDowntimeCost.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** The prices of a loss, per second. If downtime gets more expensive as it lasts, this is its first nonzero rate. */
export interface LossPrices {
  readonly downtimeCost: number;
  readonly dataLossCost?: number | undefined;
}

const findMean = memoize(
  (times: Float64Array) => times.reduce((sum, time) => sum + time, 0) / times.length,
  new WeakMap(),
);

/** Returns the mean outage after a loss, in seconds. */
export const findMeanOutage = ({ outages }: SiteLossOutcome): number => findMean(outages);

/** Returns the mean length of sampled outages, in which a second that costs twice the first nonzero rate counts twice. */
export function weighOutages(outages: Float64Array, cost: EscalatingDowntimeCost | undefined): number {
  if (!cost?.later) return findMean(outages);
  const total = outages.reduce((sum, time) => sum + cost.perSecond * time + computeOutageEscalationCost(cost, time), 0);
  return total / outages.length / findFirstNonzeroCostRate(cost);
}

/** Returns the mean cost of one loss: its downtime, and its lost data where that has a price. */
export function priceSiteLoss(scenario: Scenario, outcome: SiteLossOutcome, prices: LossPrices): number {
  const { downtimeCost, dataLossCost = 0 } = prices;
  const data = outcome.dataLoss === null ? (scenario.dataValue ?? 0) : outcome.dataLoss * dataLossCost;
  return downtimeCost * weighOutages(outcome.outages, scenario.downtimeCost) + data;
}

/** Whether a site among these failure domains fails at a rate of its own, so that the long-run model counts its loss. */
export const hasOwnLossRate = (domains: readonly FailureDomainSpec[]): boolean =>
  domains.some(({ kind, fails }) => kind === "site" && fails);

/**
 * Returns the expected yearly cost of the loss at its assumed rate. It is null without a downtime cost, and if the
 * scenario gives the site a rate of its own, which the long-run model counts.
 */
export function estimateYearlySiteLossCost(
  scenario: Scenario,
  findOutcome: () => SiteLossOutcome,
  prices: LossPrices,
): number | null {
  const hasOwnRate = hasOwnLossRate(scenario.spec.sites?.filter(({ first, end }) => end > first) ?? []);
  if (prices.downtimeCost === 0 || hasOwnRate) return null;
  return (priceSiteLoss(scenario, findOutcome(), prices) * YEAR) / scenario.siteLoss.mtbf;
}
