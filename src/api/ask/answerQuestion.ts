import { extractInputProblems } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { findJobForTraining } from "../../jobs/question/sizeRequest.js";
import { keepDistinct } from "../../kernel/collections.js";
import { toAnsweredResult } from "../../report/shortAnswer/summarizeOutcome.js";
import type { ShortAnswer } from "../../results/shortAnswerSchema.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import type { ScenarioInput } from "../argumentValidation.js";
import { createArgumentError, ScenarioError, toScenarioText } from "../argumentValidation.js";
import { loadPresetCatalog } from "../presetCatalog.js";
import type { AskedQuestion, Machine } from "./askedQuestion.js";
import { checkTables, divideQuestion, locateProblem, QUESTION_NAME } from "./askedQuestion.js";
import { askCapacity, askPlan } from "./askPlanning.js";
import { askCompare, askDrill, askRun } from "./askSimulation.js";
import type { TableContents } from "./givenTables.js";
import { storeGivenTables } from "./givenTables.js";
import type { OutcomesByJob } from "./outcomes.js";

/** The jobs that `ask` can do. */
export type AskJob = keyof OutcomesByJob;

/** What `ask` returns for a job. `kind` tells the types of `result` apart. */
export type AskOutcome<Job extends AskJob = AskJob> = OutcomesByJob[Job] & {
  readonly result: { readonly answer: ShortAnswer };
  /** The keys and blocks of the question that the job did not use. */
  readonly unusedKeys: readonly string[];
};

const ANSWERS: Readonly<
  Record<AskJob, (question: AskedQuestion, ordersServers: boolean) => Promise<OutcomesByJob[AskJob]>>
> = {
  run: askRun,
  compare: askCompare,
  drill: askDrill,
  plan: askPlan,
  capacity: askCapacity,
};

/**
 * Checks the arguments of `ask`, and does its job.
 * @throws ScenarioError
 */
export async function answerQuestion<Job extends AskJob>(
  job: Job,
  question: ScenarioInput,
  tables: TableContents,
  machine: Machine,
): Promise<AskOutcome<Job>> {
  if (typeof job !== "string" || !Object.hasOwn(ANSWERS, job))
    throw createArgumentError(
      "job",
      `${quoteValueForMessage(job ?? null)} is not one of ${Object.keys(ANSWERS).join(", ")}`,
    );
  const text = toScenarioText(question);
  const store = storeGivenTables(tables);
  let asked: AskedQuestion | undefined;
  try {
    const peek = (): object => Object(parseAndNormalizeScenario(text, QUESTION_NAME, loadPresetCatalog()).data);
    const answering = (job === "capacity" && findJobForTraining({}, peek)) || job;
    const divided = { ...divideQuestion(text, answering), store, machine };
    await checkTables(divided);
    asked = divided;
    const outcome = await ANSWERS[answering](asked, answering !== job);
    const { kind, areTargetsMet } = outcome;
    const result = toAnsweredResult(outcome);
    return { kind, result, areTargetsMet, unusedKeys: asked.unused } as unknown as AskOutcome<Job>;
  } catch (error) {
    const problems = extractInputProblems(error).map((problem) => (asked ? locateProblem(problem, asked) : problem));
    // Each design of a comparison reports a faulty key.
    throw new ScenarioError(keepDistinct(problems, (problem) => JSON.stringify(problem)));
  }
}
