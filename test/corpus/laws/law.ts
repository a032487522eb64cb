import type { PlanSummary } from "../../../src/results/planSummary.js";
import type { Answer, AnsweredSystem } from "../answerSystem.js";

export interface Violation {
  readonly problem: string;
  /** The commands whose answers disagree, as typed after `hasim`. */
  readonly commands: readonly string[];
}

/** Lists where a rule does not hold. A law compares hasim's answers with each other, so it needs no known result. */
export type Law = (system: AnsweredSystem) => Violation[] | Promise<Violation[]>;

/** A tie within the solver's tolerance goes to the lower price, which may cost this many times more in total. */
export const INDIFFERENCE = 1.01;

/** Writes a violation so that its commands can be pasted into a shell, in the root of the repository. */
export const formatViolation = ({ problem, commands }: Violation): string =>
  [`# ${problem}`, ...commands.map((command) => `npx hasim ${command}`)].join("\n");

/** Checks the items one after the other, since commands share the process. */
export async function checkEach<T>(
  items: readonly T[],
  check: (item: T) => Violation[] | Promise<Violation[]>,
): Promise<Violation[]> {
  const violations: Violation[] = [];
  for (const item of items) violations.push(...(await check(item)));
  return violations;
}

/** Makes a law of a check of the plans that have their default screen. */
export const forEachScreen =
  (check: (plan: PlanSummary, answer: Answer, system: AnsweredSystem) => Violation[] | Promise<Violation[]>): Law =>
  (system) =>
    checkEach(
      system.answers.filter(({ result }) => result.screen),
      (answer) => check(answer.result.screen.summary, answer, system),
    );
