import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { InputProblems, inputProblem, problemsIn } from "../../api/inputProblems.js";
import { printable } from "../../input/diagnostics/printable.js";
import { type Problem, quote } from "../../input/diagnostics/problem.js";
import { groupBy } from "../../kernel/collections.js";
import { namesIn } from "../files.js";
import { canonical, type Part, partIn } from "./part.js";

type Read = Part & { readonly file: string };

const problem = (file: string, message: string): Problem => ({ file, path: "", message });

/**
 * Reads all shard files of one result, in order. A duplicate is reported and counts once.
 * @throws InputError listing every shard that is damaged, missing or from another query.
 */
export function partsIn(words: readonly string[]): { parts: Part[]; files: string[] } {
  const problems: Problem[] = [];
  const noting = <Found>(find: () => Found[]): Found[] => {
    try {
      return find();
    } catch (error) {
      problems.push(...problemsIn(error));
      return [];
    }
  };
  const read = words.flatMap((word) => noting(() => filesOf(word))).flatMap((one) => noting(() => readIn(one)));
  const [ours = [], ...others] = byQuestion(read);
  const [first] = ours;
  if (!first) throw new InputProblems(problems.length > 0 ? problems : words.map((word) => problem(word, NONE)));
  for (const one of others.flat())
    problems.push(
      problem(one.file, `is foreign: it differs from ${first.file} in ${differences(one, first)}; leave it out`),
    );
  const byShard = new Map<number, Read>();
  for (const one of ours) {
    const twin = byShard.get(one.shard);
    if (twin)
      process.stderr.write(
        printable(`${one.file}: is doubled: ${twin.file} is shard ${one.shard}/${one.shards} too; it counts once\n`),
      );
    else byShard.set(one.shard, one);
  }
  const shards = Array.from({ length: first.shards }, (_, i) => i + 1);
  const missing = shards.filter((shard) => !byShard.has(shard)).map((shard) => `${shard}/${first.shards}`);
  if (missing.length > 0) problems.push(problem("merge", missingText(missing)));
  if (problems.length > 0) throw new InputProblems(problems);
  return { parts: shards.map((shard) => byShard.get(shard)!), files: read.map(({ file }) => file) };
}

function readIn({ file, isInFolder }: PartFile): Read[] {
  const part = partIn(file);
  if (part) return [{ ...part, file }];
  if (isInFolder) return [];
  throw inputProblem(file, "is empty or no part: those are written by --shard; leave it out");
}

const TEXT = "the text of the scenario";

/**
 * Returns the properties that all shards of one result must share. Line endings are normalized, because Git changes
 * them on Windows.
 */
const traitsOf = ({ shards, question: { command, flags, scenario } }: Part): Record<string, unknown> => ({
  "the command": command,
  "the number of shards": shards,
  "the name of the scenario": scenario?.name,
  [TEXT]: scenario?.text.replaceAll("\r\n", "\n"),
  ...Object.fromEntries(Object.entries(flags).map(([flag, value]) => [`--${flag}`, value])),
});

/** Groups shards by query, largest group first. */
function byQuestion(parts: readonly Read[]): Read[][] {
  const groups = groupBy(parts, (part) => canonical(traitsOf(part)));
  return [...groups.values()].sort((a, b) => b.length - a.length);
}

function differences(one: Part, other: Part): string {
  const [a, b] = [traitsOf(one), traitsOf(other)];
  const shown = (value: unknown) => (value === undefined ? "none" : quote([value].flat().join(" ")));
  return (one.question.command === other.question.command ? Object.keys({ ...a, ...b }) : ["the command"])
    .filter((what) => canonical(a[what]) !== canonical(b[what]))
    .map((what) => (what === TEXT ? what : `${what} (${shown(a[what])} against ${shown(b[what])})`))
    .join(", ");
}

const NAMED = 50;

function missingText(missing: readonly string[]): string {
  const more = missing.length > NAMED ? ` and ${missing.length - NAMED} more` : "";
  return missing.length === 1
    ? `shard ${missing[0]} is missing; run it with --shard ${missing[0]}`
    : `shards ${missing.slice(0, NAMED).join(", ")}${more} are missing; run each with its --shard`;
}

interface PartFile {
  readonly file: string;
  /** True if only the file's folder was named, which may contain other files too. */
  readonly isInFolder: boolean;
}

/**
 * Expands an argument of `merge` into files. A glob is expanded if the shell has not done so, as on Windows. A folder
 * yields its .json files, or else those one level deeper, where CI systems unpack artifacts.
 * @throws InputError if there are none.
 */
function filesOf(word: string): PartFile[] {
  const files = fitting(word).flatMap((path): PartFile[] => {
    if (!namesIn(path)) return [{ file: path, isInFolder: false }];
    const own = within(path, "*.json");
    const found = own.length > 0 ? own : within(path, "*").flatMap((folder) => within(folder, "*.json"));
    return found.map((file) => ({ file, isInFolder: true }));
  });
  if (files.length === 0) throw inputProblem(word, NONE);
  return files;
}

const NONE = "there is no part; name the files that --shard wrote, or their folder";

const fitting = (path: string): string[] =>
  !/[*?]/.test(path) || existsSync(path) || dirname(path) === path
    ? [path]
    : fitting(dirname(path)).flatMap((folder) => within(folder, basename(path)));

/** Lists the entries of `folder` that match `pattern`. As in a shell, hidden files never match. */
function within(folder: string, pattern: string): string[] {
  const source = pattern.replace(/\*+|\W/g, (sign) => (sign[0] === "*" ? ".*" : sign === "?" ? "." : `\\${sign}`));
  const fits = new RegExp(`^(?!\\.)${source}$`);
  return (namesIn(folder) ?? []).filter((name) => fits.test(name)).map((name) => join(folder, name));
}
