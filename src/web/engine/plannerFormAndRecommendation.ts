import { INIT_QUESTIONS, type InitQuestion } from "../../api/init/questions.js";
import {
  formatInitScenario,
  initAnswerToScenarioField,
  validateBlankAnswer,
  validateInitAnswers,
} from "../../api/init/scenarioFromAnswers.js";
import { unwrapOrThrowInputError } from "../../api/inputError.js";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { escapeControlCharsDeep } from "../../input/diagnostics/escapeControlChars.js";
import type { CommentedYamlField } from "../../input/yaml/commentedYaml.js";
import { createPlan } from "../../planner/createPlan.js";
import { formatPlanSummary } from "../../report/plan/planText.js";
import { formatRecommendedScenario } from "../../report/plan/recommendedScenario.js";
import { PLAIN_TEXT_STYLE } from "./parseScenarioText.js";
import { type RecommendationHtml, renderRecommendation } from "./recommendationHtml.js";

export interface PlannerFormQuestion extends Pick<InitQuestion, "question" | "answer" | "ifBlank"> {
  readonly name: string;
  readonly complaint: string | undefined;
}

/**
 * Returns the `hasim init` questions that apply given the answers so far, and the scenario that the answers produce.
 */
export function buildPlannerQuestionnaire(inputs: Readonly<Record<string, string>>): {
  questions: PlannerFormQuestion[];
  needs: string;
} {
  const answers = new Map<string, string>();
  const fields: CommentedYamlField[] = [];
  const questions: PlannerFormQuestion[] = [];
  for (const step of INIT_QUESTIONS.plan) {
    if (step.when && !step.when(answers)) continue;
    const { question, answer, ifBlank } = step;
    const name = step.path.join(".");
    const text = inputs[name]?.trim();
    const validationError = text
      ? validateInitAnswers("plan", [...fields, initAnswerToScenarioField(step, text)])
      : validateBlankAnswer(step);
    questions.push({ name, question, answer, ifBlank, complaint: validationError });
    if (!text || validationError) continue;
    answers.set(name, text);
    fields.push(initAnswerToScenarioField(step, text));
  }
  return { questions, needs: formatInitScenario("plan", fields) };
}

export interface PlannerRecommendation extends RecommendationHtml {
  readonly needs: string;
  /** The output of `hasim plan`. */
  readonly text: string;
  /** The scenario of the recommended design, or null if none meets the requirements. */
  readonly scenario: string | null;
}

/**
 * Runs the planner on a scenario with `needs:`.
 * @throws InputError
 */
export function computePlannerRecommendation(needs: string): PlannerRecommendation {
  const plan = unwrapOrThrowInputError(
    createPlan({ text: needs, fileName: "needs.yaml", catalog: loadPresetCatalog(), overrides: {} }),
  );
  const escaped = escapeControlCharsDeep(plan);
  return {
    ...renderRecommendation(escaped, needs),
    needs,
    text: formatPlanSummary(escaped, PLAIN_TEXT_STYLE),
    scenario: formatRecommendedScenario(plan),
  };
}
