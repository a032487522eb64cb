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
import { createInputError } from "../../input/diagnostics/inputError.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { describeFileWriteError, type ResolvedOutputPath, resolveOutputPath } from "./outputPathResolution.js";

type Content = string | Uint8Array;

/**
 * Writes all files or none: if one fails, the earlier ones are restored. It replaces any file, so commands use
 * `writeOutputFile`.
 * @throws InputError if one cannot be written.
 */
export function writeFilesAtomically(files: readonly { readonly file: string; readonly content: Content }[]): void {
  deferInterrupts();
  const undo: (() => void)[] = [];
  for (const { file, content } of files) {
    try {
      undo.push(writeTarget(resolveOutputPath(file), content));
    } catch (error) {
      for (const rollBack of undo) rollBack();
      throw toWriteError(file, error);
    }
  }
}

const toWriteError = (file: string, error: unknown) =>
  createInputError(file, `cannot be written ${describeFileWriteError(error)}; choose another path`);

/**
 * Makes Ctrl-C wait for the current synchronous work, so that no file is left half written. The handler must not be
 * installed earlier: it would never run during a simulation's long loops, whereas an unhandled signal ends them at
 * once.
 */
function deferInterrupts(): void {
  if (process.listenerCount("SIGINT") === 0) process.on("SIGINT", () => process.exit(ExitCode.INTERRUPTED));
}

/** Writes content to its target, and returns a function that undoes the write. */
function writeTarget({ path, stats, fd }: ResolvedOutputPath, content: Content): () => void {
  if (fd !== undefined || (stats && !stats.isFile())) {
    writeStream(fd ?? path, content);
    return () => {};
  }
  if (!stats) {
    replace(path, stats, content);
    return () => rmSync(path, { force: true });
  }
  const before = readFileSync(path);
  // Overwriting in place keeps what a replacement would lose: hard links, and an owner that this process cannot assign.
  if (stats.nlink > 1n || !replace(path, stats, content)) overwrite(path, content, before);
  return () => overwrite(path, before, before);
}

/** Writes to a stream, pipe or device. A reader that has closed the pipe is not an error. */
function writeStream(to: number | string, content: Content): void {
  const open = { 1: process.stdout, 2: process.stderr }[to];
  try {
    if (open) open.write(content);
    else writeFileSync(to, content);
  } catch (error) {
    if (!(error instanceof Error && "code" in error && error.code === "EPIPE")) throw error;
  }
}

/**
 * Writes a temporary file and renames it over the target, with the same mode and owner. Returns false if those cannot
 * be preserved.
 */
function replace(path: string, stats: ResolvedOutputPath["stats"], content: Content): boolean {
  let folder: string;
  try {
    folder = mkdtempSync(join(dirname(path), ".hasim-"));
  } catch (error) {
    // A file can be writable although its folder is not.
    if (stats) return false;
    throw error;
  }
  try {
    const draft = join(folder, "draft");
    writeFileSync(draft, content);
    if (stats && !copyOwnership(draft, stats)) return false;
    renameSync(draft, path);
    return true;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function copyOwnership(draft: string, { uid, gid, mode }: NonNullable<ResolvedOutputPath["stats"]>): boolean {
  try {
    if (process.getuid) chownSync(draft, Number(uid), Number(gid));
    chmodSync(draft, Number(mode & 0o7777n));
    return true;
  } catch {
    return false;
  }
}

/** Overwrites a file in place. On failure, the previous content is written back into the space it occupied. */
function overwrite(path: string, content: Content, before: Uint8Array): void {
  const file = openSync(path, constants.O_WRONLY);
  const fill = (content: Content) => {
    const bytes = Buffer.from(content as Uint8Array);
    writeFileSync(file, bytes);
    ftruncateSync(file, bytes.length);
  };
  try {
    fill(content);
  } catch (error) {
    closeSync(file);
    if (content !== before) overwrite(path, before, before);
    throw error;
  }
  closeSync(file);
}

/**
 * Appends a line to a file, in the file's encoding and reading almost none of it. The system appends at the current
 * end, so concurrent processes all keep their lines.
 * @throws InputError if it cannot be written.
 */
export function appendLineToFile(file: string, line: string): void {
  deferInterrupts();
  try {
    const { path, stats, fd } = resolveOutputPath(file);
    const size = stats?.isFile() ? Number(stats.size) : 0;
    const isUtf16 = size > 1 && readBytesAt(path, 0, 2).equals(UTF16_BOM);
    const width = isUtf16 ? 2 : 1;
    const isCutShort = size > 0 && readBytesAt(path, size - width, width)[0] !== NEWLINE;
    const bytes = Buffer.from(`${isCutShort ? "\n" : ""}${line}\n`, isUtf16 ? "utf16le" : "utf8");
    if (fd !== undefined || (stats && !stats.isFile())) writeStream(fd ?? path, bytes);
    else appendOrRollBack(path, bytes, size);
  } catch (error) {
    throw toWriteError(file, error);
  }
}

/**
 * Appends bytes to a file. If that fails midway, removes what was written, unless another process has appended since
 * the file had `size` bytes.
 */
function appendOrRollBack(path: string, bytes: Buffer, size: number): void {
  try {
    appendFileSync(path, bytes);
  } catch (error) {
    const added = (statSync(path, { throwIfNoEntry: false })?.size ?? 0) - size;
    const isOwn = added > 0 && added < bytes.length && readBytesAt(path, size, added).equals(bytes.subarray(0, added));
    if (isOwn) truncateSync(path, size);
    throw error;
  }
}

const NEWLINE = 10;
/** The UTF-16 byte order mark, with which PowerShell's `>` begins a file. */
const UTF16_BOM = Buffer.from([0xff, 0xfe]);

function readBytesAt(path: string, from: number, count: number): Buffer {
  const file = openSync(path, "r");
  try {
    const bytes = Buffer.alloc(count);
    readSync(file, bytes, 0, count, from);
    return bytes;
  } finally {
    closeSync(file);
  }
}
