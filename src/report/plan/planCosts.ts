import { formatMoneyAmount } from "../../input/format/numbers.js";
import { camelCaseToWords } from "../../input/format/wordingHelpers.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { roundEstimatedCost, roundTotalCost } from "../../planner/advice/explanation/roundedTotals.js";
import { formatRepairContract } from "../../planner/designs/settingLabels.js";
import type { BillOfMaterialsItem, CandidateResult, PlanResult } from "../../results/planResultSchema.js";

type Recommendation = NonNullable<PlanResult["recommendation"]>;
type PricedOption = Pick<
  CandidateResult,
  "infrastructure" | "outageCost" | "credits" | "dataLossCost" | "siteLossCost" | "practices"
>;

/** One part of an annual cost, rounded for display. */
interface CostPart {
  readonly label: string;
  readonly amount: number;
  /** True if no outage was observed, so that the amount is an upper bound. */
  readonly isBound: boolean;
}

/** Lists the parts of an option's annual cost. Prices are exact, and estimates are rounded. */
function listAnnualCostParts({
  infrastructure,
  outageCost,
  credits,
  dataLossCost,
  siteLossCost,
  practices,
}: PricedOption): CostPart[] {
  const losses = [
    ["expected downtime", outageCost],
    ["expected SLA credits", credits],
    ["expected data loss", dataLossCost ? exactEstimate(dataLossCost) : null],
    ["expected site loss", siteLossCost && siteLossCost >= 1 ? exactEstimate(siteLossCost) : null],
  ] as const;
  return [
    {
      label: practices?.length ? "infrastructure and practices" : "infrastructure",
      amount: Math.round(infrastructure),
      isBound: false,
    },
    ...losses.flatMap(([label, cost]) =>
      cost
        ? {
            label,
            amount: roundEstimatedCost(cost.mean ?? cost.high),
            isBound: cost.mean === null,
          }
        : [],
    ),
  ];
}

const formatAmount = ({ amount, isBound }: Omit<CostPart, "label">, currency: string): string =>
  `${isBound ? "<" : ""}${formatMoneyAmount(amount, currency)}`;

const hasBound = (option: PricedOption): boolean => listAnnualCostParts(option).some(({ isBound }) => isBound);

/** Whether an option's downtime or lost data has a price. */
export const isDowntimePriced = ({ outageCost, credits, dataLossCost }: PricedOption): boolean =>
  Boolean(outageCost || credits || dataLossCost);

/** Returns the parts of an option's total cost per year as they are shown, and their sum. */
export const roundCostParts = ({ infrastructure, outageCost, credits, dataLossCost, siteLossCost = 0 }: PricedOption) =>
  roundTotalCost({
    infrastructure,
    outages: sumBy([outageCost, credits], (cost) => cost?.mean ?? cost?.high ?? 0) + (dataLossCost ?? 0),
    siteLoss: siteLossCost,
  });

/** Returns by how much an option lowers the expected losses of a year, as a reader would subtract those that are shown. */
export function computeAvoidedLoss(option: PricedOption, baseline: PricedOption): number {
  const [before, after] = [baseline, option].map(roundCostParts).map(({ outages, siteLoss }) => outages + siteLoss);
  return before! - after!;
}

/** Returns an option's total cost per year as it is shown everywhere: exact if it is a price, and otherwise rounded. */
export const roundTotalAnnualCost = (option: PricedOption): number =>
  isDowntimePriced(option) ? roundCostParts(option).total : Math.round(option.infrastructure);

/** Formats an option's total cost per year: its infrastructure, plus the expected losses that are priced. */
export const formatTotalAnnualCost = (option: PricedOption, currency: string): string =>
  formatAmount({ amount: roundTotalAnnualCost(option), isBound: hasBound(option) }, currency);

/** The title of that cost in every table. */
export const TOTAL_TITLE = "Total";

/** Formats the expected annual cost of ordinary downtime, with the SLA credits and the lost data that it causes. */
export const formatDowntimeCost = (option: PricedOption, currency: string): string =>
  formatAmount({ amount: roundCostParts(option).outages, isBound: hasBound(option) }, currency);

