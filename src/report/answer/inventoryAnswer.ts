import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { flagAside, say } from "../../input/format/messages/message.js";
import { restoreMessages } from "../../input/format/messages/storedMessages.js";
import { formatNumber } from "../../input/format/numbers.js";
import { listSome } from "../../input/format/wordingHelpers.js";
import { areHostsInOneZone } from "../../planner/recovery/totalPlan.js";
import type { InventoryCapacityResult, TodaysDensity } from "../../results/inventoryCapacityResultSchema.js";
import type { PurchasePlan, PurchaseSize } from "../../results/purchaseSchema.js";
import { buildDesignsTable, comparesDesigns, listDesignRemarks } from "../capacity/designText.js";
import { buildClustersSection, describeInventoryRules, listTotalsRead } from "../capacity/inventoryCapacityText.js";
import { concludeInventory, qualifiesVerdict } from "../capacity/inventoryConclusion.js";
import type { Column } from "../capacity/purchaseText.js";
import { formatResource, formatUtilization, getChosenSize, getLimit } from "../capacity/purchaseText.js";
import { buildPlannedHostsTable, describeAssumedHost } from "../capacity/totalText.js";
import type { Section } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { listOtherWarnings } from "../format/uncheckedRequirements.js";
import { describeUncoveredSiteLoss } from "../format/uncoveredSiteLoss.js";
import { type Answer, createAnswerFormatter, essential, optional } from "./answer.js";
import { describeWiderScope } from "./downtimeByScope.js";
import { describeMissedFailures, describeUncoveredFailures, isServerOrSite } from "./failureCaveats.js";
import { buildBestQuotesTable, buildBudgetTable, buildNearbySizesTable, describeLaterOrders } from "./purchaseParts.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** Builds the answer of `capacity` for an inventory. */
export function buildInventoryAnswer(result: InventoryCapacityResult): Answer {
  const { purchase, clusters, density, assessment, notes } = result;
  const warnings = listOtherWarnings(result);
  const tight = clusters.filter(({ today }) => today?.hasSpare === false);
  return {
    conclusion: concludeInventory(result),
    tables: [
      ...(purchase
        ? buildPurchaseTables(purchase)
        : [result.total ? buildPlannedHostsTable(result) : buildClustersSection(result)]),
      buildBudgetTable(assessment),
    ],
    caveats: [
      ...essential(
        describeAssumedHost(result),
        purchase && comparesDesigns(purchase) && listDesignRemarks(result),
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
      ...describeMissedFailures(result.failureTable, isServerOrSite),
      ...describeUncoveredFailures(result.failureTable),
      ...(assessment ? describeWiderScope(assessment).filter(({ isEssential }) => isEssential) : []),
      ...listWarningCaveats(warnings.filter((warning) => !qualifiesVerdict(warning))),
      ...essential(
        describeUncoveredSiteLoss(result.uncoveredSiteLoss) ??
          (result.total && areHostsInOneZone(result) && say`Not covered: a lost site${flagAside("--max-sites", "2")}.`),
      ),
      ...essential(listTotalsRead(result).join(" "), joinMessages(restoreMessages(result, notes))),
      ...optional(density ? describeAssumedDensity(density) : describeInventoryRules(result)),
    ],
  };
}

export const formatInventoryAnswer = createAnswerFormatter(buildInventoryAnswer);

/** Builds the designs if there is a choice of them, and the quotes or the sizes unless the designs say it all. */
function buildPurchaseTables(purchase: PurchasePlan): Section[] {
  const { quotes, designs = [] } = purchase;
  const other =
    quotes.length > 1
      ? buildBestQuotesTable(purchase)
      : buildNearbySizesTable(purchase, "Hosts", [buildUtilizationColumn(purchase)]);
  if (!comparesDesigns(purchase)) return [other];
  const { meetsTarget, downtimeCostPerYear } = getChosenSize(purchase);
  const addsMore =
    (meetsTarget ?? downtimeCostPerYear) !== null ||
    quotes.some(({ name }) => designs.every(({ model }) => model !== name));
  return [buildDesignsTable(purchase), addsMore ? other : []];
}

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
