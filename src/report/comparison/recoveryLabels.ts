// Failover time and data loss, as the table and the chart of a comparison show them.

import { formatJudgedDuration } from "../../input/units/duration.js";

/** Formats a failover time. Null means that the service does not return, and undefined that it does not apply. */
export const formatFailoverTime = (seconds: number | null | undefined, rto?: number | null): string =>
  seconds === undefined ? "–" : seconds === null ? "stays down" : formatJudgedDuration(seconds, rto);

/** Formats the most data that a design can lose. Null means all of it. */
export const formatWorstDataLoss = (seconds: number | null, rpo?: number | null): string =>
  seconds === null ? "all data" : seconds === 0 ? "none" : formatJudgedDuration(seconds, rpo);
