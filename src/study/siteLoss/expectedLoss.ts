import type { FailureDomainSpec } from "../../cluster/failureDomains/failureDomainSpec.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { memoize } from "../../kernel/memoize.js";
import type { SiteLossOutcome } from "../../objectives/siteLoss/siteLossOutcome.js";
import { findDataPrices, type LossPrices, priceLostWrites, priceTotalLoss } from "../../scenario/prices/dataPrices.js";
import {
  computeOutageEscalationCost,
  type EscalatingDowntimeCost,
  findFirstNonzeroCostRate,
} from "../../scenario/prices/escalatingDowntimeCost.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findUsualBackupAge } from "../dataThreats/dataLossCost.js";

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

/** Returns the mean cost of the data that one loss takes with it. */
function priceLostData(scenario: Scenario, { meanDataLoss }: SiteLossOutcome, stated: LossPrices): number {
  const prices = findDataPrices(scenario, stated);
  const priceWrites = (seconds: number): number => (prices ? priceLostWrites(prices, seconds) : 0);
  if (meanDataLoss !== null) return priceWrites(meanDataLoss);
  // Without data, the outage ends when empty servers run, so it does not include the time of a restore.
  const { spec } = scenario;
  const costOfRestore = priceWrites(findUsualBackupAge(spec)) + stated.downtimeCost * spec.backup.restore.mean;
  return priceTotalLoss(prices, costOfRestore);
}

/** Returns the mean cost of one loss: its downtime and its lost data. */
export const priceSiteLoss = (scenario: Scenario, outcome: SiteLossOutcome, prices: LossPrices): number =>
  prices.downtimeCost * weighOutages(outcome.outages, scenario.downtimeCost) + priceLostData(scenario, outcome, prices);

/** Whether a site among these failure domains fails at a rate of its own, so that the long-run model counts its loss. */
export const hasOwnLossRate = (domains: readonly FailureDomainSpec[]): boolean =>
  domains.some(({ kind, fails }) => kind === "site" && fails);

/**
 * Returns the expected yearly cost of the loss at its assumed rate. It is null if neither downtime nor data has a price, and if the
 * scenario gives the site a rate of its own, which the long-run model counts.
 */
export function estimateYearlySiteLossCost(
  scenario: Scenario,
  findOutcome: () => SiteLossOutcome,
  prices: LossPrices,
): number | null {
  const hasOwnRate = hasOwnLossRate(scenario.spec.sites?.filter(({ first, end }) => end > first) ?? []);
  const isPriced = prices.downtimeCost > 0 || findDataPrices(scenario, prices) !== undefined;
  if (!isPriced || hasOwnRate) return null;
  return (priceSiteLoss(scenario, findOutcome(), prices) * YEAR) / scenario.siteLoss.mtbf;
}
