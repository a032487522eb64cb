// The jobs of `ask` that choose what to build or buy: plan and capacity.

import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import { catchInputProblems, InputError } from "../../input/diagnostics/inputError.js";
import { addPurchaseToPlan } from "../../jobs/orderJobServers.js";
import type { PlanInputs } from "../../jobs/plan/siteRecovery.js";
import { planJob } from "../../jobs/plan.js";
import { withClusterStorage } from "../../jobs/question/clusterStorage.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import {
  asksForSiteRecovery,
  canPlanAsStack,
  chooseScenarioPlan,
  hasStackFormat,
  planInventoryInputs,
  readPlanInputs,
} from "../../jobs/question/planInputs.js";
import type { QuestionTables } from "../../jobs/question/questionTables.js";
import { createSizeRequest, rejectSeveralRegions } from "../../jobs/question/sizeRequest.js";
import { type SizeRequest, sizeJob } from "../../jobs/size.js";
import { addPlannedHosts } from "../../results/convertPlanFormats.js";
import { isSubjectTable } from "../../scenario/question/keysAsFlags.js";
import { omitSpreadOverrides } from "../../scenario/spreadOverFailureDomains.js";
import { loadPresetCatalog } from "../presetCatalog.js";
import { readCapacityTables, readRecoveryTables } from "../readQuestionTables.js";
import type { AskedQuestion, DividedQuestion } from "./askedQuestion.js";
import { createSource, describeAsStack, listOverrides } from "./askedQuestion.js";
import type { OutcomesByJob } from "./outcomes.js";

const NO_SCENARIO = "needs: {}";

/** Returns the flags by which a job finds its tables. The question itself is none. */
const selectTableFlags = ({ flags, taken }: AskedQuestion): Flags =>
  taken.some(isSubjectTable) ? flags : { ...flags, scenario: undefined };

/**
 * Answers as `hasim plan` does.
 * @param ordersServers true if `capacity` has passed a training job on.
 */
export async function askPlan(question: AskedQuestion, ordersServers = false): Promise<OutcomesByJob["plan"]> {
  const { flags, split, store } = question;
  const tables = await readRecoveryTables(store, selectTableFlags(question), split.subject === "stack");
  if (tables.inventory) return planForInventory(question, tables, tables.inventory);
  const outcome = planScenario(readScenarioInputs(question, tables, split.text), flags);
  return ordersServers && outcome.kind === "plan"
    ? { ...outcome, result: addPurchaseToPlan(outcome.result, loadPresetCatalog()) }
    : outcome;
}

/** Collects the inputs of the plan for a service, a stack or applications. */
export function readScenarioInputs(question: DividedQuestion, tables: QuestionTables, text: string): PlanInputs {
  const source = createSource(question, text, listOverrides(question, ["storage"]));
  return readPlanInputs(question.flags, tables, withClusterStorage(source, question.flags, false));
}

const planScenario = (inputs: PlanInputs, flags: Flags): OutcomesByJob["plan"] =>
  planJob({ ...inputs, kind: chooseScenarioPlan(inputs, flags).kind });

/** Collects the inputs of the plan for an inventory. */
export function readInventoryInputs(question: DividedQuestion, tables: QuestionTables): PlanInputs {
  const source = createSource(question, NO_SCENARIO, listOverrides(question, ["storage", "host", "power-price"]));
  return readPlanInputs(question.flags, tables, { ...source, fileName: "plan" });
}

/** Plans a recovery, or the hosts. Without the terms of a purchase, the hosts come with the changes to their VMs as a stack. */
function planForInventory(
  question: AskedQuestion,
  tables: QuestionTables,
  inventory: Inventory,
): OutcomesByJob["plan"] {
  const { flags } = question;
  const inputs = readInventoryInputs(question, tables);
  if (asksForSiteRecovery(flags)) return planJob({ ...inputs, kind: "recoveryPlan" });
  const readAsStack = (): PlanInputs => readScenarioInputs(question, tables, describeAsStack(inventory, flags));
  const hosts = planInventoryInputs(inputs, flags);
  if ("problems" in hosts) {
    const outcome = canPlanAsStack(flags) && catchInputProblems(() => planScenario(readAsStack(), flags));
    if (!outcome || "problems" in outcome) throw new InputError(hosts.problems);
    return outcome;
  }
  const stack =
    hasStackFormat(flags, hosts) && catchInputProblems(() => planJob({ ...readAsStack(), kind: "stackPlan" }));
  if (!stack || "problems" in stack) return hosts;
  return { kind: "stackPlan", result: addPlannedHosts(stack.result, hosts.result), areTargetsMet: hosts.areTargetsMet };
}

/** Answers as `hasim capacity` does for anything but a training job. */
export const askCapacity = async (question: AskedQuestion): Promise<OutcomesByJob["capacity"]> =>
  sizeJob(readSizeRequest(question, await readCapacityTables(question.store, selectTableFlags(question))));

/** @throws InputError */
export function readSizeRequest(question: DividedQuestion, tables: QuestionTables): SizeRequest {
  const { flags, split } = question;
  rejectSeveralRegions(flags);
  const overrides = omitSpreadOverrides(
    listOverrides(question, ["storage", "host", "power-price", "license", "budget"]),
  );
  const source = createSource(question, tables.replacesScenario ? NO_SCENARIO : split.text, overrides);
  return createSizeRequest(flags, tables, withClusterStorage(source, flags, tables.inventory !== undefined));
}
