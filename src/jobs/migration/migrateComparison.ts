import { countDefaultsOfAll } from "../../results/assumptionSchemas.js";
import type { DesignWithClusterCount, StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { SweepResult } from "../../results/sweepResultSchema.js";
import { withRecommendation } from "../../study/compare/recommendDesign.js";
import { migrateRun } from "./migrateRun.js";
import { fillIn } from "./storedKeys.js";

/** Migrates a comparison, or any results that are wrapped as `{ results }`. Before 0.6.0, it recommended no design. */
export function migrateComparison(stored: StackComparisonResult): StackComparisonResult {
  const results = stored.results.map(migrateRun);
  const wrapped = fillIn({ ...stored, results }, { defaultCounts: countDefaultsOfAll(results) });
  if (!stored.purchases) return wrapped;
  const comparison = { ...wrapped, purchases: stored.purchases.map(addServerDataLoss) };
  return stored.recommended === undefined ? withRecommendation(comparison) : comparison;
}

/** In 0.4.0, a design had one figure for its lost data, which covers a failed server too. */
function addServerDataLoss(purchase: DesignWithClusterCount): DesignWithClusterCount {
  const { recovery } = purchase;
  return recovery ? { ...purchase, recovery: fillIn(recovery, { serverDataLoss: recovery.dataLoss }) } : purchase;
}

export function migrateSweep(stored: SweepResult): SweepResult {
  const points = stored.points.map((point) => ({ ...point, result: point.result && migrateRun(point.result) }));
  const defaultCounts = countDefaultsOfAll(points.flatMap(({ result }) => result ?? []));
  return fillIn({ ...stored, points }, { defaultCounts });
}
