import { InputError } from "../input/diagnostics/inputError.js";
import {
  formatInputError,
  type InvalidInputResult,
  type Problem,
  quoteValueForMessage,
} from "../input/diagnostics/inputProblem.js";
import { type RelatedTerms, suggestNames, withSuggestions } from "../input/diagnostics/suggestNames.js";
import type { ParsedValidScenario } from "../jobs/requests/resolveScenarioDesigns.js";
import { resolveDesignOrThrow, resolveStackDesignsOrThrow } from "../jobs/requests/resolveScenarioDesigns.js";
import { isObject, listEntries } from "../kernel/collections.js";
import type { PlanRequest } from "../planner/request/planRequest.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import { parseScenario } from "../scenario/parseScenario.js";
import { type AppliedQuestion, applyQuestion } from "../scenario/question/applyQuestion.js";
import type { Job } from "../scenario/question/keyUses.js";
import type { StatedKey } from "../scenario/question/statedKeys.js";
import type { ScenarioDocument } from "../scenario/scenarioDocument.js";
import type { ScenarioWithDesign } from "../study/design/scenarioWithDesign.js";
import {
  DEFAULT_RUN_OPTIONS,
  MAX_MONTE_CARLO_REPLICATIONS,
  type SolverRunOptions,
} from "../study/method/solverRunOptions.js";
import type { ServiceStackWithDesigns } from "../study/stack/clusterDesignsAndDomains.js";
import { expandPlanShorthand } from "./planShorthand.js";
import { loadPresetCatalog } from "./presetCatalog.js";

/** A scenario as YAML or JSON text, or as the equivalent object. Any object compiles; `ScenarioDocument` is strict. */
export type ScenarioInput = string | ScenarioDocument | object;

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
    super(problems.map(formatInputError).join("\n"));
  }
}

/** Creates a `ScenarioError` with a single problem about an argument. */
export function createArgumentError(argument: string, message: string, suggestion?: string): ScenarioError {
  return new ScenarioError([{ file: argument, path: "", message, suggestion }]);
}

/**
 * Returns a scenario as text, serializing an object as JSON.
 * @throws ScenarioError if that is impossible.
 */
export function toScenarioText(input: ScenarioInput): string {
  if (typeof input === "string") return input;
  if (typeof input !== "object" || input === null)
    throw createArgumentError(
      "scenario",
      `must be a string or an object, not ${quoteValueForMessage(input ?? null)}`,
      "architecture: n+1",
    );
  try {
    return JSON.stringify(input);
  } catch (error) {
    throw createArgumentError("scenario", `cannot be serialized as JSON: ${(error as Error).message.split("\n")[0]}`);
  }
}

/**
 * Returns `overrides` after checking that every value is a string.
 * @throws ScenarioError listing each that is not.
 */
export function requireStringOverrides(overrides: ScenarioOverrides): ScenarioOverrides {
  if (typeof overrides !== "object" || overrides === null)
    throw createArgumentError(
      "overrides",
      `must be an object, not ${quoteValueForMessage(overrides ?? null)}`,
      '{ nodes: "6" }',
    );
  const invalid = Object.entries(overrides).filter(([, text]) => typeof text !== "string");
  const problems = invalid.map(([path, value]): Problem => {
    if (Object.hasOwn(SIMULATE_VALIDATORS, path))
      return { file: "overrides", path, value, message: "is an option; pass it in the argument after the overrides" };
    const message = `must be a string in scenario notation, not ${quoteValueForMessage(value ?? null)}`;
    return { file: "overrides", path, value, message, suggestion: `"${String(value)}"` };
  });
  if (problems.length > 0) throw new ScenarioError(problems);
  return overrides;
}

/**
 * Creates the planner's request from a library function's arguments.
 * @throws ScenarioError if one has the wrong type.
 */
export const toPlanRequest = (
  scenario: ScenarioInput,
  overrides: ScenarioOverrides,
  job: Job = "plan",
  takes?: (key: StatedKey) => boolean,
): PlanRequest & AppliedQuestion => ({
  ...selectForJob(expandPlanShorthand(scenario), overrides, job, takes),
  fileName: "scenario",
  catalog: loadPresetCatalog(),
});

