// The downtime in each scope, under the names of the causes that it counts.

import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import { getServiceDowntime, type NamedRunResult } from "../../results/namedRunResults.js";
import { SCOPES } from "../../scenario/environment/scope.js";
import {
  formatEnvironmentName,
  formatScopeDowntime,
  labelTargets,
  listScopeRows,
} from "../assessment/assessmentText.js";
import { nameCountedCauses, nameOwnFailures } from "../assessment/countedCauses.js";
import { muted, paragraph, type Section, table, titledSection } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { POINT_FORMATTERS } from "../format/metricRows.js";
import { createPointMetricColumn, type TableColumn } from "../format/tableColumns.js";

/** What the table of downtimes needs to know beyond an assessment. */
export interface DowntimeLabels {
  readonly title: string;
  /** The failures that the first row counts, such as "server failures". */
  readonly own: string;
  /** What the marked row decides, such as "the plan". */
  readonly decides: string;
  /** The range of the downtime in production, such as "36m to 5.6d". */
  readonly range?: string | undefined;
}

/** Names the targets that count only a design's own failures, whatever the scope: "RTO and RPO". */
const nameNarrowTargets = (assessments: readonly Assessment[]): string =>
  joinWithAnd(
    unique(
      assessments.flatMap(({ targets }) =>
        targets.filter(({ clusterOnlyIn }) => clusterOnlyIn).map(({ name }) => name.slice(0, 3).toUpperCase()),
      ),
    ),
  );

/** Builds a row for each scope; empty if the scopes are equal, or if there is no assessment. */
export function buildDowntimeSection(
  assessment: Assessment | null | undefined,
  { title, own, decides, range }: DowntimeLabels,
): Section {
  if (!assessment || assessment.environment === "none") return [];
  const { targets } = assessment;
  const rows = listScopeRows(assessment, own).map(({ scope, downtime, availability, verdict }) => [
    capitalize(nameCountedCauses([assessment], scope, own)),
    downtime,
    availability,
    ...(verdict ? [verdict] : []),
  ]);
  const narrow = nameNarrowTargets([assessment]);
  const legend = flattenAndDropFalsy(
    `The marked row decides ${decides}. The last two assume a typical ${formatEnvironmentName(assessment)}, and the last is a rough forecast${range ? `: real services range from ${range}` : ""}.`,
    narrow && `* Only the first row counts for the ${narrow}.`,
  );
  return titledSection(
    title,
    table(rows, {
      header: ["Counting", "Downtime per year", "Availability", ...(targets.length > 0 ? [labelTargets(targets)] : [])],
      highlight: SCOPES.indexOf(assessment.scope),
    }),
    paragraph(muted(legend.join(" "))),
  );
}

const listPlacedAssessments = (rows: readonly NamedRunResult[]): Assessment[] =>
  rows.map(({ assessment }) => assessment).filter(({ environment }) => environment !== "none");

/** Lists the columns with the downtime of several designs: one for each scope, unless the scopes are equal. */
export function listDowntimeColumns(rows: readonly NamedRunResult[]): TableColumn<NamedRunResult>[] {
  const placed = listPlacedAssessments(rows);
  if (placed.length === 0)
    return [
      createPointMetricColumn("availability"),
      ["Downtime per year", (row) => POINT_FORMATTERS.seconds(getServiceDowntime(row))],
    ];
  const own = nameOwnFailures(rows.map(({ source }) => source));
  return SCOPES.map((scope) => {
    const causes = nameCountedCauses(placed, scope, own);
    return [
      scope === "cluster" ? `Downtime per year\nfrom ${causes}` : capitalize(causes),
      ({ assessment }) => formatScopeDowntime(assessment, scope),
    ];
  });
}

/** Says which of the columns of `listDowntimeColumns` decides, and what the others assume. */
export function explainDowntimeColumns(rows: readonly NamedRunResult[], isPerService: boolean): string[] {
  const placed = listPlacedAssessments(rows);
  const [scope, other] = unique(placed.map((assessment) => assessment.scope));
  const environments = joinWithAnd(unique(placed.map(formatEnvironmentName)), "or");
  const narrow = scope !== "cluster" && nameNarrowTargets(placed);
  return flattenAndDropFalsy(
    flattenAndDropFalsy(
      isPerService && "Downtime is per service.",
      other && "The designs are judged by different columns of downtime.",
      scope && !other && `The ${["first", "second", "third"][SCOPES.indexOf(scope)]} column of downtime decides.`,
      narrow && `Only the first counts for the ${narrow}.`,
      scope && `The last two assume a typical ${environments}, and the last is a rough forecast.`,
    ).join(" "),
  );
}
