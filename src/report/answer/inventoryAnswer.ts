import { formatInteger, formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd, listSome } from "../../input/format/wordingHelpers.js";
import type { InventoryCapacityResult, TodaysDensity } from "../../results/inventoryCapacityResultSchema.js";
import type { PurchasePlan, PurchaseSize } from "../../results/purchaseSchema.js";
import { capitalize } from "../format/labels.js";
import { describeUncheckedRequirements, listOtherWarnings } from "../format/uncheckedRequirements.js";
import {
  buildClustersSection,
  describeInventoryRules,
  listTotalsRead,
  qualifiesVerdict,
  summarizeClusters,
} from "../plan/inventoryCapacityText.js";
import type { Column } from "../plan/purchaseText.js";
import {
  describeOutOfReach,
  formatPurchaseHeadline,
  formatResource,
  formatUtilization,
  getChosenSize,
  getLimit,
} from "../plan/purchaseText.js";
import { type Answer, createAnswerFormatter, essential, optional } from "./answer.js";
import { describeWiderScope } from "./downtimeByScope.js";
import {
  buildBestQuotesTable,
  buildBudgetTable,
  buildNearbySizesTable,
  describeLaterOrders,
  describeUnmetBudget,
} from "./purchaseParts.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** Builds the answer of `capacity` for an inventory. */
export function buildInventoryAnswer(result: InventoryCapacityResult): Answer {
  const { purchase, clusters, outOfReach, density, assessment, notes } = result;
  const warnings = listOtherWarnings(result);
  const tight = clusters.filter(({ today }) => today?.hasSpare === false);
  return {
    conclusion: flattenAndDropFalsy(
      describeUncheckedRequirements(result),
      outOfReach && describeOutOfReach(outOfReach),
      purchase ? describePurchase(purchase, describeUnmetBudget(result.budget)) : `${summarizeClusters(clusters)}.`,
      warnings.filter(qualifiesVerdict).map(({ text }) => text),
    ),
    tables: [
      !purchase
        ? buildClustersSection(result)
        : purchase.quotes.length > 1
          ? buildBestQuotesTable(purchase)
          : buildNearbySizesTable(purchase, "Hosts", [buildUtilizationColumn(purchase)]),
      buildBudgetTable(assessment),
    ],
    caveats: [
      ...essential(
        purchase && describeLaterOrders(purchase),
        purchase &&
          tight.length > 0 &&
          `Today, ${
            clusters.length > 1
              ? listSome(
                  tight.map(({ name }) => name),
                  3,
                )
              : "your cluster"
          } has too little room to lose a host.`,
      ),
      ...(assessment ? describeWiderScope(assessment).filter(({ isEssential }) => isEssential) : []),
      ...listWarningCaveats(warnings.filter((warning) => !qualifiesVerdict(warning))),
      ...essential(listTotalsRead(result).join(" "), notes.join(" ")),
      ...optional(density ? describeAssumedDensity(density) : describeInventoryRules(result)),
    ],
  };
}

export const formatInventoryAnswer = createAnswerFormatter(buildInventoryAnswer);

/** Builds the column of how full each size is with a host down. That scales only if all hosts are alike. */
function buildUtilizationColumn(purchase: PurchasePlan): Column<PurchaseSize> | false {
  const { utilization, hosts, ownedHosts } = purchase;
  const limit = getLimit(purchase);
  const share = limit === null || limit === "storage" ? undefined : utilization[limit];
  if (share === undefined || ownedHosts > 0 || getChosenSize(purchase).spares === 0) return false;
  return [
    `${capitalize(formatResource(limit))}, a host down`,
    (size) => (size.hosts > 1 ? formatUtilization((share * (hosts - 1)) / (size.hosts - 1)) : "–"),
  ];
}

const describeAssumedDensity = ({ vcpusPerCore, assumed }: TodaysDensity): string =>
  `Assumes ${formatNumber(assumed, 2)} vCPUs per core; you run ${formatNumber(vcpusPerCore, 2)} today.`;

/** What the hosts beyond those that the load fills are for, if they are more than spares. */
const PURPOSES: Partial<Record<PurchasePlan["basis"], string>> = {
  zone: "to survive a lost zone",
  ceiling: "for failover and headroom",
};

/** Says what to buy now, what the hosts are for, and which resource is the limit. */
function describePurchase(purchase: PurchasePlan, ofBudget: string | undefined): string[] {
  const { hosts, minimumHosts, hostsForGrowth = 0, ownedHosts, utilization, zoneLossUtilization, basis } = purchase;
  const spare = hosts - hostsForGrowth - minimumHosts;
  const parts = flattenAndDropFalsy(
    `${formatInteger(minimumHosts)} for the load`,
    spare === 0
      ? "no spare"
      : PURPOSES[basis]
        ? `${formatInteger(spare)} ${PURPOSES[basis]}`
        : formatCountWithNoun(spare, "spare"),
    hostsForGrowth > 0 && `${formatInteger(hostsForGrowth)} for growth`,
  );
  const limit = getLimit(purchase);
  // Storage is not rebuilt after the loss of a zone, so its limit is the loss of a host.
  const withoutZone = limit === "storage" ? undefined : zoneLossUtilization;
  const share = limit === null ? undefined : (withoutZone ?? utilization)[limit];
  const lost = withoutZone ? "one zone" : getChosenSize(purchase).spares > 0 ? "one host" : "no host";
  const resource = limit === "pods" ? "The number of pods" : capitalize(formatResource(limit));
  const total = ownedHosts > 0 ? `. You need ${formatInteger(hosts)} in all` : "";
  return flattenAndDropFalsy(
    `${formatPurchaseHeadline(purchase)}${total}: ${joinWithAnd(parts)}.`,
    ofBudget,
    share !== undefined && `${resource} is the limit, at ${formatUtilization(share)} with ${lost} down.`,
  );
}
