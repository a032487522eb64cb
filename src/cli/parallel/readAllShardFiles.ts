import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { matchesWildcards } from "../../importers/recovery/tierRules.js";
import { escapeControlChars } from "../../input/diagnostics/escapeControlChars.js";
import { createInputError, extractInputProblems, InputError } from "../../input/diagnostics/inputError.js";
import { type Problem, quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { groupBy } from "../../kernel/collections.js";
import { listFolder } from "../inputFiles.js";
import { migrateShardFlags } from "./migrateShardFlags.js";
import { readShardFile, type ShardResultFile, toCanonicalJson } from "./shardResultFile.js";

type LoadedShard = ShardResultFile & { readonly file: string };

const problem = (file: string, message: string): Problem => ({ file, path: "", message });

/**
 * Reads all shard files of one result, in order. A duplicate is reported and counts once.
 * @throws InputError listing every shard that is damaged, missing or from another query.
 */
export function readAllShardFiles(args: readonly string[]): { parts: ShardResultFile[]; files: string[] } {
  const problems: Problem[] = [];
  const collecting = <T>(find: () => T[]): T[] => {
    try {
      return find();
    } catch (error) {
      problems.push(...extractInputProblems(error));
      return [];
    }
  };
  const loaded = args
    .flatMap((arg) => collecting(() => expandShardFilePaths(arg)))
    .flatMap((part) => collecting(() => loadShard(part)));
  const [ours = [], ...others] = groupByQuery(loaded);
  const [first] = ours;
  if (!first) throw new InputError(problems.length > 0 ? problems : args.map((arg) => problem(arg, NO_SHARDS_MESSAGE)));
  for (const part of others.flat())
    problems.push(
      problem(
        part.file,
        `belongs to another job, because it differs from ${first.file} in ${describeDifferences(part, first)}; leave it out`,
      ),
    );
  const byShard = new Map<number, LoadedShard>();
  for (const part of ours) {
    const duplicate = byShard.get(part.shard);
    if (duplicate)
      process.stderr.write(
        escapeControlChars(
          `${part.file}: skipped, because ${duplicate.file} is also shard ${part.shard}/${part.shards}\n`,
        ),
      );
    else byShard.set(part.shard, part);
  }
  const shards = Array.from({ length: first.shards }, (_, i) => i + 1);
  const missing = shards.filter((shard) => !byShard.has(shard)).map((shard) => `${shard}/${first.shards}`);
  if (missing.length > 0) problems.push(problem("merge", describeMissing(missing)));
  if (problems.length > 0) throw new InputError(problems);
  return { parts: shards.map((shard) => byShard.get(shard)!), files: loaded.map(({ file }) => file) };
}

function loadShard({ file, isInFolder }: ShardFilePath): LoadedShard[] {
  const part = readShardFile(file);
  if (part) return [{ ...migrateShardFlags(part), file }];
  if (isInFolder) return [];
  throw createInputError(file, "is empty or is not a shard file written by --shard; leave it out");
}

const SCENARIO_TEXT = "the text of the scenario";

/**
 * Returns the properties that all shards of one result must share. Line endings are normalized, because Git changes
 * them on Windows.
 */
const getIdentity = ({ shards, question: { command, flags, scenario } }: ShardResultFile): Record<string, unknown> => ({
  "the command": command,
  "the number of shards": shards,
  "the name of the scenario": scenario?.name,
  [SCENARIO_TEXT]: scenario?.text.replaceAll("\r\n", "\n"),
  ...Object.fromEntries(Object.entries(flags).map(([flag, value]) => [`--${flag}`, value])),
});

/** Groups shards by query, largest group first. */
function groupByQuery(parts: readonly LoadedShard[]): LoadedShard[][] {
  const groups = groupBy(parts, (part) => toCanonicalJson(getIdentity(part)));
  return [...groups.values()].sort((a, b) => b.length - a.length);
}

function describeDifferences(part: ShardResultFile, other: ShardResultFile): string {
  const a = getIdentity(part);
  const b = getIdentity(other);
  const format = (value: unknown) => (value === undefined ? "none" : quoteValueForMessage([value].flat().join(" ")));
  return (part.question.command === other.question.command ? Object.keys({ ...a, ...b }) : ["the command"])
    .filter((what) => toCanonicalJson(a[what]) !== toCanonicalJson(b[what]))
    .map((what) => (what === SCENARIO_TEXT ? what : `${what} (${format(a[what])} instead of ${format(b[what])})`))
    .join(", ");
}

const MAX_LISTED = 50;

function describeMissing(missing: readonly string[]): string {
  const more = missing.length > MAX_LISTED ? ` and ${missing.length - MAX_LISTED} more` : "";
  return missing.length === 1
    ? `shard ${missing[0]} is missing; run it with --shard ${missing[0]}`
    : `shards ${missing.slice(0, MAX_LISTED).join(", ")}${more} are missing; run each of them with --shard`;
}

interface ShardFilePath {
  readonly file: string;
  /** True if only the file's folder was named, which may contain other files too. */
  readonly isInFolder: boolean;
}

/**
 * Expands an argument of `merge` into files. A glob is expanded if the shell has not done so, as on Windows. A folder
 * yields its .json files, or else those one level deeper, where CI systems unpack artifacts.
 * @throws InputError if there are none.
 */
function expandShardFilePaths(arg: string): ShardFilePath[] {
  const files = expandGlob(arg).flatMap((path): ShardFilePath[] => {
    if (!listFolder(path)) return [{ file: path, isInFolder: false }];
    const direct = matchInFolder(path, "*.json");
    const found =
      direct.length > 0 ? direct : matchInFolder(path, "*").flatMap((folder) => matchInFolder(folder, "*.json"));
    return found.map((file) => ({ file, isInFolder: true }));
  });
  if (files.length === 0) throw createInputError(arg, NO_SHARDS_MESSAGE);
  return files;
}

const NO_SHARDS_MESSAGE = "no shard files found; pass the files that --shard wrote, or their folder";

const expandGlob = (path: string): string[] =>
  !/[*?]/.test(path) || existsSync(path) || dirname(path) === path
    ? [path]
    : expandGlob(dirname(path)).flatMap((folder) => matchInFolder(folder, basename(path)));

/** Lists the entries of `folder` that match `pattern`. As in a shell, hidden files never match. */
function matchInFolder(folder: string, pattern: string): string[] {
  return (listFolder(folder) ?? [])
    .filter((name) => !name.startsWith(".") && matchesWildcards(pattern, name))
    .map((name) => join(folder, name));
}
