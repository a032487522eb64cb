import {
  appendFileSync,
  chmodSync,
  chownSync,
  closeSync,
  constants,
  ftruncateSync,
  mkdtempSync,
  openSync,
  readFileSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { inputProblem } from "../../api/inputProblems.js";
import { Exit } from "../terminal/exit.js";
import { type Place, placeOf, reasonOf } from "./place.js";

type Text = string | Uint8Array;

/**
 * Writes a file completely or not at all.
 * @throws InputError if it cannot be written.
 */
export function writeWhole(file: string, text: Text): void {
  writeTogether([{ file, text }]);
}

/**
 * Writes all files or none: if one fails, the earlier ones are restored.
 * @throws InputError if one cannot be written.
 */
export function writeTogether(files: readonly { readonly file: string; readonly text: Text }[]): void {
  finishWhenInterrupted();
  const undo: (() => void)[] = [];
  for (const { file, text } of files) {
    try {
      undo.push(put(placeOf(file), text));
    } catch (error) {
      for (const back of undo) back();
      throw unwritten(file, error);
    }
  }
}

const unwritten = (file: string, error: unknown) =>
  inputProblem(file, `cannot be written, ${reasonOf(error)}`, "another file");

/**
 * Makes Ctrl-C wait for the current synchronous work, so that no file is left half written. The handler must not be
 * installed earlier: it would never run during a simulation's long loops, whereas an unhandled signal ends them at
 * once.
 */
function finishWhenInterrupted(): void {
  if (process.listenerCount("SIGINT") === 0) process.on("SIGINT", () => process.exit(Exit.INTERRUPTED));
}

/** Writes content to its target, and returns a function that undoes the write. */
function put({ path, found, stream }: Place, text: Text): () => void {
  if (stream !== undefined || (found && !found.isFile())) {
    pour(stream ?? path, text);
    return () => {};
  }
  if (!found) {
    replace(path, found, text);
    return () => rmSync(path, { force: true });
  }
  const before = readFileSync(path);
  // Overwriting in place keeps what a replacement would lose: hard links, and an owner that this process cannot assign.
  if (found.nlink > 1n || !replace(path, found, text)) overwrite(path, text, before);
  return () => overwrite(path, before, before);
}

/** Writes to a stream, pipe or device. A reader that has closed the pipe is not an error. */
function pour(to: number | string, text: Text): void {
  const open = { 1: process.stdout, 2: process.stderr }[to];
  try {
    if (open) open.write(text);
    else writeFileSync(to, text);
  } catch (error) {
    if (!(error instanceof Error && "code" in error && error.code === "EPIPE")) throw error;
  }
}

/**
 * Writes a temporary file and renames it over the target, with the same mode and owner. Returns false if those cannot
 * be preserved.
 */
function replace(path: string, found: Place["found"], text: Text): boolean {
  let folder: string;
  try {
    folder = mkdtempSync(join(dirname(path), ".hasim-"));
  } catch (error) {
    // A file can be writable although its folder is not.
    if (found) return false;
    throw error;
  }
  try {
    const draft = join(folder, "draft");
    writeFileSync(draft, text);
    if (found && !isMadeAlike(draft, found)) return false;
    renameSync(draft, path);
    return true;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function isMadeAlike(draft: string, { uid, gid, mode }: NonNullable<Place["found"]>): boolean {
  try {
    if (process.getuid) chownSync(draft, Number(uid), Number(gid));
    chmodSync(draft, Number(mode & 0o7777n));
    return true;
  } catch {
    return false;
  }
}

/** Overwrites a file in place. On failure, the previous content is written back into the space it occupied. */
function overwrite(path: string, text: Text, before: Uint8Array): void {
  const file = openSync(path, constants.O_WRONLY);
  const fill = (content: Text) => {
    const bytes = Buffer.from(content as Uint8Array);
    writeFileSync(file, bytes);
    ftruncateSync(file, bytes.length);
  };
  try {
    fill(text);
  } catch (error) {
    closeSync(file);
    if (text !== before) overwrite(path, before, before);
    throw error;
  }
  closeSync(file);
}

/**
 * Appends a line to a file, in the file's encoding and reading almost none of it. The system appends at the current
 * end, so concurrent processes all keep their lines.
 * @throws InputError if it cannot be written.
 */
export function appendLine(file: string, line: string): void {
  finishWhenInterrupted();
  try {
    const { path, found, stream } = placeOf(file);
    const size = found?.isFile() ? Number(found.size) : 0;
    const isWide = size > 1 && bytesAt(path, 0, 2).equals(WIDE);
    const width = isWide ? 2 : 1;
    const isCutShort = size > 0 && bytesAt(path, size - width, width)[0] !== NEWLINE;
    const bytes = Buffer.from(`${isCutShort ? "\n" : ""}${line}\n`, isWide ? "utf16le" : "utf8");
    if (stream !== undefined || (found && !found.isFile())) pour(stream ?? path, bytes);
    else appendWhole(path, bytes, size);
  } catch (error) {
    throw unwritten(file, error);
  }
}

/**
 * Appends bytes to a file. If that fails midway, removes what was written, unless another process has appended since
 * the file had `size` bytes.
 */
function appendWhole(path: string, bytes: Buffer, size: number): void {
  try {
    appendFileSync(path, bytes);
  } catch (error) {
    const added = (statSync(path, { throwIfNoEntry: false })?.size ?? 0) - size;
    const isOwn = added > 0 && added < bytes.length && bytesAt(path, size, added).equals(bytes.subarray(0, added));
    if (isOwn) truncateSync(path, size);
    throw error;
  }
}

const NEWLINE = 10;
/** The UTF-16 byte order mark, with which PowerShell's `>` begins a file. */
const WIDE = Buffer.from([0xff, 0xfe]);

function bytesAt(path: string, from: number, count: number): Buffer {
  const file = openSync(path, "r");
  try {
    const bytes = Buffer.alloc(count);
    readSync(file, bytes, 0, count, from);
    return bytes;
  } finally {
    closeSync(file);
  }
}
