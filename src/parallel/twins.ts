import type * as answers from "../api/answers.js";
import { askFrom, type Given, ScenarioError, textOf, textsIn, wrongArgument } from "../api/given.js";
import { type Problem, quote } from "../input/diagnostics/problem.js";
import { TooMuch } from "../kernel/tooMuch.js";
import type { Overrides } from "../scenario/overrides.js";
import type { Ask, SoFar } from "../study/method/ask.js";
import { sharedCell } from "./hands.js";
import { MOST_THREADS, started } from "./threads.js";

/** How an async call is computed. These options never affect the result. */
export interface Computing {
  /** Number of threads; defaults to one per core. */
  readonly workers?: number;
  /** A directory for caching finished blocks, from which an aborted or modified call resumes. */
  readonly keep?: string;
  /** Aborts the work; the promise is rejected with the signal's reason. */
  readonly signal?: AbortSignal;
}

type Name = Exclude<keyof typeof answers, "check">;
type Answer<N extends Name> = Promise<ReturnType<(typeof answers)[N]>>;

/** The request sent to the worker thread that makes a call. */
export interface Call {
  readonly name: Name;
  readonly given: readonly unknown[];
  readonly ask: Partial<Ask>;
  readonly workers: number | undefined;
  readonly keep: string | undefined;
  /** The time limit in milliseconds, if any, and a shared cell that is set once `goOn` returns false. */
  readonly left: number | undefined;
  readonly stop: Int32Array | undefined;
}

/** A message from the worker thread that makes a call. */
export type Told =
  | { readonly progress: readonly [done: number, of: number | null, soFar: SoFar, what: string | undefined] }
  | { readonly result: unknown }
  | { readonly problems: readonly Problem[] }
  | { readonly tooMuch: string };

/** Interval at which `goOn` is polled. */
const GLANCE = 20;

async function called<N extends Name>(
  name: N,
  given: readonly unknown[],
  asked: Partial<Ask>,
  computing: Computing,
): Answer<N> {
  askFrom(asked);
  const { workers, keep, signal } = checked(computing);
  signal?.throwIfAborted();
  const { progress, goOn, left, exact: { progress: _, goOn: __, ...exact } = {}, ...ask } = asked;
  const stop = goOn && sharedCell();
  const call: Call = { name, given, ask: { ...ask, exact }, workers, keep, left: left?.(), stop };
  const { worker, port } = started("call", call);
  const timer = stop && setInterval(() => Atomics.store(stop, 0, Number(!goOn())), GLANCE);
  const over = new AbortController();
  try {
    return await new Promise((resolve, reject) => {
      signal?.addEventListener("abort", () => reject(signal.reason), { signal: over.signal });
      worker.on("error", reject);
      port.on("message", (told: Told) => {
        try {
          if ("problems" in told) throw new ScenarioError(told.problems);
          if ("tooMuch" in told) throw new TooMuch(told.tooMuch);
          if ("result" in told) return resolve(told.result as never);
          const [done, of, soFar, what] = told.progress;
          progress?.(done, of, () => soFar, what);
        } catch (error) {
          reject(error);
        }
      });
    });
  } finally {
    over.abort();
    clearInterval(timer);
    await worker.terminate();
  }
}

function checked(computing: Computing): Computing {
  const { workers = 1, keep = ".", signal: _, ...others } = computing;
  const [other] = Object.keys(others);
  if (other !== undefined)
    throw wrongArgument("computing", `${quote(other)} is unknown; known here: workers, keep, signal`);
  if (!Number.isInteger(workers) || workers < 1 || workers > MOST_THREADS)
    throw wrongArgument("computing", `workers must be a whole number from 1 to ${MOST_THREADS}, not ${quote(workers)}`);
  if (typeof keep !== "string" || keep === "")
    throw wrongArgument("computing", `keep must name a folder, not ${quote(keep)}`);
  return computing;
}

const asking =
  <N extends Name>(name: N) =>
  async (scenario: Given, overrides: Overrides = {}, ask: Partial<Ask> = {}, computing: Computing = {}): Answer<N> =>
    called(name, [textOf(scenario), textsIn(overrides)], ask, computing);

/** Runs `simulate` on worker threads without blocking the event loop. The other async functions work the same way. */
export const simulateAsync = asking("simulate");
export const solveAsync = asking("solve");
export const stackAsync = asking("stack");

export const compareAsync = async (
  scenarios: readonly Given[],
  overrides: Overrides = {},
  ask: Partial<Ask> = {},
  computing: Computing = {},
): Answer<"compare"> =>
  called("compare", [Array.isArray(scenarios) ? scenarios.map(textOf) : [], textsIn(overrides)], ask, computing);

export const verifyAsync = async (
  scenario: Given,
  seeds?: readonly string[],
  ask: Partial<Ask> = {},
  computing: Computing = {},
): Answer<"verify"> => called("verify", [textOf(scenario), seeds], ask, computing);

export const planAsync = (scenario: Given, overrides?: Overrides, computing?: Computing): Answer<"plan"> =>
  asking("plan")(scenario, overrides, {}, computing);

export const drillAsync = (scenario: Given, overrides?: Overrides, computing?: Computing): Answer<"drill"> =>
  asking("drill")(scenario, overrides, {}, computing);
