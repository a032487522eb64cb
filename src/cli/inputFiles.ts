import { closeSync, openSync, readdirSync, readFileSync, readSync, type Stats, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { COMPILED_PRESETS_PATH, packageRootDir } from "../api/presetCatalog.js";
import {
  createDataFile,
  createImportedTextFile,
  type ImportedTextFile,
  normalizeLineEnds,
} from "../input/configFiles/configFileText.js";
import { decodeText } from "../input/configFiles/decodeText.js";
import { findClosestMatch } from "../input/diagnostics/didYouMean.js";
import { createInputError, InputError } from "../input/diagnostics/inputError.js";
import type { Problem } from "../input/diagnostics/inputProblem.js";
import { parsePresetCatalog } from "../input/presets/catalog.js";
import { undefinedIfThrows } from "../kernel/undefinedIfThrows.js";
import type { ImportedSystem } from "../review/repository/importSystem.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import type { AppliedQuestion } from "../scenario/question/applyQuestion.js";
import { writeFilesAtomically } from "./outputs/atomicWrite.js";

/** Parses and validates `models/`, and writes the presets for `loadPresetCatalog`. This is a build step. */
export function compilePresets(): void {
  const names = readdirSync(join(packageRootDir, "models"), { recursive: true, encoding: "utf8" }).sort();
  const files = names
    .filter((name) => name.endsWith(".yaml"))
    .map((name) => ({ name: `models/${name}`, text: readFileSync(join(packageRootDir, "models", name), "utf8") }));
  const content = JSON.stringify([...parsePresetCatalog(files).presets.values()]);
  writeFilesAtomically([{ file: COMPILED_PRESETS_PATH, content }]);
}

/**
 * The size limit for input files, in bytes, which fits the objects of a large Kubernetes cluster. Scenarios are limited
 * to 1 MiB elsewhere.
 */
const MAX_FILE_BYTES = 64 * 1024 * 1024;

/** The contents of pipes, by name. A pipe can be read only once, but a scenario is read several times. */
const pipeContents = new Map<string, Uint8Array>();

/** The pipes that have exceeded the size limit. What is left in them must not be taken for the whole. */
const overlongPipes = new Set<string>();

/** Scenarios imported from config files, by the name of the file. */
const importedScenarios = new Map<string, { readonly text: string; readonly system: ImportedSystem | undefined }>();

/**
 * Makes `file` read as `scenario` for the rest of this invocation.
 * @param system the system that config files describe, if the scenario comes from those.
 */
export const substituteScenarioForFile = (file: string, scenario: string, system?: ImportedSystem): void =>
  void importedScenarios.set(file, { text: scenario, system });

/** Scenarios without the keys that the command takes as flags or does not use, by the name of the file. */
const selectedScenarios = new Map<string, AppliedQuestion>();

/** Makes `file` read as the part of it that the command parses, for the rest of this invocation. */
export const selectPartOfScenario = (file: string, part: AppliedQuestion): void =>
  void selectedScenarios.set(file, part);

/** Returns the keys of a scenario that apply to it as overrides. */
export const getStatedOverrides = (file: string): ScenarioOverrides => selectedScenarios.get(file)?.overrides ?? {};

/** Returns the system that was imported from `file`, before any flags changed it. */
export const getImportedSystem = (file: string): ImportedSystem | undefined => importedScenarios.get(file)?.system;

/** Checks whether `file` reads as a scenario that was imported or selected from it. */
export const isSubstituted = (file: string): boolean => importedScenarios.has(file);

/** Removes the line number from a problem in an imported scenario, whose lines are not those of the original file. */
export const stripLineNumberIfImported = (problem: Problem): Problem =>
  importedScenarios.has(problem.file)
    ? { ...problem, line: undefined, file: `the scenario imported from ${problem.file} (see hasim import)` }
    : problem;

/** The files that this invocation has read. */
const readFiles = new Set<string>();

/** Records a file that was read in another way, as part of a repository. */
export const recordReadFile = (file: string): void => void readFiles.add(file);

export const listReadFiles = (): string[] => [...readFiles];

/** The files that this invocation has read, and that hold nothing but white space. */
const emptyFiles = new Set<string>();

/** Says of each such file that it is empty, before the other problems and in place of its own. */
export const blameEmptyFiles = (problems: readonly Problem[]): Problem[] => [
  ...[...emptyFiles].map((file) => ({ file, path: "", message: "is empty; fill it in, or leave it out" })),
  ...problems.filter(({ file }) => !emptyFiles.has(file)),
];

/** White space, the zeros of UTF-16, and byte order marks. */
const BLANK_BYTES: readonly number[] = [0, 9, 10, 13, 32, 0xef, 0xbb, 0xbf, 0xfe, 0xff];
const MAX_BLANK_BYTES = 64;

/** Forgets the imported scenarios, so that the next invocation reads its files again. */
export function forgetImportedScenarios(): void {
  importedScenarios.clear();
  selectedScenarios.clear();
  readFiles.clear();
  emptyFiles.clear();
}

/**
 * The path that stands for standard input, even on systems without that device. `hasim mcp` sets it to the name of the
 * argument that supplied the input.
 */
export const STDIN_PATH = process.env.HASIM_STDIN_NAME ?? "/dev/stdin";

/**
 * Reads the text of a file that the user named, or the scenario imported from it.
 * @throws InputError if it cannot be read.
 */
export const readInputText = (file: string): string =>
  (importedScenarios.get(file) ?? selectedScenarios.get(file))?.text ?? decodeText(readInputBytes(file));

/**
 * Reads another program's file, which may be a template.
 * @throws InputError if it cannot be read.
 */
export const readThirdPartyFile = (file: string): ImportedTextFile =>
  createImportedTextFile(file, decodeText(readInputBytes(file)));

/**
 * Reads another program's export, such as a list of outages, which is never a template.
 * @throws InputError if it cannot be read.
 */
export const readDataFile = (file: string): ImportedTextFile => createDataFile(file, decodeText(readInputBytes(file)));

/** Reads the lines of a file as an editor shows them. Returns none if it cannot be read. */
export function readFileLines(file: string): string[] {
  try {
    return normalizeLineEnds(decodeText(readInputBytes(file))).split("\n");
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

/**
 * Reads the bytes of a file, a pipe or standard input.
 * @throws InputError if it cannot be read or exceeds `maxBytes`.
 */
export function readInputBytes(file: string, maxBytes = MAX_FILE_BYTES): Uint8Array {
  if (file === "") throw createInputError('""', "the file name is empty", "scenario.yaml");
  const cached = pipeContents.get(file);
  if (cached !== undefined) return cached;
  try {
    const stats = file === STDIN_PATH ? undefined : statSync(file);
    if (stats?.isDirectory()) throw createInputError(file, "is a folder, not a file", findFirstFile(file, ".yaml"));
    const bytes = readAll(file, stats, maxBytes);
    if (stats?.isFile()) readFiles.add(file);
    else pipeContents.set(file, bytes);
    if (bytes.length <= MAX_BLANK_BYTES && bytes.every((byte) => BLANK_BYTES.includes(byte))) emptyFiles.add(file);
    return bytes;
  } catch (error) {
    throw describeReadError(file, error);
  }
}

const getErrorCode = (error: unknown): unknown => (error instanceof Error && "code" in error ? error.code : undefined);
const isAbsent = (error: unknown): boolean => getErrorCode(error) === "ENOENT" || getErrorCode(error) === "ENOTDIR";

/** Converts the system's error in reading a file to an `InputError`. Returns any other error unchanged. */
export function describeReadError(file: string, error: unknown): unknown {
  const code = getErrorCode(error);
  if (code === undefined) return error;
  if (isAbsent(error)) return createInputError(file, "there is no such file", findSimilarFile(file));
  if (code === "EISDIR") return createInputError(file, "is a folder, not a file");
  return createInputError(
    file,
    code === "EACCES" ? "cannot be read because permission is denied" : `cannot be read (${code})`,
  );
}

/** Reads a file or pipe to its end. The size limit also stops an endless device. */
function readAll(file: string, stats: Stats | undefined, maxBytes: number): Uint8Array {
  if (stats && stats.size > maxBytes) throw tooLongError(file, stats.size);
  if (stats?.isFile()) return readFileSync(file);
  if (overlongPipes.has(file)) throw tooLongError(file, `more than ${maxBytes}`);
  const chunks: Uint8Array[] = [];
  const fd = file === STDIN_PATH ? 0 : openSync(file, "r");
  let length = 0;
  for (let read = -1; read !== 0; length += read) {
    if (length > maxBytes) {
      overlongPipes.add(file);
      throw tooLongError(file, `more than ${maxBytes}`);
    }
    const chunk = Buffer.alloc(1 << 16);
    read = readSync(fd, chunk);
    chunks.push(chunk.subarray(0, read));
  }
  if (fd !== 0) closeSync(fd);
  return Buffer.concat(chunks);
}

const tooLongError = (file: string, length: number | string) =>
  createInputError(file, `is ${length} bytes long; the limit is 1 MiB for a scenario and 64 MiB for other files`);

/** Finds the file in the same folder whose name is closest to that of a missing file. */
function findSimilarFile(file: string): string | undefined {
  const folder = dirname(file);
  const closest = findClosestMatch(basename(file), listFolder(folder) ?? []);
  return closest === undefined ? undefined : join(folder, closest);
}

/** Finds the first file in `folder` that has the given extension. */
function findFirstFile(folder: string, extension: string): string | undefined {
  const first = listFolder(folder)?.find((name) => name.endsWith(extension));
  return first === undefined ? undefined : join(folder, first);
}

/** Matches the name of a table. */
export const TABLE_FILE = /\.(?:csv|tsv|xls[xm]?|md)$/i;

export const isFolder = (path: string): boolean => undefinedIfThrows(() => statSync(path).isDirectory()) === true;

/** Returns the sorted names in a folder, or undefined if it is not a folder or cannot be read. */
export const listFolder = (folder: string): string[] | undefined => undefinedIfThrows(() => readdirSync(folder).sort());
