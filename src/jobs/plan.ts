// Decides what to build: `hasim plan`, the library's `plan`, `planStack` and `planSiteRecovery`, and the page's Decide tab.

import { useRecoveryColumns } from "../importers/recovery/recoveryColumnUses.js";
import { createInputError, type InputError, unwrapOrThrowInputError } from "../input/diagnostics/inputError.js";
import { explainMapOmission, mapDecisions } from "../planner/advice/map/decisionMap.js";
import { chooseRecommendation, explainPlan, explainPlanBriefly, type WarningFilter } from "../planner/clusterPlan.js";
import { judgeLocalChanges } from "../planner/recovery/planBothHalves.js";
import {
  findOnlyPricedPlace,
  findPlaceToRecover,
  isSiteOnlyPriced,
  statesDisasterToSurvive,
} from "../planner/recovery/recoverySelection.js";
import { isStackPlanRequest } from "../planner/request/planRequest.js";
import { resolveRequestKeys } from "../planner/request/resolveRequestKeys.js";
import { createStackPlan } from "../planner/stack/createStackPlan.js";
import { type SearchOutcome, summarizePlan } from "../planner/summarizePlan.js";
import type { InventoryCapacityResult } from "../results/inventoryCapacityResultSchema.js";
import type { PlanResult } from "../results/planResultSchema.js";
import type { PlanSummary, SummarizedPlan } from "../results/planSummary.js";
import type { RecoveryPlanResult } from "../results/recoveryPlanResultSchema.js";
import type { StackPlanResult } from "../results/stackPlanResultSchema.js";
import { listUncheckedRequirements } from "../results/unusedInputWarnings.js";
import type { ScenarioFields } from "../scenario/scenarioFields.js";
import type { ProgressCallback } from "../study/method/solverRunOptions.js";
import { cannotAdvance } from "../study/workload/gpuJob.js";
import type { JobOutcome } from "./jobOutcome.js";
import { judgeOtherReading, selectChosenQuotes } from "./otherReading/judgeOtherReading.js";
import { planApplications } from "./plan/applicationPlan.js";
import { planForDisaster, planForFailedHost } from "./plan/inventoryPlan.js";
import type { DesignCache } from "./plan/planJudge.js";
import type { SitePlan } from "./plan/sitePlan.js";
import type { PlanInputs } from "./plan/siteRecovery.js";
import { createRecoveryPlan, createStackPlanWithRecovery, markProvisionedColumns } from "./plan/siteRecovery.js";
import { nameImpliedPlatform } from "./requests/inventoryPlatforms.js";
import { answerAndReportDroppedValues, confirmSuspects } from "./requests/rerunWithOtherValues.js";
import { addColumnUses } from "./requests/tableAccount.js";

/** The hosts of an inventory, or the recovery of a whole site with any hosts. */
export type SitePlanOutcome = (
  | JobOutcome<"inventoryCapacity", InventoryCapacityResult>
  | JobOutcome<"recoveryPlan", RecoveryPlanResult>
) & {
  /** The hosts as a scenario for `run`. */
  readonly hostScenario?: ScenarioFields | undefined;
};

/** Those, the design of one cluster, or the changes to a stack. */
type PlanOutcome = JobOutcome<"plan", PlanResult> | JobOutcome<"stackPlan", StackPlanResult> | SitePlanOutcome;

type PlanKind = PlanOutcome["kind"];

/** A question, and the kind of plan that answers it. A cluster's plan needs only the scenario. */
interface PlanJobRequest<Kind extends PlanKind = PlanKind> extends PlanInputs {
  readonly kind: Kind;
}

/** What the front ends do differently. */
interface PlanJobOptions {
  readonly progress?: ProgressCallback;
  /** Adds a cluster's decision map, which takes many more searches. If it is required, a plan that has none is an error. */
  readonly map?: "required" | "ifPossible" | undefined;
  /** Keeps for later plans the figures of a cluster's designs, and all that a table of applications needs for another budget. */
  readonly cache?: DesignCache;
}

/**
 * Chooses the kind of plan for a front end that takes any scenario. The others name the one kind that they return.
 * `hasRecovery` is true if that plan includes the recovery of a whole site.
 * @param asksForRecovery whether the user has asked for that outside the scenario, for example by giving tiers.
 */
