// What a total counts depends on no unrelated input.
import { groupBy } from "../../../src/kernel/collections.js";
import { sampleCases } from "../../sampling.js";
import { type Answer, type AnsweredSystem, answerQuestion } from "../answerSystem.js";
import { isClusterPlan } from "../questions.js";
import { checkEach, INDIFFERENCE, type Law, type Violation } from "./law.js";

/** CI asks one case in this many, since each takes a run or a search of its own. */
const STEP = 3;

/** Lists the first answer about each cluster that is given by flags alone and has a total. */
function listPricedAnswers({ answers }: AnsweredSystem): Answer[] {
  const priced = answers.filter(
    ({ question, result }) =>
      /^(run|plan)($| --)/.test(question.subject) && question.prices.includes("--downtime-cost") && result.cost?.total,
  );
  return [...groupBy(priced, ({ question }) => question.subject).values()].map(([first]) => first);
}

const askWith = ({ question }: Answer, flags: string, { planner }: AnsweredSystem): Promise<Answer> =>
  answerQuestion({ ...question, subject: `${question.subject} ${flags}`, hasScreen: false }, planner);

function describeAnswer({ question, result }: Answer): string {
  const design = isClusterPlan(question) ? result.outcome.chosen?.candidate.id : result.understood;
  const { scope, annualCost, targets = [] } = result.assessment ?? {};
  return `${design} at ${annualCost?.toFixed()} in the ${scope} scope (${targets.map(({ verdict }) => verdict)})`;
}

/** Each of these restates a preset. */
const DEFAULT_RATES = ["--set failures.os.mtbf=1y", "--set failures.application.mtbf=3mo"];

const hasDefaultRates = ({ command }: Answer): boolean => !/--(mtbf|gpus)|failures\./.test(command);

/** Stating the default value of a failure rate changes neither the design, nor its total, nor a verdict. */
export const checkStatedRates: Law = (system) => {
  const cases = listPricedAnswers(system)
    .filter(hasDefaultRates)
    .flatMap((answer) => DEFAULT_RATES.map((flags) => ({ answer, flags })));
  return checkEach(sampleCases(STEP, cases), async ({ answer, flags }) => {
    const restated = await askWith(answer, flags, system);
    const [before, after] = [answer, restated].map(describeAnswer);
    return before === after
      ? []
      : [{ problem: `The answer is ${before}, and then ${after}.`, commands: [answer.command, restated.command] }];
  });
};

/** Flags that take hazards away, or add one, and what a question must not have stated already. */
const HAZARD_FLAGS = [
  { flags: "--scope cluster", adds: false, conflict: /--scope/ },
  { flags: "--set 'disruptions=[{kind: certificate}]'", adds: true, conflict: /disruptions/ },
  { flags: "--data-loss-cost '$0/h'", adds: false, conflict: /--data-loss-cost/ },
];

/** Compares the totals of two answers, beyond their errors. A plan that finds no design has no lower total. */
function compareTotals(fewer: Answer, more: Answer): Violation[] {
  const [low, high] = [fewer, more].map(({ result }) => result.cost?.total);
  if (!low || !high || low.low <= INDIFFERENCE * high.high) return [];
  const problem = `The second counts more hazards, but its total is ${high.mean} instead of ${low.mean}.`;
  return [{ problem, commands: [fewer.command, more.command] }];
}

/** Adding a hazard never lowers a total. */
export const checkAddedHazards: Law = (system) => {
  const cases = listPricedAnswers(system).flatMap((answer) =>
    HAZARD_FLAGS.filter(({ conflict }) => !conflict.test(answer.command)).map((change) => ({ answer, ...change })),
  );
  return checkEach(sampleCases(STEP + 1, cases), async ({ answer, flags, adds }) => {
    const changed = await askWith(answer, flags, system);
    return adds ? compareTotals(answer, changed) : compareTotals(changed, answer);
  });
};