/**
 * Selects the part of a scenario that a job uses.
 * @throws ScenarioError if the job would need a table or an option that the scenario states.
 */
export const selectForJob = (
  scenario: ScenarioInput,
  overrides: ScenarioOverrides,
  job: Job,
  takes?: (key: StatedKey) => boolean,
): AppliedQuestion =>
  throwAsScenarioError(() =>
    applyQuestion(toScenarioText(scenario), "scenario", job, requireStringOverrides(overrides), takes),
  );

/**
 * Parses a scenario with its overrides.
 * @throws ScenarioError listing every problem.
 */
export function parseScenarioInput(input: ScenarioInput, overrides: ScenarioOverrides) {
  const selected = selectForJob(input, overrides, "run");
  return unwrapOrThrowScenarioError(parseScenario(selected.text, "scenario", loadPresetCatalog(), selected.overrides));
}

/**
 * Resolves the design of a parsed scenario.
 * @param forStack what to do instead if the scenario is a stack.
 * @throws ScenarioError listing every setting that does not fit the design.
 */
export function requireCluster(
  parsed: ParsedValidScenario,
  forStack = "use the function stack to evaluate a stack, or compareStacks to compare it",
): ScenarioWithDesign {
  const message = `this function needs a single cluster; ${forStack}`;
  if (parsed.scenario.stack) throw new ScenarioError([parsed.toProblem({ path: ["stack"], message, at: "key" })]);
  return throwAsScenarioError(() => resolveDesignOrThrow(parsed));
}

/**
 * Resolves the stack of a parsed scenario.
 * @throws ScenarioError listing every setting that does not fit a service's design.
 */
export function requireStack(parsed: ParsedValidScenario): ServiceStackWithDesigns {
  const stack = throwAsScenarioError(() => resolveStackDesignsOrThrow(parsed));
  if (stack) return stack;
  throw createArgumentError("scenario", "has no stack section");
}

/**
 * Parses a scenario and resolves its design, as `requireCluster` does.
 * @throws ScenarioError listing every problem.
 */
export const parseScenarioWithDesign = (
  input: ScenarioInput,
  overrides: ScenarioOverrides,
  forStack?: string,
): ScenarioWithDesign => requireCluster(parseScenarioInput(input, overrides), forStack);

/**
 * Parses a scenario and resolves its stack.
 * @throws ScenarioError listing every problem.
 */
export const parseStackScenario = (input: ScenarioInput, overrides: ScenarioOverrides): ServiceStackWithDesigns =>
  requireStack(parseScenarioInput(input, overrides));

/** Runs a step that the library shares with the commands, and turns its `InputError` into a `ScenarioError`. */
export function throwAsScenarioError<Result>(step: () => Result): Result {
  try {
    return step();
  } catch (error) {
    throw error instanceof InputError ? new ScenarioError(error.problems) : error;
  }
}

export type Validator = readonly [fits: (value: unknown) => boolean, wanted: string];

const isFraction: Validator = [(x) => typeof x === "number" && x > 0 && x < 1, "a number between 0 and 1"];
export const isText: Validator = [(x) => typeof x === "string", "a string"];
export const isBoolean: Validator = [(x) => typeof x === "boolean", "true or false"];
export const isIntegerFrom = (min: number): Validator => [
  (x) => Number.isSafeInteger(x) && Number(x) >= min,
  `a whole number of ${min} or more`,
];
const isFunction: Validator = [(x) => typeof x === "function", "a function"];
const METHODS = ["auto", "crude", "accelerated", "exact", "episodes"];

const OPTION_RELATED_TERMS: RelatedTerms = {
  "runs, trials, iterations": ["replications"],
  confidence: ["level"],
  solver: ["method"],
};

/** The validator for each field of `SolverRunOptions`. */
const OPTION_VALIDATORS: Readonly<Record<keyof SolverRunOptions, Validator>> = {
  method: [(x) => METHODS.includes(String(x)), `one of ${METHODS.join(", ")}`],
  replications: [(x) => x === "auto" || isIntegerFrom(2)[0](x), `"auto" or ${isIntegerFrom(2)[1]}`],
  length: [(x) => Number.isFinite(x) && Number(x) > 0, "a number of seconds"],
  precision: isFraction,
  maxEvents: isIntegerFrom(1),
  mttfEvents: isIntegerFrom(1),
  level: isFraction,
  exact: [isObject, "an object"],
  effort: [isObject, "an object"],
  tabulatesFailures: isBoolean,
  progress: isFunction,
  goOn: isFunction,
  left: isFunction,
};

