import { isObject, unique } from "../../../src/kernel/collections.js";
import { isAboutVerdictsOnly } from "../../../src/study/unusedInputs/findUnusedInputs.js";
import { sampleCases } from "../../sampling.js";
import { type Answer, answerQuestion } from "../answerSystem.js";
import { checkEach, type Law, type Violation } from "./law.js";

/** The keys that repeat the question, or count its defaults. */
const ECHOES = [
  "asked",
  "assumptions",
  "defaultCounts",
  "delivery",
  "orderEvery",
  "scenario",
  "understood",
  "warnings",
];

/** The keys whose text is a choice, a line of the bill or a verdict. */
const DECISIONS = ["architecture", "choice", "id", "item", "model", "place", "strategy", "verdict", "what"];

/** Lists the numbers and the decisions of a result, each with its path. A cost of nothing is the same as none. */
export function listFigures(value: unknown, path: readonly string[] = []): string[] {
  if (isObject(value))
    return Object.entries(value).flatMap(([key, inner]) =>
      ECHOES.includes(key) ? [] : listFigures(inner, [...path, key]),
    );
  const isFigure = typeof value !== "string" || DECISIONS.includes(path.at(-1)!);
  return value && isFigure ? [`${path.join(".")} is ${value}`] : [];
}

const getShown = ({ result }: Pick<Answer, "result">) => result.screen?.summary ?? result;

/** Lists the warnings of an answer that say that a setting has no effect. */
export const listNoEffectWarnings = (answer: Pick<Answer, "result">) =>
  (getShown(answer).warnings ?? []).filter(({ code, field }) => code === "setting-without-effect" && field);

export type Reply = Pick<Answer, "command" | "result" | "isMet">;

/** Compares an answer that says that a field has no effect with the answer to a question that differs in that field. */
export function compareWithChangedInput(field: string, stated: Reply, changed: Reply): Violation[] {
  const describe = (answer: Reply): string[] => [
    ...listFigures(isAboutVerdictsOnly(field) ? getShown(answer).assessment : getShown(answer)),
    answer.isMet ? "the targets are met" : "a target is not met",
  ];
  const [before, after] = [stated, changed].map((answer) => new Set(describe(answer)));
  const differences = unique([...before, ...after]).filter((one) => before.has(one) !== after.has(one));
  const problem = `${field} is said to have no effect, but only in one answer ${differences[0]}.`;
  return differences.length > 0 ? [{ problem, commands: [stated.command, changed.command] }] : [];
}

const omitFlag = (flags: string, name: string): string =>
  flags.replace(new RegExp(`(^| )${name}( '[^']*'| [^-\\s]\\S*)?(?= |$)`), "").trim();

/** CI asks again about one warning in this many. */
const STEP = 4;

/** If an answer says that a flag has no effect, the question without that flag has the same figures, bill, choice and verdicts. */
export const checkUnusedInputs: Law = ({ answers, planner }) => {
  const cases = answers.flatMap((answer) =>
    listNoEffectWarnings(answer).flatMap(({ field, parts }) => {
      const { kind, name } = parts?.[0] ?? {};
      if (kind !== "flag") return [];
      const { subject, prices } = answer.question;
      const changes = { subject: omitFlag(subject, name), prices: omitFlag(prices, name), hasScreen: true };
      return [{ answer, field, question: { ...answer.question, ...changes } }];
    }),
  );
  return checkEach(sampleCases(STEP, cases), async ({ answer, field, question }) =>
    compareWithChangedInput(field, answer, await answerQuestion(question, planner)),
  );
};
