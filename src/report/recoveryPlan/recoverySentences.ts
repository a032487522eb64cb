import { BESIDES_ASSUMED_RATE } from "../../cluster/restoreTime.js";
import { REPLICAS } from "../../cluster/siteRecovery/replicaKind.js";
import { advice, flag, forTerminal, type Message, say } from "../../input/format/messages/message.js";
import { formatLinkSpeed, formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd, listSome } from "../../input/format/wordingHelpers.js";
import { formatJudgedDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { maxBy, unique } from "../../kernel/collections.js";
import { isStretched } from "../../planner/recovery/recoveryObligations.js";
import { exceedsBudget } from "../../results/budgetSchema.js";
import type { PlannedApplication } from "../../results/portfolioSchema.js";
import type { RecoveredTier, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { capitalize } from "../format/labels.js";
import { describeCostSplit } from "../format/recoveryPhrases.js";
import { hasPortfolio, listOpenTargets } from "../portfolio/portfolioSentences.js";
import { describeFix, describeWhatToMeasure, listBottlenecks, listSavings } from "./adviceSentences.js";
import { describeRecoveryObligations } from "./obligationSentences.js";
import {
  describeCleanCopy,
  describeOptionalCost,
  describeRansomware,
  listRansomwareObstacles,
} from "./ransomwareSentences.js";
import {
  covers,
  describeRestoreRate,
  formatRate,
  formatTierData,
  MAX_NAMES,
  namePlace,
  nameTier,
  nameTiers,
} from "./recoveryWords.js";

const isReplicated = ({ strategy, costPerYear }: RecoveredTier): boolean => strategy !== "restore" && costPerYear > 0;

/** Whether a plan leaves a lost site to new servers, because nothing better pays or fits the budget. */
const isLeftAsItIs = ({ portfolio }: SiteRecovery): boolean =>
  portfolio?.applications.some(({ choice }) => choice === "neither") === true &&
  portfolio.steps.every(({ isWithinBudget }) => !isWithinBudget);

/** Says when everything is back today, with only the hosts that the user has. Empty if the site is no target. */
export function describeToday(plan: SiteRecovery): string {
  const { lostPlace, restoreOnly, today } = plan;
  if (!covers(plan, "site")) return "";
  const unprotected = restoreOnly.tiers.filter(({ dataLoss }) => dataLoss === null);
  if (unprotected[0]) return `Today, a lost ${lostPlace} loses the data of ${nameTiers(unprotected)}.`;
  const lead = `Today, a lost ${lostPlace} takes`;
  const ready = formatJudgedDuration(restoreOnly.recoveryTime);
  if (today?.hasHosts) return `${lead} ${ready}.`;
  const hosts = today?.missingHosts ? formatCountWithNoun(today.missingHosts, "more host") : "hosts";
  return `${lead} ${today ? `${formatJudgedDuration(today.recoveryTime)}, or ` : ""}${ready} with ${hosts} ready elsewhere.`;
}

/** Lists the tiers that the hosts, or the local changes, of a plan take to both sites, if the rest is recovered otherwise. */
export const listSpanningTiers = ({ portfolio }: SiteRecovery): readonly PlannedApplication[] =>
  portfolio?.applications.filter(({ design, isSynchronous }) => design === null && isSynchronous) ?? [];

/** Says what to replicate, restore and keep, as part of a sentence. Returns undefined if there is nothing to do. */
export function describeProtection(plan: SiteRecovery): string | undefined {
  const tiers = covers(plan, "site") && !isLeftAsItIs(plan) ? plan.tiers : [];
  const replicated = tiers.filter(isReplicated);
  const spanning = listSpanningTiers(plan);
  const parts = flattenAndDropFalsy(
    spanning[0] && `run ${nameTiers(spanning)} in both sites`,
    isStretched(plan) &&
      `${plan.host?.clusters ? "stretch each cluster" : "run them as one stretched cluster"}, with half at a second site`,
    replicated[0] &&
      `replicate ${replicated.length === tiers.length ? "everything" : nameTiers(replicated)} to ${namePlace(plan)}`,
    tiers.some(({ strategy }) => strategy === "restore") &&
      ((replicated[0] ?? spanning[0]) ? "restore the rest" : `restore everything from backup to ${namePlace(plan)}`),
    describeCleanCopy(plan),
  );
  return parts[0] && joinClauses(parts);
}

const joinClauses = (parts: readonly string[]): string =>
  parts[1] ? `${parts.slice(0, -1).join(", ")}, and ${parts.at(-1)}` : parts[0]!;

/** Says why there is nothing to buy, as part of a sentence. */
export const describeNoNeed = (plan: SiteRecovery): string =>
  isLeftAsItIs(plan)
    ? "prepare nothing"
    : covers(plan, "site")
      ? "every service already runs at another place"
      : "the backups can stay as they are";

/** States the recommendation and its cost. */
export function describeRecommendation(plan: SiteRecovery): string {
  const { tiers, ransomware, costPerYear, staffCostPerYear: staff, currency } = plan;
  const action = describeProtection(plan);
  if (!action) return capitalize(`${describeNoNeed(plan)}, so there is nothing to buy.`);
  const isMissed = [...tiers, ...(ransomware?.tiers ?? [])].some(({ verdict }) => verdict === "missed");
  return capitalize(
    `${isMissed ? "To come closest, " : ""}${action}: about ${formatRoughMoney(costPerYear, currency)} a year${staff ? ` (${describeCostSplit(costPerYear, staff, currency)})` : ""}.`,
  );
}

const REASONS_FOR_PLACE: Readonly<Record<NonNullable<SiteRecovery["placeKeptFor"]>, Message>> = {
  statedHosts: say`The plan keeps the second site because you gave its hosts${advice`; to plan the cloud, use ${flag("--recovery-place", "cloud")}`}.`,
  localChanges: "The plan keeps the second site because its other changes count on that.",
};

/** Gives the price of the place that was not chosen, and says why if that is cheaper. */
export function describeOtherPlace(plan: SiteRecovery): Message {
  const { place, costPerYearInCloud, costPerYearAtSecondSite, placeKeptFor, systemKind, currency } = plan;
  const other = place === "cloud" ? costPerYearAtSecondSite : costPerYearInCloud;
  if (!other || !plan.tiers.some((tier) => tier.strategy === "restore" || isReplicated(tier))) return "";
  const price = `${formatRoughMoney(other, currency)} a year`;
  if (place === "cloud") return `A second site would cost ${price}.`;
  // The licenses of an inventory are those of its hosts, which a cloud does not have.
  const licenses = systemKind === "VM" && plan.costLeavesOut?.includes("licenses") === false ? " without licenses" : "";
  const cost = `A cloud would cost ${price}${licenses}${other < plan.costPerYear ? `, if the ${systemKind}s can run there` : ""}.`;
  return placeKeptFor ? say`${cost} ${REASONS_FOR_PLACE[placeKeptFor]}` : cost;
}

/** Says what the cost leaves out. */
export function describeOmittedCosts(
  { costLeavesOut = [] }: SiteRecovery,
  ofHosts: readonly string[] = [],
): string | undefined {
  const names = { licenses: "licenses", rent: "rent on the day", hardware: "the new servers" };
  const all = unique([...ofHosts, ...costLeavesOut.map((cost) => names[cost])]);
  return all[0] && `The cost leaves out ${joinWithAnd(all)}.`;
}

function explainObstacle(
  plan: SiteRecovery,
  obstacle: Exclude<RecoveredTier["obstacles"][number], "budget">,
  tiers: RecoveredTier[],
): Message {
  const [first] = tiers as [RecoveredTier];
  const names = nameTiers(tiers);
  const times = tiers.map(({ recoveryTime }) => recoveryTime);
  const best = `the best is ${unique([Math.min(...times), Math.max(...times)].map((time) => formatJudgedDuration(time))).join(" to ")}`;
  const { meetsRto = [], meetsRpo = [] } = plan.ifRunTwice ?? {};
  const [rto, rpo] = Object.entries({ RTO: meetsRto, RPO: meetsRpo }).map(
    ([target, helped]) =>
      `${tiers.some(({ name }) => helped.includes(name)) ? "This misses" : "Nothing meets"} the ${target} of ${names}`,
  );
  const loss = formatJudgedDuration(first.dataLoss ?? 0);
  const { bitsPerSecond, averageBitsPerSecond, neededBitsPerSecond } = plan.link;
  const waits = plan.place === "new-hardware" ? "getting new servers takes" : "deciding, starting and verifying take";
  return {
    steps: `${rto}: ${waits} longer, and ${best}.`,
    dependency: `${rto}, because of the wait for ${listSome(unique(tiers.flatMap(({ after }) => after.map(nameTier))), MAX_NAMES)}: ${best}.`,
    restore: `A restore misses the RTO of ${names} at ${describeRestoreRate(plan.restoreRate)}: ${best}.`,
    lag:
      first.replica && first.replica !== "database" && first.rpo
        ? `This misses the RPO of ${names}: ${REPLICAS[first.replica].name} is ${loss} behind.`
        : say`${rpo}: a replica in another site is ${loss} behind.${tiers.every(({ name }) => meetsRpo.includes(name)) ? "" : say` Losing nothing takes a stretched cluster${plan.systemKind === "VM" ? ", at a nearby site and with a link for the peak of the writes" : ""}.`}`,
    backup:
      first.dataLoss === null
        ? `No backup of ${names} survives the loss of the ${plan.lostPlace}.`
        : `A restore misses the RPO of ${names}: the newest backup can be ${loss} old.`,
    link: `The link of ${formatLinkSpeed(bitsPerSecond)} is too slow for ${first.dataLoss === null ? "" : "the peaks of "}changes that average ${formatLinkSpeed(averageBitsPerSecond)}, so ${names} ${first.dataLoss === null ? "would fall behind without end" : "would lose too much"}. It takes ${formatLinkSpeed(neededBitsPerSecond)}.`,
    firstCopy: `The changes leave too little of the ${formatLinkSpeed(bitsPerSecond)} link for the first copy. It takes ${formatLinkSpeed(neededBitsPerSecond)}.`,
    size: `The RTO of ${names} is inconclusive, because it depends on sizes that are not known.`,
    failover: `The RTO of ${names} is inconclusive, because the failover of a pool to its other places is not modeled.`,
  }[obstacle];
}

/** Says which missed targets running standbys would meet, and how to allow them. */
function describeRunningTwice({ ifRunTwice, systemKind }: SiteRecovery): Message | undefined {
  if (!ifRunTwice) return undefined;
  const { tiers, meetsRto, meetsRpo } = ifRunTwice;
  const list = (names: readonly string[]): string => nameTiers(names.map((name) => ({ name })));
  const targets = Object.entries({ RTO: meetsRto, RPO: meetsRpo }).flatMap(([target, helped]) =>
    helped[0] ? `the ${target}${list(helped) === list(tiers) ? "" : ` of ${list(helped)}`}` : [],
  );
  const how =
    systemKind === "VM"
      ? say`write yes under "Runs twice" in ${forTerminal("--tiers", "the table of tiers")}`
      : "set runsTwice: true";
  return say`A running standby of ${list(tiers)} would meet ${joinWithAnd(targets)}. If the software can run in two places, ${how}.`;
}

/** Says why targets are not met, a sentence for each cause. */
export function listObstacles(plan: SiteRecovery): Message[] {
  const { budget, costPerYear, currency, fixes = [] } = plan;
  // A fix names the cause of a missed RTO.
  const fixed = fixes.find(({ event }) => event === "site")?.meets ?? [];
  const tiers = plan.tiers.map((tier) => ({
    ...tier,
    obstacles: tier.obstacles.filter(
      (one) => !(fixed.includes(tier.name) && ["steps", "dependency", "restore"].includes(one)),
    ),
  }));
  const describeFixes = (event: string) =>
    fixes.flatMap((fix) => (fix.event === event && fix.meets[0] ? describeFix(plan, fix) : []));
  return flattenAndDropFalsy(
    hasPortfolio(plan) && listOpenTargets(plan),
    unique(tiers.flatMap(({ obstacles }) => obstacles.filter((one) => one !== "budget"))).map((obstacle) =>
      explainObstacle(
        plan,
        obstacle,
        tiers.filter(({ obstacles }) => obstacles.includes(obstacle)),
      ),
    ),
    describeFixes("site"),
    describeRunningTwice(plan),
    listRansomwareObstacles(plan),
    describeFixes("ransomware"),
    exceedsBudget(costPerYear, budget) &&
      `The plan is over the budget of ${formatMoneyAmount(budget!, currency)} a year.`,
  );
}

/** Names the bottleneck of a recovery by restores alone, and the restore rates that would meet the RTOs that are missed. */
export function describeBottleneck(plan: SiteRecovery): string {
  const { restoreOnly, tiers, storageBytes, restoreRate } = plan;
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
      ? `Without replicas, the bottleneck is the restore: ${formatTierData(plan, storageBytes)} at ${describeRestoreRate(restoreRate)}.`
      : "Without replicas, the bottleneck is the work of deciding, starting and verifying.",
    helped[0] && `Meeting the RTO takes ${rates}.`,
    beyond[0] && `No restore is fast enough for ${nameTiers(beyond)}.`,
  ).join(" ");
}

/** Says how long the first copy takes, and what a faster link would cost if that is long. */
export function describeFirstCopy(plan: SiteRecovery): string {
  const { firstCopyTime, faster } = plan.link;
  if (!firstCopyTime || !covers(plan, "site")) return "";
  const shorter = faster
    ? `, or ${formatRoughDuration(faster.firstCopyTime)} at ${formatLinkSpeed(faster.bitsPerSecond)} for ${formatRoughMoney(faster.extraCostPerYear, plan.currency)} a year more`
    : "";
  return `The first copy takes ${formatRoughDuration(firstCopyTime)}${shorter}.`;
}

const joinSentences = (...sentences: readonly (string | false | undefined)[]): string =>
  flattenAndDropFalsy(...sentences).join(" ");

/** States in full what follows the table of a plan: what it needs, what ransomware does, and what to improve. Each may be empty. */
export const groupRecoveryFindings = (plan: SiteRecovery): Record<"needs" | "ransomware" | "advice", string> => ({
  needs: joinSentences(...describeRecoveryObligations(plan), describeFirstCopy(plan), describeOmittedCosts(plan)),
  ransomware: joinSentences(
    describeRansomware(plan),
    describeOptionalCost(plan),
    ...listBottlenecks(plan, ["ransomware"]),
  ),
  advice: joinSentences(
    ...listSavings(plan),
    ...(covers(plan, "site") ? listBottlenecks(plan, ["site"]) : []),
    describeWhatToMeasure(plan),
  ),
});

/** Lists those findings. */
export const listRecoveryFindings = (plan: SiteRecovery): string[] =>
  Object.values(groupRecoveryFindings(plan)).filter(Boolean);

/** Says in what share of losses the times hold, and what they rest on. */
export const describeBasis = (plan: SiteRecovery): string =>
  `Times hold in ${formatPercent(plan.share)} of losses. ${describeRecoveryAssumptions(plan)}`;

/** Says what the times rest on. */
function describeRecoveryAssumptions({ restoreRate, dailyChange, storageBytes }: SiteRecovery): string {
  const { bytesPerSecond, source, measured } = restoreRate;
  const rate = `${formatRate(bytesPerSecond)} for all restores together${BESIDES_ASSUMED_RATE},`;
  const change = `${formatPercent(dailyChange.share, 2)} of change a day`;
  const assumed = flattenAndDropFalsy(source === "assumed" && rate, dailyChange.isAssumed && change);
  const hasData = storageBytes > 0;
  return flattenAndDropFalsy(
    hasData &&
      measured &&
      `The restore rate of ${formatRate(bytesPerSecond)} is measured, from ${formatCountWithNoun(measured.count, "restore")} in ${measured.file.replace(/^.*[\\/](?=.)/, "")}.`,
    hasData &&
      assumed[0] &&
      `Assumes ${joinWithAnd(assumed).replace(/,$/, "")}: measure ${assumed[1] ? "both" : "it"}.`,
    hasData && "A backup without a place is taken to be stored elsewhere.",
  ).join(" ");
}

/** Says what the downtime of one loss costs; empty if it has no price. */
export function describeDowntimeCost(plan: SiteRecovery): string[] {
  const { downtimeCost, restoreOnly, today = restoreOnly } = plan;
  const format = (cost: number): string => formatRoughMoney(cost, plan.downtimeCurrency);
  return flattenAndDropFalsy(
    covers(plan, "site") &&
      !!downtimeCost &&
      !!today.downtimeCost &&
      `The downtime of one lost ${plan.lostPlace} costs ${format(today.downtimeCost)} today, and ${format(downtimeCost)} with this plan.`,
    describeAttack(plan),
  );
}

/** Says what one attack by ransomware costs; empty if it has no price. */
export function describeAttack(plan: SiteRecovery): string {
  const { ransomware, downtimeCurrency } = plan;
  if (!ransomware?.downtimeCost) return "";
  const cost = `The downtime of one ransomware attack costs ${formatRoughMoney(ransomware.downtimeCost, downtimeCurrency)}.`;
  return covers(plan, "ransomware")
    ? cost
    : `${cost} An assumed ${formatPercent(ransomware.noCleanCopy, 2)} of attacks leave no clean backup.`;
}

/** What a plan for the site of an inventory alone leaves out. */
export const HOST_FAILURE_NOTE = say`A failed host is not covered${forTerminal(" (--rto node=15m,site=…)")}.`;

/** What no plan for a whole site models. */
export const RECOVERY_LIMITS =
  "Not covered: silent corruption, ransoms and stolen data, a recovery without a clean backup, and the return to a rebuilt site. Real recoveries from ransomware often fall outside the range.";
