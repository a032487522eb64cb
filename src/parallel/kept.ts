import { randomUUID } from "node:crypto";
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Store } from "./dispatcher.js";
import type { Reply } from "./hands.js";
import { build, sealed, unsealed } from "./order.js";

/**
 * Caches task results on disk, one file each, in a directory named after the build. Several processes may use it at
 * once.
 */
export class Kept implements Store {
  /** Number of corrupt files found. Their tasks are run again. */
  damaged = 0;
  /** The error if a result could not be written. The work continues without caching it. */
  trouble: unknown;
  private readonly folder: string;

  /** @throws the system error if the directory cannot be created or written to. */
  constructor(folder: string) {
    this.folder = resolve(folder, `hasim-${build()}`);
    const made = madeFor(this.folder);
    accessSync(this.folder, constants.W_OK);
    // That was only a probe: an invalid request should leave nothing behind.
    try {
      for (const one of made) rmdirSync(one);
    } catch {
      // Another process has started using it.
    }
  }

  get(key: string): Reply["done"] {
    try {
      const found = unsealed(key, readFileSync(join(this.folder, key)));
      if (!found) this.damaged++;
      return found;
    } catch {
      return undefined;
    }
  }

  put(key: string, result: unknown): void {
    const draft = join(this.folder, `draft-${randomUUID()}`);
    const bytes = sealed(key, result);
    try {
      madeFor(this.folder);
      writeFileSync(draft, bytes);
      renameSync(draft, join(this.folder, key));
    } catch (error) {
      this.trouble = error;
      rmSync(draft, { force: true });
    }
  }
}

/**
 * Creates a directory and its parents. Node's own recursive mkdir loops forever below /proc.
 * @returns the directories that were missing, innermost first.
 */
function madeFor(folder: string): string[] {
  if (existsSync(folder)) return [];
  const around = folder === dirname(folder) ? [] : madeFor(dirname(folder));
  try {
    mkdirSync(folder);
  } catch (error) {
    if (!existsSync(folder)) throw error;
  }
  return [folder, ...around];
}
