import { currentTaskPool, type PureFunctionTask, yieldTaskResultsInOrder } from "../../kernel/tasks/taskPool.js";
import type { ProgressCallback } from "../method/solverRunOptions.js";

/** The number of blocks that trials are split into, unless they would be too small to be worth dispatching. */
const TARGET_BLOCK_COUNT = 500;
const MIN_BLOCK_SIZE = 20;

/** Runs the trials from `first` on as parallel tasks, and returns each block's result in order. */
export function runTrialsInParallelBatches<Block>(
  first: number,
  trials: number,
  createTask: (from: number, count: number) => PureFunctionTask<Block>,
  progress: ProgressCallback,
): Block[] {
  const size = Math.max(MIN_BLOCK_SIZE, Math.ceil(trials / TARGET_BLOCK_COUNT));
  const tasks: PureFunctionTask<Block>[] = [];
  for (let from = first; from < trials; from += size) tasks.push(createTask(from, Math.min(size, trials - from)));
  currentTaskPool.runShard?.(tasks);
  return Array.from(yieldTaskResultsInOrder(tasks), (block, i) => {
    progress(Math.min(trials, first + (i + 1) * size), trials);
    return block;
  });
}
