// What a recommendation costs and saves against doing nothing, for the plans of clusters and of stacks.

import { formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import type {
  BillOfMaterialsItem,
  ComparedOption,
  PlanResult,
  PurchaseSchedule,
} from "../../results/planResultSchema.js";
import type { PlanSummary } from "../../results/planSummary.js";
import type { KeyFigure } from "../html/reportDocument.js";
import { findTodayId } from "./evaluatedOptions.js";
import { countToBuy, isDowntimePriced, roundTotalAnnualCost } from "./planCosts.js";
import { findBaselineRow } from "./strategyTable.js";

/** A recommendation set against doing nothing. Amounts are per year, except for the purchases. */
export interface BusinessCase {
  /** What doing nothing is called: "today". */
  readonly baseline: string;
  readonly currency: string;
  /** The rise in the annual cost, with purchases spread over their lifetime. */
  readonly extraCost: number;
  /** The fall in the total cost, downtime included; null if downtime has no price. */
  readonly saving: number | null;
  /** True if the totals include the expected loss of a site, which `saving` does not. */
  readonly omitsSiteLoss?: boolean;
  /** What has to be bought in addition, and lasts for more than a year: its price, and its lifetime in seconds. */
  readonly purchases: readonly { readonly price: number; readonly every: number }[];
}

/** Sets a plan's recommendation against the current setup, or else no redundancy; undefined if they are the same. */
export const computeBusinessCase = (plan: PlanResult): BusinessCase | undefined =>
  computeScheduledBusinessCase(plan, plan.recommendation?.growing ?? null);

/** Does the same for a summary. Nodes that `growing` buys later are not paid for up front. */
export function computeScheduledBusinessCase(
  plan: PlanSummary,
  growing: PurchaseSchedule | null,
): BusinessCase | undefined {
  const { recommendation, comparison, currency } = plan;
  const own = comparison?.rows.find(({ id }) => id === recommendation?.candidate.id);
  const baseline = findBaselineRow(plan);
  if (!recommendation || !own || !baseline || own === baseline) return undefined;
  const kept = (baseline.nodes * baseline.copies) / (own.nodes * own.copies);
  // The nodes of the baseline are no extra purchase, whether they are owned or would have to be bought.
  const countExtra = (item: BillOfMaterialsItem): number =>
    countToBuy({ growing }, { ...item, owned: item.owned ?? (item.perNode ? kept * item.quantity : 0) }, 0);
  return {
    baseline: baseline.id === findTodayId(plan) ? "today" : "no redundancy",
    currency,
    extraCost: Math.round(own.infrastructure) - Math.round(baseline.infrastructure),
    // A reader will subtract the totals in the table, so these are the rounded ones.
    saving: isDowntimePriced(baseline) ? roundWithoutSiteLoss(baseline) - roundWithoutSiteLoss(own) : null,
    ...(own.siteLossCost !== undefined && { omitsSiteLoss: true }),
    purchases: recommendation.purchases
      .filter(({ every }) => every > YEAR)
      .map((item) => ({ price: item.each * countExtra(item), every: item.every })),
  };
}

/** No saving rests on the assumed rate at which sites are lost. */
const roundWithoutSiteLoss = (option: ComparedOption): number => roundTotalAnnualCost({ ...option, siteLossCost: 0 });

type Investment = Pick<BusinessCase, "currency" | "saving" | "purchases" | "omitsSiteLoss">;

const sumPurchases = ({ purchases }: Investment): number => sumBy(purchases, ({ price }) => price);

/**
 * Formats the simple payback period: the purchases, divided by the losses that are avoided each year less the extra
 * running costs.
 */
function formatPayback(business: Investment, saving: number): string {
  if (saving <= 0) return "never";
  const upFront = sumPurchases(business);
  if (upFront < 1) return "at once";
  const depreciation = sumBy(business.purchases, ({ price, every }) => (price * YEAR) / every);
  const months = Math.ceil((12 * upFront) / (saving + depreciation));
  return months <= 24 ? formatCountWithNoun(months, "month") : `${(months / 12).toFixed(1)} years`;
}

/** Lists the net saving and the payback as key figures; none if downtime has no price. */
export function listReturnFigures(business: Investment): KeyFigure[] {
  const { saving, currency } = business;
  if (saving === null) return [];
  const upFront = sumPurchases(business);
  const purchases = upFront < 1 ? "nothing to pay up front" : `of ${formatRoughMoney(upFront, currency)} more up front`;
  return [
    {
      label: `Net ${saving < 0 ? "cost" : "saving"} per year`,
      value: formatRoughMoney(Math.abs(saving), currency),
      note: business.omitsSiteLoss ? "downtime included, but no lost site" : "downtime included",
    },
    {
      label: "Payback",
      value: formatPayback(business, saving),
      note:
        saving > 0
          ? purchases
          : `${business.omitsSiteLoss ? "unless a site is lost; " : ""}it is bought to meet the targets`,
    },
  ];
}

/** States a business case in one sentence. */
export function describeBusinessCase(business: BusinessCase): string {
  const { baseline, currency, extraCost, saving } = business;
  const parts = flattenAndDropFalsy(
    `${formatMoneyAmount(Math.abs(extraCost), currency)}/year ${extraCost < 0 ? "less" : "more"} to run`,
    saving !== null && `${formatRoughMoney(Math.abs(saving), currency)} ${saving < 0 ? "more" : "less"} in total`,
    saving !== null && saving > 0 && sumPurchases(business) >= 1 && `payback in ${formatPayback(business, saving)}`,
  );
  return `Against ${baseline}${business.omitsSiteLoss ? ", if no site is lost" : ""}: ${parts.join(", ")}.`;
}
