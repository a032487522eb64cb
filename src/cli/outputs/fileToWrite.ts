import { accessSync, constants, existsSync, fstatSync, statfsSync, statSync } from "node:fs";
import { dirname, extname, join } from "node:path";
import { inputProblem } from "../../api/inputProblems.js";
import { attempt } from "../../kernel/attempt.js";
import { quoted } from "../../report/format/groundsText.js";
import type { Flags } from "../flags/given.js";
import { isSamePlace, type Place, placeOf, reasonOf } from "./place.js";

/** The arguments that name input files. `OUTPUT_FLAGS` has those that name output files. */
const READ = ["scenario", "scenarios", "others", "files", "sloFiles", "diff"];
const WRITTEN = ["out", "save", "csv", "chart", "report", "junit", "sarif", "evidence", "history"];

/**
 * Returns the output file that a flag names, if any. If `extensions` is empty, any extension is accepted.
 * @throws InputError if the file could not be written, or writing it would lose data, so that this is known before a
 * long run.
 */
export function fileToWrite(flags: Flags, flag: string, endings: readonly string[] = []): string | undefined {
  const given = flags[flag];
  if (Array.isArray(given)) throw inputProblem(`--${flag}`, `is given ${given.length} times, and only one is written`);
  if (given === undefined) return undefined;
  const file = String(given);
  const place = placeNamed(file);
  requireEnding(file, place, endings);
  requireWritable(file, place, endings);
  requireApart(flags, flag, file, place);
  return file;
}

function placeNamed(file: string): Place {
  if (file === "") throw inputProblem('""', "is no name of a file");
  try {
    return placeOf(file);
  } catch (error) {
    throw inputProblem(file, `cannot be written, ${reasonOf(error)}`, "another name");
  }
}

/** Checks the file's extension. A stream needs none, unless the extension selects the format. */
function requireEnding(file: string, { found }: Place, endings: readonly string[]): void {
  if (endings.length === 0 || endings.some((ending) => file.endsWith(ending))) return;
  const isStream = found !== undefined && !found.isFile() && !found.isDirectory();
  if (isStream && endings.length === 1) return;
  const stem = isStream ? "answer" : file.replace(/\.[^./\\]*$/, "");
  throw inputProblem(file, `is written as ${endings.join(" or ")}`, `${stem}${endings[0]}`);
}

function requireWritable(file: string, { path, found, stream }: Place, [ending = ""]: readonly string[]): void {
  if (stream !== undefined) return;
  if (found?.isDirectory()) throw inputProblem(file, "is a folder, not a file", join(file, `hasim${ending}`));
  const folder = dirname(path);
  if (!found && !statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
    throw inputProblem(file, "its folder does not exist", `mkdir -p ${quoted(folder)}`);
  }
  // The kernel lets root write regardless of the file's mode.
  if (found && ((found.isFile() && (found.mode & 0o222n) === 0n) || !isAllowed(path))) {
    throw inputProblem(file, "is read-only, and stays as it is", `chmod u+w ${quoted(file)}`);
  }
  if (!found && !isAllowed(folder)) throw inputProblem(file, "its folder may not be written to", "another folder");
  if ((!found || found.isFile()) && isFull(folder)) throw inputProblem(file, "there is no space left on its disk");
}

function isAllowed(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Checks whether a folder's disk is full. Some file systems have no size and report 0 for everything. */
function isFull(folder: string): boolean {
  const { blocks = 0, bfree, bavail } = attempt(() => statfsSync(folder)) ?? {};
  return blocks > 0 && (process.getuid?.() === 0 ? bfree : bavail) === 0;
}

/** Rejects an output file that is also an input or another flag's output, since one of the two would be lost. */
function requireApart(flags: Flags, flag: string, file: string, place: Place): void {
  const others = (names: readonly string[]) =>
    names.filter((name) => name !== flag).flatMap((name) => [flags[name] ?? []].flat().map((one) => ({ name, one })));
  const isSame = ({ one }: { one: unknown }) => isSamePlace(place, placeNamed(String(one)));
  // A merge knows the scenario by its path on another machine, which may not exist here.
  if (others(READ).some((read) => existsSync(String(read.one)) && isSame(read))) {
    throw inputProblem(file, `is read, and --${flag} would write over it`, `--${flag} ${freeName(file, flag)}`);
  }
  const other = others(WRITTEN).find(isSame);
  if (other) {
    const instead = `--${flag} ${freeName(file, flag)}`;
    throw inputProblem(file, `is the file of --${other.name} and of --${flag}: one of them would be lost`, instead);
  }
  if (isSamePlace(place, { path: "", found: fstatSync(1, { bigint: true }) })) {
    throw inputProblem(file, "is where the answer is printed to", `--${flag} ${freeName(file, flag)}`);
  }
}

/** Suggests an unused file name similar to `file`, with the same extension. */
function freeName(file: string, flag: string): string {
  const ending = file.endsWith(".vl.json") ? ".vl.json" : extname(file);
  const stem = file.slice(0, file.length - ending.length);
  let name = `${stem}-${flag}${ending}`;
  for (let i = 2; existsSync(name); i++) name = `${stem}-${flag}-${i}${ending}`;
  return quoted(name);
}
