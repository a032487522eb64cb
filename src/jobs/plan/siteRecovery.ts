import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { listVmSources } from "../../importers/inventory/inventoryTotals.js";
import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import type { MeasuredRestores } from "../../importers/recovery/restoreTable.js";
import type { TierTable } from "../../importers/recovery/tierTable.js";
import {
  createInputError,
  InputError,
  runStepsCollectingProblems,
  unwrapOrThrowInputError,
} from "../../input/diagnostics/inputError.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { say } from "../../input/format/messages/message.js";
import { getProblemMessage } from "../../input/format/messages/problemText.js";
import { restoreMessages, storeMessages } from "../../input/format/messages/storedMessages.js";
import { formatDataSize } from "../../input/format/numbers.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { parseDataRate } from "../../input/units/dataSize.js";
import { lazily } from "../../kernel/memoize.js";
import type { RecoveryPlan } from "../../planner/recovery/createRecoveryPlan.js";
import { askInventoryRecovery, askStackRecovery, planRecovery } from "../../planner/recovery/createRecoveryPlan.js";
import type { RecoveryRequest } from "../../planner/recovery/decideRecovery.js";
import { listMoveChanges } from "../../planner/recovery/moveChanges.js";
import { type ChangedRecoveryPlanner, planBothHalves } from "../../planner/recovery/planBothHalves.js";
import { findPlaceToRecover, mustSurviveRansomware } from "../../planner/recovery/recoverySelection.js";
import { omitSiteWideFlags, parseLocalRequest, readRecoveryFlags } from "../../planner/recovery/splitStackRequest.js";
import type { PlanRequest } from "../../planner/request/planRequest.js";
import { warnOfDoubts } from "../../planner/sizing/purchase/unusedPurchaseInputs.js";
import { createStackPlan } from "../../planner/stack/createStackPlan.js";
import type { StackChange } from "../../planner/stack/stackChange.js";
import { parseStackPlanRequest } from "../../planner/stack/stackPlanRequest.js";
import { describeInventory, listInventoryWarnings } from "../../report/capacity/inventoryText.js";
import { type PlanWithRecovery, toRecoveryPlan } from "../../results/convertPlanFormats.js";
import type { RecoveryPlanResult, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { StackPlanResult } from "../../results/stackPlanResultSchema.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { nameInput } from "../../scenario/statedInputs.js";
import type { ProgressCallback } from "../../study/method/solverRunOptions.js";
import type { TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { readExchangeRate } from "../requests/purchaseCurrency.js";
import type { InventoryCapacityOptions } from "../requests/purchaseOptions.js";
import { parsePurchaseOptions, RECOVERY_HOST_OPTIONS, toFlagName } from "../requests/purchaseOptions.js";
import { selectCluster } from "../requests/selectCluster.js";
import type { TableAccount } from "../requests/tableAccount.js";
import { unwrapOrThrowWithDoubts } from "../requests/tableAccount.js";

/** The options of a plan for the loss of a whole site. Those for hosts apply to an inventory, as in `planPurchase`. */
export interface RecoveryPlanOptions
  extends Pick<InventoryCapacityOptions, (typeof RECOVERY_HOST_OPTIONS)[number] | "cluster"> {
  /** The result of `parseTiersFile`. Default: one tier for an inventory, and one for each service of a stack. */
  readonly tiers?: TierTable | undefined;
  /** The result of `parseRestoresFile`. It replaces the restore rate. */
  readonly restores?: MeasuredRestores | undefined;
  /** The speed of a link that exists, such as "1Gbit/s". Default: the plan sizes one. */
  readonly link?: string | undefined;
  /** Set to false to leave out `fixes` and `toMeasure`, which take some dozens of further plans. Default: true. */
  readonly varyDefaults?: boolean | undefined;
}

/** A flag such as --spares sets both a scenario field and an option. For an inventory, the option wins. */
const HOST_OPTIONS_BY_FIELD: Readonly<Record<string, (typeof RECOVERY_HOST_OPTIONS)[number]>> = {
  "service.spares": "spares",
  "service.maxUtilization": "maxUtilization",
  license: "license",
};

function parseLinkSpeed(text: string): number {
  const parsed = parseDataRate(text);
  if (!("value" in parsed)) throw createInputError("--link", parsed.message, parsed.suggestion);
  if (parsed.value === 0) throw createInputError("--link", "must be greater than 0", "1Gbit/s");
  return 8 * parsed.value;
}

/** The scenario of a plan, and what else the recovery of a whole site takes. */
export interface PlanInputs {
  readonly scenario: PlanRequest;
  /** The machines to recover, under the scenario's overrides. Default: the scenario's stack. */
  readonly inventory?: Inventory | undefined;
  readonly recovery?: RecoveryPlanOptions;
  /** Set to size the hosts of the inventory too, even if no target is for a failed host. */
  readonly coversHosts?: boolean;
  readonly account?: TableAccount;
}

/** Parses the options of a recovery, and says what they have measured. */
export function parseRecoveryOptions({ scenario, inventory, recovery = {} }: PlanInputs): {
  request: RecoveryRequest;
  read: string[];
} {
  const { tiers, restores, link, varyDefaults, cluster: _, ...options } = recovery;
  const [purchase, speed] = runStepsCollectingProblems(
    () => parsePurchaseOptions(options, inventory && readExchangeRate(scenario)),
    () => (link === undefined ? undefined : parseLinkSpeed(link)),
  );
  if (purchase.owned === "all")
    throw createInputError(
      "--owned",
      "is all, but the present hosts are lost with the site; count those at the other",
      "4",
    );
  const unused = !inventory && RECOVERY_HOST_OPTIONS.find((name) => options[name] !== undefined);
  if (unused)
    throw createInputError(
      `--${toFlagName(unused)}`,
      tiers?.listsApplications
        ? "applies to the hosts of an inventory, and each application of this table has servers of its own; remove it, or add the list of VMs"
        : "does not apply to a stack, whose services and pools have their own sizes and prices; remove it, and state those in the file",
    );
  const read = restores
    ? [
        `Measured: ${formatCountWithNoun(restores.count, "restore")} of ${formatDataSize(restores.bytes)} in all, in ${restores.file}.`,
      ]
    : [];
  return { request: { tiers, restores, link: speed, purchase, varyDefaults }, read };
}

/** Returns the part of an inventory that a recovery covers, and the scenario flags that no option replaces. */
function selectRecoveredMachines(
  { scenario, recovery = {} }: PlanInputs,
  inventory: Inventory,
): { inventory: Inventory; scenario: Pick<PlanRequest, "catalog" | "overrides"> } {
  const clusters = recovery.cluster === undefined ? inventory.clusters : [selectCluster(inventory, recovery.cluster)];
  const overrides = filterOverrides(
    scenario.overrides ?? {},
    (path) => recovery[HOST_OPTIONS_BY_FIELD[path]] === undefined,
  );
  return { inventory: { ...inventory, clusters }, scenario: { catalog: scenario.catalog, overrides } };
}

/**
 * Plans the recovery of an inventory, and says what was read.
 * @param local what local changes add to the request, if any are planned.
 */
export function recoverInventory(
  inputs: PlanInputs,
  inventory: Inventory,
  local?: Partial<RecoveryRequest>,
): RecoveryPlanResult {
  const { request, read: measured } = parseRecoveryOptions(inputs);
  const selected = selectRecoveredMachines(inputs, inventory);
  const doubts = restoreMessages(inventory, listInventoryWarnings(inventory));
  const plan = unwrapOrThrowWithDoubts(
    planRecovery(askInventoryRecovery(selected.inventory, { ...request, ...local }, selected.scenario)),
    inventory.file,
    doubts,
  );
  const leftOut = inventory.leftOut
    .filter(({ kind, reason }) => kind === "workload" && !(inventory.listedVms && reason === "noSize"))
    .map((items) => ({ ...items, areDisksKept: false }));
  const read = describeInventory({ ...inventory, leftOut, warnings: [], rowWarnings: [] }, selected.inventory.clusters);
  return { ...plan, read: [...read, ...measured], warnings: [...plan.warnings, ...warnOfDoubts(doubts)] };
}

/**
 * Checks that the recovery of today's stack can be planned, and returns the function that plans both halves.
 * @param isOnlyPriced true if all targets are for the local half.
 */
function prepareBothHalves(
  inputs: PlanInputs,
  place: LostPlace,
  isOnlyPriced = false,
): (progress?: ProgressCallback) => PlanWithRecovery {
  const { scenario: given, inventory } = inputs;
  const request = { ...parseRecoveryOptions(inputs).request, isOnlyPriced };
  const stated = request.link
    ? { ...given, overrides: { "needs.data.link": `${request.link}bit/s`, ...given.overrides } }
    : given;
  const scenario = mustSurviveRansomware(stated)
    ? stated
    : { ...stated, overrides: { "needs.survive": place, ...stated.overrides } };
  const local = unwrapOrThrowInputError(
    isOnlyPriced
      ? parseStackPlanRequest(omitSiteWideFlags(stated))
      : parseLocalRequest(stated, place, request.restores?.rate),
  );
  const ofToday = { ...request, today: local.today, addedBackups: local.addedBackups };
  const recover = (stack: ServiceStackWithDesigns, more: Partial<RecoveryRequest>): RecoveryPlan =>
    inventory
      ? recoverInventory({ ...inputs, scenario }, inventory, { ...more, isOnlyPriced })
      : unwrapOrThrowInputError(planRecovery(askStackRecovery(scenario, local.asked, stack, { ...ofToday, ...more })));
  const unchanged = { spent: 0, varyDefaults: false, isTrial: true };
  const today = recover(local.today, unchanged);
  const hasOwnTiers = inventory !== undefined || request.tiers !== undefined;
  const listMoves = (recovery: SiteRecovery): StackChange[] => {
    const recoverAll = (strategy: TierStrategy): SiteRecovery => {
      const all = { ...scenario, overrides: { ...scenario.overrides, "recovery.strategy": strategy } };
      const asked = { ...ofToday, ...unchanged, place: recovery.place };
      return unwrapOrThrowInputError(planRecovery(askStackRecovery(all, local.asked, local.today, asked)))
        .disasterRecovery;
    };
    return hasOwnTiers || isOnlyPriced ? [] : listMoveChanges(local, recovery, readRecoveryFlags(stated), recoverAll);
  };
  const moves = listMoves(today.disasterRecovery);
  const listMovesAtSecondSite = lazily(() =>
    today.disasterRecovery.place === "second-site"
      ? moves
      : listMoves({ ...today.disasterRecovery, place: "second-site" }).map((move) => ({
          ...move,
          id: `${move.id} at the second site`,
        })),
  );
  const recoverChanged: ChangedRecoveryPlanner = (stack, changed) =>
    recover(stack, {
      ...changed,
      place: moves[0] && today.disasterRecovery.place,
      varyDefaults: !changed.isTrial && request.varyDefaults,
    });
  const { strategy, place: statedPlace = "second-site" } = readRecoveryFlags(stated);
  const isOnPremises = place === "site" && local.today.scenario.prices.name !== "cloud";
  const mayPair =
    !hasOwnTiers &&
    isOnPremises &&
    today.disasterRecovery.survive.includes("site") &&
    strategy === undefined &&
    statedPlace === "second-site";
  return (progress) =>
    unwrapOrThrowInputError(
      planBothHalves(
        local,
        today,
        recoverChanged,
        { moves, listMovesBesidePairs: mayPair ? listMovesAtSecondSite : undefined },
        progress,
      ),
    );
}

/**
 * Plans the recovery of a stack's site, and its local changes.
 * @throws InputError
 */
export function createRecoveryPlan(inputs: PlanInputs, progress?: ProgressCallback): RecoveryPlanResult {
  const plan = prepareBothHalves(inputs, findPlaceToRecover(inputs.scenario) ?? "site")(progress);
  return toRecoveryPlan(plan, parseRecoveryOptions(inputs).read);
}

/**
 * Plans the local changes to a stack and its recovery from the loss of a place. If no recovery can be planned, a note says why.
 * @throws InputError
 */
export function createStackPlanWithRecovery(
  inputs: PlanInputs,
  place: LostPlace,
  isOnlyPriced: boolean,
  progress?: ProgressCallback,
): StackPlanResult {
  let planBoth: ReturnType<typeof prepareBothHalves>;
  try {
    planBoth = prepareBothHalves(inputs, place, isOnlyPriced);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const plan = createStackPlan(omitSiteWideFlags(inputs.scenario), progress);
    if ("problems" in plan) throw error;
    const [problem] = error.problems as [Problem];
    const note = say`No recovery from a lost site was planned (${nameInput(problem.file)}: ${getProblemMessage(problem)}).`;
    return { ...plan, ...storeMessages({ notes: [...plan.notes, note] }, plan) };
  }
  return planBoth(progress);
}

/** Lists an inventory's provisioned space among the columns that were used, which it is only in a recovery. */
export function markProvisionedColumns(plan: RecoveryPlanResult, { inventory }: PlanInputs): RecoveryPlanResult {
  const tables = listVmSources(inventory ?? {});
  const columns = plan.columns?.map((use) =>
    tables.some(({ file, provisionedHeader }) => file === use.file && provisionedHeader === use.header)
      ? { ...use, role: use.role ?? "storage" }
      : use,
  );
  return { ...plan, ...(columns && { columns }) };
}
