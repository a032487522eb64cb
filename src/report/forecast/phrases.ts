// Phrases about a production forecast, shared by terminal output, reports and the web page.

import { formatDurationWithin, formatRoughDuration } from "../../input/units/duration.js";
import { formatPredictedAvailability } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import type { RunResult } from "../../results/runResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import { formatCauseLabel, formatShareList, formatWholePercent } from "../format/labels.js";

/** A result that can have a production forecast. */
export type ForecastableResult = RunResult | StackResult;

/** Returns "stack" or "cluster": what a result models, apart from its environment. */
export const getResultSubjectNoun = (result: ForecastableResult): string =>
  "services" in result ? "stack" : "cluster";

/** Returns " per service" if a cluster hosts several services, otherwise an empty string. */
export const formatPerServiceSuffix = (result: ForecastableResult): string =>
  "perService" in result && result.perService.services > 1 ? " per service" : "";

/** Returns the metrics of one service of a cluster, or the end-to-end metrics of a stack. */
export const getServiceMetrics = (
  result: ForecastableResult,
): Pick<RunResult, "unavailability" | "downtimePerYear" | "outagesPerYear"> =>
  "perService" in result ? result.perService : result;

/** A witness is a server too, and "replication" is the wait of writes for a replica whose server has failed. */
const NODE_FAILURE_CAUSES = ["hardware", "os", "application", "gpu", "gpuRestart", "witness", "replication"];

/** Whether all of a cluster's downtime, apart from its environment, comes from the standard failures of its nodes. */
export function hasOnlyNodeFailures(result: ForecastableResult): boolean {
  if ("services" in result) return false;
  const { downtimeByOrigin, assessment } = result;
  const added = assessment.causes.map(({ cause }) => cause);
  const own = Object.entries(downtimeByOrigin).filter(([cause, { mean }]) => mean && !added.includes(cause));
  return own.length > 0 && own.every(([cause]) => NODE_FAILURE_CAUSES.includes(cause));
}

/** Names the failures that the downtime without the environment includes. */
export const describeModeledFailures = (result: ForecastableResult): string =>
  hasOnlyNodeFailures(result) ? "node failures" : "services" in result ? "service failures" : "the scenario's failures";

/** Formats the availability implied by an annual downtime: 7h gives "99.92%". */
export const formatDowntimeAsAvailability = (downtimePerYear: number): string =>
  formatPredictedAvailability(1 - downtimePerYear / YEAR);

/** Formats the 90% range of one service's yearly downtime: "43m to 71h". */
export const formatForecastRange = ({ perService: { downtimePerYear } }: ProductionDowntimeForecast): string =>
  `${formatRoughDuration(downtimePerYear.low)} to ${formatRoughDuration(downtimePerYear.high)}`;

/** Formats a downtime that may be negligible. */
export const formatSmallDowntime = (seconds: number, allowed?: number): string =>
  seconds < 1e-3 ? "<1ms" : formatDurationWithin(seconds, allowed);

/** A cause of forecast downtime, with its name and share formatted for display. */
export interface ForecastDowntimeCause {
  readonly name: string;
  readonly downtimePerYear: number;
  readonly share: string;
}

/**
 * Lists the causes of a forecast's downtime, largest first.
 * @param subject what the scenario itself describes: "cluster" or "stack".
 */
export const listForecastCauses = (
  { causes }: ProductionDowntimeForecast,
  subject = "cluster",
): ForecastDowntimeCause[] =>
  causes.map(({ cause, downtimePerYear, share }) => ({
    name: formatForecastCause(cause, subject),
    downtimePerYear,
    share: formatWholePercent(share),
  }));

const formatForecastCause = (cause: string, subject = "cluster"): string =>
  cause === "cluster" ? `the ${subject}` : formatCauseLabel(cause);

/** Describes a forecast's three largest causes: "releases 35%, config changes 20%, overload 15%, others 30%". */
export const describeLargestCauses = ({ causes }: ProductionDowntimeForecast, subject?: string): string =>
  formatShareList(causes.map(({ cause, share }) => ({ name: formatForecastCause(cause, subject), share })));

/** Suggests how to judge the cluster alone, if a missed RTO also covers the outages of the environment. */
export function formatClusterOnlyRtoHint({ assessment, forecast, rto, objectives }: ForecastableResult): string[] {
  const isMissed =
    rto?.verdict === "missed" &&
    objectives.some(({ name, lostPlace, verdict }) => name.startsWith("rto") && !lostPlace && verdict === "missed");
  const applies = assessment.scope !== "cluster" && forecast?.covers === "all" && isMissed;
  return applies
    ? [
        "The RTO also applies to outages from the environment. To apply it to the cluster only, set objectives.covers to cluster.",
      ]
    : [];
}

/** Explains what a forecast's range means, and whether the result's other metrics include the environment. */
export const explainForecastRange = (forecast: ProductionDowntimeForecast): string =>
  `Real deployments differ. Your long-run average is probably ${formatForecastRange(forecast)} of downtime per year (90% range). ${
    forecast.isModeled
      ? `The other results and the verdicts include these causes${forecast.covers === "all" ? "" : ", except for the RTO and RPO"}.`
      : "To count all these causes in the other results and the verdicts, use --scope production. To describe how your team works, add changes: and practices: to the scenario."
  }`;

/** Lists a result's warnings. The one about missing correlated failures is omitted if a forecast accounts for them. */
export const dropWarningsCoveredByForecast = ({
  warnings,
  forecast,
}: Pick<ForecastableResult, "warnings" | "forecast">): RunResult["warnings"] =>
  forecast ? warnings.filter(({ code }) => code !== "no-common-cause") : warnings;
