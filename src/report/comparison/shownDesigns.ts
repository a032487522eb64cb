// The designs of a comparison with the names and the downtime that a reader sees. JSON and CSV keep their own.

import { findArchitecture } from "../../architectures/registry.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { ComparableResult } from "../../results/comparableResult.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import {
  type ComparedDesign,
  findRecommended,
  listComparedDesigns,
  listNamedResults,
  listPurchases,
} from "../../results/comparisonRows.js";
import type { NamedRunResult } from "../../results/namedRunResults.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import { findHiddenDowntime, getComparedDowntime } from "../../results/relateDowntime.js";
import { mapScopes } from "../../scenario/environment/scope.js";

/** Names an architecture with its number of spares, as users write it: "n+2". */
export function nameArchitecture({
  architecture,
  nodes,
  perService,
}: Pick<ComparableResult, "architecture" | "nodes" | "perService">): string {
  const name = `n+${nodes - perService.services}`;
  return findArchitecture(architecture)?.namesWithSpares?.test(name) ? name : architecture;
}

/** Puts the number of spares into the name of a design. */
export const withShownName = <Row extends NamedRunResult>(row: Row): Row => ({
  ...row,
  name: row.name.replace(row.architecture, nameArchitecture(row)),
});

/** Adds to each downtime of a design the traffic that it loses while it counts as up, so that all of a report shows one figure. */
function withHiddenDowntime<Row extends NamedRunResult>(row: Row): Row {
  const hidden = findHiddenDowntime(row);
  if (hidden === 0) return row;
  const { perService, assessment, forecast } = row;
  const downtimePerYear = getComparedDowntime(row);
  const shift = ({ low, high }: { readonly low: number; readonly high: number }) => ({
    low: low + hidden,
    high: high + hidden,
  });
  return {
    ...row,
    perService: { ...perService, downtimePerYear, unavailability: scaleEstimate(downtimePerYear, 1 / YEAR) },
    assessment: {
      ...assessment,
      downtimePerYear: mapScopes((scope) => assessment.downtimePerYear[scope] + hidden),
      intervals: mapScopes((scope) => shift(assessment.intervals[scope])),
    },
    forecast: forecast && addToForecast(forecast, hidden),
  };
}

function addToForecast(forecast: ProductionDowntimeForecast, hidden: number): ProductionDowntimeForecast {
  const { mean, low, high } = forecast.perService.downtimePerYear;
  const own = { cause: "cluster", downtimePerYear: forecast.clusterDowntimePerYear + hidden };
  const causes = [own, ...forecast.causes.filter(({ cause }) => cause !== own.cause)];
  return {
    ...forecast,
    perService: {
      ...forecast.perService,
      downtimePerYear: { mean: mean + hidden, low: low + hidden, high: high + hidden },
    },
    causes: causes
      .map((cause) => ({ ...cause, share: cause.downtimePerYear / (mean + hidden) }))
      .sort((a, b) => b.share - a.share),
  };
}

/** Gives a design the name and the downtime that a reader sees. */
export const toShownDesign = <Row extends NamedRunResult>(row: Row): Row => withHiddenDowntime(withShownName(row));

export const listShownResults = (comparison: StackComparisonResult): NamedRunResult[] =>
  listNamedResults(comparison).map(toShownDesign);

export const listShownPurchases = (comparison: StackComparisonResult): ComparedDesign[] =>
  listPurchases(comparison).map(toShownDesign);

export const listShownDesigns = (comparison: StackComparisonResult): ComparedDesign[] =>
  listComparedDesigns(comparison).map(toShownDesign);

/** Returns the index of the recommended design among those that are shown; -1 if there is none. */
export function findRecommendedRow(comparison: StackComparisonResult): number {
  const designs = listComparedDesigns(comparison);
  const choice = findRecommended(comparison, designs);
  return choice ? designs.indexOf(choice) : -1;
}
