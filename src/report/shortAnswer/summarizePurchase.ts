import { formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { sum, sumBy, unique } from "../../kernel/collections.js";
import { findWorstRowVerdict } from "../../objectives/failures/failureTable.js";
import { noteOmittedCosts } from "../../planner/sizing/purchase/purchaseDefaults.js";
import { SHOWN_QUOTES } from "../../planner/sizing/purchase/quoteBounds.js";
import { classifyItem } from "../../results/billLine.js";
import { listHostPurchases } from "../../results/hostPurchases.js";
import type { PurchasePlan, PurchaseSize } from "../../results/purchaseSchema.js";
import type { AnswerRow } from "../../results/shortAnswerSchema.js";
import { comparesDesigns, findRow, nameHostDesign } from "../capacity/designText.js";
import { formatItemName, formatQuoteName, getChosenSize } from "../capacity/purchaseText.js";
import type { PurchaseResult } from "../capacity/purchaseView.js";
import { viewPurchase } from "../capacity/viewPurchase.js";
import { type PricedLine, totalBill } from "./bill.js";
import { type AnswerParts, selectDowntime, selectVerdict, toCosts, toDowntime, toRecovery } from "./figures.js";
import { listTargets } from "./targets.js";

/** Returns the answer of `capacity`, and that of `plan` for the hosts of an inventory. */
export function summarizePurchase(result: PurchaseResult): AnswerParts {
  const { assessment, warnings, budget } = result;
  const purchases = listPurchases(result);
  const total = "clusters" in result ? result.total : undefined;
  const failures = "clusters" in result ? result.failureTable : undefined;
  const assessed = {
    verdict: assessment
      ? findWorstRowVerdict([selectVerdict(assessment), total?.budget?.verdict])
      : (total?.verdict ?? null),
    ...(assessment && selectDowntime(assessment)),
    targets: assessment
      ? listTargets(assessment, { getFailures: () => failures, budget: budget ?? total?.budget })
      : [],
    warnings,
    rows: listRows(result),
  };
  if (purchases.length === 0) return assessed;
  const sizes = purchases.map(getChosenSize);
  const costPerYear = sumBy(sizes, (size) => size.costPerYear);
  const isPriced = sizes.some(({ downtimeCostPerYear }) => downtimeCostPerYear !== null);
  const losses = sizes.map(({ downtimeCostPerYear }) => downtimeCostPerYear ?? 0);
  // Each pool's size has the loss of the whole stack.
  const loss = "pools" in result ? Math.max(...losses) : sum(losses);
  const servers = sumBy(purchases, ({ hosts }) => hosts);
  const { machine, obligations } = viewPurchase(result);
  const quoted = purchases.filter(({ model }) => model !== "host");
  const models = unique(quoted.map(({ model, vendor }) => `"${formatQuoteName(model, vendor)}"`));
  const omitted = unique(purchases.flatMap(({ leavesOut = [] }) => leavesOut));
  const designs = purchases.flatMap(({ designs: [chosen] = [] }) => chosen ?? []);
  return {
    ...assessed,
    design: `${formatCountWithNoun(servers, machine)}${models.length > 0 ? ` of ${joinWithAnd(models)}` : ""}`,
    servers,
    // The table of a pool has the downtime of its services, and not that of the whole stack.
    ...("pools" in result && toDowntime(Math.max(...sizes.map((size) => size.downtimePerYear)))),
    serverFails: toRecovery(...designs.map((design) => findRow(design, "node"))),
    currency: purchases[0]!.currency,
    ...toCosts(costPerYear, isPriced ? loss : null),
    ...totalBill(purchases.flatMap(listFirstOrder), costPerYear),
    warnings: [...warnings, ...noteOmittedCosts(omitted).map((text) => ({ code: "costs-left-out", text }))],
    obligations,
  };
}

function listPurchases(result: PurchaseResult): readonly PurchasePlan[] {
  if ("pools" in result) return result.pools.map(({ purchase }) => purchase);
  return "clusters" in result ? listHostPurchases(result) : [result.purchase!];
}

/** Lists the lines of the hosts that are needed now. Those that are bought share the depreciation by their prices. */
export function listFirstOrder(purchase: PurchasePlan): PricedLine[] {
  const lines = purchase.billOfMaterials.filter(({ after }) => after === 0);
  const add = (isBought: boolean): number =>
    sumBy(lines, ({ years, quantity, unitPrice }) => ((years === null) === isBought ? quantity * unitPrice : 0));
  const depreciation = (getChosenSize(purchase).costPerYear - add(false)) / add(true);
  return lines.map(({ item, kind, quantity, unitPrice, years }) => ({
    item: formatItemName({ item, kind }, purchase),
    kind: kind === "other" ? classifyItem(item, years === null) : kind,
    quantity,
    unitPrice,
    costPerYear: quantity * unitPrice * (years === null && unitPrice > 0 ? depreciation : 1),
    isBought: years === null,
  }));
}

/** Lists the pools or the clusters if there are several, else the designs or the quotes if there is a choice, and else the sizes. */
function listRows(result: PurchaseResult): AnswerRow[] {
  const { purchase } = result;
  if (!purchase) {
    const groups = "pools" in result ? result.pools : "clusters" in result ? result.clusters : [];
    return groups.map((group) => {
      if (group.purchase) return { ...toSizeRow(getChosenSize(group.purchase)), name: group.name };
      const today = "today" in group ? group.today : null;
      return {
        name: group.name,
        verdict: today && (today.hasSpare ? "met" : "missed"),
        servers: "today" in group ? group.hosts.count : null,
      };
    });
  }
  if (comparesDesigns(purchase))
    return purchase.designs!.map((design) => ({
      name: nameHostDesign(design),
      verdict: design.verdict,
      servers: design.hosts,
      serverFails: toRecovery(findRow(design, "node")),
      priceNow: design.price,
    }));
  if (purchase.quotes.length < 2) return purchase.sizes.map(toSizeRow);
  return purchase.quotes.slice(0, SHOWN_QUOTES).map((quote) => ({
    name: formatQuoteName(quote.name, quote.vendor),
    servers: quote.hosts,
    ...toDowntime(quote.downtimePerYear),
    priceNow: quote.hardware,
    expectedLossPerYear: quote.meanDowntimeCostPerYear ?? quote.downtimeCostPerYear,
  }));
}

function toSizeRow(size: PurchaseSize): AnswerRow {
  const { meetsTarget, verdict, lacksHeadroom, lacksQuorum, missesLatency } = size;
  const isOpen = verdict === "inconclusive" && !lacksHeadroom && !lacksQuorum && !missesLatency;
  const isMissed = meetsTarget === false || lacksHeadroom || lacksQuorum || missesLatency;
  return {
    name: `N+${size.spares}`,
    verdict: isMissed ? (isOpen ? "inconclusive" : "missed") : meetsTarget ? "met" : null,
    servers: size.hosts,
    ...toDowntime(size.maxDowntimePerYear === undefined ? size.downtimePerYear : null),
    priceNow: size.price,
    ...toCosts(size.costPerYear, size.downtimeCostPerYear),
  };
}
