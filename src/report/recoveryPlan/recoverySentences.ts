import {
  formatDataSize,
  formatInteger,
  formatLinkSpeed,
  formatMoneyAmount,
  formatRoughMoney,
} from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd, listSome } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { groupBy, maxBy, sumBy, unique } from "../../kernel/collections.js";
import type { RecoveredTier, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { formatMemory } from "../../study/stack/pools/poolNotes.js";
import { capitalize } from "../format/labels.js";

/** The most tiers that a sentence names. */
const MAX_NAMES = 4;

/** A number, a letter or "All" does not read as a name in a sentence. */
const nameTier = (name: string): string =>
  name === "All" ? "all systems" : /^(?:[\d–][\d./ smhd]*|[A-Z])$/.test(name) ? `tier ${name}` : name;

const nameTiers = (tiers: readonly { readonly name: string }[]): string =>
  listSome(
    tiers.map(({ name }) => nameTier(name)),
    MAX_NAMES,
  );

export const formatRate = (bytesPerSecond: number): string => `${formatDataSize(bytesPerSecond)}/s`;

export const countAllSystems = ({ tiers }: SiteRecovery): number => sumBy(tiers, ({ systems }) => systems);

const isReplicated = ({ strategy, costPerYear }: RecoveredTier): boolean => strategy !== "restore" && costPerYear > 0;

/** Says when everything is back today. */
export function describeToday(plan: SiteRecovery): string {
  const { lostPlace, systemKind, restoreOnly } = plan;
  const count = countAllSystems(plan);
  const last = count === 1 ? `the ${systemKind}` : `the last of ${formatInteger(count)} ${systemKind}s`;
  return `If the ${lostPlace} is lost today, ${last} is back after ${formatRoughDuration(restoreOnly.recoveryTime)}.`;
}

/** Says what to replicate and what to restore, as part of a sentence. Returns undefined if nothing is lost. */
export function describeProtection({ tiers }: SiteRecovery): string | undefined {
  const [replicated, restored] = [tiers.filter(isReplicated), tiers.filter(({ strategy }) => strategy === "restore")];
  if (!replicated[0] && !restored[0]) return undefined;
  return !replicated[0]
    ? "restore everything from backup"
    : restored[0]
      ? `replicate ${nameTiers(replicated)}, and restore the rest`
      : `replicate ${replicated.length === tiers.length ? "everything" : nameTiers(replicated)}`;
}

/** States the recommendation and its cost. */
export function describeRecommendation(plan: SiteRecovery): string {
  const { tiers, costPerYear, currency, verdict } = plan;
  const action = describeProtection(plan);
  if (!action) return "Every service already runs at another place, so there is nothing to buy.";
  const lead = verdict === "missed" && tiers.some((tier) => tier.verdict === "missed") ? "To come closest, " : "";
  return capitalize(`${lead}${action}: about ${formatRoughMoney(costPerYear, currency)} a year.`);
}

function explainObstacle(
  plan: SiteRecovery,
  obstacle: RecoveredTier["obstacles"][number],
  tiers: RecoveredTier[],
): string {
  const [first] = tiers as [RecoveredTier];
  const names = nameTiers(tiers);
  const times = tiers.map(({ recoveryTime }) => recoveryTime);
  const best = `the best is ${unique([Math.min(...times), Math.max(...times)].map((time) => formatRoughDuration(time))).join(" to ")}`;
  const { meetsRto = [], meetsRpo = [] } = plan.ifRunTwice ?? {};
  const [rto, rpo] = Object.entries({ RTO: meetsRto, RPO: meetsRpo }).map(
    ([target, helped]) =>
      `${tiers.some(({ name }) => helped.includes(name)) ? "This misses" : "Nothing meets"} the ${target} of ${names}`,
  );
  const loss = formatRoughDuration(first.dataLoss ?? 0);
  const { bitsPerSecond, averageBitsPerSecond, neededBitsPerSecond } = plan.link;
  const waits = plan.place === "new-hardware" ? "getting new hardware takes" : "deciding, starting and verifying take";
  return {
    steps: `${rto}: ${waits} longer, and ${best}.`,
    dependency: `${rto}, because of the wait for ${listSome(unique(tiers.flatMap(({ after }) => after.map(nameTier))), MAX_NAMES)}: ${best}.`,
    restore: `A restore at ${formatRate(plan.restoreRate.bytesPerSecond)} misses the RTO of ${names}: ${best}.`,
    lag: `${rpo}: a replica in another site is ${loss} behind.${tiers.every(({ name }) => meetsRpo.includes(name)) ? "" : " Losing nothing takes a cluster that spans both."}`,
    backup: `A restore misses the RPO of ${names}: the newest backup can be ${loss} old.`,
    link: `The link of ${formatLinkSpeed(bitsPerSecond)} is too slow for ${first.dataLoss === null ? "" : "the peaks of "}changes that average ${formatLinkSpeed(averageBitsPerSecond)}, so ${names} ${first.dataLoss === null ? "would fall behind without end" : "would lose too much"}. It takes ${formatLinkSpeed(neededBitsPerSecond)}.`,
    firstCopy: `The changes leave too little of the ${formatLinkSpeed(bitsPerSecond)} link for the first copy. It takes ${formatLinkSpeed(neededBitsPerSecond)}.`,
    size: `The RTO of ${names} is inconclusive, because it depends on sizes that are not known.`,
    failover: `The RTO of ${names} is inconclusive, because the failover of a pool to its other places is not modeled.`,
  }[obstacle];
}

/** Says which missed targets running standbys would meet, and how to allow them. */
function describeRunningTwice({ ifRunTwice, systemKind }: SiteRecovery): string | undefined {
  if (!ifRunTwice) return undefined;
  const { tiers, meetsRto, meetsRpo } = ifRunTwice;
  const list = (names: readonly string[]): string => nameTiers(names.map((name) => ({ name })));
  const targets = Object.entries({ RTO: meetsRto, RPO: meetsRpo }).flatMap(([target, helped]) =>
    helped[0] ? `the ${target}${list(helped) === list(tiers) ? "" : ` of ${list(helped)}`}` : [],
  );
  const how = systemKind === "VM" ? 'write yes under "Runs twice" in --tiers' : "set runsTwice: true";
  return `A running standby of ${list(tiers)} would meet ${joinWithAnd(targets)}. If the software can run in two places, ${how}.`;
}

/** Says why targets are not met, a sentence for each cause. */
export function listObstacles(plan: SiteRecovery): string[] {
  const { tiers, budget, costPerYear, currency } = plan;
  return flattenAndDropFalsy(
    unique(tiers.flatMap(({ obstacles }) => obstacles)).map((obstacle) =>
      explainObstacle(
        plan,
        obstacle,
        tiers.filter(({ obstacles }) => obstacles.includes(obstacle)),
      ),
    ),
    describeRunningTwice(plan),
    budget !== null &&
      costPerYear > budget &&
      `That is over the budget of ${formatMoneyAmount(budget, currency)} a year.`,
  );
}

/** Names today's bottleneck, and the restore rates that would meet the RTOs that are missed. */
export function describeBottleneck({ restoreOnly, tiers, storageBytes, restoreRate }: SiteRecovery): string {
  const late = restoreOnly.tiers.filter(
    ({ name, recoveryTime }) => recoveryTime > (tiers.find((tier) => tier.name === name)?.rto ?? recoveryTime),
  );
  const helped = late.filter(({ restoreRateNeeded }) => restoreRateNeeded !== null);
  const beyond = late.filter(({ restoreRateNeeded }) => restoreRateNeeded === null);
  const describeRate = ({ name, restoreRateNeeded }: (typeof late)[number]) =>
    `${formatRate(restoreRateNeeded!)}${tiers[1] ? ` for ${nameTier(name)}` : ""}`;
  const fastest = helped[0] && maxBy(helped, ({ restoreRateNeeded }) => restoreRateNeeded!);
  const rates =
    helped.length > MAX_NAMES
      ? `${describeRate(fastest!)}, and less for ${helped.length - 1} more`
      : joinWithAnd(helped.map(describeRate));
  return flattenAndDropFalsy(
    restoreOnly.bottleneck === "restore"
      ? `Today's bottleneck is the restore: ${formatDataSize(storageBytes)} at ${formatRate(restoreRate.bytesPerSecond)}.`
      : "Today's bottleneck is the work of deciding, starting and verifying.",
    helped[0] && `Meeting the RTO takes ${rates}.`,
    beyond[0] && `No restore is fast enough for ${nameTiers(beyond)}.`,
  ).join(" ");
}

/** Says what the recommendation takes and, unless `withCloudPrice` is false, what it would cost in a cloud. */
export function describeNeeds(plan: SiteRecovery, withCloudPrice = true): string {
  const { hosts, host, place, lostPlace, storageBytes, link, tiers, fastDecisionTime, costPerYearInCloud, currency } =
    plan;
  if (plan.purchases.length === 0) return "";
  const model =
    host &&
    (host.isAssumed || host.name === "host"
      ? `${host.cores} cores, ${formatMemory(host.memoryBytes)}${hosts > 1 ? " each" : ""}`
      : host.name);
  const machines = `${formatCountWithNoun(hosts, host ? "host" : "server")}${model ? ` (${model})` : ""}`;
  const where = {
    "second-site": `${machines}${storageBytes > 0 ? ` and ${formatDataSize(storageBytes)}` : ""} in a second site`,
    cloud: `${lostPlace === "site" ? "a cloud" : `another ${lostPlace}`} with room for ${hosts > 0 ? machines : "everything"}, rented on the day`,
    "new-hardware": `${machines}, bought after the loss`,
  }[place];
  const tuned = groupBy(
    tiers.filter(({ backsUpMoreOften }) => backsUpMoreOften),
    ({ backupInterval }) => backupInterval!,
  );
  const needs = flattenAndDropFalsy(
    where,
    storageBytes > 0 && `${link.isStated ? "your" : "a"} ${formatLinkSpeed(link.bitsPerSecond)} link`,
    [...tuned].map(([every, same]) => `backups of ${nameTiers(same)} every ${formatDuration(every)}`),
    fastDecisionTime !== null && `a written rule to declare a disaster in ${formatDuration(fastDecisionTime)}`,
  );
  const isBusy = link.firstCopyTime !== null && link.averageBitsPerSecond > link.bitsPerSecond / 2 && link.isStated;
  return flattenAndDropFalsy(
    `Needs ${needs.length > 1 ? `${needs.slice(0, -1).join(", ")}, and ${needs.at(-1)}` : needs[0]}.`,
    isBusy && `The changes take ${formatPercent(link.averageBitsPerSecond / link.bitsPerSecond, 2)} of that link.`,
    !!link.firstCopyTime && `The first copy takes ${formatRoughDuration(link.firstCopyTime)}.`,
    withCloudPrice &&
      costPerYearInCloud !== null &&
      `In a cloud it costs ${formatRoughMoney(costPerYearInCloud, currency)} a year, plus rent on the day.`,
  ).join(" ");
}

/** Says in what share of losses the times hold, and what they rest on. */
export const describeBasis = (plan: SiteRecovery): string =>
  `Times hold in ${formatPercent(plan.share)} of losses. ${describeRecoveryAssumptions(plan)}`;

/** Says what the times rest on. */
export function describeRecoveryAssumptions({ restoreRate, dailyChange, storageBytes }: SiteRecovery): string {
  const { bytesPerSecond, source, measured } = restoreRate;
  const [rate, change] = [
    `${formatRate(bytesPerSecond)} for all restores together`,
    `${formatPercent(dailyChange.share, 2)} of change a day`,
  ];
  const assumed = flattenAndDropFalsy(source === "assumed" && rate, dailyChange.isAssumed && change);
  const hasData = storageBytes > 0;
  return flattenAndDropFalsy(
    hasData &&
      measured &&
      `The restore rate of ${formatRate(bytesPerSecond)} is measured, from ${formatCountWithNoun(measured.count, "restore")} in ${measured.file.replace(/^.*[\\/](?=.)/, "")}.`,
    hasData && assumed[0] && `Assumes ${joinWithAnd(assumed)}: measure ${assumed[1] ? "both" : "it"}.`,
    '"Today" assumes that hosts and backups are ready elsewhere.',
  ).join(" ");
}

/** Says what the downtime of one loss costs; empty if it has no price. */
export function describeDowntimeCost({ downtimeCost, restoreOnly, downtimeCurrency }: SiteRecovery): string[] {
  if (downtimeCost === null || restoreOnly.downtimeCost === null) return [];
  const [before, after] = [restoreOnly.downtimeCost, downtimeCost].map((cost) =>
    formatRoughMoney(cost, downtimeCurrency),
  );
  return [`The downtime of one loss costs ${before} today, and ${after} with this plan.`];
}

/** What the plan for an inventory leaves to another command. */
export const HOST_FAILURE_NOTE = "A failed host is a matter for hasim capacity.";

/** What no plan for a whole site models. */
export const RECOVERY_LIMITS =
  "Not covered: ransomware and corruption, which replicas copy; a shortage of people; and the return to a rebuilt site.";