const SIMULATE_VALIDATORS = { ...OPTION_VALIDATORS, varyDefaults: isBoolean };

/**
 * Returns the options that are not undefined, after checking each with its validator.
 * @throws ScenarioError listing every invalid field.
 */
export function validateOptions<Options extends object>(
  options: Options,
  validators: Readonly<Record<keyof Options, Validator>>,
): Options {
  if (typeof options !== "object" || options === null)
    throw createArgumentError("options", `must be an object, not ${quoteValueForMessage(options ?? null)}`);
  const specified = Object.entries(options).filter(([, value]) => value !== undefined);
  const problems = specified.flatMap(([path, value]): Problem[] => {
    if (!Object.hasOwn(validators, path)) {
      const known = Object.keys(validators);
      const names = suggestNames(path, known, OPTION_RELATED_TERMS);
      const message = names.length > 0 ? "unknown option" : `unknown option; valid options are ${known.join(", ")}`;
      return [{ file: "options", path, ...withSuggestions(message, names) }];
    }
    const [isValid, expected] = validators[path as keyof Options];
    const message = `must be ${expected}, not ${quoteValueForMessage(value)}`;
    return isValid(value) ? [] : [{ file: "options", path, value, message }];
  });
  if (problems.length > 0) throw new ScenarioError(problems);
  return Object.fromEntries(specified) as Options;
}

/**
 * Validates run options and fills in the defaults.
 * @param defaults those that differ from `DEFAULT_RUN_OPTIONS`.
 * @throws ScenarioError listing every invalid field.
 */
export function resolveRunOptions(
  options: Partial<SolverRunOptions>,
  defaults: Partial<SolverRunOptions> = {},
): SolverRunOptions {
  const specified = validateOptions(options, OPTION_VALIDATORS);
  if (Number(options.replications) > MAX_MONTE_CARLO_REPLICATIONS && !options.goOn) {
    const message = `must be at most ${MAX_MONTE_CARLO_REPLICATIONS}, not ${options.replications}`;
    throw new ScenarioError([{ file: "options", path: "replications", value: options.replications, message }]);
  }
  return { ...DEFAULT_RUN_OPTIONS, ...defaults, ...specified };
}

/** The options of `simulate` and `solve`. */
export interface SimulateOptions extends Partial<SolverRunOptions> {
  /**
   * Also evaluates the cluster with its defaults at the ends of their ranges, as the command does. That fills
   * `inputUncertainty`, `downtimeRange` and `defaultsThatMatter`, and takes about a dozen more short runs. Default: false.
   */
  readonly varyDefaults?: boolean | undefined;
}

/**
 * Validates the options of `simulate`, and separates those of the solver.
 * @throws ScenarioError listing every invalid field.
 */
export function resolveSimulateOptions(options: SimulateOptions): { solver: SolverRunOptions; varyDefaults: boolean } {
  const { varyDefaults = false, ...solver } = validateOptions(options, SIMULATE_VALIDATORS);
  return { solver: resolveRunOptions(solver), varyDefaults };
}

/**
 * Returns a parser's result to a caller of the library.
 * @throws ScenarioError if the parser rejected its input.
 */
export function unwrapOrThrowScenarioError<Result extends object>(result: Result | InvalidInputResult): Result {
  if ("problems" in result) throw new ScenarioError(result.problems);
  return result;
}

/**
 * Lists files given as `{ name: text }`.
 * @throws ScenarioError with `hint` if there are none or one is not text.
 */
export function validateFileTextsArgument(
  files: unknown,
  argument: string,
  hint: string,
): [name: string, text: string][] {
  const entries = listEntries(files);
  if (entries.length === 0 || entries.some(([, text]) => typeof text !== "string"))
    throw createArgumentError(argument, hint);
  return entries as [string, string][];
}
