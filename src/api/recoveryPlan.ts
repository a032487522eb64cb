import type { Inventory, LoadHistory } from "../importers/inventory/inventoryTypes.js";
import type { MeasuredRestores } from "../importers/recovery/restoreTable.js";
import { readRestoreTable } from "../importers/recovery/restoreTable.js";
import type { TierTable } from "../importers/recovery/tierTable.js";
import { readTierTable } from "../importers/recovery/tierTable.js";
import type { InputFile, Sheet } from "../importers/tables/sheets.js";
import type { TableReading } from "../importers/tables/tableReading.js";
import {
  createInputError,
  extractInputProblems,
  InputError,
  runStepsCollectingProblems,
  unwrapOrThrowInputError,
} from "../input/diagnostics/inputError.js";
import type { Problem } from "../input/diagnostics/inputProblem.js";
import { formatDataSize } from "../input/format/numbers.js";
import { formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { parseDataRate } from "../input/units/dataSize.js";
import type { InventoryCapacityOptions } from "../jobs/requests/purchaseOptions.js";
import { parsePurchaseOptions, RECOVERY_HOST_OPTIONS, toFlagName } from "../jobs/requests/purchaseOptions.js";
import { selectCluster } from "../jobs/requests/selectCluster.js";
import { isObject } from "../kernel/collections.js";
import { planInventoryRecovery, planStackRecovery } from "../planner/recovery/createRecoveryPlan.js";
import type { PlanRequest } from "../planner/request/planRequest.js";
import { warnOfDoubts } from "../planner/sizing/purchase/unusedPurchaseInputs.js";
import { describeInventory, listInventoryWarnings } from "../report/plan/inventoryText.js";
import { reportDefaults } from "../results/assumptionSchemas.js";
import type { RecoveryPlanResult } from "../results/recoveryPlanResultSchema.js";
import type { StackPlanResult } from "../results/stackPlanResultSchema.js";
import { UNCHECKED_REQUIREMENT_CODE } from "../results/unusedInputWarnings.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import type { ScenarioInput, Validator } from "./argumentValidation.js";
import {
  createArgumentError,
  isText,
  requireStringOverrides,
  ScenarioError,
  throwAsScenarioError,
  toScenarioText,
  validateOptions,
} from "./argumentValidation.js";
import { PURCHASE_VALIDATORS } from "./capacityAndTrace.js";
import type { CapacityFileOptions } from "./capacityInputs.js";
import { CapacityFileReader } from "./capacityInputs.js";
import { loadPresetCatalog } from "./presetCatalog.js";

/** The options of a plan for the loss of a whole site. Those for hosts apply to an inventory, as in `planPurchase`. */
export interface RecoveryPlanOptions
  extends Pick<InventoryCapacityOptions, (typeof RECOVERY_HOST_OPTIONS)[number] | "cluster"> {
  /** The result of `parseTiersFile`. Default: one tier for an inventory, and one for each service of a stack. */
  readonly tiers?: TierTable | undefined;
  /** The result of `parseRestoresFile`. It replaces the restore rate. */
  readonly restores?: MeasuredRestores | undefined;
  /** The speed of a link that exists, such as "1Gbit/s". Default: the plan sizes one. */
  readonly link?: string | undefined;
}

function parseLinkSpeed(text: string): number {
  const parsed = parseDataRate(text);
  if (!("value" in parsed)) throw createInputError("--link", parsed.message, parsed.suggestion);
  if (parsed.value === 0) throw createInputError("--link", "must be greater than 0", "1Gbit/s");
  return 8 * parsed.value;
}

/**
 * Plans the recovery of an inventory, or of the stack in a request, after the loss of its site.
 * @throws InputError
 */
export function createRecoveryPlan(
  subject: Inventory | Pick<PlanRequest, "text" | "fileName">,
  { tiers, restores, link, cluster, ...options }: RecoveryPlanOptions,
  scenario: Pick<PlanRequest, "catalog" | "overrides">,
): RecoveryPlanResult {
  const [purchase, speed] = runStepsCollectingProblems(
    () => parsePurchaseOptions(options),
    () => (link === undefined ? undefined : parseLinkSpeed(link)),
  );
  if (purchase.owned === "all")
    throw createInputError(
      "--owned",
      "is all, but the present hosts are lost with the site; count those at the other",
      "4",
    );
  const request = { tiers, restores, link: speed, purchase };
  const measured = restores
    ? [
        `Measured: ${formatCountWithNoun(restores.count, "restore")} of ${formatDataSize(restores.bytes)} in all, in ${restores.file}.`,
      ]
    : [];
  if ("text" in subject) {
    const unused = RECOVERY_HOST_OPTIONS.find((name) => options[name] !== undefined);
    if (unused)
      throw createInputError(`--${toFlagName(unused)}`, "applies only to the hosts for an inventory; remove it");
    return { ...unwrapOrThrowInputError(planStackRecovery({ ...subject, ...scenario }, request)), read: measured };
  }
  const clusters = cluster === undefined ? subject.clusters : [selectCluster(subject, cluster)];
  const plan = unwrapOrThrowInputError(planInventoryRecovery({ ...subject, clusters }, request, scenario));
  const doubts = listInventoryWarnings(subject);
  const leftOut = subject.leftOut.filter(
    ({ kind, reason }) => kind === "workload" && !(subject.listedVms && reason === "noSize"),
  );
  const read = describeInventory({ ...subject, leftOut, warnings: [], rowWarnings: [] }, clusters);
  return { ...plan, read: [...read, ...measured], warnings: [...plan.warnings, ...warnOfDoubts(doubts)] };
}

/**
 * Adds the recovery from a lost site to a plan of local changes.
 * @param planRecovery may throw an `InputError`, which becomes a note: the plan of local changes stands without it.
 */
export function addRecoveryToStackPlan(plan: StackPlanResult, planRecovery: () => RecoveryPlanResult): StackPlanResult {
  try {
    const { disasterRecovery, warnings, notes, assumptions } = planRecovery();
    const isNew = ({ what, value }: (typeof assumptions)[number]) =>
      !plan.assumptions.some((other) => other.what === what && other.value === value);
    return {
      ...{ ...plan, disasterRecovery, notes: [...plan.notes, ...notes] },
      warnings: [
        ...plan.warnings,
        ...warnings.filter(({ field, code }) => !field && code !== UNCHECKED_REQUIREMENT_CODE),
      ],
      ...reportDefaults([...plan.assumptions, ...assumptions.filter(isNew)]),
    };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const [{ file, message }] = error.problems as [Problem];
    return { ...plan, notes: [...plan.notes, `No recovery from a lost site was planned (${file}: ${message}).`] };
  }
}

async function parseTableFile<Result>(
  file: InputFile,
  { columns }: Pick<CapacityFileOptions, "columns">,
  read: (file: string, sheets: readonly Sheet[], reading: TableReading) => Result,
): Promise<Result> {
  try {
    const reader = new CapacityFileReader(columns);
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
export const parseTiersFile = (
  file: InputFile,
  options: Pick<CapacityFileOptions, "columns"> = {},
): Promise<TierTable> => parseTableFile(file, options, readTierTable);

/**
 * Parses a CSV file or a workbook of timed restores, for `planSiteRecovery`.
 * @throws ScenarioError
 */
export const parseRestoresFile = (
  file: InputFile,
  options: Pick<CapacityFileOptions, "columns"> = {},
): Promise<MeasuredRestores> => parseTableFile(file, options, readRestoreTable);

const hasKind = (value: unknown, kind: string): boolean => isObject(value) && "kind" in value && value.kind === kind;

/**
 * Simulates the recovery of a whole site, and recommends the cheapest protection for each tier, as `hasim plan --survive site`
 * does for an inventory or a stack. For a single cluster, use `plan`.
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
  const valid = validateOptions(options, {
    ...(Object.fromEntries(RECOVERY_HOST_OPTIONS.map((name) => [name, PURCHASE_VALIDATORS[name]])) as Record<
      (typeof RECOVERY_HOST_OPTIONS)[number],
      Validator
    >),
    ...{ cluster: isText, link: isText },
    tiers: [(value) => hasKind(value, "tiers"), "the result of parseTiersFile"],
    restores: [(value) => hasKind(value, "restores"), "the result of parseRestoresFile"],
  });
  const source = hasKind(subject, "inventory")
    ? (subject as Inventory)
    : { text: toScenarioText(subject as ScenarioInput), fileName: "scenario" };
  const scenario = { catalog: loadPresetCatalog(), overrides: requireStringOverrides(overrides) };
  return throwAsScenarioError(() => createRecoveryPlan(source, valid, scenario));
}
