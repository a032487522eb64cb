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

/** Reads and checks `models/` and keeps what it found for `loadCatalogue`: a step of the build. */
export function compilePresets(): void {
  const names = readdirSync(join(packageFolder, "models"), { recursive: true, encoding: "utf8" }).sort();
  const files = names
    .filter((name) => name.endsWith(".yaml"))
    .map((name) => ({ name: `models/${name}`, text: readFileSync(join(packageFolder, "models", name), "utf8") }));
  writeWhole(COMPILED, JSON.stringify([...readCatalogue(files).presets.values()]));
}

/** Largest file read, in bytes: the objects of a large Kubernetes cluster. A scenario is refused above 1 MiB anyway. */
const LARGEST = 64 * 1024 * 1024;

/** What pipes gave, by their names: they give it once, while a scenario is looked at more than once. */
const piped = new Map<string, Uint8Array>();

/** Scenarios that were made of the files of other programs, by the names of these. */
const made = new Map<string, string>();

/** For this call the file reads as that scenario. */
export const standFor = (file: string, scenario: string): void => void made.set(file, scenario);

/** The lines of such a scenario are not those of its file: a problem in it is told without one. */
export const placedRight = (problem: Problem): Problem =>
  made.has(problem.file)
    ? { ...problem, line: undefined, file: `the scenario of ${problem.file} (hasim import writes it)` }
    : problem;

/** The next call reads its files anew. */
export const forgetFiles = (): void => made.clear();

/** The name of what is piped in, on systems without that device too. `hasim mcp` names it after the argument that it came from. */
export const STDIN = process.env.HASIM_STDIN_NAME ?? "/dev/stdin";

/** The text of a file the person named. @throws InputProblems when it cannot be read. */
export const readText = (file: string): string => made.get(file) ?? decoded(readBytes(file), file);

/** The same of another program, whose comments may be in any code page: what is needed of it is ASCII. @throws InputProblems */
export const readSource = (file: string): Source => sourceOf(file, decodeLeniently(readBytes(file)));

const decodeLeniently = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes);

/** The lines of a file as an editor shows them; none if it cannot be read. */
export function readLines(file: string): string[] {
  try {
    return normalizeLineEnds(decodeLeniently(readBytes(file))).split("\n");
  } catch (error) {
    if (error instanceof InputProblems) return [];
    throw error;
  }
}

/** @throws InputProblems */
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

/** All that a file holds or a pipe gives. A device may have no end. */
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

/** The name in the same folder that is nearest to one that is not there. */
function similarFile(file: string): string | undefined {
  const folder = dirname(file);
  const meant = nearest(basename(file), namesIn(folder) ?? []);
  return meant === undefined ? undefined : join(folder, meant);
}

/** The first file of a folder with an ending. */
function neighbour(folder: string, ending: string): string | undefined {
  const first = namesIn(folder)?.find((name) => name.endsWith(ending));
  return first === undefined ? undefined : join(folder, first);
}

/** What a byte order mark says of the text after it; without one it is UTF-8. */
const MARKED = [
  { mark: [0xff, 0xfe], encoding: "utf-16le" },
  { mark: [0xfe, 0xff], encoding: "utf-16be" },
] as const;

const encodingOf = (bytes: Uint8Array): string =>
  MARKED.find(({ mark }) => mark.every((byte, i) => bytes[i] === byte))?.encoding ?? "utf-8";

/**
 * The text of a file as editors and shells write it: UTF-8, or UTF-16 that says so, as PowerShell's `>` makes it.
 * @throws InputProblems with the place of the first letter in any other encoding, which nobody could guess.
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
