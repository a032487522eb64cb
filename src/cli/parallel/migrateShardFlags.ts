import { migrateMethodName } from "../../scenario/question/olderMethodNames.js";
import type { ShardResultFile } from "./shardResultFile.js";

/** The flags that shard files before format 1.2 name otherwise. */
const OLDER_FLAG_NAMES: ReadonlyMap<string, string> = new Map([
  ["repair", "mttr"],
  ["takeover", "failover-time"],
  ["coverage", "failover-success"],
  ["replications", "runs"],
]);

const migrateFlagName = (name: string): string => OLDER_FLAG_NAMES.get(name) ?? name;

function migrateWord(word: string, previous: string | undefined): string {
  if (previous === "--method") return migrateMethodName(word);
  return word.replace(/(?<=^--)[\w-]+/, migrateFlagName).replace(/(?<=^--method=).*/, migrateMethodName);
}

/** Gives the flags of a shard from an earlier release their current names, in its query and in its command line. */
export function migrateShardFlags({ question, words, ...rest }: ShardResultFile): ShardResultFile {
  const flags = Object.entries(question.flags).map(([name, value]) => [
    migrateFlagName(name),
    name === "method" ? migrateMethodName(String(value)) : value,
  ]);
  return {
    ...rest,
    question: { ...question, flags: Object.fromEntries(flags) },
    words: words.map((word, i) => migrateWord(word, words[i - 1])),
  };
}
