// Plans what to buy: `hasim capacity`, the library's `capacity` and `planPurchase`, and the page's Buy tab.

import type { ScenarioWarning } from "../cluster/scenarioSection.js";
import type { Inventory, LoadHistory } from "../importers/inventory/inventoryTypes.js";
import { createInputError, unwrapOrThrowInputError } from "../input/diagnostics/inputError.js";
import { flag, forTerminal, say, toTypedText } from "../input/format/messages/message.js";
import { restoreMessages, storeMessages } from "../input/format/messages/storedMessages.js";
import { joinWithAnd } from "../input/format/wordingHelpers.js";
import type { PlanRequest } from "../planner/request/planRequest.js";
import { resolveRequestKeys } from "../planner/request/resolveRequestKeys.js";
import type { CapacityPlanOptions } from "../planner/sizing/capacity/planCapacity.js";
import { planCapacity } from "../planner/sizing/capacity/planCapacity.js";
import { planPoolCapacity } from "../planner/sizing/capacity/planPoolCapacity.js";
import { choosePlatform } from "../planner/sizing/purchase/choosePlatform.js";
import type { LicensePriceChange, PurchaseRequest } from "../planner/sizing/purchase/purchaseRequest.js";
import { warnOfDoubts } from "../planner/sizing/purchase/unusedPurchaseInputs.js";
import { describeLoadHistory } from "../report/capacity/inventoryText.js";
import { meetsTargets } from "../results/assessmentSchema.js";
import type { CapacityPlanResult } from "../results/capacityResultSchema.js";
import type { InventoryCapacityResult } from "../results/inventoryCapacityResultSchema.js";
import type { PoolCapacityResult } from "../results/poolCapacityResultSchema.js";
import { listUncheckedRequirements, UNJUDGED_TARGET_CODE } from "../results/unusedInputWarnings.js";
import type { UnjudgedTarget } from "../scenario/question/unjudgedTargets.js";
import type { ScenarioFields } from "../scenario/scenarioFields.js";
import type { JobOutcome } from "./jobOutcome.js";
import { judgeOtherReading, selectChosenQuotes } from "./otherReading/judgeOtherReading.js";
import { shareGpuHosts } from "./requests/gpuHosts.js";
import { nameImpliedPlatform, splitPlatforms } from "./requests/inventoryPlatforms.js";
import type { LoadPurchaseOptions } from "./requests/loadOptions.js";
import { addLoadHistory, parseLoadPurchaseOptions } from "./requests/loadOptions.js";
import { readExchangeRate } from "./requests/purchaseCurrency.js";
import type { InventoryCapacityOptions, PurchaseOptions } from "./requests/purchaseOptions.js";
import { parsePurchaseOptions } from "./requests/purchaseOptions.js";
import { answerAndReportDroppedValues } from "./requests/rerunWithOtherValues.js";
import { selectCluster } from "./requests/selectCluster.js";
import type { TableAccount } from "./requests/tableAccount.js";
import { addColumnUses } from "./requests/tableAccount.js";
import { sizeInventory } from "./sizeInventory.js";

/** The nodes of one cluster, for a load that is stated or read from a history. */
interface LoadRequest extends Omit<CapacityPlanOptions, "purchase"> {
  readonly kind: "capacity";
  readonly scenario: PlanRequest;
  readonly history?: LoadHistory | undefined;
  readonly purchase: LoadPurchaseOptions;
  readonly account?: TableAccount;
}

/** The hosts of each pool of a stack. */
interface PoolRequest {
  readonly kind: "poolCapacity";
  readonly scenario: PlanRequest;
  readonly purchase: PurchaseOptions;
  readonly account?: TableAccount;
}

/** The hosts for the VMs or pods of an inventory. */
interface InventoryRequest {
  readonly kind: "inventoryCapacity";
  readonly inventory: Inventory;
  readonly scenario: Pick<PlanRequest, "catalog" | "overrides">;
  readonly purchase: InventoryCapacityOptions;
  readonly account?: TableAccount;
}

