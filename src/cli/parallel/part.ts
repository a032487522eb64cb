import { z } from "zod";
import { inputProblem } from "../../api/inputProblems.js";
import { attempt } from "../../kernel/attempt.js";
import { build, hashOf } from "../../parallel/order.js";
import { FORMATS, formatInForce, upgraded } from "../../results/formats.js";
import { decoded, readBytes } from "../files.js";
import { MOST_SHARDS } from "../flags/shardFlags.js";

/** The size limit of a shard file, which must fit into one string. */
export const LARGEST_PART = 400 * 1024 * 1024;

const partSchema = z.object({
  /** The build that wrote the file: "0.2.0+3f2a9c1b04de". */
  build: z.string(),
  /** The shard's number, from 1. */
  shard: z.int().min(1),
  shards: z.int().min(1).max(MOST_SHARDS),
  /** The command, flags and scenario, which are identical in all shards of one result. */
  question: z.object({
    command: z.enum(["sweep", "run", "drill"]),
    flags: z.record(z.string(), z.unknown()),
    scenario: z.object({ name: z.string(), text: z.string() }).nullable(),
  }),
  /** The command line as typed, followed by its output mode and the notes on imported config files. */
  words: z.array(z.string()),
  printed: z.object({ json: z.boolean(), details: z.boolean() }),
  understood: z.array(z.string()),
  /** Encoded task results by key. They are decoded into buffers, which lie outside the size-limited heap. */
  blocks: z.record(
    z.string(),
    z.string().transform((text) => Buffer.from(text, "base64")),
  ),
});

/** The contents of a shard file: one shard's results and the complete query, so that merging needs nothing else. */
export type Part = z.output<typeof partSchema>;

/** Serializes data as JSON with sorted keys, so that it is the same however a tool has ordered them. */
export const canonical = (data: unknown): string =>
  JSON.stringify(data, (_, value) =>
    value instanceof Object && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );

export function partText(part: Omit<z.input<typeof partSchema>, "build">): string {
  const whole = { format: formatInForce("part"), build: build(), ...part };
  return `${JSON.stringify({ ...whole, sha256: hashOf(canonical(whole)) }, null, 1)}\n`;
}

/** Recognizes a shard file even if it is truncated, either as written or with its keys sorted. */
const OF_A_PART = /"format"\s*:\s*"part \d|^\s*\{\s*"blocks"\s*:/;

/**
 * Reads a shard file. Returns undefined if the file is empty or something else.
 * @throws InputError for a shard file that cannot be used.
 */
export function partIn(file: string): Part | undefined {
  const bytes = readBytes(file, LARGEST_PART);
  const text = attempt(() => decoded(bytes, file)) ?? new TextDecoder().decode(bytes);
  if (!OF_A_PART.test(text)) return undefined;
  const { sha256, ...whole } = attempt(() => JSON.parse(text)) ?? {};
  const known = upgraded(whole, FORMATS.part);
  if ("newer" in known)
    throw inputProblem(file, `is of part format ${known.newer}, which a later hasim wrote; merge with that`);
  const isIntact = attempt(() => sha256 === hashOf(canonical(whole)));
  if (isIntact && whole.build !== build() && !isEarlierRelease(String(whole.build)))
    throw inputProblem(
      file,
      `was written by hasim ${whole.build}, and this is ${build()}; shards and merge need the same`,
    );
  const part = isIntact && partSchema.safeParse(whole).data;
  if (part) return part;
  throw inputProblem(file, "is damaged or cut short; run its shard again");
}

/**
 * Checks whether a build belongs to an earlier release that wrote shard files. Their query is valid, but their results
 * may not be.
 */
function isEarlierRelease(other: string): boolean {
  return compareVersions(other, FORMATS.part[0]!.since) >= 0 && compareVersions(other, build()) < 0;
}

/** Compares two versions, with or without a build hash, by their three numbers. Returns NaN if one is not a version. */
function compareVersions(one: string, other: string): number {
  const [a, b] = [one, other].map((version) => version.split(/[.+]/).map(Number));
  return [0, 1, 2].map((i) => a![i]! - b![i]!).find((difference) => difference !== 0) ?? 0;
}
