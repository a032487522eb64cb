// `--explain` for `capacity`.

import { formatMoneyAmount, formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatInterval } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import type { ResourceNeed } from "../../results/arithmeticSchemas.js";
import type { PurchasePlan } from "../../results/purchaseSchema.js";
import { projectDemand } from "../../scenario/prices/demandGrowth.js";
import { formatResource } from "../capacity/purchaseText.js";
import { type Block, heading, paragraph, type Section, table } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { formatPurchaseLabel } from "../plan/planCosts.js";
import { buildBill } from "./explainParts.js";

const countWhole = ({ hosts }: ResourceNeed): number => Math.ceil(hosts - 1e-9);

function describeNeed(need: ResourceNeed): string[] {
  const { resource, unit, demand, size, usableShare, overcommit, maxUtilization, hosts } = need;
  const factors = flattenAndDropFalsy(
    `${formatNumber(size, 4)} ${resource === "cores" ? "cores" : unit}`,
    usableShare !== 1 && formatPercent(usableShare, 3),
    overcommit !== 1 && formatNumber(overcommit),
    maxUtilization !== 1 && formatPercent(maxUtilization, 3),
  );
  const each = formatNumber(demand / hosts, 4);
  return [
    capitalize(formatResource(resource)),
    `${factors.join(" × ")}${factors[1] ? ` = ${each}` : ""}`,
    `${formatNumber(demand, 5)} ÷ ${each} = ${formatNumber(hosts, 3)}`,
    `${countWhole(need)}`,
  ];
}

const REASONS: Readonly<Partial<Record<PurchasePlan["basis"], string>>> = {
  quorum: "for a quorum",
  zone: "to lose a zone",
  target: "for the target",
  cost: "to cut the cost of downtime",
  downtime: "to cut downtime",
};

/** Says why a purchase has other hosts than its totals and its spares take. */
function explainRest(purchase: PurchasePlan, rest: number): string {
  const { basis, ownedHosts, hostsToRebuild = 0, hosts, limit, split } = purchase;
  if (rest > 0 && REASONS[basis]) return REASONS[basis];
  if (hostsToRebuild >= hosts) return "for the layout of the storage";
  if (limit === "requests") return rest > 0 ? "for standbys or latency" : "that the headroom covers";
  if (split) return `for packing into ${split.clusters} equal clusters`;
  return ownedHosts > 0 ? "for packing onto the hosts that you own" : "for packing or anti-affinity";
}

function buildCount(purchase: PurchasePlan, title: string): Section {
  const {
    needs = [],
    hosts,
    hostsForGrowth,
    ownedHosts,
    orders: [order],
    currency,
  } = purchase;
  const most = Math.max(0, ...needs.map(countWhole));
  const spares = (purchase.spares ?? 0) * (purchase.split?.clusters ?? 1);
  const rest = hosts - hostsForGrowth - spares - most;
  const terms = flattenAndDropFalsy(
    `${most}`,
    spares > 0 && `+ ${formatCountWithNoun(spares, "spare")}`,
    rest !== 0 && `${rest > 0 ? "+" : "−"} ${Math.abs(rest)} ${explainRest(purchase, rest)}`,
    hostsForGrowth > 0 && `+ ${hostsForGrowth} for growth`,
  );
  const money = (amount: number): string => formatMoneyAmount(amount, currency);
  const [design] = purchase.designs ?? [];
  const ofArrays = design?.arrayPrice ? design.arrays * design.arrayPrice : 0;
  const price =
    order?.arrivesAfter === 0 && order.cost > 0 && order.hosts > 0
      ? ` Buy ${order.hosts} × ${money((order.cost - ofArrays) / order.hosts)}${ofArrays > 0 ? ` + ${money(ofArrays)} for storage` : ""} = ${money(order.cost)}.`
      : "";
  return [
    heading(title),
    table(needs.map(describeNeed), { header: ["", "One host carries", "Demand ÷ that", "Hosts"] }),
    paragraph(
      `${terms.join(" ")} = ${formatCountWithNoun(hosts, "host")}${ownedHosts > 0 ? `, and you own ${ownedHosts}` : ""}.${price}`,
      { indent: 2 },
    ),
  ];
}

function buildTotalCost({ billOfMaterials, currency, horizon, model }: PurchasePlan): Block {
  const lines = [...groupBy(billOfMaterials, ({ item, unitPrice }) => `${item} ${unitPrice}`).values()].map((same) => {
    const [{ item, unitPrice, years }] = same;
    const units = formatNumber(
      sumBy(same, (line) => line.quantity * (line.years ?? 1)),
      5,
    );
    return {
      label: item === model ? item : formatPurchaseLabel(item),
      arithmetic: `${units}${years === null ? "" : " unit-years"} × ${formatMoneyAmount(unitPrice, currency)}`,
      cost: sumBy(same, ({ cost }) => cost),
    };
  });
  return buildBill(lines, currency, 9, `In ${formatInterval(horizon)}`);
}

function describeGrowth({ growth, horizon, needs = [], orders, ownedHosts }: PurchasePlan): Section {
  if (growth <= 0 || needs.length === 0) return [];
  const now = Math.max(...needs.map(({ hosts }) => hosts));
  const then = `${formatNumber(now, 3)} × ${formatNumber(1 + growth, 4)}^${formatNumber(horizon / YEAR)} = ${formatNumber(projectDemand({ now, growth }, horizon), 3)}`;
  return [
    paragraph(
      `In ${formatInterval(horizon)}, the demand fills ${then} hosts, and you need ${orders.at(-1)?.totalHosts ?? ownedHosts} in all. Each host has its yearly costs from its arrival.`,
      { hang: 2 },
    ),
  ];
}

const MAX_PURCHASES = 3;
const FACTOR_NOTE =
  "A host carries its size × the share left after overhead or redundancy × any overcommit × the highest utilization. Factors of 1 are left out.";

type NamedPurchase = { readonly name: string; readonly purchase?: PurchasePlan | null | undefined };

/** Explains the purchase for a load or an inventory, or those for its first clusters or pools. */
export function explainPurchase(result: {
  readonly purchase?: PurchasePlan | null;
  readonly pools?: readonly NamedPurchase[];
  readonly clusters?: readonly NamedPurchase[];
}): Section[] {
  const several = (result.pools ?? result.clusters ?? []).filter(({ purchase }) => purchase?.needs);
  const note = paragraph(FACTOR_NOTE, { hang: 2 });
  if (several.length > 1) {
    const more =
      several.length > MAX_PURCHASES && paragraph(`${several.length - MAX_PURCHASES} more are sized in the same way.`);
    return [
      ...several.slice(0, MAX_PURCHASES).map(({ name, purchase }) => buildCount(purchase!, `The hosts of ${name}`)),
      flattenAndDropFalsy(note, more),
    ];
  }
  const purchase = result.purchase ?? several[0]?.purchase;
  if (!purchase?.needs) return [[paragraph("No hosts are sized, so there is no purchase to explain.")]];
  return [
    buildCount(purchase, "Where the hosts and the cost come from"),
    [note, ...describeGrowth(purchase)],
    [buildTotalCost(purchase)],
  ];
}
