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
import { decodeTaskResult, encodeTaskResult, getBuildId } from "./serializedTask.js";
import type { TaskResultCache } from "./taskDispatcher.js";
import type { WorkerJobReply } from "./taskExecutor.js";

/**
 * Caches task results on disk, one file each, in a directory named after the build. Several processes may use it at
 * once.
 */
export class DiskResultCache implements TaskResultCache {
  /** Number of corrupt files found. Their tasks are run again. */
  damaged = 0;
  /** The error if a result could not be written. The work continues without caching it. */
  writeError: unknown;
  private readonly folder: string;

  /** @throws the system error if the directory cannot be created or written to. */
  constructor(folder: string) {
    this.folder = resolve(folder, `hasim-${getBuildId()}`);
    const created = createDirectories(this.folder);
    accessSync(this.folder, constants.W_OK);
    // That was only a probe: an invalid request should leave nothing behind.
    try {
      for (const directory of created) rmdirSync(directory);
    } catch {
      // Another process has started using it.
    }
  }

  get(key: string): WorkerJobReply["done"] {
    try {
      const entry = decodeTaskResult(key, readFileSync(join(this.folder, key)));
      if (!entry) this.damaged++;
      return entry;
    } catch {
      return undefined;
    }
  }

  put(key: string, result: unknown): void {
    const draft = join(this.folder, `draft-${randomUUID()}`);
    const bytes = encodeTaskResult(key, result);
    try {
      createDirectories(this.folder);
      writeFileSync(draft, bytes);
      renameSync(draft, join(this.folder, key));
    } catch (error) {
      this.writeError = error;
      rmSync(draft, { force: true });
    }
  }
}

/**
 * Creates a directory and its parents. Node's own recursive mkdir loops forever below /proc.
 * @returns the directories that were missing, innermost first.
 */
function createDirectories(folder: string): string[] {
  if (existsSync(folder)) return [];
  const parents = folder === dirname(folder) ? [] : createDirectories(dirname(folder));
  try {
    mkdirSync(folder);
  } catch (error) {
    if (!existsSync(folder)) throw error;
  }
  return [folder, ...parents];
}
