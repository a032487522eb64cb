import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import { packageRootDir } from "../api/presetCatalog.js";
import { memoize } from "../kernel/memoize.js";
import type { PureFunctionTask } from "../kernel/tasks/taskPool.js";
import { serializeTaskInput } from "./taskInputJson.js";

/** A task in the form in which it is sent to other threads. */
export interface SerializedTask {
  /** The cache key of the result: a hash of the build id and of the fields below. */
  readonly key: string;
  readonly name: string;
  /** The serialized input, in shared memory. */
  readonly about: { readonly hash: string; readonly bytes: Uint8Array };
  readonly part: readonly number[];
}

export const sha256Hex = (...parts: readonly (string | Uint8Array)[]): string =>
  parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest("hex");

let buildId: string | undefined;

/**
 * Returns the version and a hash of its sources, such as "0.2.0+3f2a9c1b04de". Results of different builds are never
 * mixed.
 */
export const getBuildId = (): string => (buildId ??= readFileSync(join(packageRootDir, "dist/build.txt"), "utf8"));

const shareInput = memoize((about: object): SerializedTask["about"] => {
  const text = serializeTaskInput(about);
  const bytes = Buffer.from(new SharedArrayBuffer(Buffer.byteLength(text)));
  bytes.write(text);
  return { hash: sha256Hex(text), bytes };
}, new WeakMap());

export function serializeTask({ name, about: input, part }: PureFunctionTask): SerializedTask {
  const about = shareInput(input);
  return { key: sha256Hex(JSON.stringify([getBuildId(), name, about.hash, part])), name, about, part };
}

const CHECKSUM_LENGTH = 64;
/** Brotli's fast mode takes a fifth of the time of deflate's, and its larger window finds columns that are equal. */
const COMPRESSION = { params: { [constants.BROTLI_PARAM_QUALITY]: 1 } };

/** Serializes and compresses a result, prefixed with a checksum of the bytes and the key. */
export function encodeTaskResult(key: string, result: unknown): Buffer {
  const bytes = brotliCompressSync(serialize(result), COMPRESSION);
  return Buffer.concat([Buffer.from(sha256Hex(key, bytes)), bytes]);
}

/**
 * Decodes a result. Returns undefined if the bytes are corrupt, belong to another key, or were written by an
 * incompatible Node version.
 */
export function decodeTaskResult(key: string, encoded: Buffer): { readonly result: unknown } | undefined {
  const bytes = encoded.subarray(CHECKSUM_LENGTH);
  if (encoded.toString("latin1", 0, CHECKSUM_LENGTH) !== sha256Hex(key, bytes)) return undefined;
  try {
    // Decompressing is faster if the output fits one chunk, and results shrink to about a third.
    return { result: deserialize(brotliDecompressSync(bytes, { chunkSize: 1024 + 4 * bytes.length })) };
  } catch {
    return undefined;
  }
}