export function choosePlanKind(
  { scenario: given, recovery }: PlanInputs,
  asksForRecovery: boolean,
): { kind: Exclude<PlanKind, "inventoryCapacity">; hasRecovery: boolean } {
  const scenario = unwrapOrThrowInputError(resolveRequestKeys(given));
  if (recovery?.tiers?.listsApplications) return { kind: "recoveryPlan", hasRecovery: true };
  if (!isStackPlanRequest(scenario)) return { kind: "plan", hasRecovery: false };
  if (asksForRecovery || statesDisasterToSurvive(scenario)) return { kind: "recoveryPlan", hasRecovery: true };
  return {
    kind: "stackPlan",
    hasRecovery: (findPlaceToRecover(scenario) ?? findOnlyPricedPlace(scenario)) !== undefined,
  };
}

const resolveScenarioKeys = ({ scenario, inventory, recovery }: PlanInputs): PlanInputs["scenario"] =>
  unwrapOrThrowInputError(resolveRequestKeys(nameImpliedPlatform(scenario, inventory, recovery)));

/**
 * Says why the plan for an inventory has a recovery: it is asked for, or only the price of downtime weighs it. Returns undefined
 * if the plan is for the hosts alone, as it is if they span several zones anyway.
 */
export function findReasonForRecovery(inputs: PlanInputs): "asked" | "priced" | undefined {
  const scenario = resolveScenarioKeys(inputs);
  if (statesDisasterToSurvive(scenario) || findPlaceToRecover(scenario)) return "asked";
  const { zones = "1" } = scenario.overrides ?? {};
  return zones === "1" && isSiteOnlyPriced(scenario) ? "priced" : undefined;
}

/**
 * Recommends the cheapest way to meet the requirements, and explains it.
 * @throws InputError
 */
export function planJob<Kind extends PlanKind>(
  request: PlanJobRequest<Kind>,
  options?: PlanJobOptions,
): Extract<PlanOutcome, { kind: Kind }>;
export function planJob(given: PlanJobRequest, options: PlanJobOptions = {}): PlanOutcome {
  const { kind, inventory, recovery } = given;
  const request = {
    ...given,
    scenario: resolveScenarioKeys(given),
    ...(inventory && kind !== "inventoryCapacity" && { inventory: useRecoveryColumns(inventory, recovery?.tiers) }),
  };
  switch (request.kind) {
    case "plan":
      return planCluster(request, options);
    case "stackPlan":
      return planStack(request, options);
    case "inventoryCapacity":
      return planSite(request, planInventoryHosts);
    case "recoveryPlan":
      return planSite(request, (one) => planRecovery(one, options), FIELDS_OF_EVERY_RECOVERY);
  }
}

/** Makes a plan, and checks it against other values of its flags and against the other reading of its tables. */
function planSite(
  request: PlanJobRequest,
  plan: (request: PlanJobRequest) => SitePlanOutcome,
  alwaysUsed?: RegExp,
): SitePlanOutcome {
  const { scenario: stated, inventory, recovery: options = {} } = request;
  const outcome = answerAndReportDroppedValues(
    stated,
    (scenario, omitted) =>
      plan({ ...request, scenario, ...(omitted && { recovery: { ...options, [omitted]: undefined } }) }),
    { alwaysUsed },
  );
  const recovery = outcome.kind === "recoveryPlan" ? outcome.result.disasterRecovery : undefined;
  // The second plan keeps the place and the model of host that the first has chosen.
  const place = inventory && recovery?.survive?.includes("site") && { "recovery.place": recovery.place };
  const quotes = recovery ? options.quotes : selectChosenQuotes(options.quotes, outcome.result);
  return judgeOtherReading(outcome, { inventory, tiers: options.tiers }, (other) =>
    plan({
      ...request,
      scenario: { ...stated, overrides: { ...stated.overrides, ...place } },
      inventory: other.inventory,
      recovery: { ...options, tiers: other.tiers, quotes, varyDefaults: false },
    }),
  );
}

/** Every plan for a whole site reports these, or a time that follows from them. */
const FIELDS_OF_EVERY_RECOVERY =
  /^(?:recovery\.(?:people|startRate)|ransomware\.(?:contain|rebuildFirstTier|check|dwell))\b/;

