import { formatDataSize, formatInteger, formatMoneyAmount, formatNumber } from "../../input/format/numbers.js";
import { listSome } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import type { DisasterRecovery } from "../../results/disasterRecoverySchema.js";
import type { RecoveredTier, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { USUAL_INSTANCE } from "../../scenario/stack/resolvePools.js";
import type { Inline, Section } from "../format/document.js";
import { muted, paragraph, strong, table, titledSection, verdictMark } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { describePercentile } from "../format/recoveryPhrases.js";
import { formatRate } from "./recoverySentences.js";

type Outcome = Pick<RecoveredTier, "recoveryTime" | "dataLoss" | "verdict">;

const formatTarget = (seconds: number | null): string => (seconds === null ? "–" : formatDuration(seconds));
const formatLoss = (seconds: number | null): string => (seconds === null ? "ever more" : formatRoughDuration(seconds));
const formatStrategy = (strategy: DisasterRecovery["strategy"]): string =>
  strategy === "restore"
    ? "restored"
    : strategy === "pilot-light"
      ? "replicated"
      : strategy.replace(/-(?=standby)/, " ");

/** Formats a time with as many digits as it takes to tell it from its target. */
function formatBeside(seconds: number, target: number | null): string {
  const rough = formatRoughDuration(seconds);
  return target !== null && seconds > target && rough === formatRoughDuration(target) ? formatDuration(seconds) : rough;
}

/** Formats when a tier is back, and the data that it loses if that misses its RPO. */
function formatOutcome(outcome: Outcome | undefined, { rto, rpo }: RecoveredTier, more = ""): Inline {
  if (!outcome) return "  –";
  const { recoveryTime, dataLoss, verdict } = outcome;
  const loses =
    dataLoss === null || dataLoss > (rpo ?? dataLoss)
      ? `, loses ${dataLoss === null ? formatLoss(dataLoss) : formatBeside(dataLoss, rpo)}`
      : "";
  // Within both targets, a tier is missed only if the link has no room for its first copy.
  const link = verdict === "missed" && !loses && recoveryTime <= (rto ?? recoveryTime) ? ", link too slow" : "";
  const text = `${formatBeside(recoveryTime, rto)}${more}${loses}${link}`;
  return verdict ? [verdictMark(verdict === "inconclusive" ? null : verdict === "met"), ` ${text}`] : `  ${text}`;
}

/** Returns undefined for a service that a local change adds. */
const findToday = ({ restoreOnly }: SiteRecovery, { name }: RecoveredTier) =>
  restoreOnly.tiers.find((tier) => tier.name === name);

/** Builds the table of the tiers. Of too many, it keeps those that miss a target, then those that change. */
export function buildTierTable(plan: SiteRecovery, maxRows: number): Section {
  const { tiers, systemKind } = plan;
  const rank = ({ verdict, strategy }: RecoveredTier): number =>
    verdict === "missed" || verdict === "inconclusive" ? 0 : strategy === "restore" ? 2 : 1;
  const kept = new Set([tiers.at(-1)!, ...tiers.toSorted((a, b) => rank(a) - rank(b))].slice(0, maxRows));
  const shown = tiers.length <= maxRows ? tiers : tiers.filter((tier) => kept.has(tier));
  const isCounted = systemKind === "VM" || tiers.some(({ systems }) => systems > 1);
  const rows = shown.map((tier) => [
    tier.name,
    ...(isCounted ? [formatInteger(tier.systems)] : []),
    tier.bytes > 0 ? formatDataSize(tier.bytes) : "–",
    formatTarget(tier.rto),
    formatTarget(tier.rpo),
    formatOutcome(findToday(plan, tier), tier),
    formatOutcome(
      tier,
      tier,
      `, ${tier.strategy === "restore" && tier.bytes === 0 ? "started" : formatStrategy(tier.strategy)}`,
    ),
  ]);
  const omitted = shown.length < tiers.length ? `These are ${shown.length} of ${tiers.length} tiers. ` : "";
  const names = isCounted ? ["Tier", `${capitalize(systemKind)}s`] : ["Service"];
  return [
    table(rows, { header: [...names, "Data", "RTO", "RPO", "Today", "Recommended"] }),
    paragraph(muted(omitted + describePercentile(plan.share)), { indent: 2 }),
  ];
}

const formatChance = (chance: number | null): string =>
  chance === null ? "–" : chance > 0.99 ? ">99%" : chance > 0 && chance < 0.01 ? "<1%" : `${Math.floor(100 * chance)}%`;

/** Builds the table of each tier's chance of meeting its RTO and of the data that it loses, today and with the plan. */
export function buildChanceTable(plan: SiteRecovery): Section {
  const rows = plan.tiers.map((tier) => {
    const today = findToday(plan, tier);
    return [
      tier.name,
      `${formatChance(today?.chanceOfRto ?? null)} → ${formatChance(tier.chanceOfRto)}`,
      `${today ? formatLoss(today.dataLoss) : "–"} → ${formatLoss(tier.dataLoss)}`,
      today?.restoreRateNeeded ? formatRate(today.restoreRateNeeded) : "–",
      listSome(tier.after, 2),
    ];
  });
  return titledSection(
    "Each tier, today → with the plan",
    table(rows, { header: ["Tier", "Chance of RTO", "Data loss", "Restore rate for RTO", "After"] }),
  );
}

const ITEM_LABELS: Readonly<Record<string, string>> = {
  host: "hosts",
  server: "servers",
  colocation: "rack space for servers",
  hardwareSupport: "hardware support",
  siteNetwork: "network at the place of recovery",
  cloudNetwork: "network in the cloud",
  siteSpace: "rest of a cabinet",
  dataStorage: "storage, TB",
  cloudStorage: "storage of replicas, TB",
  backupStorage: "storage of backups, TB",
  siteLine: "link",
  siteBackupLine: "second link, for the replicas",
  crossRegionTraffic: "traffic, TB",
  crossZoneTraffic: "traffic, TB",
  siteFailoverTests: "a yearly test, hours",
  siteUpkeep: "upkeep of the place, hours",
  trafficSteering: "DNS failover",
  staffHour: "staff, hours",
  vmReplication: "replication software",
  standbyUpkeep: "upkeep of running standbys, hours",
  cloudInstance: "running instances",
  instance: "running instances",
};

/** Builds the table of what the plan buys, the largest cost first. */
export function buildRecoveryPurchaseTable({ purchases, costPerYear, currency, systemKind }: SiteRecovery): Section {
  const unit = `, in units of ${USUAL_INSTANCE.cores} vCPUs and ${USUAL_INSTANCE.gigabytes} GB`;
  const label = (item: string): string =>
    `${Object.hasOwn(ITEM_LABELS, item) ? ITEM_LABELS[item]! : item}${systemKind === "VM" && /^(cloudI|i)nstance$/.test(item) ? unit : ""}`;
  const money = (amount: number): string => formatMoneyAmount(Math.round(amount), currency);
  const rows = purchases
    .toSorted((a, b) => b.costPerYear - a.costPerYear)
    .map(({ item, quantity, price, costPerYear }) => [
      capitalize(label(item)),
      formatNumber(/Line$/.test(item) ? 1 : quantity),
      price === null ? "" : money(price),
      money(costPerYear),
    ]);
  return titledSection(
    "What to buy",
    table([...rows, [strong("Total"), "", "", strong(money(costPerYear))]], {
      header: ["Item", "Quantity", "Paid once", "Cost/yr"],
    }),
  );
}