/** Describes an option's annual cost: "about $14,900/year ($14,120 infrastructure + $740 expected downtime)". */
export function describeAnnualCost(option: PricedOption, currency: string): string {
  const parts = listAnnualCostParts(option);
  const total = `${formatTotalAnnualCost(option, currency)}/year`;
  return parts.length === 1
    ? `${total} for ${parts[0]!.label}`
    : `${parts.some(({ isBound }) => isBound) ? "" : "about "}${total} (${parts.map((part) => `${formatAmount(part, currency)} ${part.label}`).join(" + ")})`;
}

/** Returns the fraction of the per-node purchases that is needed within this many seconds. */
function getShareOfNodesNeeded({ growing }: Pick<Recommendation, "growing">, seconds: number): number {
  const steps = growing?.steps ?? [];
  return (steps.findLast(({ after }) => after <= seconds)?.nodes ?? 1) / (steps.at(-1)?.nodes ?? 1);
}

/** Returns how many of an item must be bought within this many seconds, besides those that the user owns. */
export const countToBuy = (
  recommendation: Pick<Recommendation, "growing">,
  { quantity, perNode, owned = 0 }: BillOfMaterialsItem,
  seconds: number,
): number => Math.max(0, quantity * (perNode ? getShareOfNodesNeeded(recommendation, seconds) : 1) - owned);

/** Computes what is spent in the first year: new hardware at its full price, plus one year of running costs. */
export const computeFirstYearCost = (recommendation: Recommendation): number =>
  sumBy(recommendation.purchases, (item) => item.unitPrice * countToBuy(recommendation, item, YEAR));

/** Computes the infrastructure cost per year, with hardware spread over its lifetime. */
export const computeAnnualInfrastructureCost = ({ purchases }: Recommendation): number =>
  sumBy(purchases, ({ costPerYear }) => costPerYear);

const PURCHASE_LABELS: ReadonlyMap<string, string> = new Map([
  ["instance", "cloud instance"],
  ["dataStorage", "data storage (TB)"],
  ["backupStorage", "backup storage (TB)"],
  ["backupRetention", "backup retention (TB)"],
  ["immutableVault", "immutable backup vault"],
  ["immutableStorage", "immutable storage (TB)"],
  ["snapshots", "snapshots (TB)"],
  ["crossZoneTraffic", "cross-zone traffic (TB)"],
  ["crossRegionTraffic", "cross-region traffic (TB)"],
  ["rack", "additional rack"],
  ["siteLine", "WAN link between sites"],
  ["offSiteBackup", "off-site backup copy (TB)"],
  ["backupCopy", "further backup copy (TB)"],
  ["remoteBackupStorage", "backups in another region (TB)"],
  ["replicaJournal", "recovery points of the replica (TB)"],
  ["vmReplication", "VM replication"],
  ["cloudVpn", "VPN"],
  ["smallSiteNetwork", "firewall and switch"],
  ["siteBackupLine", "second WAN link"],
  ["siteNetwork", "network at another site"],
  ["siteSpace", "cabinet at another site"],
  ["replicaReceiver", "receiver of the replica"],
  ["cloudStorage", "cloud storage (TB)"],
  ["fencing", "fence device"],
  ["spareServer", "spare server for a restore"],
  ["clusterLicence", "cluster license"],
  ["softwareLicence", "software license"],
  ["servingLicence", "license for active nodes"],
  ["staffHour", "staff hours"],
]);

/** Names an item of the bill of materials, which is identified by its key in the price list. */
export function formatPurchaseLabel(what: string): string {
  const [, contract] = /^repair contract (.+)$/.exec(what) ?? [];
  if (contract) return formatRepairContract(contract);
  const [, item] = /^(.+) for recovery$/.exec(what) ?? [];
  if (item) return `${item === "siteNetwork" ? "network" : formatPurchaseLabel(item)} for recovery`;
  return PURCHASE_LABELS.get(what) ?? camelCaseToWords(what.replace(/^staffHour /, "staff hours "));
}