function planCluster({ scenario }: PlanJobRequest, options: PlanJobOptions): PlanOutcome {
  const { progress, map } = options;
  const choice = searchCluster(scenario, options);
  const explained = explainPlan(choice, progress, confirmPlanSuspects(scenario, choice));
  const result: PlanResult = { ...explained, ...(map && mapDecisions(choice, progress)) };
  return { kind: "plan", result, areTargetsMet: meetsTargets(result) };
}

function searchCluster(scenario: PlanInputs["scenario"], { progress, map, cache }: PlanJobOptions): SearchOutcome {
  const choice = unwrapOrThrowInputError(chooseRecommendation(scenario, progress, cache));
  const omission = map === "required" && explainMapOmission(choice);
  if (omission) throw createMapError(omission);
  return choice;
}

/** Creates the probe of a cluster's plan. The repeated plans share the figures of the first. */
function confirmPlanSuspects(scenario: PlanInputs["scenario"], { space }: SearchOutcome): WarningFilter {
  const summarize = (other: PlanInputs["scenario"]): PlanSummary =>
    summarizePlan(unwrapOrThrowInputError(chooseRecommendation(other, undefined, space.evaluator))).summary;
  return (summary) => confirmSuspects(scenario, summary, summarize);
}

/**
 * Plans a cluster as `planJob` does, but computes only what the default screen shows, and the map if it is asked for.
 * @throws InputError
 */
export function summarizePlanJob(
  given: PlanInputs["scenario"],
  options: PlanJobOptions = {},
): SummarizedPlan & Pick<PlanOutcome, "areTargetsMet"> & Pick<PlanResult, "map" | "mapOmitted"> {
  const { progress, map } = options;
  const scenario = unwrapOrThrowInputError(resolveRequestKeys(given));
  const choice = searchCluster(scenario, options);
  const plan = explainPlanBriefly(choice, progress, confirmPlanSuspects(scenario, choice));
  return { ...plan, ...(map && mapDecisions(choice, progress)), areTargetsMet: meetsTargets(plan.summary) };
}

const meetsTargets = (plan: PlanSummary): boolean =>
  plan.recommendation !== null &&
  plan.recommendation.closeCall?.verdict !== "inconclusive" &&
  !cannotAdvance(plan.candidates.find(({ id }) => id === plan.recommendation?.candidate.id)?.gpuJob) &&
  listUncheckedRequirements(plan).length === 0;

function planStack(request: PlanJobRequest, { progress, map }: PlanJobOptions): PlanOutcome {
  if (map === "required") throw createMapError("it compares the designs of a single cluster, and this is a stack");
  const plan = (scenario: PlanInputs["scenario"], report?: ProgressCallback): StackPlanResult => {
    const inputs = { ...request, scenario };
    const asked = findPlaceToRecover(scenario);
    const place = asked ?? findOnlyPricedPlace(scenario);
    return place
      ? createStackPlanWithRecovery(inputs, place, !asked, report)
      : unwrapOrThrowInputError(createStackPlan(scenario, report));
  };
  const planned = plan(request.scenario, progress);
  const result = { ...planned, warnings: confirmSuspects(request.scenario, planned, (other) => plan(other)) };
  return { kind: "stackPlan", result, areTargetsMet: (result.overall?.verdict ?? judgeLocalChanges(result)) === "met" };
}

function planInventoryHosts(request: PlanJobRequest): SitePlanOutcome {
  const { result, document } = planForFailedHost(request, request.inventory!);
  return { kind: "inventoryCapacity", result, hostScenario: document, areTargetsMet: result.total!.verdict === "met" };
}

function planRecovery(request: PlanJobRequest, { progress, cache }: PlanJobOptions): SitePlanOutcome {
  const planned: Omit<SitePlan, "cost"> = request.inventory
    ? planForDisaster(request, request.inventory)
    : {
        result: request.recovery?.tiers?.listsApplications
          ? planApplications(request, cache?.applications)
          : createRecoveryPlan(request, progress),
      };
  const result = markProvisionedColumns(addColumnUses(planned.result, request.account), request);
  const { verdict } = result.total ?? result.overall ?? result.disasterRecovery;
  return { kind: "recoveryPlan", result, hostScenario: planned.document, areTargetsMet: verdict === "met" };
}

const createMapError = (reason: string): InputError =>
  createInputError("--draw", `there is no map, because ${reason}`, "--draw pareto");
