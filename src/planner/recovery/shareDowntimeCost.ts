import type { StatedTier, TierTable } from "../../importers/recovery/tierTable.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import type { EscalatingDowntimeCost } from "../../scenario/prices/escalatingDowntimeCost.js";

/** Checks whether a table gives a tier a cost of downtime, which may be zero. */
export const hasOwnCost = ({ downtimeCost, isFree }: StatedTier): boolean =>
  downtimeCost !== undefined || isFree === true;

/**
 * Divides the stated cost of downtime equally among the tiers that have none of their own, and returns the share of each.
 * Returns undefined if no cost is stated, or no tier takes a share.
 * @param sharers the number of those tiers.
 * @throws InputError if the table has its costs in another currency.
 */
export function shareDowntimeCost(
  cost: EscalatingDowntimeCost | undefined,
  sharers: number,
  { file, tiers }: TierTable,
): EscalatingDowntimeCost | undefined {
  if (!cost || sharers === 0) return undefined;
  const own = tiers.find(({ downtimeCost }) => downtimeCost)?.downtimeCost;
  if (own && own.currency !== cost.currency)
    throw createInputError(
      file,
      `has its costs in ${own.currency}, but the cost of downtime for its other rows is in ${cost.currency}; use one currency`,
    );
  const divide = <Rate extends { readonly perSecond: number }>(rate: Rate): Rate => ({
    ...rate,
    perSecond: rate.perSecond / sharers,
  });
  return { ...divide(cost), later: cost.later?.map(divide) };
}
