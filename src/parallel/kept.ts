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

/** Results in a folder, a file for each, under the build that found them. Several programs may use it at once. */
export class Kept implements Store {
  /** Files that were found damaged; their tasks are done again. */
  damaged = 0;
  /** Why a result could not be written; the work goes on without. */
  trouble: unknown;
  private readonly folder: string;

  /** @throws the error of the system where the folder cannot be made or written to. */
  constructor(folder: string) {
    this.folder = resolve(folder, `hasim-${build()}`);
    const made = madeFor(this.folder);
    accessSync(this.folder, constants.W_OK);
    // That was a try: a question that is wrong leaves nothing behind.
    try {
      for (const one of made) rmdirSync(one);
    } catch {
      // Another program has begun to use it.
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

/** Makes a folder and those around it, which Node would try for ever below /proc. @returns those that were missing, innermost first. */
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