type SubjectRequest = LoadRequest | PoolRequest | InventoryRequest;

export type SizeRequest = SubjectRequest & {
  /** The targets of the question that are not in `scenario`. The result warns of each. */
  readonly unjudgedTargets?: readonly UnjudgedTarget[] | undefined;
};

export type SizeOutcome = (
  | JobOutcome<"capacity", CapacityPlanResult>
  | JobOutcome<"poolCapacity", PoolCapacityResult>
  | JobOutcome<"inventoryCapacity", InventoryCapacityResult>
) & {
  /** The recommended size as a scenario for `run`. Several clusters of an inventory may have none. */
  readonly document: ScenarioFields | undefined;
};

type InventoryOutcome = Extract<SizeOutcome, { kind: "inventoryCapacity" }>;

/**
 * Chooses how many nodes or hosts to have, and when to order them.
 * @throws InputError
 */
export function sizeJob<Request extends SizeRequest>(request: Request): Extract<SizeOutcome, Pick<Request, "kind">>;
export function sizeJob({ unjudgedTargets = [], ...request }: SizeRequest): SizeOutcome {
  const outcome = request.kind === "inventoryCapacity" ? sizeOnPlatforms(request) : sizeAndCheckInputs(request);
  const warnings = [...(outcome.result.warnings ?? []), ...unjudgedTargets.map(warnOfUnjudgedTarget)];
  return { ...outcome, result: { ...outcome.result, warnings } } as SizeOutcome;
}

/** Sizes an inventory on each platform of a list, and answers for the best. */
function sizeOnPlatforms(request: InventoryRequest): SizeOutcome {
  const { scenario } = request;
  const names = splitPlatforms(scenario.overrides?.["platform.name"]);
  if (names.length < 2) return sizeAndCheckInputs(request);
  if (parsePurchaseOptions({ license: request.purchase.license }).license?.stated.some(({ name }) => !name))
    throw createInputError(
      "--license",
      "needs a name beside several platforms, such as that of the platform or the software that it is for",
      `${names[0]}=$150/core/y`,
    );
  const sizeOn = (platform: string, licensePriceChange?: LicensePriceChange) => {
    const overrides = { ...scenario.overrides, "platform.name": platform };
    const own = { ...request, scenario: { ...scenario, overrides } };
    const outcome = licensePriceChange ? sizeHosts(own, { licensePriceChange }) : sizeAndCheckInputs(own);
    const { purchase, assessment } = (outcome as InventoryOutcome).result;
    if (!purchase)
      throw createInputError(
        "--platform",
        say`compares purchases, which take running VMs and either one ${flag("--cluster")} or a quote`,
      );
    const isMissed = assessment?.targets.some(({ verdict }) => verdict === "missed");
    const verdict = outcome.areTargetsMet ? "met" : isMissed ? "missed" : "inconclusive";
    return { platform, purchase, verdict, outcome: outcome as InventoryOutcome } as const;
  };
  const purchases = names.map((name) => sizeOn(name));
  const platforms = choosePlatform(purchases, sizeOn);
  const best = purchases[names.indexOf(platforms.rows[0]!.platform)]!.outcome;
  return { ...best, result: { ...best.result, platforms } };
}

function warnOfUnjudgedTarget({ field, name, disasters }: UnjudgedTarget): ScenarioWarning {
  const statement = disasters
    ? `${name} (${joinWithAnd(disasters)}) was not judged, nor any RTO or RPO for a disaster`
    : `${name} was not judged`;
  return {
    code: UNJUDGED_TARGET_CODE,
    ...toTypedText(say`${statement}, because a purchase includes no recovery${forTerminal(" (see hasim plan)")}`),
    field,
  };
}

/** The fields about lost data and a lost site. A run of the recommended size may count these where a purchase does not. */
const LOSS_FIELDS = /^(needs\.(dataLossCost|dataValue|countSiteLoss|siteLossEvery|constraints\.cloud)$|recovery\.)/;

