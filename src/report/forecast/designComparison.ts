// Compares several designs across the scopes.

import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, maxBy, minBy, unique } from "../../kernel/collections.js";
import { type ComparableResult, includesStack } from "../../results/comparableResult.js";
import { collectDistinctTexts, type NamedRunResult } from "../../results/namedRunResults.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import { type DowntimeScope, SCOPES } from "../../scenario/environment/scope.js";
import { findWiderScopeAtRisk, formatEnvironmentName, formatScopeDowntime } from "../assessment/assessmentText.js";
import { capitalize, formatTargetName } from "../format/labels.js";
import type { TableColumn } from "../format/tableColumns.js";
import { describeLargestCauses, formatForecastRange } from "./phrases.js";

/** Creates a table column that shows a dash for results without a forecast. */
const createColumn = (
  heading: string,
  format: (forecast: ProductionDowntimeForecast, result: ComparableResult) => string,
): TableColumn<ComparableResult> => [heading, (result) => (result.forecast ? format(result.forecast, result) : "–")];

/** Returns what the results model, apart from their environment. */
const getSubjectNoun = (results: readonly ComparableResult[]): string =>
  !includesStack(results) ? "cluster" : results.every(({ services }) => services) ? "stack" : "design";

const createScopeColumn = (scope: DowntimeScope): TableColumn<ComparableResult> => [
  capitalize(scope),
  ({ assessment }) => formatScopeDowntime(assessment, scope),
];

/** Lists the columns with the downtime in each scope that does not decide, to follow the column of the one that does. */
export const listOtherScopeColumns = (results: readonly ComparableResult[]): TableColumn<ComparableResult>[] =>
  SCOPES.filter((other) =>
    results.some(({ assessment: { scope, environment } }) => environment !== "none" && scope !== other),
  ).map(createScopeColumn);

/** The columns for the downtime in each scope, and for the 90% range of that in production. */
export const SCOPE_COLUMNS: readonly TableColumn<ComparableResult>[] = [
  ...SCOPES.map(createScopeColumn),
  createColumn("90% range", formatForecastRange),
];

export const LARGEST_CAUSES_COLUMN: TableColumn<ComparableResult> = createColumn(
  "Largest causes in production",
  (forecast, result) => describeLargestCauses(forecast, getSubjectNoun([result])),
);

type Design = NamedRunResult & { readonly forecast: ProductionDowntimeForecast };

/** Returns the designs that have a forecast, in order of increasing downtime in production. */
export function rankDesignsByForecast(rows: readonly NamedRunResult[]): Design[] {
  const designs = rows.filter((row): row is Design => Boolean(row.forecast));
  return designs.sort((a, b) => getDowntime(a) - getDowntime(b));
}

const getDowntime = ({ assessment }: Design): number => assessment.downtimePerYear.production;

/** Ratios of downtime below which a difference between designs is invisible at two digits, or matters little. */
const NEGLIGIBLE_RATIO = 1.01;
const SMALL_RATIO = 1.25;

/**
 * Describes in one sentence how much the choice of design matters once the infrastructure counts. Returns undefined
 * unless at least two designs have an environment.
 */
export function describeDowntimeGapAmongDesigns(rows: readonly NamedRunResult[]): string | undefined {
  const getSeconds = ({ assessment }: NamedRunResult): number => assessment.downtimePerYear.infrastructure;
  const placed = rows.filter(({ assessment }) => assessment.environment !== "none");
  if (placed.length < 2) return undefined;
  const best = minBy(placed, getSeconds);
  const worst = maxBy(placed, getSeconds);
  const [min, max] = [best, worst].map(({ assessment }) => formatScopeDowntime(assessment, "infrastructure"));
  const ratio = getSeconds(worst) / getSeconds(best);
  if (min === max || !(ratio >= NEGLIGIBLE_RATIO))
    return `With the infrastructure, the choice hardly matters: each is down about ${min} a year.`;
  const extent = ratio < SMALL_RATIO ? "matters little" : "matters";
  return `With the infrastructure, the choice ${extent}: ${worst.name} is down ${max} a year, and ${best.name} ${min}.`;
}

/** Names the environments of some results, such as "cloud or data center"; empty if they have none. */
export function nameEnvironments(results: readonly ComparableResult[]): string {
  const placed = results.map(({ assessment }) => assessment).filter(({ environment }) => environment !== "none");
  return joinWithAnd(collectDistinctTexts(placed, formatEnvironmentName), "or");
}

/** Says in which scope the availability, downtime and verdicts of these results are, and what the other columns show. */
export function describeMetricScope(results: readonly ComparableResult[], isPerService: boolean): string {
  const unit = isPerService ? "per service, " : getSubjectNoun(results) === "stack" ? "end to end, " : "";
  const assessments = results.map(({ assessment }) => assessment);
  const scopes = collectDistinctTexts(assessments, ({ scope }) => scope);
  const environments = nameEnvironments(results);
  const isPartial = assessments.some(({ scope, targets }) =>
    targets.some(({ clusterOnlyIn }) => clusterOnlyIn?.includes(scope)),
  );
  return flattenAndDropFalsy(
    scopes.length === 1
      ? `Results are ${unit}in the ${scopes[0]} scope (--scope).`
      : `Results are ${unit}in different scopes (${scopes.join(", ")}); use --scope to compare like with like.`,
    environments !== "" &&
      `The other scopes' columns are downtime per year too, in a typical ${environments} (--environment).`,
    isPartial && "The RTO and RPO count only the cluster scope's failures.",
  ).join(" ");
}

/** Describes the designs that meet their targets, but not in a wider scope: one line per scope and set of targets. */
export function describeAtRiskDesigns(rows: readonly NamedRunResult[]): string[] {
  const groups = groupBy(rows, describeRisk);
  return [...groups].flatMap(([risk, same]) =>
    risk
      ? `${capitalize(risk)}: ${same.length === rows.length ? "every design" : same.map(({ name }) => name).join(", ")}`
      : [],
  );
}

/** Says which of a result's met targets a wider scope does not meet: "availability at risk in the production scope". */
export function describeRisk({ assessment }: Pick<ComparableResult, "assessment">): string | undefined {
  const targets = assessment.targets.filter(({ verdict }) => verdict === "met");
  const wider = findWiderScopeAtRisk({ ...assessment, targets });
  if (!wider) return undefined;
  const names = targets.filter(({ verdicts }) => verdicts[wider] !== "met").map(({ name }) => formatTargetName(name));
  return `${joinWithAnd(unique(names))} at risk in the ${wider} scope`;
}
