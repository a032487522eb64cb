import { type BigIntStats, readlinkSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { attempt } from "../../kernel/attempt.js";

/** Where a file that was named leads to. */
export interface Place {
  /** What it is called with all links followed. */
  readonly path: string;
  /** What stands there. */
  readonly found: BigIntStats | undefined;
  /** The number of what this program was given open: 1 is where answers are printed. */
  readonly stream?: number;
}

const STANDARD: Readonly<Record<string, number>> = { "/dev/stdout": 1, "/dev/stderr": 2 };

/** More links than systems follow. */
const MOST_LINKS = 40;

/** Where a file leads to that is to be written, as a shell finds it: a link to what is not there yet is followed too. */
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

/** Would one of them be written over the other? Devices, pipes and what is given open take one after the other. */
export function isSamePlace(a: Place, b: Place): boolean {
  if (a.stream !== undefined || b.stream !== undefined) return false;
  if (a.found && b.found) return a.found.isFile() && a.found.dev === b.found.dev && a.found.ino === b.found.ino;
  return !a.found && !b.found && spelt(a.path) === spelt(b.path);
}

/** The one spelling of a file that is not there yet. */
function spelt(path: string): string {
  const folder = attempt(() => realpathSync(dirname(path))) ?? dirname(path);
  const name = basename(path);
  return join(folder, ignoresCase(folder) ? name.normalize("NFC").toLowerCase() : name);
}

/** Disks of Windows and macOS take "A.html" for "a.html": then they find the folder by its name in other letters too. */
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

/** Why a file cannot be written, in words, with the system's own. */
export function reasonOf(error: unknown): string {
  const code = error instanceof Error && "code" in error ? String(error.code) : "unknown";
  return code in REASONS ? `as ${REASONS[code]} (${code})` : `(${code})`;
}
