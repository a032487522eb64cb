import type { SimulateOptions } from "../api/argumentValidation.js";
import {
  createArgumentError,
  requireStringOverrides,
  resolveSimulateOptions,
  ScenarioError,
  type ScenarioInput,
  toScenarioText,
} from "../api/argumentValidation.js";
import type { CapacityOptions, TraceOptions } from "../api/capacityAndTrace.js";
import { expandPlanShorthand } from "../api/planShorthand.js";
import { type SweepValues, toSweepAxes } from "../api/sweepAndCompareStacks.js";
import type { WORKER_CALLABLE_FUNCTIONS } from "../api/workerCallableFunctions.js";
import { type Problem, quoteValueForMessage } from "../input/diagnostics/inputProblem.js";
import { ComputationTooLargeError } from "../kernel/computationTooLargeError.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import type { InterimUnavailabilityOrText, SolverRunOptions } from "../study/method/solverRunOptions.js";
import { createSharedAtomicInt32 } from "./taskExecutor.js";
import { MAX_WORKER_THREADS, startWorkerThread } from "./threadExecutor.js";

/** How an async call is computed. These options never affect the result. */
export interface ParallelExecutionOptions {
  /** Number of threads; defaults to one per core. */
  readonly workers?: number;
  /** A directory for caching finished blocks, from which an aborted or modified call resumes. */
  readonly keep?: string;
  /** Aborts the work; the promise is rejected with the signal's reason. */
  readonly signal?: AbortSignal;
}

type Name = keyof typeof WORKER_CALLABLE_FUNCTIONS;
type AsyncResult<N extends Name> = Promise<ReturnType<(typeof WORKER_CALLABLE_FUNCTIONS)[N]>>;

/** The request sent to the worker thread that makes a call. */
export interface WorkerApiCallRequest {
  readonly name: Name;
  readonly given: readonly unknown[];
  readonly ask: Partial<SolverRunOptions>;
  readonly workers: number | undefined;
  readonly keep: string | undefined;
  /** The time limit in milliseconds, if any, and a shared cell that is set once `goOn` returns false. */
  readonly left: number | undefined;
  readonly stop: Int32Array | undefined;
}

/** A message from the worker thread that makes a call. */
export type WorkerApiCallResponse =
  | {
      readonly progress: readonly [
        done: number,
        of: number | null,
        soFar: InterimUnavailabilityOrText,
        what: string | undefined,
      ];
    }
  | { readonly result: unknown }
  | { readonly problems: readonly Problem[] }
  | { readonly tooMuch: string };

/** Interval at which `goOn` is polled. */
const POLL_INTERVAL_MS = 20;

async function callInWorker<N extends Name>(
  name: N,
  args: readonly unknown[],
  options: Partial<SolverRunOptions>,
  compute: ParallelExecutionOptions,
): AsyncResult<N> {
  // The function itself rejects an option that only another one takes.
  resolveSimulateOptions(options);
  const { workers, keep, signal } = validateComputeOptions(compute);
  signal?.throwIfAborted();
  const { progress, goOn, left, exact: { progress: _, goOn: __, ...exact } = {}, ...ask } = options;
  const stop = goOn && createSharedAtomicInt32();
  const call: WorkerApiCallRequest = { name, given: args, ask: { ...ask, exact }, workers, keep, left: left?.(), stop };
  const { worker, port } = startWorkerThread("call", call);
  const timer = stop && setInterval(() => Atomics.store(stop, 0, Number(!goOn())), POLL_INTERVAL_MS);
  const cleanup = new AbortController();
  try {
    return await new Promise((resolve, reject) => {
      signal?.addEventListener("abort", () => reject(signal.reason), { signal: cleanup.signal });
      worker.on("error", reject);
      port.on("message", (message: WorkerApiCallResponse) => {
        try {
          if ("problems" in message) throw new ScenarioError(message.problems);
          if ("tooMuch" in message) throw new ComputationTooLargeError(message.tooMuch);
          if ("result" in message) return resolve(message.result as never);
          const [done, total, interimResult, label] = message.progress;
          progress?.(done, total, () => interimResult, label);
        } catch (error) {
          reject(error);
        }
      });
    });
  } finally {
    cleanup.abort();
    clearInterval(timer);
    await worker.terminate();
  }
}