/** The size for a stated load always depends on these, and its result repeats them. */
const LOAD_FIELDS = /^service\.(demand|capacityPerNode)$/;

/** Sizes the subject, and warns of the stated values that have no effect and of the tables that are in doubt. */
function sizeAndCheckInputs(given: SubjectRequest): SizeOutcome {
  const inventory = given.kind === "inventoryCapacity" ? given.inventory : undefined;
  const stated = nameImpliedPlatform(given.scenario, inventory, given.purchase);
  const resolved = unwrapOrThrowInputError(resolveRequestKeys(stated));
  const outcome = answerAndReportDroppedValues(
    resolved,
    (scenario, omitted) =>
      size({
        ...given,
        scenario,
        purchase: { ...given.purchase, ...(omitted && { [omitted]: undefined }) },
      } as SubjectRequest),
    { alwaysRepeated: LOSS_FIELDS, alwaysUsed: given.kind === "capacity" && !given.history ? LOAD_FIELDS : undefined },
  );
  if (given.kind !== "inventoryCapacity" || outcome.kind !== "inventoryCapacity") return outcome;
  const purchase = { ...given.purchase, quotes: selectChosenQuotes(given.purchase.quotes, outcome.result) };
  return judgeOtherReading(outcome, given, (other) =>
    sizeHosts({ ...given, scenario: resolved, inventory: other.inventory!, purchase }),
  );
}

function size(request: SubjectRequest): SizeOutcome {
  switch (request.kind) {
    case "capacity":
      return sizeLoad(request);
    case "poolCapacity":
      return sizePools(request);
    case "inventoryCapacity":
      return sizeHosts(request);
  }
}

function sizeLoad({ kind, scenario, history, purchase, account, ...options }: LoadRequest): SizeOutcome {
  const ofPurchase = parseLoadPurchaseOptions(purchase, readExchangeRate(scenario));
  const stated =
    ofPurchase.license?.dropped === "all"
      ? { ...scenario, overrides: { ...scenario.overrides, license: "none" } }
      : scenario;
  const [load, terms] = shareGpuHosts(history ? addLoadHistory(stated, history) : stated, ofPurchase);
  const { result: planned, document } = unwrapOrThrowInputError(planCapacity(load, { ...options, purchase: terms }));
  const result = {
    ...addColumnUses(planned, account),
    warnings: [...warnOfDoubts(restoreMessages(history, history?.doubts)), ...(planned.warnings ?? [])],
    ...storeMessages(
      { notes: [...(history ? restoreMessages(history, describeLoadHistory(history)) : []), ...planned.notes] },
      planned,
    ),
  };
  return { kind, result, document, areTargetsMet: meetsTargets(result.assessment) };
}

function sizePools({ kind, scenario, purchase, account }: PoolRequest): SizeOutcome {
  const { result, document } = unwrapOrThrowInputError(
    planPoolCapacity(scenario, parsePurchaseOptions(purchase, readExchangeRate(scenario))),
  );
  const areTargetsMet = meetsTargets(result.assessment) && listUncheckedRequirements(result).length === 0;
  return { kind, result: addColumnUses(result, account), document, areTargetsMet };
}

function sizeHosts(
  { kind, inventory, scenario, purchase, account }: InventoryRequest,
  more: Pick<PurchaseRequest, "licensePriceChange"> = {},
): InventoryOutcome {
  const terms = { ...parsePurchaseOptions(purchase, readExchangeRate(scenario)), ...more };
  const clusters = purchase.cluster === undefined ? inventory.clusters : [selectCluster(inventory, purchase.cluster)];
  const { result, document, verdict } = sizeInventory({
    inventory,
    clusters,
    scenario,
    terms,
    account,
    quotes: purchase.quotes,
  });
  return { kind, result, document, areTargetsMet: verdict === "met" };
}
