import { TIMED_ACTIVITY_NAMES } from "../../cluster/trace/parameterLabels.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { createInputError, runStepsCollectingProblems } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { parseFraction } from "../../input/units/fraction.js";
import { duration } from "../../input/units/optionParsers.js";
import type { SolverRunOptions, WallClockLimit } from "../../study/method/solverRunOptions.js";
import { DEFAULT_RUN_OPTIONS, MAX_MONTE_CARLO_REPLICATIONS } from "../../study/method/solverRunOptions.js";
import type { Flags } from "./flagValues.js";
import { findChoice, listRepeatedFlagValues, parseIntegerFlag } from "./flagValues.js";

/** The values of `--method`, each with its name in the library and in results. */
const METHODS: Readonly<Record<string, SolverRunOptions["method"]>> = {
  auto: "auto",
  "monte-carlo": "crude",
  "rare-event": "accelerated",
  exact: "exact",
  episodes: "episodes",
};

export const METHOD_CHOICES = Object.keys(METHODS);

interface MethodContext {
  /** Returns the milliseconds that count toward `--max-time`. */
  readonly readClockMs: () => number;
}

/**
 * Converts the method flags to `SolverRunOptions`.
 * @throws InputError listing every invalid flag.
 */
export function parseMethodOptions(flags: Flags, { readClockMs }: MethodContext): SolverRunOptions {
  const [replications, length, precision, maxEvents, phases, maxStates, limit] = runStepsCollectingProblems(
    () => parseReplications(flags.runs ?? "auto", flags["max-time"] !== undefined),
    () => (flags.length === undefined ? {} : { length: parsePositiveDuration("--length", flags.length) }),
    () => parsePrecision(String(flags.precision ?? "5%")),
    () => parseIntegerFlag("--max-events", flags["max-events"] ?? DEFAULT_RUN_OPTIONS.maxEvents, 1000),
    () => parsePhases(listRepeatedFlagValues(flags.phases)),
    () =>
      flags["max-states"] === undefined ? {} : { maxStates: parseIntegerFlag("--max-states", flags["max-states"], 2) },
    () =>
      flags["max-time"] === undefined
        ? {}
        : createTimeLimit(parsePositiveDuration("--max-time", flags["max-time"]), readClockMs),
  );
  return {
    ...DEFAULT_RUN_OPTIONS,
    method: parseMethod(flags.method ?? DEFAULT_RUN_OPTIONS.method),
    replications,
    ...length,
    precision,
    maxEvents,
    exact: { phases, ...maxStates },
    ...limit,
  };
}

function parseReplications(text: unknown, hasTimeLimit: boolean): SolverRunOptions["replications"] {
  if (text === "auto") return text;
  const count = parseIntegerFlag("--runs", text, 2);
  if (count <= MAX_MONTE_CARLO_REPLICATIONS || hasTimeLimit) return count;
  throw createInputError(
    "--runs",
    `${count} runs would not fit in memory; the limit is ${MAX_MONTE_CARLO_REPLICATIONS}`,
    "auto",
  );
}

function parseMethod(text: unknown): SolverRunOptions["method"] {
  const choice = findChoice(METHOD_CHOICES, text);
  if (choice) return METHODS[choice]!;
  throw createInputError("--method", `${quoteValueForMessage(text)} is not one of ${METHOD_CHOICES.join(", ")}`);
}

function createTimeLimit(seconds: number, readClockMs: () => number): WallClockLimit {
  const left = () => seconds * 1000 - readClockMs();
  return { left, goOn: () => left() > 0 };
}

function parsePositiveDuration(flag: string, text: unknown): number {
  const time = duration(String(text), flag);
  if (!(time > 0)) throw createInputError(flag, `"${text}" is not a duration above zero (such as 10s)`);
  return time;
}

function parsePrecision(text: string): number {
  const share = parseFraction(text);
  if (!("value" in share)) throw createInputError("--precision", share.message, share.suggestion);
  if (share.value > 0 && share.value < 1) return share.value;
  throw createInputError("--precision", `"${text}" is not between 0% and 100% (such as 5%)`);
}

const ACTIVITY_ALIASES: Readonly<Record<string, string>> = { detection: "detect", failure: "fail", life: "fail" };

function parsePhases(entries: readonly string[]): Record<string, number | "match"> {
  const phases: Record<string, number | "match"> = {};
  for (const entry of entries.flatMap((text) => text.split(","))) {
    const [name = "", count = ""] = entry.split("=");
    const activity = ACTIVITY_ALIASES[name] ?? name;
    if (!TIMED_ACTIVITY_NAMES.includes(activity))
      throw createInputError(
        "--phases",
        `"${name}" is not a delay in the model`,
        `${findClosestMatch(activity, TIMED_ACTIVITY_NAMES) ?? "detect"}=10`,
      );
    phases[activity] = count === "match" ? "match" : parseIntegerFlag("--phases", count, 1);
  }
  return phases;
}
