// Answers the plans for one cluster with shared figures. The command would build its designs anew, and explain each choice.
import { loadCommand } from "../../src/cli/commandRegistry.js";
import { readPlanRequest } from "../../src/cli/commands/planning/planInputs.js";
import { readFlags } from "../../src/cli/runCommand.js";
import { InputError } from "../../src/input/diagnostics/inputError.js";
import { createDesignCache, createPlanSearch } from "../../src/jobs/plan/planJudge.js";
import { summarizePlanJob } from "../../src/jobs/plan.js";
import { listBillOfMaterials } from "../../src/planner/advice/billOfMaterials.js";
import { acceptFaults, listUnmetNetworkFaults } from "../../src/planner/advice/coverageGaps/acceptedFaults.js";
import { assessRecommendation } from "../../src/planner/advice/explanation/assessRecommendation.js";
import { tabulateCandidateFailures } from "../../src/planner/advice/recovery/describeRecoveries.js";
import { exportCandidateScenario, parseExportedScenario } from "../../src/planner/designs/exportScenario.js";
import { computeCandidateCost } from "../../src/planner/judgment/assessCandidate.js";
import type { PlanRequest } from "../../src/planner/request/planRequest.js";
import type { SearchOutcome } from "../../src/planner/summarizePlan.js";
import { summarizeDisasterRecovery } from "../../src/study/siteLoss/summarizeRecovery.js";
import { isSampled } from "../sampling.js";
import { formatCommand, type Question, splitCommand } from "./questions.js";

/** Reads the flags of a plan as the command does. */
export async function readPlanCommand(command: string): Promise<PlanRequest> {
  const { flags, problems } = await readFlags("plan", await loadCommand("plan"), splitCommand(command));
  if (problems.length > 0) throw new InputError(problems);
  return readPlanRequest(flags, false);
}

/** Creates a planner whose questions share their designs and figures. */
export function createPlanner() {
  const cache = createDesignCache();
  const searches = new Map<string, ReturnType<typeof createPlanSearch>>();

  async function search(question: Question): Promise<SearchOutcome> {
    if (!searches.has(question.subject))
      searches.set(question.subject, createPlanSearch(await readPlanCommand(question.subject), cache));
    return searches.get(question.subject)!((await readPlanCommand(formatCommand(question))).overrides!);
  }

  async function answer(question: Question) {
    const outcome = await search(question);
    const screen = hasScreen(question) && summarizePlanJob(await readPlanCommand(formatCommand(question)), { cache });
    return { outcome, ...describeChoice(outcome), ...(screen && { screen }) };
  }

  return { search, answer };
}

export type Planner = ReturnType<typeof createPlanner>;

/** Returns the design that a `plan` command chooses, with its bill and its exported scenario. It is much quicker than the command. */
export const choosePlan = (command: string) =>
  createPlanner().answer({ subject: command, prices: "", targets: {}, hasScreen: false });

const QUESTIONS_PER_SCREEN = 16;

/** Whether a question also gets its default screen, which takes many more searches. That depends on no other question. */
const hasScreen = (question: Question): boolean =>
  !question.edge && (question.hasScreen ?? isSampled(QUESTIONS_PER_SCREEN, formatCommand(question)));

/** Returns the figures of the chosen design, from the functions that give a plan its own. */
function describeChoice({ context, space: { evaluator }, requirements, chosen }: SearchOutcome) {
  if (!chosen) return {};
  const { candidate, metrics } = chosen;
  const scenario = exportCandidateScenario(context, candidate);
  const exported = parseExportedScenario(context, scenario);
  return {
    scenario,
    /** Adds the faults that the plan accepts, which takes two drills. */
    writeExport: () => acceptFaults(scenario, listUnmetNetworkFaults(exported)),
    cost: computeCandidateCost(candidate, metrics, requirements),
    purchases: listBillOfMaterials(candidate),
    assessment: assessRecommendation(evaluator, chosen, requirements, exported),
    failureTable: tabulateCandidateFailures(evaluator, candidate, requirements),
    disasterRecovery: summarizeDisasterRecovery(candidate),
  };
}
