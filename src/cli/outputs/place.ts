import { type BigIntStats, readlinkSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { attempt } from "../../kernel/attempt.js";

/** What an output path resolves to. */
export interface Place {
  /** The path with all symbolic links resolved. */
  readonly path: string;
  /** The status of the existing file, if there is one. */
  readonly found: BigIntStats | undefined;
  /** The file descriptor, if the path names an inherited stream; 1 is stdout. */
  readonly stream?: number;
}

const STANDARD: Readonly<Record<string, number>> = { "/dev/stdout": 1, "/dev/stderr": 2 };

/** More symbolic links than operating systems follow. */
const MOST_LINKS = 40;

/** Resolves an output path as a shell does, following even links to files that do not exist yet. */
export function placeOf(file: string): Place {
  const found = statSync(file, { bigint: true, throwIfNoEntry: false });
  const stream = STANDARD[file] ?? /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(file)?.[1];
  if (found && stream !== undefined) return { path: file, found, stream: Number(stream) };
  if (found) return { path: found.isFile() ? realpathSync(file) : file, found };
  let path = resolve(file);
  for (let links = 0; links < MOST_LINKS; links++) {
    const next = attempt(() => readlinkSync(path));
    if (next === undefined) break;
    path = resolve(dirname(path), next);
  }
  return { path, found };
}

/**
 * Checks whether writing to one target would overwrite the other. Devices, pipes and inherited streams never conflict,
 * because writes to them follow each other.
 */
export function isSamePlace(a: Place, b: Place): boolean {
  if (a.stream !== undefined || b.stream !== undefined) return false;
  if (a.found && b.found) return a.found.isFile() && a.found.dev === b.found.dev && a.found.ino === b.found.ino;
  return !a.found && !b.found && spelt(a.path) === spelt(b.path);
}

/** Returns the canonical path of a file that does not exist yet. */
function spelt(path: string): string {
  const folder = attempt(() => realpathSync(dirname(path))) ?? dirname(path);
  const name = basename(path);
  return join(folder, ignoresCase(folder) ? name.normalize("NFC").toLowerCase() : name);
}

/**
 * Checks whether a folder's file system ignores case, as on Windows and macOS, by looking up the folder in the other
 * case.
 */
function ignoresCase(folder: string): boolean {
  const swapped = folder === folder.toUpperCase() ? folder.toLowerCase() : folder.toUpperCase();
  if (swapped === folder) return false;
  const [as, other] = [folder, swapped].map((name) => statSync(name, { bigint: true, throwIfNoEntry: false }));
  return as !== undefined && as.ino === other?.ino && as.dev === other.dev;
}

const REASONS: Readonly<Record<string, string>> = {
  ENOSPC: "there is no space left",
  EDQUOT: "there is no space left for you",
  EACCES: "it is not allowed",
  EPERM: "it is not allowed",
  EROFS: "its disk is read-only",
  ENOENT: "its folder does not exist",
  EISDIR: "it is a folder",
  ENOTDIR: "a file stands where a folder should",
  EFBIG: "it would be too large",
  ELOOP: "it is a link that leads to itself",
};

/** Describes why a file cannot be written, including the system's error code. */
export function reasonOf(error: unknown): string {
  const code = error instanceof Error && "code" in error ? String(error.code) : "unknown";
  return code in REASONS ? `as ${REASONS[code]} (${code})` : `(${code})`;
}
