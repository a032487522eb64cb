import { z } from "zod";
import { decodeText } from "../../input/configFiles/decodeText.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { getBuildId, sha256Hex } from "../../parallel/serializedTask.js";
import { findUnreadableVersion, getVersionedFormatName } from "../../results/formatVersions.js";
import { MAX_SHARDS } from "../flags/shardFlags.js";
import { readInputBytes } from "../inputFiles.js";

/** The size limit of a shard file, which must fit into one string. */
export const MAX_SHARD_FILE_BYTES = 400 * 1024 * 1024;

const FIRST_RELEASE_WITH_SHARDS = "0.2.0";

const shardFileSchema = z.object({
  /** The build that wrote the file: "0.2.0+3f2a9c1b04de". */
  build: z.string(),
  /** The shard's number, from 1. */
  shard: z.int().min(1),
  shards: z.int().min(1).max(MAX_SHARDS),
  /** The command, flags and scenario, which are identical in all shards of one result. */
  question: z.object({
    command: z.enum(["sweep", "run", "drill"]),
    flags: z.record(z.string(), z.unknown()),
    scenario: z.object({ name: z.string(), text: z.string(), isImported: z.boolean().optional() }).nullable(),
  }),
  /** The command line as typed, followed by its output mode and the notes on imported config files. */
  words: z.array(z.string()),
  printed: z.object({ json: z.boolean(), details: z.boolean(), format: z.enum(["markdown", "answer"]).optional() }),
  understood: z.array(z.string()),
  /** Encoded task results by key. They are decoded into buffers, which lie outside the size-limited heap. */
  blocks: z.record(
    z.string(),
    z.string().transform((text) => Buffer.from(text, "base64")),
  ),
});

/**
 * The contents of a shard file: one shard's results and the complete query, so that merging needs nothing else.
 * Its checksum detects corruption, but not forgery, so nothing in it may make `merge` read or write another file.
 */
export type ShardResultFile = z.output<typeof shardFileSchema>;

/** Serializes data as JSON with sorted keys, so that it is the same however a tool has ordered them. */
export const toCanonicalJson = (data: unknown): string =>
  JSON.stringify(data, (_, value) =>
    value instanceof Object && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );

export function serializeShardFile(part: Omit<z.input<typeof shardFileSchema>, "build">): string {
  const document = { format: getVersionedFormatName("part"), build: getBuildId(), ...part };
  return `${JSON.stringify({ ...document, sha256: sha256Hex(toCanonicalJson(document)) }, null, 1)}\n`;
}

/** Recognizes a shard file even if it is truncated, either as written or with its keys sorted. */
const SHARD_FILE_PATTERN = /"format"\s*:\s*"part \d|^\s*\{\s*"blocks"\s*:/;

/**
 * Reads a shard file. Returns undefined if the file is empty or something else.
 * @throws InputError for a shard file that cannot be used.
 */
export function readShardFile(file: string): ShardResultFile | undefined {
  const text = decodeText(readInputBytes(file, MAX_SHARD_FILE_BYTES));
  if (!SHARD_FILE_PATTERN.test(text)) return undefined;
  const { sha256, ...document } = undefinedIfThrows(() => JSON.parse(text)) ?? {};
  const newer = findUnreadableVersion("part", document);
  if (newer) throw createInputError(file, `uses shard format ${newer}, which needs a newer version of hasim`);
  const isIntact = undefinedIfThrows(() => sha256 === sha256Hex(toCanonicalJson(document)));
  if (isIntact && document.build !== getBuildId() && !isEarlierRelease(String(document.build)))
    throw createInputError(
      file,
      `was written by hasim ${document.build}, but this is ${getBuildId()}; use the same version for the shards and the merge`,
    );
  const part = isIntact && shardFileSchema.safeParse(document).data;
  if (part) return part;
  throw createInputError(file, "is damaged or truncated; run its shard again");
}

/**
 * Checks whether a build belongs to an earlier release that wrote shard files. Their query is valid, but their results
 * may not be.
 */
function isEarlierRelease(other: string): boolean {
  return compareVersions(other, FIRST_RELEASE_WITH_SHARDS) >= 0 && compareVersions(other, getBuildId()) < 0;
}

/** Compares two versions, with or without a build hash, by their three numbers. Returns NaN if one is not a version. */
function compareVersions(version: string, other: string): number {
  const [a, b] = [version, other].map((text) => text.split(/[.+]/).map(Number));
  return [0, 1, 2].map((i) => a![i]! - b![i]!).find((difference) => difference !== 0) ?? 0;
}
