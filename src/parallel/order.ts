import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { packageFolder } from "../api/catalogue.js";
import { remembered } from "../kernel/remembered.js";
import type { Task } from "../kernel/tasks/task.js";
import { packed } from "./packing.js";

/** A task as it leaves its thread. */
export interface Order {
  /** Names its result: a hash of the build and of all below. */
  readonly key: string;
  readonly name: string;
  /** Packed, in memory that threads share. */
  readonly about: { readonly hash: string; readonly bytes: Uint8Array };
  readonly part: readonly number[];
}

export const hashOf = (...parts: readonly (string | Uint8Array)[]): string =>
  parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest("hex");

let built: string | undefined;

/** The version and a hash of its sources, "0.2.0+3f2a9c1b04de": results of two builds are never mixed. */
export const build = (): string => (built ??= readFileSync(join(packageFolder, "dist/build.txt"), "utf8"));

const shared = remembered((about: object): Order["about"] => {
  const text = packed(about);
  const bytes = Buffer.from(new SharedArrayBuffer(Buffer.byteLength(text)));
  bytes.write(text);
  return { hash: hashOf(text), bytes };
}, new WeakMap());

export function orderOf({ name, about: subject, part }: Task): Order {
  const about = shared(subject);
  return { key: hashOf(JSON.stringify([build(), name, about.hash, part])), name, about, part };
}

const SEAL = 64;

/** A result as bytes, behind a hash of them and of its key. */
export function sealed(key: string, result: unknown): Buffer {
  const bytes = deflateRawSync(serialize(result), { level: 1 });
  return Buffer.concat([Buffer.from(hashOf(key, bytes)), bytes]);
}

/** Undefined where the bytes are damaged, are those of another key, or were written by a Node that this one cannot read. */
export function unsealed(key: string, all: Buffer): { readonly result: unknown } | undefined {
  const bytes = all.subarray(SEAL);
  if (all.toString("latin1", 0, SEAL) !== hashOf(key, bytes)) return undefined;
  try {
    return { result: deserialize(inflateRawSync(bytes)) };
  } catch {
    return undefined;
  }
}
