import { formatProbabilityEstimate, formatYearlyRateEstimate } from "../../input/format/estimates.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { INCIDENT_LABELS } from "../../objectives/formatRtoRpoCompliance.js";
import type { ObjectiveRow, RtoResult, RtoResultPerDisruption } from "../../objectives/objectiveResultSchemas.js";
import { describeWhereRtoClockStops } from "../../objectives/rto.js";
import { formatDesignName } from "../../results/namedRunResults.js";
import type { RunResult } from "../../results/runResult.js";
import { nameArchitecture } from "../comparison/shownDesigns.js";
import type { ForecastableResult } from "../forecast/phrases.js";
import { formatClusterOnlyRtoHint } from "../forecast/phrases.js";
import { withScope } from "../forecast/terminalText.js";
import { muted, paragraph, type Section, table, titledSection } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { buildTargetTable } from "../format/verdictBlocks.js";

/** Describes the design that was modeled: "6-node n+1 (5 active + 1 spare)". */
export const describeModeledDesign = (result: RunResult): string =>
  `${capitalize(nameDesign(result))} (${result.understood})`;

/** Names a design with its number of spares: "7-node n+2". */
export const nameDesign = (result: RunResult): string =>
  formatDesignName({ ...result, architecture: nameArchitecture(result) });

/** Names the failure classes that have no RTO or RPO although others do. */
function describeDisruptionsWithoutRtoRpo(
  { rto, rpo }: Partial<Pick<RunResult, "rto" | "rpo">>,
  rows: readonly ObjectiveRow[],
): string[] {
  return Object.entries({ rto, rpo }).flatMap(([objective, result]) => {
    const coversLoss = rows.some(({ name, lostPlace }) => lostPlace && name.startsWith(objective));
    const classes = (result?.outOfScope ?? []).filter((of) => !(coversLoss && (of === "zone" || of === "region")));
    const labels = classes.map((of) => INCIDENT_LABELS[of]);
    return labels.length > 0 ? [`No ${objective.toUpperCase()} is set for ${joinWithAnd(labels, "or")}.`] : [];
  });
}

/** Builds the verdict on each target in the scope that decides. */
export const buildTargetsSection = (result: ForecastableResult, rows = result.objectives): Section =>
  titledSection(
    withScope("Targets", result),
    buildTargetTable(rows),
    ...[
      ...formatClusterOnlyRtoHint(result),
      ...(result.rto?.at ? [`The RTO is measured${describeWhereRtoClockStops(result.rto)}.`] : []),
      ...describeDisruptionsWithoutRtoRpo(result, rows),
    ].map((text) => paragraph(muted(text), { indent: 2 })),
  );

/** Builds the section on how often the RTO is exceeded or, if there is none, on the RTO that could be met. */
export const buildRecoveryTimeSection = (result: RunResult): Section =>
  result.rto
    ? titledSection("RTO", table(buildRtoComplianceRows(result.rto)))
    : titledSection("Achievable RTO", paragraph(describeAchievableRto(result), { indent: 2 }));

/**
 * Builds the rows on the RTO: how often outages exceed it, between which events they are timed, and the fraction that
 * meet it.
 */
export function buildRtoComplianceRows(rto: RtoResult): string[][] {
  const { objective, from, violationsPerYear, withinShare } = rto;
  const label = objective === null ? "Outages over their RTO" : `Outages over ${formatDuration(objective)}`;
  return [
    ["Measured", `from ${from === "disruption" ? "the failure" : "its detection"}${describeWhereRtoClockStops(rto)}`],
    [label, formatYearlyRateEstimate(violationsPerYear)],
    ...Object.entries(rto.byClass ?? {}).flatMap(([name, entry]) => (entry.inModel ? [classRow(name, entry)] : [])),
    ...(withinShare ? [["Outages of any cause within the RTO", formatProbabilityEstimate(withinShare)]] : []),
  ];
}

function classRow(name: string, { objective, violationsPerYear, kept }: RtoResultPerDisruption): string[] {
  const within = kept.low > 0 || kept.high < 1 ? `; met in ${formatProbabilityEstimate(kept)} of incidents` : "";
  return [`  ${name}, over ${formatDuration(objective)}`, `${formatYearlyRateEstimate(violationsPerYear)}${within}`];
}

/** Describes in full sentences the RTO that the design could meet, or why it is unknown. */
function describeAchievableRto({ promise, outageDuration, solver, unavailability }: RunResult): string {
  const { rto95, rto99 } = promise;
  if (rto95 === null && unavailability.mean === 1) return "None, because the service never recovers.";
  if (rto95 === null) return UNKNOWN_RTO_REASONS[solver];
  const p99 = rto99 === null ? "" : `, and 99% within ${formatRoughDuration(rto99)}`;
  const longest =
    outageDuration && solver === "monte-carlo"
      ? ` The longest simulated outage lasted ${formatRoughDuration(outageDuration.max)}.`
      : "";
  return `95% of outages end within ${formatRoughDuration(rto95)}${p99}.${longest}`;
}

const UNKNOWN_RTO_REASONS: Readonly<Record<RunResult["solver"], string>> = {
  "monte-carlo": "Unknown, because no outage was observed.",
  "rare-event": "Unknown, because too few outages were observed.",
  markov: "Unknown, because the exact solver does not compute percentiles of outage duration. Use hasim run.",
  episodes: "Unknown, because failure episodes gave no percentiles of outage duration. Use --method monte-carlo.",
};
