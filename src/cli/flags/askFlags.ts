import type { Argv } from "yargs";
import { eachOf, inputProblem } from "../../api/inputProblems.js";
import { ACTIVITIES } from "../../cluster/trace/lawNames.js";
import { nearest } from "../../input/diagnostics/nearest.js";
import { parseDuration } from "../../input/units/duration.js";
import { parseShare } from "../../input/units/share.js";
import { type Ask, DEFAULT_ASK, MAX_REPLICATIONS, type TimeLimit } from "../../study/method/ask.js";
import { progressLine } from "../terminal/progress.js";
import { type Flags, oneOf, parseFlag, text, whole } from "./given.js";

/** Adds the flags that control how a result is computed. */
export function withAskFlags<T>(yargs: Argv<T>): Argv<T> {
  const ofMethod = (describe: string) => text("Method:", describe);
  return yargs.options({
    method: {
      ...oneOf(["auto", "crude", "accelerated", "exact"]),
      default: DEFAULT_ASK.method,
      describe: "simulate, simulate with rare failures drawn more often, solve the Markov chain, or what fits best",
      group: "Method:",
    },
    replications: { ...ofMethod("how many, or auto"), default: "auto" },
    length: ofMethod("time that each replication is seen: the mission, or less where few could be made"),
    precision: {
      ...ofMethod("half-width of the interval of unavailability, where replications are auto"),
      default: "5%",
    },
    "max-events": { ...ofMethod("activities after which auto stops all the same"), default: "3000000" },
    "max-time": ofMethod("time after which it stops all the same, such as 10s; the answer says how to replay it"),
    phases: { ...ofMethod("exact only: activity=k Erlang phases or activity=match"), array: true },
    "max-states": ofMethod("exact only: largest chain; 300000 states unless told"),
  }) as unknown as Argv<T>;
}

/**
 * Converts the method flags to `SolverRunOptions`.
 * @throws InputError listing every invalid flag.
 */
export function askOf(flags: Flags): Ask {
  const [replications, length, precision, maxEvents, phases, maxStates, limit] = eachOf(
    () => parseReplications(flags.replications, flags["max-time"] !== undefined),
    () => (flags.length === undefined ? {} : { length: timeOf("--length", flags.length) }),
    () => precisionOf(String(flags.precision ?? "5%")),
    () => whole("--max-events", flags["max-events"] ?? DEFAULT_ASK.maxEvents, 1000),
    () => phasesOf((flags.phases as string[] | undefined) ?? []),
    () => (flags["max-states"] === undefined ? {} : { maxStates: whole("--max-states", flags["max-states"], 2) }),
    () => (flags["max-time"] === undefined ? {} : timeLimit(flags["max-time"])),
  );
  return {
    ...DEFAULT_ASK,
    method: flags.method as Ask["method"],
    replications,
    ...length,
    precision,
    maxEvents,
    exact: { phases, progress: progressLine("states"), ...maxStates },
    progress: progressLine(),
    ...limit,
  };
}

function parseReplications(text: unknown, hasTimeLimit: boolean): Ask["replications"] {
  if (text === "auto") return text;
  const count = whole("--replications", text, 2);
  if (count <= MAX_REPLICATIONS || hasTimeLimit) return count;
  throw inputProblem("--replications", `${count} would not fit into memory; the limit is ${MAX_REPLICATIONS}`, "auto");
}

/** Creates the time limit for `--max-time`, which counts from the start of the process. */
function timeLimit(text: unknown): TimeLimit {
  const seconds = timeOf("--max-time", text);
  const left = () => seconds * 1000 - performance.now();
  return { left, goOn: () => left() > 0 };
}

function timeOf(flag: string, text: unknown): number {
  const time = parseFlag(flag, parseDuration, text);
  if (!(time > 0)) throw inputProblem(flag, `"${text}" is no time at all (such as 10s)`);
  return time;
}

function precisionOf(text: string): number {
  const share = parseShare(text);
  if (!("value" in share)) throw inputProblem("--precision", share.message, share.suggestion);
  if (share.value > 0 && share.value < 1) return share.value;
  throw inputProblem("--precision", `"${text}" is not between 0 and 1 (such as 5%)`);
}

const ALIASES: Readonly<Record<string, string>> = { detection: "detect", failure: "fail", life: "fail" };

function phasesOf(given: readonly string[]): Record<string, number | "match"> {
  const phases: Record<string, number | "match"> = {};
  for (const entry of given.flatMap((text) => text.split(","))) {
    const [name = "", count = ""] = entry.split("=");
    const activity = ALIASES[name] ?? name;
    if (!ACTIVITIES.includes(activity))
      throw inputProblem("--phases", `"${name}" is not an activity`, `${nearest(activity, ACTIVITIES) ?? "detect"}=10`);
    phases[activity] = count === "match" ? "match" : whole("--phases", count, 1);
  }
  return phases;
}
