import { escapeControlChars } from "../../input/diagnostics/escapeControlChars.js";
import { createInputError, InputError } from "../../input/diagnostics/inputError.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import {
  currentTaskPool,
  type PureFunctionTask,
  type TaskPool,
  withTaskPool,
  yieldTaskResultsInOrder,
} from "../../kernel/tasks/taskPool.js";
import { encodeTaskResult, serializeTask } from "../../parallel/serializedTask.js";
import { MODEL_VS_HISTORY_FLAGS } from "../flags/outageHistoryFlags.js";
import { parseShardFlag } from "../flags/shardFlags.js";
import { readInputText } from "../inputFiles.js";
import { writeOutputFile } from "../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { isImported } from "../sharedScenario.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { clearProgressLine, createProgressLine } from "../terminal/progressLine.js";
import { getReproductionArgs, removeFlagsFromArgs, WORKER_POOL_FLAG_NAMES } from "./reproductionArgs.js";
import { MAX_SHARD_FILE_BYTES, type ShardResultFile, serializeShardFile } from "./shardResultFile.js";

/**
 * The flags that name files other than the scenario, or control how they are read or drawn. They are given to `merge`,
 * not to a shard.
 */
export const MERGE_COMMAND_ONLY_FLAG_NAMES = [
  "csv",
  "chart",
  "dark",
  "draw",
  "report",
  "title",
  "date",
  "junit",
  "evidence",
  ...Object.keys(MODEL_VS_HISTORY_FLAGS),
];
const NON_QUERY_FLAGS = [
  ...MERGE_COMMAND_ONLY_FLAG_NAMES,
  ...WORKER_POOL_FLAG_NAMES,
  "shard",
  "out",
  "force",
  "json",
  "format",
  "details",
  "scenario",
  "files",
  "sloFiles",
  "questionFiles",
  "_",
  "$0",
];

/** Returns only the flags that define the query. */
export const pickResultDefiningFlags = (flags: Flags): Flags =>
  Object.fromEntries(Object.entries(flags).filter(([name]) => !NON_QUERY_FLAGS.includes(name)));

/**
 * Computes one shard of a command's tasks and writes the shard file.
 * @param handler the command, which is aborted once it has listed its tasks.
 * @throws InputError
 */
export async function runShardCommand(
  flags: Flags,
  understood: string[],
  handler: () => Promise<unknown>,
): Promise<number> {
  if (flags.shard === undefined)
    throw createInputError(
      "--out",
      "applies only with --shard; to save a complete result, use --report FILE or --json > FILE",
    );
  const [command] = flags._ as [ShardResultFile["question"]["command"]];
  const { shard, shards } = parseShardFlag(String(flags.shard));
  requireDivisible(command, flags);
  const out = String(flags.out ?? "part-{shard}.json").replaceAll("{shard}", String(shard));
  validateOutputPathFlag({ ...flags, out }, "out", [".json"], "part");
  const name = flags.scenario as string | undefined;
  const question = {
    command,
    flags: pickResultDefiningFlags(flags),
    scenario:
      name === undefined ? null : { name, text: readInputText(name), ...(isImported(name) && { isImported: true }) },
  };
  // Each round is offset by one. Otherwise one shard would get all the large values of a grid whose width equals the
  // number of shards.
  const isOwn = (i: number) => (i + Math.floor(i / shards)) % shards === shard - 1;
  const { blocks, own, all } = await runUntilDivided(handler, isOwn);
  const words = removeFlagsFromArgs(getReproductionArgs(), ["shard", "out"]);
  const printed = {
    json: flags.json === true,
    details: flags.details === true,
    format: (["markdown", "answer"] as const).find((format) => format === flags.format),
  };
  writeOutputFile(out, serializeShardFile({ shard, shards, question, words, printed, understood, blocks }));
  process.stderr.write(
    escapeControlChars(
      `${out}: wrote shard ${shard} of ${shards} (${own} of ${all} tasks); combine the shards with hasim merge\n`,
    ),
  );
  return ExitCode.DONE;
}

function requireDivisible(command: string, flags: Flags): void {
  const conflicts = [
    ...MERGE_COMMAND_ONLY_FLAG_NAMES.map((flag) => [
      flag,
      "needs the complete result, so it cannot be combined with --shard; pass it to hasim merge",
    ]),
    [
      "max-time",
      "cannot be combined with --shard, because each shard would stop at a different point; remove the flag",
    ],
  ].filter(([flag]) => flags[flag!] !== undefined);
  if (command === "run" && (flags.method === "exact" || flags.method === "episodes"))
    conflicts.push([
      "shard",
      `cannot be combined with --method ${flags.method}, which solves a single ${flags.method === "exact" ? "Markov chain" : "model"}; remove one of the two flags`,
    ]);
  if (conflicts.length > 0)
    throw new InputError(conflicts.map(([flag, message]) => ({ file: `--${flag}`, path: "", message: message! })));
}

interface ShardWork {
  readonly blocks: Record<string, string>;
  /** The number of tasks in this shard; `all` is the total. */
  readonly own: number;
  readonly all: number;
}

class ShardDone extends Error {
  constructor(readonly work: ShardWork) {
    super("the work is divided");
  }
}

/**
 * Runs the command until it divides its work, and computes this shard's tasks inside it, so that errors are reported as
 * in an unsharded run.
 */
async function runUntilDivided(handler: () => Promise<unknown>, isOwn: (task: number) => boolean): Promise<ShardWork> {
  const outer = currentTaskPool;
  const sharding: TaskPool = {
    lookahead: () => outer.lookahead(),
    submit: (task) => outer.submit(task),
    reportProgress: (work, share) => outer.reportProgress?.(work, share),
    runShard(tasks) {
      delete sharding.runShard;
      const own = tasks.filter((_, i) => isOwn(i));
      throw new ShardDone({ blocks: computeBlocks(own), own: own.length, all: tasks.length });
    },
  };
  try {
    await withTaskPool(sharding, handler);
  } catch (error) {
    if (error instanceof ShardDone) return error.work;
    throw error;
  }
  throw new Error("the command finished without splitting its work into shards");
}

function computeBlocks(tasks: readonly PureFunctionTask[]): ShardWork["blocks"] {
  const progress = createProgressLine("tasks");
  const blocks: ShardWork["blocks"] = {};
  let done = 0;
  let size = 0;
  for (const result of yieldTaskResultsInOrder(tasks)) {
    const { key } = serializeTask(tasks[done++]!);
    blocks[key] = encodeTaskResult(key, result).toString("base64");
    size += blocks[key].length;
    const times = (size * tasks.length) / done / (0.9 * MAX_SHARD_FILE_BYTES);
    if (times > 1)
      throw createInputError(
        "--shard",
        `this shard would be too large for one file; use ${Math.ceil(2 * times)} times as many shards`,
      );
    progress(done, tasks.length);
  }
  clearProgressLine();
  return blocks;
}
