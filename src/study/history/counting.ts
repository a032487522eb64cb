import { IMPACTS, type Incident } from "../../importers/outages/history.js";
import { isShortLabel, listLabels } from "../../importers/outages/labels.js";
import type { Choices } from "../../importers/outages/options.js";
import { quote } from "../../input/diagnostics/problem.js";
import { counted, said } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";

/** Checks whether an incident is below the `--impact` threshold. One of unknown severity never is. */
export const isSlight = ({ impact }: Incident, { impact: least = "minor" }: Choices): boolean =>
  impact !== undefined && IMPACTS.indexOf(impact) < IMPACTS.indexOf(least);

/**
 * Describes which planned, low-impact or open incidents were counted or excluded.
 * @param downtime returns the downtime of a set of incidents, with overlaps merged.
 */
export function describeCounting(
  downtime: (incidents: readonly Incident[]) => number,
  incidents: readonly Incident[],
  choices: Choices,
): string[] {
  const told = (some: readonly Incident[], what: string) =>
    some.length > 0 && `${counted(some.length, "incident")}, ${formatDuration(downtime(some))}: ${what}`;
  const planned = incidents.filter(({ isPlanned }) => isPlanned);
  const slight = incidents.filter((one) => !one.isPlanned && isSlight(one, choices));
  const rest = incidents.filter((one) => !one.isPlanned && !isSlight(one, choices));
  const [minor, open] = [rest.filter(({ impact }) => impact === "minor"), rest.filter(({ isOpen }) => isOpen)];
  return said(
    told(planned, choices.planned ? "planned, and counted" : "planned, and not counted (--planned)"),
    told(slight, `less than ${choices.impact ?? "minor"}, and not counted (--impact)`),
    told(minor, "minor, and counted as down though much may have worked (--impact major)"),
    open.length > 0 && `${counted(open.length, "incident")} still open, and counted to the end of the period`,
  );
}

/**
 * Describes how the history's own severity labels were interpreted, and which incidents `--impact` could not filter.
 */
export function describeSeverities(incidents: readonly Incident[], choices: Choices): string[] {
  const show = (label: string): string => (isShortLabel(label) ? quote(label) : "free text");
  const translated = IMPACTS.toReversed().flatMap((level) => {
    const labels = incidents.flatMap(({ impact, severity = level }) =>
      impact === level && severity.toLowerCase() !== level ? [show(severity)] : [],
    );
    return labels.length > 0 ? [`${listLabels(labels.sort())} as ${level}`] : [];
  });
  const unrated = incidents.filter(({ impact, isPlanned }) => !impact && !isPlanned);
  const unknown = unrated.flatMap(({ severity }) => severity ?? []);
  const hasRatings = incidents.some(({ impact }) => impact);
  const blank = unrated.length - unknown.length;
  return said(
    translated.length > 0 && `severity is read as follows: ${translated.join("; ")} (--severities changes that)`,
    unknown.length > 0 &&
      (choices.impact !== undefined || hasRatings) &&
      `${counted(unknown.length, "incident")} of unknown severity counted as down (${listLabels(unknown.map(show))}): map such labels with --severities LABEL=minor`,
    choices.impact &&
      blank > 0 &&
      (hasRatings || unknown.length > 0
        ? `${counted(blank, "incident")} without a severity counted as down, whatever --impact says`
        : "no entry says its impact, so --impact changes nothing; if a column does, add --columns impact=NAME"),
  );
}
