import { accessSync, constants, existsSync, fstatSync, statfsSync, statSync } from "node:fs";
import { dirname, extname, join } from "node:path";
import { createInputError } from "../../input/diagnostics/inputError.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import {
  describeFileWriteError,
  isSameOutputFile,
  type ResolvedOutputPath,
  resolveOutputPath,
} from "./outputPathResolution.js";
import { requireReplaceable } from "./replacementRules.js";

/** The arguments that name input files. `OUTPUT_FLAGS` has those that name output files. */
const INPUT_FLAGS = [
  "scenario",
  "scenarios",
  "others",
  "files",
  "sloFiles",
  "diff",
  "quotes",
  "measured",
  "tiers",
  "restores",
  "questionFiles",
];
/** The flags whose output replaces a file. `--history` appends to one. */
export const REPLACING_FLAGS: readonly string[] = [
  "out",
  "save",
  "csv",
  "chart",
  "report",
  "junit",
  "sarif",
  "evidence",
];
const OUTPUT_FLAGS = [...REPLACING_FLAGS, "history"];

/**
 * Returns the output file that a flag names, if any. If `extensions` is empty, any extension is accepted.
 * @param format the name of its JSON format, or how its CSV header begins.
 * @throws InputError if the file could not be written, or writing it would lose data, so that this is known before a
 * long run.
 */
export function validateOutputPathFlag(
  flags: Flags,
  flag: string,
  extensions: readonly string[] = [],
  format?: string,
): string | undefined {
  const raw = flags[flag];
  if (Array.isArray(raw)) throw createInputError(`--${flag}`, `is given ${raw.length} times, but takes only one file`);
  if (raw === undefined) return undefined;
  const file = String(raw);
  const target = resolveTarget(file);
  requireExtension(file, target, extensions);
  requireWritable(file, target, extensions);
  requireNoConflict(flags, flag, file, target);
  requireReplaceable(file, { format });
  return file;
}

function resolveTarget(file: string): ResolvedOutputPath {
  if (file === "") throw createInputError('""', "the file name is empty");
  try {
    return resolveOutputPath(file);
  } catch (error) {
    throw createInputError(file, `cannot be written ${describeFileWriteError(error)}; choose another path`);
  }
}

/** Checks the file's extension. A stream needs none, unless the extension selects the format. */
function requireExtension(file: string, { stats }: ResolvedOutputPath, extensions: readonly string[]): void {
  if (extensions.length === 0 || extensions.some((extension) => file.endsWith(extension))) return;
  const isStream = stats !== undefined && !stats.isFile() && !stats.isDirectory();
  if (isStream && extensions.length === 1) return;
  const isFolder = stats?.isDirectory() || /[/\\]$/.test(file);
  const stem = isStream ? "result" : isFolder ? join(file, "hasim") : file.replace(/\.[^./\\]*$/, "");
  throw createInputError(file, `must end in ${extensions.join(" or ")}`, `${stem}${extensions[0]}`);
}

function requireWritable(
  file: string,
  { path, stats, fd }: ResolvedOutputPath,
  [extension = ""]: readonly string[],
): void {
  if (fd !== undefined) return;
  if (stats?.isDirectory()) throw createInputError(file, "is a folder, not a file", join(file, `hasim${extension}`));
  const folder = dirname(path);
  if (!stats && !statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
    throw createInputError(file, "its folder does not exist", `mkdir -p ${quoteShellWord(folder)}`);
  }
  // The kernel lets root write regardless of the file's mode.
  if (stats && ((stats.isFile() && (stats.mode & 0o222n) === 0n) || !isWritable(path))) {
    throw createInputError(file, "is read-only", `chmod u+w ${quoteShellWord(file)}`);
  }
  if (!stats && !isWritable(folder)) throw createInputError(file, "its folder is not writable; choose another folder");
  if ((!stats || stats.isFile()) && isFull(folder))
    throw createInputError(file, "cannot be written because the disk is full");
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Checks whether a folder's disk is full. Some file systems have no size and report 0 for everything. */
function isFull(folder: string): boolean {
  const { blocks = 0, bfree, bavail } = undefinedIfThrows(() => statfsSync(folder)) ?? {};
  return blocks > 0 && (process.getuid?.() === 0 ? bfree : bavail) === 0;
}

/** Rejects an output file that is also an input or another flag's output, since one of the two would be lost. */
function requireNoConflict(flags: Flags, flag: string, file: string, target: ResolvedOutputPath): void {
  const others = (names: readonly string[]) =>
    names
      .filter((name) => name !== flag)
      .flatMap((name) => [flags[name] ?? []].flat().map((value) => ({ name, value })));
  const isSame = ({ value }: { value: unknown }) => isSameOutputFile(target, resolveTarget(String(value)));
  // A merge knows the scenario by its path on another machine, which may not exist here.
  if (others(INPUT_FLAGS).some((input) => existsSync(String(input.value)) && isSame(input))) {
    throw createInputError(
      file,
      `is an input file, and --${flag} would overwrite it`,
      `--${flag} ${suggestFreeName(file, flag)}`,
    );
  }
  const other = others(OUTPUT_FLAGS).find(isSame);
  if (other) {
    const instead = `--${flag} ${suggestFreeName(file, flag)}`;
    throw createInputError(
      file,
      `is given to both --${other.name} and --${flag}, so one output would overwrite the other`,
      instead,
    );
  }
  if (isSameOutputFile(target, { path: "", stats: fstatSync(1, { bigint: true }) })) {
    throw createInputError(file, "already receives the standard output", `--${flag} ${suggestFreeName(file, flag)}`);
  }
}

/** Suggests an unused file name similar to `file`, with the same extension. */
function suggestFreeName(file: string, flag: string): string {
  const extension = file.endsWith(".vl.json") ? ".vl.json" : extname(file);
  const stem = file.slice(0, file.length - extension.length);
  let name = `${stem}-${flag}${extension}`;
  for (let i = 2; existsSync(name); i++) name = `${stem}-${flag}-${i}${extension}`;
  return quoteShellWord(name);
}
