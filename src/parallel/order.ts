import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { packageFolder } from "../api/catalogue.js";
import { remembered } from "../kernel/remembered.js";
import type { Task } from "../kernel/tasks/task.js";
import { packed } from "./packing.js";

/** A task in the form in which it is sent to other threads. */
export interface Order {
  /** The cache key of the result: a hash of the build id and of the fields below. */
  readonly key: string;
  readonly name: string;
  /** The serialized input, in shared memory. */
  readonly about: { readonly hash: string; readonly bytes: Uint8Array };
  readonly part: readonly number[];
}

export const hashOf = (...parts: readonly (string | Uint8Array)[]): string =>
  parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest("hex");

let built: string | undefined;

/**
 * Returns the version and a hash of its sources, such as "0.2.0+3f2a9c1b04de". Results of different builds are never
 * mixed.
 */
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

/** Serializes and compresses a result, prefixed with a checksum of the bytes and the key. */
export function sealed(key: string, result: unknown): Buffer {
  const bytes = deflateRawSync(serialize(result), { level: 1 });
  return Buffer.concat([Buffer.from(hashOf(key, bytes)), bytes]);
}

/**
 * Decodes a result. Returns undefined if the bytes are corrupt, belong to another key, or were written by an
 * incompatible Node version.
 */
export function unsealed(key: string, all: Buffer): { readonly result: unknown } | undefined {
  const bytes = all.subarray(SEAL);
  if (all.toString("latin1", 0, SEAL) !== hashOf(key, bytes)) return undefined;
  try {
    return { result: deserialize(inflateRawSync(bytes)) };
  } catch {
    return undefined;
  }
}
