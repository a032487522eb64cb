import type { Inventory, LoadHistory } from "../importers/inventory/inventoryTypes.js";
import type { MeasuredRestores } from "../importers/recovery/restoreTable.js";
import { readRestoreTable } from "../importers/recovery/restoreTable.js";
import type { TierTable } from "../importers/recovery/tierTable.js";
import { readTierTable } from "../importers/recovery/tierTable.js";
import type { InputFile, Sheet } from "../importers/tables/sheets.js";
import type { TableReading } from "../importers/tables/tableReading.js";
import { extractInputProblems } from "../input/diagnostics/inputError.js";
import type { RecoveryPlanOptions } from "../jobs/plan/siteRecovery.js";
import { planJob } from "../jobs/plan.js";
import { RECOVERY_HOST_OPTIONS } from "../jobs/requests/purchaseOptions.js";
import { isObject } from "../kernel/collections.js";
import { toAnsweredResult } from "../report/shortAnswer/summarizeOutcome.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import type { RecoveryPlanResult } from "./answeredResults.js";
import type { ScenarioInput, Validator } from "./argumentValidation.js";
import {
  createArgumentError,
  isBoolean,
  isText,
  ScenarioError,
  throwAsScenarioError,
  toPlanRequest,
  toScenarioText,
  validateOptions,
} from "./argumentValidation.js";
import { PURCHASE_VALIDATORS } from "./capacityAndTrace.js";
import type { TableOptions } from "./capacityInputs.js";
import { CapacityFileReader } from "./capacityInputs.js";

async function parseTableFile<Result>(
  file: InputFile,
  options: TableOptions,
  read: (file: string, sheets: readonly Sheet[], reading: TableReading) => Result,
): Promise<Result> {
  try {
    const reader = new CapacityFileReader(options);
    const result = await reader.readTable(file, read);
    reader.finish();
    return result;
  } catch (error) {
    throw new ScenarioError(extractInputProblems(error));
  }
}

/**
 * Parses a CSV file or a workbook of tiers, for `planSiteRecovery`.
 * @throws ScenarioError
 */
export const parseTiersFile = (file: InputFile, options: TableOptions = {}): Promise<TierTable> =>
  parseTableFile(file, options, readTierTable);

/**
 * Parses a CSV file or a workbook of timed restores, for `planSiteRecovery`.
 * @throws ScenarioError
 */
export const parseRestoresFile = (file: InputFile, options: TableOptions = {}): Promise<MeasuredRestores> =>
  parseTableFile(file, options, readRestoreTable);

const hasKind = (value: unknown, kind: string): boolean => isObject(value) && "kind" in value && value.kind === kind;

/**
 * Simulates the recovery of a whole site, and recommends the cheapest protection for each tier, as `hasim plan --survive site`
 * does for an inventory or a stack. A stack also gets `localChanges` for a failed server, and the `overall` verdict and cost.
 * For a single cluster, use `plan`.
 * @param subject the result of `parseCapacityFile`, or a scenario with `stack:`.
 * @param overrides scenario fields by path, such as "objectives.rto", "needs.data.restoreRate" or "recovery.place". Default: none.
 * @throws ScenarioError listing every problem.
 * @example
 * const inventory = await parseCapacityFile({ name: "vms.csv", bytes: readFileSync("vms.csv") });
 * const { disasterRecovery } = planSiteRecovery(inventory, { "objectives.rto": "8h", "needs.data.restoreRate": "500MB/s" });
 */
export function planSiteRecovery(
  subject: Inventory | LoadHistory | ScenarioInput | undefined,
  overrides: ScenarioOverrides = {},
  options: RecoveryPlanOptions = {},
): RecoveryPlanResult {
  if (subject === undefined || hasKind(subject, "load"))
    throw createArgumentError("subject", "must be an inventory from parseCapacityFile, or a scenario with a stack");
  const recovery = validateOptions(options, {
    ...(Object.fromEntries(RECOVERY_HOST_OPTIONS.map((name) => [name, PURCHASE_VALIDATORS[name]])) as Record<
      (typeof RECOVERY_HOST_OPTIONS)[number],
      Validator
    >),
    cluster: isText,
    link: isText,
    varyDefaults: isBoolean,
    tiers: [(value) => hasKind(value, "tiers"), "the result of parseTiersFile"],
    restores: [(value) => hasKind(value, "restores"), "the result of parseRestoresFile"],
  });
  const inventory = hasKind(subject, "inventory") ? (subject as Inventory) : undefined;
  const scenario = toPlanRequest(toScenarioText(inventory ? {} : subject), overrides);
  return toAnsweredResult(throwAsScenarioError(() => planJob({ kind: "recoveryPlan", scenario, inventory, recovery })));
}
