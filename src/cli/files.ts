import { closeSync, openSync, readdirSync, readFileSync, readSync, type Stats, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { COMPILED, packageFolder } from "../api/catalogue.js";
import { InputProblems, inputProblem } from "../api/inputProblems.js";
import { nearest } from "../input/diagnostics/nearest.js";
import type { Problem } from "../input/diagnostics/problem.js";
import { readCatalogue } from "../input/presets/presets.js";
import { normalizeLineEnds, type Source, sourceOf } from "../input/source/source.js";
import { attempt } from "../kernel/attempt.js";
import { writeWhole } from "./outputs/write.js";

/** Parses and validates `models/`, and writes the presets for `loadPresetCatalog`. This is a build step. */
export function compilePresets(): void {
  const names = readdirSync(join(packageFolder, "models"), { recursive: true, encoding: "utf8" }).sort();
  const files = names
    .filter((name) => name.endsWith(".yaml"))
    .map((name) => ({ name: `models/${name}`, text: readFileSync(join(packageFolder, "models", name), "utf8") }));
  writeWhole(COMPILED, JSON.stringify([...readCatalogue(files).presets.values()]));
}

/**
 * The size limit for input files, in bytes, which fits the objects of a large Kubernetes cluster. Scenarios are limited
 * to 1 MiB elsewhere.
 */
const LARGEST = 64 * 1024 * 1024;

/** The contents of pipes, by name. A pipe can be read only once, but a scenario is read several times. */
const piped = new Map<string, Uint8Array>();

/** Scenarios imported from config files, by the name of the file. */
const made = new Map<string, string>();

/** Makes `file` read as `scenario` for the rest of this invocation. */
export const standFor = (file: string, scenario: string): void => void made.set(file, scenario);

/** Removes the line number from a problem in an imported scenario, whose lines are not those of the original file. */
export const placedRight = (problem: Problem): Problem =>
  made.has(problem.file)
    ? { ...problem, line: undefined, file: `the scenario of ${problem.file} (hasim import writes it)` }
    : problem;

/** Forgets the imported scenarios, so that the next invocation reads its files again. */
export const forgetFiles = (): void => made.clear();

/**
 * The path that stands for standard input, even on systems without that device. `hasim mcp` sets it to the name of the
 * argument that supplied the input.
 */
export const STDIN = process.env.HASIM_STDIN_NAME ?? "/dev/stdin";

/**
 * Reads the text of a file that the user named, or the scenario imported from it.
 * @throws InputError if it cannot be read.
 */
export const readText = (file: string): string => made.get(file) ?? decoded(readBytes(file), file);

/**
 * Reads another program's file. It decodes leniently, because comments may be in any code page and the parts that
 * matter are ASCII.
 * @throws InputError if it cannot be read.
 */
export const readSource = (file: string): Source => sourceOf(file, decodeLeniently(readBytes(file)));

const decodeLeniently = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes);

/** Reads the lines of a file as an editor shows them. Returns none if it cannot be read. */
export function readLines(file: string): string[] {
  try {
    return normalizeLineEnds(decodeLeniently(readBytes(file))).split("\n");
  } catch (error) {
    if (error instanceof InputProblems) return [];
    throw error;
  }
}

/**
 * Reads the bytes of a file, a pipe or standard input.
 * @throws InputError if it cannot be read or exceeds `maxBytes`.
 */
export function readBytes(file: string, largest = LARGEST): Uint8Array {
  if (file === "") throw inputProblem('""', "is no name of a file", "scenario.yaml");
  const kept = piped.get(file);
  if (kept !== undefined) return kept;
  try {
    const found = file === STDIN ? undefined : statSync(file);
    if (found?.isDirectory()) throw inputProblem(file, "is a folder, not a file", neighbour(file, ".yaml"));
    const bytes = bytesOf(file, found, largest);
    if (!found?.isFile()) piped.set(file, bytes);
    return bytes;
  } catch (error) {
    if (!(error instanceof Error && "code" in error)) throw error;
    const isAbsent = error.code === "ENOENT" || error.code === "ENOTDIR";
    if (isAbsent) throw inputProblem(file, "there is no such file", similarFile(file));
    throw inputProblem(file, error.code === "EACCES" ? "may not be read" : `cannot be read (${error.code})`);
  }
}

/** Reads a file or pipe to its end. The size limit also stops an endless device. */
function bytesOf(file: string, found: Stats | undefined, largest: number): Uint8Array {
  if (found && found.size > largest) throw tooLong(file, found.size);
  if (found?.isFile()) return readFileSync(file);
  const parts: Uint8Array[] = [];
  const from = file === STDIN ? 0 : openSync(file, "r");
  let length = 0;
  for (let read = -1; read !== 0; length += read) {
    if (length > largest) throw tooLong(file, `more than ${largest}`);
    const part = Buffer.alloc(1 << 16);
    read = readSync(from, part);
    parts.push(part.subarray(0, read));
  }
  if (from !== 0) closeSync(from);
  return Buffer.concat(parts);
}

const tooLong = (file: string, length: number | string) =>
  inputProblem(file, `is ${length} bytes long; a scenario is at most 1 MiB, the file of another program 64 MiB`);

/** Finds the file in the same folder whose name is closest to that of a missing file. */
function similarFile(file: string): string | undefined {
  const folder = dirname(file);
  const meant = nearest(basename(file), namesIn(folder) ?? []);
  return meant === undefined ? undefined : join(folder, meant);
}

/** Finds the first file in `folder` that has the given extension. */
function neighbour(folder: string, ending: string): string | undefined {
  const first = namesIn(folder)?.find((name) => name.endsWith(ending));
  return first === undefined ? undefined : join(folder, first);
}

/** The encoding that each byte order mark indicates. Text without one is UTF-8. */
const MARKED = [
  { mark: [0xff, 0xfe], encoding: "utf-16le" },
  { mark: [0xfe, 0xff], encoding: "utf-16be" },
] as const;

const encodingOf = (bytes: Uint8Array): string =>
  MARKED.find(({ mark }) => mark.every((byte, i) => bytes[i] === byte))?.encoding ?? "utf-8";

/**
 * Decodes a file as UTF-8, or as UTF-16 if it has a byte order mark, as PowerShell's `>` writes it.
 * @throws InputError with the position of the first invalid character, because other encodings cannot be guessed.
 */
export function decoded(bytes: Uint8Array, file: string): string {
  const encoding = encodingOf(bytes);
  const text = new TextDecoder(encoding).decode(bytes);
  try {
    new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return text;
  } catch {
    const before = text.slice(0, text.indexOf("\uFFFD")).split("\n");
    const message = `holds a letter that is not in ${encoding.toUpperCase()}, as of an old Windows code page; save the file as UTF-8`;
    const column = before[before.length - 1]!.length + 1;
    throw new InputProblems([{ file, line: before.length, column, path: "", message }]);
  }
}

/** The sorted names in a folder; undefined if it is not a folder or cannot be read. */
export const namesIn = (folder: string): string[] | undefined => attempt(() => readdirSync(folder).sort());
