// What happens when a server fails or the site is lost, in the same words for `run`, `compare` and `plan`.

import { BESIDES_ASSUMED_RATE } from "../../cluster/restoreTime.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { REPLICAS } from "../../cluster/siteRecovery/replicaKind.js";
import { formatDataSize, formatLinkSpeed } from "../../input/format/numbers.js";
import { formatJudgedDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent, formatPercentile } from "../../input/units/fraction.js";
import { describeNewServers } from "../../objectives/siteLoss/siteLossOutcome.js";
import type { DisasterRecovery } from "../../results/disasterRecoverySchema.js";
import type { RecoveryTargets } from "../../results/planRecoverySchemas.js";
import type { RunResult } from "../../results/runResult.js";
import type { ServerFailure } from "../../results/serverFailureSchema.js";
import { formatPartsOfSum } from "./partsOfSum.js";

/** The time and the data that one kind of incident takes, in seconds. Null if the service or its data does not return. */
interface RecoveryFigures {
  readonly recoveryTime: number | null;
  readonly dataLoss: number | null;
  readonly survivorsStop?: boolean;
}

export const SERVER_FAILURE_TITLE = "A server fails";

export const titleSiteLoss = (place: LostPlace): string =>
  place === "zone" ? "A zone is lost" : `The ${place} is lost`;

/** Says which percentile the times in a table are. */
export const describePercentile = (...shares: number[]): string =>
  `Recovery times are ${shares.map(formatPercentile).join(" or ")}.`;

/** Says what the time for a failed server means if the RTO is judged by years; otherwise undefined. */
export const describeYearlyRecovery = (failure: ServerFailure | undefined): string | undefined =>
  failure?.shareOfYears === undefined
    ? undefined
    : `In ${formatPercent(failure.shareOfYears)} of years, no failed server takes longer than shown.`;

/** Whether a reader can see that a time, which a table rounds up, misses its limit. A time of null never ends. */
export const showsMiss = (seconds: number | null, limit: number | null): boolean =>
  seconds === null || (limit !== null && seconds > limit);

type Limits = RecoveryTargets["siteLoss"];

/** Returns the RTO and the RPO by which a result has judged a cause of failure, or the loss of a place. */
export function findLimits({ failureTable }: Pick<RunResult, "failureTable">, cause: string | undefined): Limits {
  const row = failureTable?.findLast((one) => one.cause === cause);
  return { rto: row?.rto?.target ?? null, rpo: row?.rpo?.target ?? null };
}

/**
 * Formats a recovery for a table: "2h 30m, loses 1s".
 * @param share names the percentile of the time, where no legend does.
 */
export function formatRecovery(
  { recoveryTime, dataLoss, survivorsStop }: RecoveryFigures,
  share?: number,
  limits?: Limits,
): string {
  if (dataLoss === null) return survivorsStop ? "stays down" : "all data is lost";
  const percentile = share === undefined ? "" : ` (${formatPercentile(share)})`;
  const time = recoveryTime === null ? "stays down" : formatJudgedDuration(recoveryTime, limits?.rto) + percentile;
  return dataLoss === 0 ? time : `${time}, loses ${formatJudgedDuration(dataLoss, limits?.rpo)}`;
}

/** Says in a clause how a design comes back: "a pilot light in a cloud takes over when an operator decides". */
function describeRecoveryStrategy(recovery: DisasterRecovery): string {
  const { strategy, place, isAutomatic, lostPlace, survivorsStop, assumesThirdSite } = recovery;
  if (survivorsStop) {
    const fallback = strategy !== "none" && describeRecoveryStrategy({ ...recovery, survivorsStop: false });
    return `the remaining nodes have no quorum or too little capacity${fallback ? `, so ${fallback}` : ""}`;
  }
  if (strategy === "none") return "the scenario describes no copy of the data elsewhere";
  const trigger = isAutomatic ? "automatically" : "when an operator decides";
  if (strategy === "stretched" || strategy === "multi-site")
    return `the remaining nodes take over ${trigger}${assumesThirdSite ? `, if the witness is at a third ${lostPlace}` : ""}`;
  const where = {
    "new-hardware": describeNewServers(recovery),
    cloud: lostPlace === "site" ? "in a cloud" : `in another ${lostPlace}`,
    "second-site": "at a second site",
  }[place!];
  return strategy === "restore"
    ? `the service is restored ${where}`
    : `a ${strategy.replace("-", " ")} ${where} takes over ${trigger}`;
}

/** Says in a sentence what link the data needs, and what it rests on; empty if no data is recovered. */
export function describeRecoveryLink({ link, data, strategy, replica }: DisasterRecovery): string[] {
  if (!link || !data) return [];
  const size = `${data.isSizeAssumed ? "an assumed " : ""}${formatDataSize(data.size)}`;
  const rate = `${data.isRateAssumed ? "an assumed " : ""}${formatDataSize(data.restoreRate)}/s${data.isRateAssumed ? BESIDES_ASSUMED_RATE : ""}`;
  const copy = `the first copy of ${size} takes ${formatRoughDuration(link.firstCopyTime)}`;
  const restore =
    strategy === "restore" ? ` A restore runs at ${rate}.` : replica ? ` It uses ${REPLICAS[replica].name}.` : "";
  return [
    `A ${formatLinkSpeed(link.bitsPerSecond)} link carries ${formatLinkSpeed(link.averageBitsPerSecond)} of changes, and ${copy}.${restore}`,
  ];
}

/** Says what becomes of the service and its data: "back in 2h 30m, loses 1s", "all data is lost". */
export const describeRecoveryOutcome = (recovery: RecoveryFigures, share?: number, limits?: Limits): string =>
  `${recovery.dataLoss === null || recovery.recoveryTime === null ? "" : "back in "}${formatRecovery(recovery, share, limits)}`;

/** Says how long a failed server takes: "back in 50s (p90)". */
export const describeServerRecovery = ({ recoveryTime, share, shareOfYears }: ServerFailure, limits: Limits): string =>
  describeRecoveryOutcome({ recoveryTime, dataLoss: 0 }, share, limits) +
  (shareOfYears === undefined ? "" : ` (the longest in ${formatPercent(shareOfYears)} of years)`);

/** Says in sentences what happens when the site is lost. */
export function describeSiteLoss(recovery: DisasterRecovery): string {
  return [
    `${describeRecoveryOutcome(recovery)}: ${describeRecoveryStrategy(recovery)}.`,
    ...describeRecoveryLink(recovery),
  ].join(" ");
}

/** Splits an annual cost into parts that add up: "$9,200 equipment and fees, $4,000 staff time". Equipment counts by its depreciation. */
export function describeCostSplit(total: number, staff: number, currency: string): string {
  const [time, rest] = formatPartsOfSum([staff, total - staff], currency);
  return `${rest} equipment and fees, ${time} staff time`;
}
