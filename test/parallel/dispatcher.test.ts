// @module-tag deep
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { type PureFunctionTask, withTaskPool, yieldTaskResultsInOrder } from "../../src/kernel/tasks/taskPool.js";
import { TaskDispatcher } from "../../src/parallel/taskDispatcher.js";
import {
  type ClaimableWorkerJob,
  type ParallelTaskExecutor,
  tryClaimJob,
  type WorkerJobReply,
} from "../../src/parallel/taskExecutor.js";

const square = (n: number): PureFunctionTask<number> => ({
  name: "square",
  about: {},
  part: [n],
  run() {
    if (n < 0) throw new RangeError("below zero");
    return n * n;
  },
});

/** An executor that claims every job at once and returns the given replies, latest first. */
function fakeExecutor(replies: (job: ClaimableWorkerJob) => WorkerJobReply["done"][]): ParallelTaskExecutor {
  const sent: WorkerJobReply[] = [];
  return {
    capacity: () => 2,
    submit: (job) => tryClaimJob(job) && sent.push(...replies(job).map((done) => ({ id: job.id, done }))),
    receive: () => sent.pop(),
    close: async () => {},
  };
}

const correctResult = ({ part: [n = 0] }: ClaimableWorkerJob) => ({ result: n * n });
const squares = (pool: TaskDispatcher, of = [1, 2, 3]) =>
  withTaskPool(pool, () => [...yieldTaskResultsInOrder(of.map(square))]);

it("a result that arrives twice is counted once", async () => {
  const pool = new TaskDispatcher([fakeExecutor((job) => [correctResult(job), correctResult(job)])]);
  expect(await squares(pool)).toEqual([1, 4, 9]);
  expect(pool.counts).toMatchObject({ here: 0, elsewhere: 3 });
});

it("workers get plenty of jobs before this thread starts a task that may be long", async () => {
  const jobs: ClaimableWorkerJob[] = [];
  const pool = new TaskDispatcher([{ ...fakeExecutor(() => []), submit: (job) => jobs.push(job) }]);
  const tasks = Array.from({ length: 1000 }, (_, n) => ({ ...square(n), run: () => jobs.length }));
  const [offered] = await withTaskPool(pool, () => [...yieldTaskResultsInOrder(tasks)]);
  expect(offered).toBeGreaterThan(50);
  expect(offered).toBeLessThan(200);
});

it("workers that appear during the first task get the remaining ones", async () => {
  let count = 0;
  const pool = new TaskDispatcher([{ ...fakeExecutor((job) => [correctResult(job)]), capacity: () => count }]);
  const first = {
    ...square(1),
    run() {
      count = 1;
      pool.lookahead();
      return 1;
    },
  };
  expect(await withTaskPool(pool, () => [...yieldTaskResultsInOrder([first, square(2), square(3)])])).toEqual([
    1, 4, 9,
  ]);
  expect(pool.counts).toMatchObject({ here: 0, elsewhere: 2 });
});

it("a long first task is used to forecast the remaining work", async () => {
  const capacity = vi.fn(() => 0);
  const pool = new TaskDispatcher([{ ...fakeExecutor(() => []), capacity }]);
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  const cpu = vi.spyOn(process, "cpuUsage").mockReturnValue({ user: 2e6, system: 0 });
  const first = { ...square(0), run: () => now.mockReturnValue(1000) && pool.lookahead() };
  await withTaskPool(pool, () => yieldTaskResultsInOrder([first, square(2), square(3)]).next());
  now.mockRestore();
  cpu.mockRestore();
  expect(capacity).toHaveBeenLastCalledWith(2000);
});

it("a task that fails on a worker is rerun here, and throws its error here", async () => {
  expect(await squares(new TaskDispatcher([fakeExecutor(() => [undefined])]))).toEqual([1, 4, 9]);
  await expect(squares(new TaskDispatcher([fakeExecutor(() => [undefined])]), [1, -1])).rejects.toThrow(RangeError);
});

it("a task that is claimed and never answered is run here", async () => {
  const pool = new TaskDispatcher([fakeExecutor((job) => (job.id === 1 ? [] : [correctResult(job)]))]);
  expect(await squares(pool)).toEqual([1, 4, 9]);
  expect(pool.counts).toMatchObject({ here: 1, elsewhere: 2 });
});

it("worker threads know every task and recipe, because the registering module loads them all", () => {
  const sources = readdirSync("src", { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  const made = sources.flatMap((file) =>
    [
      ...readFileSync(`src/${file}`, "utf8").matchAll(
        /=\s+(registerTaskFunction|defineReplayableFactory)\(\s*"([^"]+)"/g,
      ),
    ].map((found) => found.slice(1)),
  );
  // Registering a known name again throws.
  const program = `
    import "./dist/parallel/registerTasks.js";
    import { registerTaskFunction } from "./dist/kernel/tasks/taskPool.js";
    import { defineReplayableFactory } from "./dist/kernel/tasks/replayableFactories.js";
    for (const [kind, name] of ${JSON.stringify(made)}) try { ({ registerTaskFunction, defineReplayableFactory })[kind](name); console.log(name); } catch (error) {
      if (!error.message.startsWith("duplicate ")) throw error;
    }`;
  expect(made.length).toBeGreaterThan(25);
  expect(execFileSync(process.execPath, ["--input-type=module", "-e", program], { encoding: "utf8" })).toBe("");
});
