// The worker thread behind the library's async functions. It makes the synchronous call, with worker threads of its
// own.
import { type MessagePort, workerData } from "node:worker_threads";
import * as answers from "../../api/answers.js";
import { ScenarioError } from "../../api/given.js";
import { withPool } from "../../kernel/tasks/task.js";
import { TooMuch } from "../../kernel/tooMuch.js";
import type { Progress, TimeLimit } from "../../study/method/ask.js";
import { Dispatcher } from "../dispatcher.js";
import { Kept } from "../kept.js";
import { Threads } from "../threads.js";
import type { Call, Told } from "../twins.js";

const { name, given, ask, workers, keep, left, stop, port } = workerData as Call & { port: MessagePort };
const tell = (told: Told): void => port.postMessage(told);

const start = performance.now();
const limit: TimeLimit = {
  goOn: stop && (() => Atomics.load(stop, 0) === 0),
  left: left === undefined ? undefined : () => left - (performance.now() - start),
};

const EVERY_MS = 100;
let next = 0;
const progress: Progress = (done, of, soFar, what) => {
  if (performance.now() < next) return;
  next = performance.now() + EVERY_MS;
  tell({ progress: [done, of, soFar?.() ?? null, what] });
};

const answer = { ...answers }[name] as (...given: unknown[]) => unknown;
const pool = new Dispatcher([new Threads(workers)], keep === undefined ? undefined : new Kept(keep));
withPool(pool, () => answer(...given, { ...ask, ...limit, progress })).then(
  (result) => tell({ result }),
  (error: unknown) => {
    if (error instanceof ScenarioError) tell({ problems: error.problems });
    else if (error instanceof TooMuch) tell({ tooMuch: error.message });
    else throw error;
  },
);
