import { DATA_THREAT_LABELS, DATA_THREAT_NAMES } from "../../cluster/disruption/dataThreatSections.js";
import { formatOnceIn } from "../../input/format/frequency.js";
import { advice, flag, type Message, say, seeFlag } from "../../input/format/messages/message.js";
import { formatDataSize, formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatInterval, formatJudgedDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { SEARCHED_SIZE_FACTORS } from "../../planner/advice/recovery/dataSizeBreakEvens.js";
import { getFeatures } from "../../planner/designs/settingLabels.js";
import { getPricedPlace } from "../../results/disasterRecoverySchema.js";
import type { DataSizeBreakEven, OptionRecoveries, RecoveryTargets } from "../../results/planRecoverySchemas.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import type { PlanSummary } from "../../results/planSummary.js";
import { readBlock } from "../../scenario/scenarioFields.js";
import { type Inline, muted } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import {
  describeRecoveryLink,
  formatRecovery,
  SERVER_FAILURE_TITLE,
  showsMiss,
  titleSiteLoss,
} from "../format/recoveryPhrases.js";
import { describeAssumedNewServers } from "../format/siteLossAssumptions.js";
import { markVerdict } from "../format/verdictBlocks.js";
import type { JudgedOption } from "./evaluatedOptions.js";

/** A column of a table of options. */
export interface OptionColumn<Option> {
  readonly header: string;
  /** What the targets allow; empty if there is no target. */
  readonly target: string;
  cell(option: Option): Inline;
}

type Half = OptionRecoveries["serverFailure"];

const formatLimits = ({ rto, rpo }: RecoveryTargets["siteLoss"]): string =>
  flattenAndDropFalsy(
    rto !== null && formatDuration(rto),
    rpo !== null && (rpo === 0 ? "loses nothing" : `loses ${formatDuration(rpo)}`),
  ).join(", ");

/** Whether a half misses its targets although its own figures are within them, as a server without a rebuild plan does. */
const missesOtherwise = (half: Half | undefined, { rto, rpo }: RecoveryTargets["serverFailure"]): boolean =>
  half?.verdict === "missed" && !showsMiss(half.recoveryTime, rto) && !showsMiss(half.dataLoss, rpo);

const isWithin = (seconds: number | null, limit: number | null): boolean =>
  seconds !== null && seconds <= (limit ?? seconds);

/** Formats a recovery with its verdict. A miss that other failures cause is marked apart from these figures. */
function formatHalf(half: Half | undefined, limits: RecoveryTargets["serverFailure"]): Inline {
  if (!half) return muted("–");
  if (half.verdict === "missed" && isWithin(half.recoveryTime, limits.rto) && isWithin(half.dataLoss, limits.rpo))
    return [`${formatRecovery(half, undefined, limits)}; other causes `, markVerdict("missed"), "*"];
  // A share of years can be met by a server whose disk is rarely lost.
  if (half.verdict === "met" && half.dataLoss === null)
    return [markVerdict("met"), ` ${formatRecovery({ ...half, dataLoss: 0 }, undefined, limits)}, may lose all data`];
  const text = `${formatRecovery(half, undefined, limits)}${missesOtherwise(half, limits) ? "*" : ""}`;
  return half.verdict ? [markVerdict(half.verdict), ` ${text}`] : text;
}

/**
 * Gives the reason for each asterisk in these rows.
 * @param unquantified the objectives whose cells have a mark and no figure.
 */
export function explainOtherMisses(
  { comparison }: PlanSummary,
  rows: readonly { readonly name: string; readonly option: JudgedOption }[],
  unquantified: readonly string[] = [],
): string[] {
  const limits = comparison?.recoveryTargets;
  const explain = (half: Half | undefined, own: RecoveryTargets["siteLoss"] | undefined): string | undefined =>
    own && missesOtherwise(half, own) ? (half!.missReason ?? "another kind of failure misses the target") : undefined;
  const misses = rows.flatMap(({ name, option }) =>
    flattenAndDropFalsy<string>(
      ...unquantified.map((objective) => option.missReasons?.[objective]),
      explain(option.serverFailure, limits?.serverFailure),
      explain(option.disasterRecovery, limits?.siteLoss),
    ).map((reason) => ({ name, reason })),
  );
  const groups = [...groupBy(misses, ({ reason }) => reason)];
  return groups.map(([reason, same]) =>
    groups.length === 1
      ? `* ${capitalize(reason)}.`
      : `* ${unique(same.map(({ name }) => name)).join("; ")}: ${reason}.`,
  );
}

/**
 * Lists the columns for a failed server and for a lost site, which hold the verdicts on the RTO and RPO. There are none
 * if the options do not describe these two failures, as for a job.
 * @param isBrief true for narrow columns, which leave out the lost data where no target covers it.
 */
export function listRecoveryColumns(
  { comparison }: PlanSummary,
  isBrief = false,
): OptionColumn<Partial<OptionRecoveries>>[] {
  const { recoveryTargets, rows = [] } = comparison ?? {};
  const lostPlace = rows[0]?.disasterRecovery?.lostPlace;
  if (!recoveryTargets || !lostPlace) return [];
  const format = (half: Half | undefined, limits: RecoveryTargets["siteLoss"]): Inline =>
    formatHalf(isBrief && half?.dataLoss && limits.rpo === null ? { ...half, dataLoss: 0 } : half, limits);
  return [
    {
      header: isBrief ? "Server fails" : SERVER_FAILURE_TITLE,
      target: formatLimits(recoveryTargets.serverFailure),
      cell: ({ serverFailure }) => format(serverFailure, recoveryTargets.serverFailure),
    },
    {
      header: isBrief ? `${capitalize(lostPlace)} is lost` : titleSiteLoss(lostPlace),
      target: formatLimits(recoveryTargets.siteLoss),
      cell: ({ disasterRecovery }) => format(disasterRecovery, recoveryTargets.siteLoss),
    },
  ];
}

/** Says how often the recommendation fails over to another site by itself and loses data; undefined if it does not. */
export function describeLossyFailovers({ recommendation }: PlanSummary): string | undefined {
  const { lossyFailoversPerYear: lossy, dataLoss, share } = recommendation?.disasterRecovery ?? {};
  if (lossy === undefined) return undefined;
  const often =
    lossy >= 0.95 ? `about ${formatNumber(lossy, 2)} times a year` : `about once in ${formatInterval(YEAR / lossy)}`;
  return `It fails over to the other site by itself${lossy > 0 ? `, ${often},` : ""} and loses the last writes each time: up to ${formatJudgedDuration(dataLoss ?? 0)} in ${formatPercent(share ?? 1)} of cases.`;
}

/** Says which writes the recommendation loses, where a brief table leaves them out; undefined if it loses none. */
export function describeLostWrites({ comparison, recommendation }: PlanSummary): string | undefined {
  const { serverFailure, disasterRecovery } =
    comparison?.rows.find(({ id }) => id === recommendation?.candidate.id) ?? {};
  if (!serverFailure || !disasterRecovery) return undefined;
  const limits = comparison!.recoveryTargets!;
  const losses = [
    { seconds: serverFailure.dataLoss, rpo: limits.serverFailure.rpo, event: "a failed server" },
    { seconds: disasterRecovery.dataLoss, rpo: limits.siteLoss.rpo, event: `a lost ${disasterRecovery.lostPlace}` },
  ].filter(({ seconds, rpo }) => seconds && rpo === null);
  const parts = [...groupBy(losses, ({ seconds }) => formatJudgedDuration(seconds!))].map(
    ([time, same], i) => `${time}${i === 0 ? " of writes" : ""} with ${same.map(({ event }) => event).join(" or ")}`,
  );
  return parts.length > 0 ? `It loses up to ${parts.join(", and ")}.` : undefined;
}

/** Says in sentences what the recommendation's recovery from a lost site takes, risks and is worth. */
export function describeRecommendedRecovery(plan: PlanResult): string[] {
  const recovery = plan.recommendation?.disasterRecovery;
  if (!recovery) return [];
  return flattenAndDropFalsy(
    recovery.isRequired && describeRecoveryLink(recovery),
    describeLossyFailovers(plan),
    describeSemiSync(plan),
    plan.recommendation!.cheaperWithRisk?.text,
    // One rate is enough, and that at which the choice turns is stated with the totals.
    !plan.recommendation!.siteLossTurn && recovery.breakEven?.text,
    recovery.faster?.map(({ text }) => text),
  );
}

/** Names the loss of the site that a plan's totals count: "a lost site once in 50 years". Undefined if they count none. */
export function nameCountedLoss({ comparison }: PlanSummary): string | undefined {
  const recovery = comparison?.rows.find((row) => row.siteLossCost)?.disasterRecovery;
  const years = recovery?.yearsBetweenLosses;
  return (
    recovery && `a lost ${getPricedPlace(recovery)} ${years === undefined ? "at a default rate" : formatOnceIn(years)}`
  );
}

/** States the rate of disasters on which a plan's choice rests; undefined if it rests on none. */
export function describeAssumedLossRate(plan: PlanSummary): Message | undefined {
  const loss = nameCountedLoss(plan);
  if (!loss) return undefined;
  const isStated = plan.comparison!.rows.some(({ disasterRecovery }) => disasterRecovery?.isLossRateStated);
  return isStated ? `The totals count ${loss}.` : say`The totals assume ${loss}${seeFlag("--site-loss-every")}.`;
}

/** Says how a design without DR is assumed to get servers, if a total, a range of prices or a met RTO rests on that. */
export function describeRecoveryWithoutDr(plan: PlanSummary): Message | undefined {
  const { rows = [], recoveryTargets, dependsOnPrice } = plan.comparison ?? {};
  const own = plan.recommendation?.disasterRecovery;
  const priced = rows.flatMap((row) => (row.siteLossCost ? [row.disasterRecovery] : []));
  const isTimed = typeof recoveryTargets?.siteLoss.rto === "number";
  if (priced.length > 0 || dependsOnPrice) return describeAssumedNewServers([own, ...priced]);
  return describeAssumedNewServers(isTimed && own?.newServers ? [{ newServers: own.newServers }] : []);
}

/** Says that the totals leave out the loss of the site, if only the user's failure data made them do so. */
export function describeOmittedLoss({ comparison, recommendation, currency, asked }: PlanSummary): Message | undefined {
  const own = comparison?.choices && comparison.rows.find(({ id }) => id === recommendation?.candidate.id);
  const { costPerLoss, lostPlace } = own?.disasterRecovery ?? {};
  const { survive, countSiteLoss } = readBlock(asked.needs);
  if (!costPerLoss || own?.siteLossCost !== undefined || (survive ?? countSiteLoss) !== undefined) return undefined;
  const amount = formatRoughMoney(costPerLoss, currency);
  return say`The totals leave out a lost ${lostPlace!}, which would cost about ${amount}${advice`; to count it, add ${flag("--count-site-loss", "true")}`}.`;
}

/** Says how a recommended semi-sync replica can lose writes; undefined for any other design. */
export const describeSemiSync = ({ recommendation }: PlanSummary): string | undefined =>
  recommendation &&
  getFeatures(recommendation.candidate).some((one) => one.kind === "replication" && one.mode === "semi-sync")
    ? "A semi-sync replica lets writes go on while it is cut off, and a failover then loses them."
    : undefined;

/** Returns the bytes per service that a plan's recommendation holds. */
const findAssumedDataSize = ({ recommendation, services }: PlanSummary): number =>
  (recommendation!.disasterRecovery!.data!.size * recommendation!.candidate.copies) / services;

/**
 * Names the size of data that a plan has assumed, and the sizes at which its advice changes.
 * @param points undefined if the size is stated, or does not matter.
 */
export function describeAssumedDataSize(plan: PlanSummary, points: readonly DataSizeBreakEven[] | undefined): string[] {
  if (!points) return [];
  const { services } = plan;
  const size = findAssumedDataSize(plan);
  const [least, most] = SEARCHED_SIZE_FACTORS.map((factor) => formatDataSize(factor * size));
  const changes = points.map(({ text }) => text).join(" ") || `The advice holds from ${least} to ${most}.`;
  return [`Assumed: ${formatDataSize(size)} of data${services > 1 ? " per service" : ""}. ${changes}`];
}

/** States the rates of ransomware and silent corruption that a plan's figures count. */
export const describeThreatRates = ({ backupProtection }: PlanSummary): string[] =>
  DATA_THREAT_NAMES.flatMap((name) => {
    const rate = backupProtection?.threats[name]?.incidentsPerYear;
    return rate ? `The figures assume ${DATA_THREAT_LABELS[name]} ${formatOnceIn(1 / rate)}.` : [];
  });
