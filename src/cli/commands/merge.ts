import yargs, { type Argv } from "yargs";
import { InputProblems } from "../../api/inputProblems.js";
import { printable } from "../../input/diagnostics/printable.js";
import { counted } from "../../input/format/said.js";
import type { Store } from "../../parallel/dispatcher.js";
import { build, unsealed } from "../../parallel/order.js";
import { STDIN, standFor } from "../files.js";
import { type Flags, knownFlags, text, textsOf } from "../flags/given.js";
import { HISTORY_BESIDE } from "../flags/historyFlags.js";
import { withOutputFlags } from "../flags/outputFlags.js";
import { POOL_FLAGS } from "../flags/poolFlags.js";
import { answering, wordsOfCall } from "../parallel/call.js";
import type { Part } from "../parallel/part.js";
import { partsIn } from "../parallel/parts.js";
import { pooled } from "../parallel/pooled.js";
import { askedBy, OF_MERGE } from "../parallel/shard.js";
import * as drill from "./drill.js";
import * as sweep from "./planning/sweep.js";
import * as run from "./run.js";

export const command = "merge <files..>";
export const describe = "join the parts that --shard wrote: the answer of one sweep, run or drill, byte for byte";

export const builder = (yargs: Argv): Argv =>
  withOutputFlags(yargs, run.CHARTS)
    .positional("files", { type: "string", array: true, describe: "all parts in any order, or their folder" })
    .options({
      junit: text("Output:", "as for drill"),
      evidence: text("Output:", "as for drill"),
      ...HISTORY_BESIDE,
      history: text("History:", "as for drill or run"),
      workers: POOL_FLAGS.workers,
    })
    .example("$0 merge part-*.json --csv sweep.csv", "the table of a sweep");

/** Runs the shards' command again, with their blocks already in the result store. */
export async function handler(flags: Flags): Promise<number> {
  const named = textsOf(flags.files);
  const { parts, files } = partsIn(named);
  const { question, words, printed, understood } = parts[0]!;
  const { scenario } = question;
  const merged = { sweep, run, drill }[question.command];
  const known = knownFlags(merged.builder(yargs()));
  const unknown = [...OF_MERGE, "details"].filter((flag) => flags[flag] !== undefined && !known.includes(flag));
  const message = `is no flag of ${question.command}, which these are parts of; leave it out`;
  if (unknown.length > 0) throw new InputProblems(unknown.map((flag) => ({ file: `--${flag}`, path: "", message })));
  if (scenario) standFor(scenario.name, scenario.text);
  // A report names the single command that gives the same result.
  const said = ["merge", ...named, ...words.filter((word) => word === "--json" || word === "--details")];
  answering([...words, ...wordsOfCall().filter((word) => !said.includes(word === "-" ? STDIN : word))]);
  // A shard file may specify the query, but never which files are read or written.
  const asked = askedBy(Object.fromEntries(known.map((flag) => [flag, question.flags[flag]])));
  const all = { ...asked, ...printed, ...flags, files, scenario: scenario?.name };
  for (const lines of understood)
    (all.json || !known.includes("details") ? process.stderr : process.stdout).write(printable(lines));
  const current = parts.filter((part) => part.build === build());
  if (current.length < parts.length) process.stderr.write(printable(describeOutdated(parts)));
  return pooled(flags, { run: () => merged.handler(all), store: storeOf(current) });
}

/**
 * Returns the notice that shards from an earlier release are computed again, since this release may have corrected
 * their results.
 */
function describeOutdated(parts: readonly Part[]): string {
  const outdated = parts.filter((part) => part.build !== build());
  const builds = [...new Set(outdated.map((part) => part.build))].join(", ");
  return `merge: hasim ${builds} wrote ${outdated.length} of ${counted(parts.length, "part")}. Results can differ between releases, so hasim ${build()} computes that work again here. To use the stored results, merge with the release that wrote them.\n`;
}

function storeOf(parts: readonly Part[]): Store {
  const blocks = new Map(parts.flatMap((part) => Object.entries(part.blocks)));
  return { get: (key) => unsealed(key, blocks.get(key) ?? Buffer.alloc(0)), put() {} };
}
