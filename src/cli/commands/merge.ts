import yargs, { type Argv } from "yargs";
import { escapeControlChars } from "../../input/diagnostics/escapeControlChars.js";
import { createInputError, InputError } from "../../input/diagnostics/inputError.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { type Flags, listRepeatedFlagValues } from "../../jobs/question/flagValues.js";
import { decodeTaskResult, getBuildId } from "../../parallel/serializedTask.js";
import type { TaskResultCache } from "../../parallel/taskDispatcher.js";
import { listKnownFlags, stringFlag } from "../flags/flagHelpers.js";
import { MODEL_VS_HISTORY_FLAGS } from "../flags/outageHistoryFlags.js";
import { withOutputFlags } from "../flags/outputFlags.js";
import { WORKER_POOL_FLAGS } from "../flags/workerPoolFlags.js";
import { STDIN_PATH, substituteScenarioForFile } from "../inputFiles.js";
import { readAllShardFiles } from "../parallel/readAllShardFiles.js";
import { getReproductionArgs, removeFlagsFromArgs, setReproductionArgs } from "../parallel/reproductionArgs.js";
import { MERGE_COMMAND_ONLY_FLAG_NAMES, pickResultDefiningFlags } from "../parallel/runShard.js";
import { runWithWorkerPool } from "../parallel/runWithWorkerPool.js";
import type { ShardResultFile } from "../parallel/shardResultFile.js";
import { markAsImported } from "../sharedScenario.js";
import * as drill from "./drill.js";
import * as sweep from "./planning/sweep.js";
import * as run from "./run.js";

export const command = "merge <files..>";

export const builder = (yargs: Argv): Argv =>
  withOutputFlags(yargs, run.RUN_CHART_NAMES)
    .positional("files", { type: "string", array: true, describe: "All shard files, in any order, or their folder." })
    .options({
      junit: stringFlag("Output:", "For a drill, write the thresholds as JUnit test cases to this .xml file."),
      evidence: stringFlag("Output:", "For a drill, write an audit record to this .json file."),
      ...MODEL_VS_HISTORY_FLAGS,
      history: stringFlag(
        "Outage history:",
        "For a run, an outage history to compare the model with. For a drill, the file to append its result to.",
      ),
      workers: WORKER_POOL_FLAGS.workers,
    });

/** Runs the shards' command again, with their blocks already in the result store. */
export async function handler(flags: Flags): Promise<number> {
  const named = listRepeatedFlagValues(flags.files);
  const { parts, files } = readAllShardFiles(named);
  const { question, words, printed, understood } = parts[0]!;
  const { scenario } = question;
  const original = { sweep, run, drill }[question.command];
  const known = listKnownFlags(original.builder(yargs()));
  const unknown = [...MERGE_COMMAND_ONLY_FLAG_NAMES, "details"].filter(
    (flag) => flags[flag] !== undefined && !known.includes(flag),
  );
  const message = `does not apply to ${question.command}, the command that wrote these shards; remove the flag`;
  if (unknown.length > 0) throw new InputError(unknown.map((flag) => ({ file: `--${flag}`, path: "", message })));
  if (flags.format === "answer" && original === sweep)
    throw createInputError("--format", "a sweep has no single answer", "--format json");
  if (scenario) substituteScenarioForFile(scenario.name, scenario.text);
  if (scenario?.isImported) markAsImported(scenario.name);
  // A report names the single command that gives the same result.
  const setsFormat = flags.json !== undefined || flags.format !== undefined;
  const shardArgs = setsFormat
    ? removeFlagsFromArgs(words, ["format", "o"]).filter((word) => word !== "--json")
    : words;
  const mergeArgs = ["merge", ...named, ...words.filter((word) => word === "--details")];
  setReproductionArgs([
    ...shardArgs,
    ...getReproductionArgs().filter((word) => !mergeArgs.includes(word === "-" ? STDIN_PATH : word)),
  ]);
  // A shard file may specify the query, but never which files are read or written.
  const queryFlags = pickResultDefiningFlags(Object.fromEntries(known.map((flag) => [flag, question.flags[flag]])));
  const allFlags = {
    ...queryFlags,
    ...printed,
    ...(setsFormat && { format: undefined }),
    ...flags,
    files,
    scenario: scenario?.name,
  };
  for (const lines of understood)
    (allFlags.json || !known.includes("details") ? process.stderr : process.stdout).write(escapeControlChars(lines));
  const current = parts.filter((part) => part.build === getBuildId());
  if (current.length < parts.length) process.stderr.write(escapeControlChars(describeOutdated(parts)));
  return runWithWorkerPool(flags, { run: () => original.handler(allFlags), store: createStore(current) });
}

/**
 * Returns the notice that shards from an earlier release are computed again, since this release may have corrected
 * their results.
 */
function describeOutdated(parts: readonly ShardResultFile[]): string {
  const outdated = parts.filter((part) => part.build !== getBuildId());
  const builds = [...new Set(outdated.map((part) => part.build))].join(", ");
  return `merge: hasim ${builds} wrote ${outdated.length} of ${formatCountWithNoun(parts.length, "shard file")}. Results can differ between releases, so hasim ${getBuildId()} recomputes those shards. To use the stored results, merge with the release that wrote them.\n`;
}

function createStore(parts: readonly ShardResultFile[]): TaskResultCache {
  const blocks = new Map(parts.flatMap((part) => Object.entries(part.blocks)));
  return { get: (key) => decodeTaskResult(key, blocks.get(key) ?? Buffer.alloc(0)), put() {} };
}
