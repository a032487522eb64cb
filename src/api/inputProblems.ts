import type { InvalidInput, Problem } from "../input/diagnostics/problem.js";

/** Thrown to end a command because of what a person wrote: every problem at once, exit code 2. */
export class InputProblems extends Error {
  constructor(readonly problems: readonly Problem[]) {
    super("the input is wrong");
  }
}

/** The problems that an error tells, where others may be wrong as well. @throws any other error again. */
export function problemsIn(error: unknown): readonly Problem[] {
  if (error instanceof InputProblems) return error.problems;
  throw error;
}

/** What each of several that know nothing of one another finds. @throws InputProblems with the problems of all. */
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

/** The same where some have to be waited for. */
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

/** One problem with a flag or a file as a whole. */
export function inputProblem(file: string, message: string, suggestion?: string): InputProblems {
  return new InputProblems([{ file, path: "", message, suggestion }]);
}

/** Returns the result of a reader. @throws InputProblems if the reader rejected its input. */
export function requireValid<Result extends object>(result: Result | InvalidInput): Result {
  if ("problems" in result) throw new InputProblems(result.problems);
  return result;
}
