import { pool, resultsOf, type Task } from "../../kernel/tasks/task.js";
import type { Progress } from "../method/ask.js";

/** The number of blocks that trials are split into, unless they would be too small to be worth dispatching. */
const BLOCKS = 500;
const LEAST = 20;

/** Runs the trials from `first` on as parallel tasks, and returns each block's result in order. */
export function inBlocks<Block>(
  first: number,
  trials: number,
  blockOf: (from: number, count: number) => Task<Block>,
  progress: Progress,
): Block[] {
  const size = Math.max(LEAST, Math.ceil(trials / BLOCKS));
  const tasks: Task<Block>[] = [];
  for (let from = first; from < trials; from += size) tasks.push(blockOf(from, Math.min(size, trials - from)));
  pool.divide?.(tasks);
  return Array.from(resultsOf(tasks), (block, i) => {
    progress(Math.min(trials, first + (i + 1) * size), trials);
    return block;
  });
}