function validateComputeOptions(compute: ParallelExecutionOptions): ParallelExecutionOptions {
  const { workers = 1, keep = ".", signal: _, ...others } = compute;
  const [other] = Object.keys(others);
  if (other !== undefined)
    throw createArgumentError(
      "computing",
      `unknown option ${quoteValueForMessage(other)}; valid options: workers, keep, signal`,
    );
  if (!Number.isInteger(workers) || workers < 1 || workers > MAX_WORKER_THREADS)
    throw createArgumentError(
      "computing",
      `workers must be a whole number from 1 to ${MAX_WORKER_THREADS}, not ${quoteValueForMessage(workers)}`,
    );
  if (typeof keep !== "string" || keep === "")
    throw createArgumentError("computing", `keep must name a folder, not ${quoteValueForMessage(keep)}`);
  return compute;
}

const defineAsync =
  <N extends Name>(name: N) =>
  async (
    scenario: ScenarioInput,
    overrides: ScenarioOverrides = {},
    ask: N extends "stack" ? Partial<SolverRunOptions> : SimulateOptions = {},
    compute: ParallelExecutionOptions = {},
  ): AsyncResult<N> =>
    callInWorker(name, [toScenarioText(scenario), requireStringOverrides(overrides)], ask, compute);

/** Runs `simulate` on worker threads without blocking the event loop. The other async functions work the same way. */
export const simulateAsync = defineAsync("simulate");
export const solveAsync = defineAsync("solve");
export const stackAsync = defineAsync("stack");

const defineAsyncComparison =
  <N extends "compare" | "compareStacks">(name: N) =>
  async (
    scenarios: readonly ScenarioInput[],
    overrides: ScenarioOverrides = {},
    ask: Partial<SolverRunOptions> = {},
    compute: ParallelExecutionOptions = {},
  ): AsyncResult<N> =>
    callInWorker(
      name,
      [Array.isArray(scenarios) ? scenarios.map(toScenarioText) : [], requireStringOverrides(overrides)],
      ask,
      compute,
    );

export const compareAsync = defineAsyncComparison("compare");
/** Runs `compareStacks` on worker threads. */
export const compareStacksAsync = defineAsyncComparison("compareStacks");

/** Runs `sweep` on worker threads, which evaluate several combinations at once. */
export const sweepAsync = async (
  scenario: ScenarioInput,
  vary: SweepValues,
  overrides: ScenarioOverrides = {},
  ask: Partial<SolverRunOptions> = {},
  compute: ParallelExecutionOptions = {},
): AsyncResult<"sweep"> => {
  const values = Object.fromEntries(toSweepAxes(vary).map(({ name, values }) => [name, values]));
  return callInWorker("sweep", [toScenarioText(scenario), values, requireStringOverrides(overrides)], ask, compute);
};

/** Defines the async version of a function that has options of its own, and no run options. */
const defineAsyncWithOptions =
  <N extends Name, Options extends object>(name: N, expand = (scenario: ScenarioInput): ScenarioInput => scenario) =>
  async (
    scenario: ScenarioInput,
    overrides: ScenarioOverrides = {},
    options?: Options,
    compute: ParallelExecutionOptions = {},
  ): AsyncResult<N> =>
    callInWorker(name, [toScenarioText(expand(scenario)), requireStringOverrides(overrides), options], {}, compute);

/** Runs `capacity` on worker threads. */
export const capacityAsync = defineAsyncWithOptions<"capacity", CapacityOptions>("capacity", expandPlanShorthand);
/** Runs `trace` on a worker thread. */
export const traceAsync = defineAsyncWithOptions<"trace", TraceOptions>("trace");

export const verifyAsync = async (
  scenario: ScenarioInput,
  seeds?: readonly string[],
  ask: Partial<SolverRunOptions> = {},
  compute: ParallelExecutionOptions = {},
): AsyncResult<"verify"> => callInWorker("verify", [toScenarioText(scenario), seeds], ask, compute);

export const planAsync = (
  scenario: ScenarioInput,
  overrides?: ScenarioOverrides,
  compute?: ParallelExecutionOptions,
): AsyncResult<"plan"> => defineAsync("plan")(expandPlanShorthand(scenario), overrides, {}, compute);

/** Runs `planStack` on worker threads. */
export const planStackAsync = (
  scenario: ScenarioInput,
  overrides?: ScenarioOverrides,
  compute?: ParallelExecutionOptions,
): AsyncResult<"planStack"> => defineAsync("planStack")(expandPlanShorthand(scenario), overrides, {}, compute);

export const drillAsync = (
  scenario: ScenarioInput,
  overrides?: ScenarioOverrides,
  compute?: ParallelExecutionOptions,
): AsyncResult<"drill"> => defineAsync("drill")(scenario, overrides, {}, compute);
