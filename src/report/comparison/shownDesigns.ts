// The designs of a comparison under the names that a reader sees. JSON and CSV keep the architecture's own name.

import { findArchitecture } from "../../architectures/registry.js";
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

export const listShownResults = (comparison: StackComparisonResult): NamedRunResult[] =>
  listNamedResults(comparison).map(withShownName);

export const listShownPurchases = (comparison: StackComparisonResult): ComparedDesign[] =>
  listPurchases(comparison).map(withShownName);

export const listShownDesigns = (comparison: StackComparisonResult): ComparedDesign[] =>
  listComparedDesigns(comparison).map(withShownName);

/** Returns the index of the recommended design among those that are shown; -1 if there is none. */
export function findRecommendedRow(comparison: StackComparisonResult): number {
  const designs = listComparedDesigns(comparison);
  const choice = findRecommended(comparison, designs);
  return choice ? designs.indexOf(choice) : -1;
}
