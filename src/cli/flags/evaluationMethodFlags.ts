import type { Argv } from "yargs";
import { TIMED_ACTIVITY_NAMES } from "../../cluster/trace/parameterLabels.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { createInputError, runStepsCollectingProblems } from "../../input/diagnostics/inputError.js";
import { parseDuration } from "../../input/units/duration.js";
import { parseFraction } from "../../input/units/fraction.js";
import {
  DEFAULT_RUN_OPTIONS,
  MAX_MONTE_CARLO_REPLICATIONS,
  type SolverRunOptions,
  type WallClockLimit,
} from "../../study/method/solverRunOptions.js";
import { createChainProgress } from "../terminal/chainProgress.js";
import { createProgressLine } from "../terminal/progressLine.js";
import { choiceFlag, type Flags, parseIntegerFlag, parseQuantityFlag, stringFlag } from "./flagHelpers.js";

/** Adds the flags that control how a result is computed. */
export function withEvaluationMethodFlags<T>(yargs: Argv<T>): Argv<T> {
  const methodFlag = (describe: string) => stringFlag("Simulation:", describe);
  return yargs.options({
    method: {
      ...choiceFlag(["auto", "crude", "accelerated", "exact", "episodes"]),
      default: DEFAULT_RUN_OPTIONS.method,
      describe:
        "How to compute the result: by Monte Carlo simulation, by rare-event sampling, exactly from a Markov chain, or from failure episodes, without random numbers.",
      group: "Simulation:",
    },
    replications: {
      ...methodFlag("Number of simulation runs, or auto to continue until --precision is reached."),
      default: "auto",
    },
    length: methodFlag("Simulated time in each run. Default: the horizon, or less if that would allow too few runs."),
    precision: {
      ...methodFlag(
        "With --runs auto, stop once the confidence interval of the downtime is within this share of the estimate.",
      ),
      default: "5%",
    },
    "max-events": {
      ...methodFlag("With --runs auto, stop after this many simulated events even if --precision is not reached."),
      default: "3000000",
    },
    "max-time": methodFlag("Stop after this much real time, such as 10s. The output says how to reproduce the result."),
    phases: {
      ...methodFlag(
        "For the exact solver, model a delay with several Erlang phases, such as detection=4. Use detection=match to fit the number to its variance.",
      ),
      array: true,
    },
    "max-states": methodFlag("For the exact solver, the maximum number of states. Default: 300000."),
  }) as unknown as Argv<T>;
}

/**
 * Converts the method flags to `SolverRunOptions`.
 * @throws InputError listing every invalid flag.
 */
export function parseEvaluationMethodFlags(flags: Flags): SolverRunOptions {
  const [replications, length, precision, maxEvents, phases, maxStates, limit] = runStepsCollectingProblems(
    () => parseReplications(flags.replications, flags["max-time"] !== undefined),
    () => (flags.length === undefined ? {} : { length: parsePositiveDuration("--length", flags.length) }),
    () => parsePrecision(String(flags.precision ?? "5%")),
    () => parseIntegerFlag("--max-events", flags["max-events"] ?? DEFAULT_RUN_OPTIONS.maxEvents, 1000),
    () => parsePhases((flags.phases as string[] | undefined) ?? []),
    () =>
      flags["max-states"] === undefined ? {} : { maxStates: parseIntegerFlag("--max-states", flags["max-states"], 2) },
    () => (flags["max-time"] === undefined ? {} : createTimeLimit(flags["max-time"])),
  );
  return {
    ...DEFAULT_RUN_OPTIONS,
    method: flags.method as SolverRunOptions["method"],
    replications,
    ...length,
    precision,
    maxEvents,
    exact: {
      phases,
      progress: createChainProgress(flags.method === "exact" && flags["max-states"] === undefined),
      ...maxStates,
    },
    progress: createProgressLine(),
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

/** Creates the time limit for `--max-time`, which counts from the start of the process. */
function createTimeLimit(text: unknown): WallClockLimit {
  const seconds = parsePositiveDuration("--max-time", text);
  const left = () => seconds * 1000 - performance.now();
  return { left, goOn: () => left() > 0 };
}

function parsePositiveDuration(flag: string, text: unknown): number {
  const time = parseQuantityFlag(flag, parseDuration, text);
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
