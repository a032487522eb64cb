import { InputProblems, inputProblem } from "../../api/inputProblems.js";
import { printable } from "../../input/diagnostics/printable.js";
import { type Pool, pool, resultsOf, type Task, withPool } from "../../kernel/tasks/task.js";
import { orderOf, sealed } from "../../parallel/order.js";
import { readText } from "../files.js";
import type { Flags } from "../flags/given.js";
import { HISTORY_BESIDE } from "../flags/historyFlags.js";
import { shardOf } from "../flags/shardFlags.js";
import { fileToWrite } from "../outputs/fileToWrite.js";
import { writeWhole } from "../outputs/write.js";
import { Exit } from "../terminal/exit.js";
import { endProgress, progressLine } from "../terminal/progress.js";
import { OF_COMPUTING, withoutFlags, wordsOfCall } from "./call.js";
import { LARGEST_PART, type Part, partText } from "./part.js";

/**
 * The flags that name files other than the scenario, or control how they are read or drawn. They are given to `merge`,
 * not to a shard.
 */
export const OF_MERGE = ["csv", "chart", "dark", "draw", "report", "junit", "evidence", ...Object.keys(HISTORY_BESIDE)];
const NO_QUESTION = [
  ...OF_MERGE,
  ...OF_COMPUTING,
  "shard",
  "out",
  "json",
  "details",
  "scenario",
  "files",
  "sloFiles",
  "_",
  "$0",
];

/** Returns only the flags that define the query. */
export const askedBy = (flags: Flags): Flags =>
  Object.fromEntries(Object.entries(flags).filter(([name]) => !NO_QUESTION.includes(name)));

/**
 * Computes one shard of a command's tasks and writes the shard file.
 * @param handler the command, which is aborted once it has listed its tasks.
 * @throws InputError
 */
export async function doShard(flags: Flags, understood: string[], handler: () => Promise<unknown>): Promise<number> {
  if (flags.shard === undefined)
    throw inputProblem(
      "--out",
      "names the file of a --shard; a whole answer is written by --report, or by --json > FILE",
    );
  const [command] = flags._ as [Part["question"]["command"]];
  const { shard, shards } = shardOf(String(flags.shard));
  requireDivisible(command, flags);
  const out = String(flags.out ?? "part-{shard}.json").replaceAll("{shard}", String(shard));
  fileToWrite({ ...flags, out }, "out", [".json"]);
  const name = flags.scenario as string | undefined;
  const question = {
    command,
    flags: askedBy(flags),
    scenario: name === undefined ? null : { name, text: readText(name) },
  };
  // Each round is offset by one. Otherwise one shard would get all the large values of a grid whose width equals the
  // number of shards.
  const isOwn = (i: number) => (i + Math.floor(i / shards)) % shards === shard - 1;
  const { blocks, own, all } = await shareOf(handler, isOwn);
  const words = withoutFlags(wordsOfCall(), ["shard", "out"]);
  const printed = { json: flags.json === true, details: flags.details === true };
  writeWhole(out, partText({ shard, shards, question, words, printed, understood, blocks }));
  process.stderr.write(
    printable(`${out}: shard ${shard} of ${shards}, with ${own} of ${all} blocks; hasim merge joins the parts\n`),
  );
  return Exit.DONE;
}

function requireDivisible(command: string, flags: Flags): void {
  const against = [
    ...OF_MERGE.map((flag) => [flag, "is about the whole answer, which no shard has; give it to hasim merge"]),
    ["max-time", "ends where a clock says, which is elsewhere in each shard; leave it out"],
  ].filter(([flag]) => flags[flag!] !== undefined);
  if (command === "run" && flags.method === "exact")
    against.push(["shard", "--method exact solves one chain, which cannot be divided; leave one of them out"]);
  if (against.length > 0)
    throw new InputProblems(against.map(([flag, message]) => ({ file: `--${flag}`, path: "", message: message! })));
}

interface Share {
  readonly blocks: Record<string, string>;
  /** The number of tasks in this shard; `all` is the total. */
  readonly own: number;
  readonly all: number;
}

class Divided extends Error {
  constructor(readonly share: Share) {
    super("the work is divided");
  }
}

/**
 * Runs the command until it divides its work, and computes this shard's tasks inside it, so that errors are reported as
 * in an unsharded run.
 */
async function shareOf(handler: () => Promise<unknown>, isOwn: (task: number) => boolean): Promise<Share> {
  const helping = pool;
  const dividing: Pool = {
    room: () => helping.room(),
    begin: (task) => helping.begin(task),
    advanced: (work, share) => helping.advanced?.(work, share),
    divide(tasks) {
      delete dividing.divide;
      const own = tasks.filter((_, i) => isOwn(i));
      throw new Divided({ blocks: blocksOf(own), own: own.length, all: tasks.length });
    },
  };
  try {
    await withPool(dividing, handler);
  } catch (error) {
    if (error instanceof Divided) return error.share;
    throw error;
  }
  throw new Error("the command has not divided its work");
}

function blocksOf(tasks: readonly Task[]): Share["blocks"] {
  const progress = progressLine("blocks");
  const blocks: Share["blocks"] = {};
  let [done, size] = [0, 0];
  for (const result of resultsOf(tasks)) {
    const { key } = orderOf(tasks[done++]!);
    blocks[key] = sealed(key, result).toString("base64");
    size += blocks[key].length;
    const times = (size * tasks.length) / done / (0.9 * LARGEST_PART);
    if (times > 1)
      throw inputProblem(
        "--shard",
        `this part would be too large for one file; take ${Math.ceil(2 * times)} times as many shards`,
      );
    progress(done, tasks.length);
  }
  endProgress();
  return blocks;
}
