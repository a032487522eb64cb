import type { ResultKind } from "../../report/chartAndReportBuilders.js";
import { renameOlderVerdicts } from "../../results/olderVerdicts.js";
import { migrateInventoryCapacity, migrateLoadCapacity, migratePoolCapacity } from "./migrateCapacity.js";
import { migrateClusterPlan } from "./migrateClusterPlan.js";
import { migrateComparison, migrateSweep } from "./migrateComparison.js";
import { migrateReview } from "./migrateReview.js";
import { migrateRun } from "./migrateRun.js";
import { migrateRecoveryPlan, migrateStackPlan } from "./migrateSitePlans.js";
import { addDefaultCounts } from "./storedKeys.js";

/** What users store: a result with charts and a report, or the `review` of a saved check. */
type StoredKind = ResultKind | "review";

const MIGRATIONS: Readonly<Record<StoredKind, (stored: never) => object>> = {
  result: migrateRun,
  stack: migrateRun,
  comparison: migrateComparison,
  sweep: migrateSweep,
  plan: migrateClusterPlan,
  stackPlan: migrateStackPlan,
  recoveryPlan: migrateRecoveryPlan,
  capacity: migrateLoadCapacity,
  poolCapacity: migratePoolCapacity,
  inventoryCapacity: migrateInventoryCapacity,
  drill: addDefaultCounts,
  review: migrateReview,
};

/**
 * Translates a result that any release stored to the current format. Whatever reads a stored result calls this first.
 *
 * The output of `--json` does not state its minor version, so each step looks for the keys that are missing. It derives
 * them from what the result holds, or gives them the value for "none". The inputs in a plan or a check get the current
 * names of their keys, because `--diff` compares them. No stored figure changes, and a current result comes back equal.
 */
export const migrateResult = <Result extends object>(kind: StoredKind, stored: Result): Result =>
  MIGRATIONS[kind](renameOlderVerdicts(stored) as never) as Result;
