// What the user must do for the recovery of a whole site to hold.

import { REPLICAS } from "../../cluster/siteRecovery/replicaKind.js";
import { formatLinkSpeed, formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatInterval } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import type { RecoveryObligation } from "../../results/obligationSchema.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { formatGibibytes } from "../capacity/inventoryText.js";
import { formatTierData, nameTier } from "./recoveryWords.js";

type OfKind<Kind> = Extract<RecoveryObligation, { kind: Kind }>;

const sumPricesNow = ({ purchases }: SiteRecovery): number => sumBy(purchases, ({ price }) => price ?? 0);

function describeHosts({ hosts, ownedHosts, storageBytes }: OfKind<"provideHosts">, plan: SiteRecovery): string {
  const { host, place } = plan;
  const noun = host ? "host" : "server";
  const model =
    host &&
    (host.isAssumed || host.name === "host"
      ? `${host.cores} cores, ${formatGibibytes(host.memoryBytes)}${hosts > 1 ? " each" : ""}`
      : host.name);
  const name = (count: number, more = ""): string =>
    `${formatCountWithNoun(count, more + noun)}${model ? ` (${model})` : ""}${host?.clusters ? ` in ${host.clusters} clusters` : ""}`;
  if (place === "cloud") return `Make sure that you can rent ${hosts > 0 ? name(hosts) : "what it takes"} on the day.`;
  if (place === "new-hardware") return `After the loss, get ${name(hosts)}.`;
  const room = storageBytes > 0 ? `, with room for ${formatTierData(plan, storageBytes)}` : "";
  // Some may be today's standbys, so only the bill says how many are new.
  if (plan.systemKind === "server") return `Have ${name(hosts)} at the second site${room}.`;
  if (ownedHosts >= hosts || sumPricesNow(plan) === 0) return `Keep ${name(hosts)} at the second site${room}.`;
  return `Buy ${name(hosts - ownedHosts, ownedHosts > 0 ? "more " : "")} for the second site${room}.`;
}

function describeLink({ links, bitsPerSecond, maxRoundTrip }: OfKind<"provideLink">, { link }: SiteRecovery): string {
  const speed = formatLinkSpeed(bitsPerSecond);
  if (maxRoundTrip !== undefined)
    return `Connect the sites by ${links} links of ${speed}, with a round trip of at most ${1000 * maxRoundTrip} ms.`;
  if (links > 1) return `Connect the sites by ${links} links of ${speed}.`;
  if (!link.isStated) return `Get a ${speed} link.`;
  const share = link.averageBitsPerSecond / bitsPerSecond;
  const isBusy = link.firstCopyTime !== null && share > 0.5;
  return `Keep your ${speed} link free for the copies${isBusy ? `; the changes take ${formatPercent(share, 2)} of it` : ""}.`;
}

/** Unlike other lists of tiers, this one is never cut. */
const nameAllTiers = (names: readonly string[], { tiers, systemKind }: SiteRecovery): string =>
  names.length > 1 && names.length === tiers.length
    ? `all ${systemKind === "server" ? "application" : systemKind}s`
    : joinWithAnd(names.map(nameTier));

function describeObligation(obligation: RecoveryObligation, plan: SiteRecovery, isOnlyOfKind: boolean): string {
  const tiers = "tiers" in obligation ? nameAllTiers(obligation.tiers, plan) : "";
  switch (obligation.kind) {
    case "provideHosts":
      return describeHosts(obligation, plan);
    case "runInCloud":
      return `Check that the ${plan.systemKind}s can run in a cloud.`;
    case "provideLink":
      return describeLink(obligation, plan);
    case "provideWitness":
      return "Run a witness in a third place.";
    case "replicate":
      return `Use ${REPLICAS[obligation.replica].name}${isOnlyOfKind ? "" : ` for ${tiers}`}.`;
    case "moveBackupsOffSite":
      return `Keep a backup of ${tiers} off site.`;
    case "shipLogs":
      return `Ship the logs of ${tiers} off site every ${formatDuration(obligation.interval)}.`;
    case "backUpMoreOften": {
      const what = obligation.isOffSiteCopy ? `Copy the backups of ${tiers} off site` : `Back up ${tiers}`;
      return `${what} every ${formatDuration(obligation.interval)}.`;
    }
    case "declareByRule":
      return `Write a rule to declare a disaster in ${formatDuration(obligation.meanTime)}.`;
  }
}

/** Words the obligations of a recovery, a sentence for each. */
export function describeRecoveryObligations(plan: SiteRecovery): string[] {
  const { obligations } = plan;
  return obligations.map((one) =>
    describeObligation(one, plan, obligations.filter(({ kind }) => kind === one.kind).length === 1),
  );
}

/** Says what is paid now, which year that is sized for, and what the yearly cost includes that a reader might add to it. */
export function describeSpending(plan: SiteRecovery): string {
  const { host, currency, sizedFor, costLeavesOut } = plan;
  const now = sumPricesNow(plan);
  const price = host && !host.isAssumed ? formatMoneyAmount(now, currency) : `about ${formatRoughMoney(now, currency)}`;
  const year = sizedFor && (sizedFor % YEAR === 0 ? `year ${sizedFor / YEAR}` : `${formatInterval(sizedFor)} from now`);
  const included = flattenAndDropFalsy(
    now > 0 && "its depreciation",
    host && plan.purchases.length > 0 && costLeavesOut?.includes("licenses") === false && "the licenses",
  );
  return flattenAndDropFalsy(
    now > 0 && `You pay ${price} now for equipment${year ? ` that is sized for ${year}` : ""}.`,
    included.length > 0 && `The yearly cost includes ${joinWithAnd(included)}.`,
  ).join(" ");
}
