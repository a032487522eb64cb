import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { InfeasibilityReport } from "../../results/planResultSchema.js";
import type { DataSafeguardSummary } from "../../results/planSafeguardsSchema.js";

/** Returns a line for the safeguards that a design includes, and one for the risks of those that are waived. */
export function formatKeptAndWaivedSafeguards(safeguards: DataSafeguardSummary | undefined): string[] {
  if (!safeguards) return [];
  const { required, included, waived } = safeguards;
  return flattenAndDropFalsy(
    required && included.length > 0 && `Includes: ${included.map(({ text }) => text).join(", ")}`,
    waived.length > 0 && `Waived: ${waived.map(({ name, risk }) => `${name} (${risk})`).join(", ")}`,
  );
}

/** Lists the ways to make an infeasible plan feasible as sentences, a waiver last. */
export function describeConstraintRelaxations(obstacle: InfeasibilityReport | null): string[] {
  return [...(obstacle?.relaxations ?? []), ...(obstacle?.waiver ? [obstacle.waiver] : [])].map(({ text }) => text);
}
