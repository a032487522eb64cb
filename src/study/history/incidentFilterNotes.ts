import { type OutageIncident, STATUSPAGE_IMPACT_LEVELS } from "../../importers/outages/historyTypes.js";
import { formatTruncatedLabelList, isLabelSafeToPrint } from "../../importers/outages/normalizeLabels.js";
import type { ParsedOutageHistoryOptions } from "../../importers/outages/options.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";

/** Checks whether an incident is below the `--impact` threshold. One of unknown severity never is. */
export const isIncidentBelowMinSeverity = (
  { impact }: OutageIncident,
  { impact: minImpact = "minor" }: ParsedOutageHistoryOptions,
): boolean =>
  impact !== undefined && STATUSPAGE_IMPACT_LEVELS.indexOf(impact) < STATUSPAGE_IMPACT_LEVELS.indexOf(minImpact);

/**
 * Describes which planned, low-impact or open incidents were counted or excluded.
 * @param downtime returns the downtime of a set of incidents, with overlaps merged.
 */
export function describeCountedIncidents(
  downtime: (incidents: readonly OutageIncident[]) => number,
  incidents: readonly OutageIncident[],
  choices: ParsedOutageHistoryOptions,
): string[] {
  const tally = (subset: readonly OutageIncident[], noun: string): string =>
    `${formatCountWithNoun(subset.length, noun)} (${formatDuration(downtime(subset))})`;
  const planned = incidents.filter(({ isPlanned }) => isPlanned);
  const belowThreshold = incidents.filter(
    (incident) => !incident.isPlanned && isIncidentBelowMinSeverity(incident, choices),
  );
  const rest = incidents.filter((incident) => !incident.isPlanned && !isIncidentBelowMinSeverity(incident, choices));
  const minor = rest.filter(({ impact }) => impact === "minor");
  const open = rest.filter(({ isOpen }) => isOpen);
  return flattenAndDropFalsy(
    planned.length > 0 &&
      (choices.planned
        ? `Included ${tally(planned, "planned outage")}.`
        : `Excluded ${tally(planned, "planned outage")}. Use --planned to include maintenance.`),
    belowThreshold.length > 0 &&
      `Excluded ${tally(belowThreshold, "incident")} with less than ${choices.impact ?? "minor"} impact. Use --impact to change the threshold.`,
    minor.length > 0 &&
      `Counted ${tally(minor, "minor incident")} as full downtime. Use --impact major to exclude minor incidents.`,
    open.length > 0 &&
      `Counted ${formatCountWithNoun(open.length, "open incident")} as downtime until the end of the period.`,
  );
}

/**
 * Describes how the history's own severity labels were interpreted, and which incidents `--impact` could not filter.
 */
export function describeSeverityMapping(
  incidents: readonly OutageIncident[],
  choices: ParsedOutageHistoryOptions,
): string[] {
  const show = (label: string): string => (isLabelSafeToPrint(label) ? quoteValueForMessage(label) : "free text");
  const translated = STATUSPAGE_IMPACT_LEVELS.toReversed().flatMap((level) => {
    const labels = incidents.flatMap(({ impact, severity = level }) =>
      impact === level && severity.toLowerCase() !== level ? [show(severity)] : [],
    );
    return labels.length > 0 ? [`${formatTruncatedLabelList(labels.sort())} as ${level}`] : [];
  });
  const unrated = incidents.filter(({ impact, isPlanned }) => !impact && !isPlanned);
  const unknown = unrated.flatMap(({ severity }) => severity ?? []);
  const hasRatings = incidents.some(({ impact }) => impact);
  const blank = unrated.length - unknown.length;
  return flattenAndDropFalsy(
    translated.length > 0 &&
      `Severity labels were read as follows: ${translated.join("; ")}. Use --severities to change that.`,
    unknown.length > 0 &&
      (choices.impact !== undefined || hasRatings) &&
      `Counted ${formatCountWithNoun(unknown.length, "incident")} of unknown severity (${formatTruncatedLabelList(unknown.map(show))}) as downtime. Map such labels with --severities LABEL=minor.`,
    choices.impact &&
      blank > 0 &&
      (hasRatings || unknown.length > 0
        ? `Counted ${formatCountWithNoun(blank, "incident")} without a severity as downtime, regardless of --impact.`
        : "No entry has a severity, so --impact has no effect. If a column holds the severity, add --columns impact=NAME."),
  );
}
