import { nearest } from "../input/diagnostics/nearest.js";
import { formatProblem, type InvalidInput, type Problem, quote } from "../input/diagnostics/problem.js";
import { isObject, listEntries } from "../kernel/collections.js";
import type { Overrides } from "../scenario/overrides.js";
import { readScenario } from "../scenario/readScenario.js";
import type { Question } from "../study/answer.js";
import { type Ask, DEFAULT_ASK, MAX_REPLICATIONS } from "../study/method/ask.js";
import type { StackQuestion } from "../study/stack/stackQuestion.js";
import { loadCatalogue } from "./catalogue.js";
import { InputProblems } from "./inputProblems.js";
import { questionIn, stackIn } from "./question.js";

/** A scenario as YAML or JSON text, or as the equivalent object. */
export type Given = string | object;

/**
 * Thrown by library functions for invalid input: the scenario, the overrides or the options. `problems` lists
 * everything that is wrong.
 * @example
 * try { simulate(text); } catch (error) { if (error instanceof ScenarioError) console.log(error.problems); }
 */
export class ScenarioError extends Error {
  override readonly name = "ScenarioError";

  /** The error message has one line per problem. */
  constructor(readonly problems: readonly Problem[]) {
    super(problems.map(formatProblem).join("\n"));
  }
}

/** Creates a `ScenarioError` with a single problem about an argument. */
export function wrongArgument(argument: string, message: string, suggestion?: string): ScenarioError {
  return new ScenarioError([{ file: argument, path: "", message, suggestion }]);
}

/**
 * Returns a scenario as text, serializing an object as JSON.
 * @throws ScenarioError if that is impossible.
 */
export function textOf(given: Given): string {
  if (typeof given === "string") return given;
  if (typeof given !== "object" || given === null)
    throw wrongArgument("scenario", `${quote(given ?? null)} is neither text nor an object`, "architecture: n+1");
  try {
    return JSON.stringify(given);
  } catch (error) {
    throw wrongArgument("scenario", `cannot be written as JSON: ${(error as Error).message.split("\n")[0]}`);
  }
}

/**
 * Returns `overrides` after checking that every value is a string.
 * @throws ScenarioError listing each that is not.
 */
export function textsIn(overrides: Overrides): Overrides {
  if (typeof overrides !== "object" || overrides === null)
    throw wrongArgument("overrides", `${quote(overrides ?? null)} is no object`, '{ nodes: "6" }');
  const wrong = Object.entries(overrides).filter(([, text]) => typeof text !== "string");
  const problems = wrong.map(([path, value]): Problem => {
    const message = `must be text in the notation of the file, not ${quote(value ?? null)}`;
    return { file: "overrides", path, value, message, suggestion: `"${String(value)}"` };
  });
  if (problems.length > 0) throw new ScenarioError(problems);
  return overrides;
}

/**
 * Parses a scenario with its overrides.
 * @throws ScenarioError listing every problem.
 */
export function understood(given: Given, overrides: Overrides) {
  return requireAccepted(readScenario(textOf(given), "scenario", loadCatalogue(), textsIn(overrides)));
}

/**
 * Parses a scenario and resolves its design.
 * @throws ScenarioError listing every problem, including settings that do not fit the design.
 */
export const questionFrom = (given: Given, overrides: Overrides): Question => asked(questionIn, given, overrides);

/**
 * Parses a scenario and resolves its stack.
 * @throws ScenarioError listing every problem, including settings that do not fit a service's design.
 */
export function stackFrom(given: Given, overrides: Overrides): StackQuestion {
  const stack = asked(stackIn, given, overrides);
  if (stack) return stack;
  throw wrongArgument("scenario", "has no stack: block");
}

function asked<Q>(question: (read: ReturnType<typeof understood>) => Q, given: Given, overrides: Overrides): Q {
  const read = understood(given, overrides);
  try {
    return question(read);
  } catch (error) {
    throw error instanceof InputProblems ? new ScenarioError(error.problems) : error;
  }
}

type Test = readonly [fits: (value: unknown) => boolean, wanted: string];

const aShare: Test = [(x) => typeof x === "number" && x > 0 && x < 1, "a number between 0 and 1"];
const whole = (least: number): Test => [
  (x) => Number.isSafeInteger(x) && Number(x) >= least,
  `a whole number of ${least} or more`,
];
const aFunction: Test = [(x) => typeof x === "function", "a function"];
const METHODS = ["auto", "crude", "accelerated", "exact"];

/** The validator for each field of `SolverRunOptions`. */
const FIELDS: Readonly<Record<keyof Ask, Test>> = {
  method: [(x) => METHODS.includes(String(x)), `one of ${METHODS.join(", ")}`],
  replications: [(x) => x === "auto" || whole(2)[0](x), `"auto" or ${whole(2)[1]}`],
  length: [(x) => Number.isFinite(x) && Number(x) > 0, "a number of seconds"],
  precision: aShare,
  maxEvents: whole(1),
  mttfEvents: whole(1),
  level: aShare,
  exact: [isObject, "an object"],
  effort: [isObject, "an object"],
  progress: aFunction,
  goOn: aFunction,
  left: aFunction,
};

/**
 * Validates run options and fills in the defaults.
 * @throws ScenarioError listing every invalid field.
 */
export function askFrom(given: Partial<Ask>): Ask {
  if (typeof given !== "object" || given === null) throw wrongArgument("ask", `${quote(given ?? null)} is no object`);
  const said = Object.entries(given).filter(([, value]) => value !== undefined);
  const problems = said.flatMap(([path, value]): Problem[] => {
    if (!Object.hasOwn(FIELDS, path)) {
      const known = Object.keys(FIELDS);
      return [
        { file: "ask", path, message: `unknown; known here: ${known.join(", ")}`, suggestion: nearest(path, known) },
      ];
    }
    const [fits, wanted] = FIELDS[path as keyof Ask];
    const message = `must be ${wanted}, not ${quote(value)}`;
    return fits(value) ? [] : [{ file: "ask", path, value, message }];
  });
  if (problems.length > 0) throw new ScenarioError(problems);
  if (Number(given.replications) > MAX_REPLICATIONS && !given.goOn) {
    const message = `must be at most ${MAX_REPLICATIONS}, not ${given.replications}`;
    throw new ScenarioError([{ file: "ask", path: "replications", value: given.replications, message }]);
  }
  return { ...DEFAULT_ASK, ...Object.fromEntries(said) };
}

/** Returns the result of a reader to a caller of the library. @throws ScenarioError if the reader rejected its input. */
export function requireAccepted<Result extends object>(result: Result | InvalidInput): Result {
  if ("problems" in result) throw new ScenarioError(result.problems);
  return result;
}

/** Lists files given as `{ name: text }`. @throws ScenarioError with `hint` if there are none or one is not text. */
export function listFiles(files: unknown, argument: string, hint: string): [name: string, text: string][] {
  const entries = listEntries(files);
  if (entries.length === 0 || entries.some(([, text]) => typeof text !== "string")) throw wrongArgument(argument, hint);
  return entries as [string, string][];
}
