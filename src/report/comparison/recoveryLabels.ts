// Failover time and data loss, as the table and the chart of a comparison show them.

import { formatJudgedDuration } from "../../input/units/duration.js";
import { type ComparedDesign, getServerRecoveryTime } from "../../results/comparisonRows.js";
import { findLimits } from "../format/recoveryPhrases.js";

/** Formats a failover time. Null means that the service does not return, and undefined that it does not apply. */
export const formatFailoverTime = (seconds: number | null | undefined, rto?: number | null): string =>
  seconds === undefined ? "–" : seconds === null ? "stays down" : formatJudgedDuration(seconds, rto);

/** Formats the most data that a design can lose. Null means all of it. */
export const formatWorstDataLoss = (seconds: number | null, rpo?: number | null): string =>
  seconds === null ? "all data" : seconds === 0 ? "none" : formatJudgedDuration(seconds, rpo);

/** Formats the time of "A server fails". */
export const formatServerTime = ({ purchase, source }: ComparedDesign): string =>
  formatFailoverTime(getServerRecoveryTime(purchase.recovery!), findLimits(source, "node").rto);

/** Formats the writes that a failed server loses. */
export function formatServerDataLoss({ purchase, source }: ComparedDesign): string {
  const { serverDataLoss } = purchase.recovery!;
  return formatWorstDataLoss(serverDataLoss, findLimits(source, "node").rpo);
}

/** Formats the time after a lost site. Without `disasterRecovery`, that is the time of a failover between sites. */
export function formatSiteTime({ purchase, source }: ComparedDesign): string {
  const { disasterRecovery: site, siteFailoverTime } = purchase.recovery!;
  return formatFailoverTime(site ? site.recoveryTime : siteFailoverTime, findLimits(source, site?.lostPlace).rto);
}

/** Whether it is known which writes a lost site loses. It is not if survivors that cannot start may have them. */
export function isSiteDataLossKnown({ purchase }: ComparedDesign): boolean {
  const site = purchase.recovery!.disasterRecovery;
  return site !== undefined && !(site.survivorsStop && site.dataLoss === null);
}

/** Formats the writes that a lost site loses. */
export function formatSiteDataLoss(design: ComparedDesign): string {
  if (!isSiteDataLossKnown(design)) return "–";
  const { dataLoss, lostPlace } = design.purchase.recovery!.disasterRecovery!;
  return formatWorstDataLoss(dataLoss, findLimits(design.source, lostPlace).rpo);
}
