import { InputError } from "../../api/inputError.js";
import { formatInputError } from "../../input/diagnostics/inputProblem.js";

/** The functions that the page can call in a worker, by name. */
export type WorkerCalls = Record<string, (...args: never[]) => unknown>;

const registered: WorkerCalls = {};

/** Makes this worker respond to calls of these functions. */
export function registerCalls(calls: WorkerCalls): void {
  Object.assign(registered, calls);
  self.onmessage = ({ data: [name, args] }: MessageEvent<[string, never[]]>) => {
    try {
      postMessage({ value: registered[name]!(...args) });
    } catch (error) {
      const problem =
        error instanceof InputError ? error.problems.map(formatInputError).join("\n") : (error as Error).message;
      postMessage({ problem });
    }
  };
}
