import type { Message } from "../format/messages/message.js";
import { toProblemText } from "../format/messages/problemText.js";
import type { InvalidInputResult, Problem } from "./inputProblem.js";

/** Thrown to end a command because of invalid user input. It carries all problems at once, and leads to exit code 2. */
export class InputError extends Error {
  constructor(readonly problems: readonly Problem[]) {
    super("invalid input");
  }
}

/**
 * Returns the problems of an `InputError`, so that they can be reported together with others.
 * @throws any other error unchanged.
 */
export function extractInputProblems(error: unknown): readonly Problem[] {
  if (error instanceof InputError) return error.problems;
  throw error;
}

/** Runs a step and returns its problems instead of throwing them. Use it when one of several inputs may be invalid. */
export function catchInputProblems<Result>(step: () => Result): Result | InvalidInputResult {
  try {
    return step();
  } catch (error) {
    return { problems: extractInputProblems(error) };
  }
}

/**
 * Runs independent steps and returns their results, continuing after a step rejects its input.
 * @throws InputError with the problems of all steps.
 */
export function runStepsCollectingProblems<Results extends unknown[]>(
  ...steps: { [I in keyof Results]: () => Results[I] }
): Results {
  const problems: Problem[] = [];
  const results: unknown[] = [];
  for (const step of steps) {
    try {
      results.push(step());
    } catch (error) {
      problems.push(...extractInputProblems(error));
    }
  }
  if (problems.length > 0) throw new InputError(problems);
  return results as Results;
}

/**
 * Runs independent steps, which may be asynchronous, one after another, and returns their results.
 * @throws InputError with the problems of all steps.
 */
export async function runStepsCollectingProblemsAsync<Results extends unknown[]>(
  ...steps: { [I in keyof Results]: () => Results[I] | Promise<Results[I]> }
): Promise<Results> {
  const outcomes: PromiseSettledResult<unknown>[] = [];
  for (const step of steps) outcomes.push(...(await Promise.allSettled([(async () => step())()])));
  const replays = outcomes.map((outcome) => () => {
    if (outcome.status === "rejected") throw outcome.reason;
    return outcome.value;
  });
  return runStepsCollectingProblems(...replays) as Results;
}

/** Creates an `InputError` with a single problem about a flag or a whole file. */
export function createInputError(file: string, message: Message, suggestion?: Message): InputError {
  return new InputError([{ file, path: "", ...toProblemText(message, suggestion) }]);
}

/**
 * Returns a parser's result.
 * @throws InputError if the parser rejected its input.
 */
export function unwrapOrThrowInputError<Result extends object>(result: Result | InvalidInputResult): Result {
  if ("problems" in result) throw new InputError(result.problems);
  return result;
}
