import type { InvalidInput, Problem } from "../input/diagnostics/problem.js";

/** Thrown to end a command because of invalid user input. It carries all problems at once, and leads to exit code 2. */
export class InputProblems extends Error {
  constructor(readonly problems: readonly Problem[]) {
    super("the input is wrong");
  }
}

/**
 * Returns the problems of an `InputError`, so that they can be reported together with others.
 * @throws any other error unchanged.
 */
export function problemsIn(error: unknown): readonly Problem[] {
  if (error instanceof InputProblems) return error.problems;
  throw error;
}

/**
 * Runs independent steps and returns their results, continuing after a step rejects its input.
 * @throws InputError with the problems of all steps.
 */
export function eachOf<Found extends unknown[]>(...finds: { [I in keyof Found]: () => Found[I] }): Found {
  const problems: Problem[] = [];
  const found: unknown[] = [];
  for (const find of finds) {
    try {
      found.push(find());
    } catch (error) {
      problems.push(...problemsIn(error));
    }
  }
  if (problems.length > 0) throw new InputProblems(problems);
  return found as Found;
}

/**
 * Runs independent steps, which may be asynchronous, and returns their results.
 * @throws InputError with the problems of all steps.
 */
export async function eachAwaited<Found extends unknown[]>(
  ...finds: { [I in keyof Found]: () => Found[I] | Promise<Found[I]> }
): Promise<Found> {
  const ends = await Promise.allSettled(finds.map(async (find) => find()));
  const told = ends.map((end) => () => {
    if (end.status === "rejected") throw end.reason;
    return end.value;
  });
  return eachOf(...told) as Found;
}

/** Creates an `InputError` with a single problem about a flag or a whole file. */
export function inputProblem(file: string, message: string, suggestion?: string): InputProblems {
  return new InputProblems([{ file, path: "", message, suggestion }]);
}

/** Returns the result of a reader. @throws InputProblems if the reader rejected its input. */
export function requireValid<Result extends object>(result: Result | InvalidInput): Result {
  if ("problems" in result) throw new InputProblems(result.problems);
  return result;
}
