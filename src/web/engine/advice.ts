import { loadCatalogue } from "../../api/catalogue.js";
import { complaintOf, fieldOf, scenarioText } from "../../api/init/answers.js";
import { STEPS, type Step } from "../../api/init/steps.js";
import { requireValid } from "../../api/inputProblems.js";
import { printableAnswer } from "../../input/diagnostics/printable.js";
import type { Field } from "../../input/yaml/commentedYaml.js";
import { plan } from "../../planner/plan.js";
import { advice, briefPlan, obstacles } from "../../report/plan/planText.js";
import { scenarioText as advisedText } from "../../report/plan/scenarioText.js";
import { PLAIN } from "./draft.js";

export interface Asked extends Pick<Step, "question" | "answer"> {
  readonly name: string;
  readonly complaint: string | undefined;
}

/**
 * Returns the `hasim init` questions that apply given the answers so far, and the scenario that the answers produce.
 */
export function questionsAfter(given: Readonly<Record<string, string>>): { questions: Asked[]; needs: string } {
  const answers = new Map<string, string>();
  const fields: Field[] = [];
  const questions: Asked[] = [];
  for (const step of STEPS.plan) {
    if (step.when && !step.when(answers)) continue;
    const { question, answer, needed } = step;
    const name = step.path.join(".");
    const text = given[name]?.trim();
    const missing = needed && `it takes an answer, such as ${answer}`;
    const complaint = text ? complaintOf("plan", [...fields, fieldOf(step, text)]) : missing;
    questions.push({ name, question, answer, complaint });
    if (!text || complaint) continue;
    answers.set(name, text);
    fields.push(fieldOf(step, text));
  }
  return { questions, needs: scenarioText("plan", fields) };
}

export interface Advice {
  readonly needs: string;
  readonly sentence: string;
  readonly lists: readonly (readonly [title: string, items: readonly string[]])[];
  /** The output of `hasim plan`. */
  readonly text: string;
  /** The scenario of the recommended design, or null if none meets the requirements. */
  readonly scenario: string | null;
}

/**
 * Runs the planner on a scenario with `needs:`.
 * @throws InputError
 */
export function adviceFor(needs: string): Advice {
  const planned = requireValid(
    plan({ text: needs, fileName: "needs.yaml", catalogue: loadCatalogue(), overrides: {} }),
  );
  const { recommendation, obstacle } = planned;
  const lists = Object.entries({
    Why: recommendation?.reasons ?? [],
    "This would change if": recommendation?.wouldChangeIf.map(({ text }) => text) ?? [],
    "What stands in the way": obstacles(planned),
    "What would be enough": obstacle?.relaxations.map(({ text }) => text) ?? [],
  }).filter(([, items]) => items.length > 0);
  return {
    needs,
    sentence: advice(planned),
    lists,
    text: briefPlan(printableAnswer(planned), PLAIN),
    scenario: advisedText(planned),
  };
}
