import { z } from "zod";
import { inputProblem } from "../../api/inputProblems.js";
import { attempt } from "../../kernel/attempt.js";
import { build, hashOf } from "../../parallel/order.js";
import { FORMATS, formatInForce, upgraded } from "../../results/formats.js";
import { decoded, readBytes } from "../files.js";
import { MOST_SHARDS } from "../flags/shardFlags.js";

/** Bytes of a part at most: it is one text. */
export const LARGEST_PART = 400 * 1024 * 1024;

const partSchema = z.object({
  /** The build that wrote it: "0.2.0+3f2a9c1b04de". */
  build: z.string(),
  /** From 1. */
  shard: z.int().min(1),
  shards: z.int().min(1).max(MOST_SHARDS),
  /** The same in all parts of one answer. */
  question: z.object({
    command: z.enum(["sweep", "run", "drill"]),
    flags: z.record(z.string(), z.unknown()),
    scenario: z.object({ name: z.string(), text: z.string() }).nullable(),
  }),
  /** The call as it was typed, how it is printed, and what was understood of other programs' files. */
  words: z.array(z.string()),
  printed: z.object({ json: z.boolean(), details: z.boolean() }),
  understood: z.array(z.string()),
  /** Sealed results by their keys. Read, they lie outside the heap, which is smaller than the memory. */
  blocks: z.record(
    z.string(),
    z.string().transform((text) => Buffer.from(text, "base64")),
  ),
});

/** What one shard has found, with the whole question: nothing else is needed to merge. */
export type Part = z.output<typeof partSchema>;

/** JSON that is the same however a tool has ordered the keys. */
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

/** How a part is known even when it is cut short: as written, or with its keys sorted. */
const OF_A_PART = /"format"\s*:\s*"part \d|^\s*\{\s*"blocks"\s*:/;

/** Undefined where the file is something else, or empty. @throws InputProblems for a part that cannot be used. */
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

/** Whether a build belongs to a release before this one that wrote parts. Their question is valid; their results may not be. */
function isEarlierRelease(other: string): boolean {
  return compareVersions(other, FORMATS.part[0]!.since) >= 0 && compareVersions(other, build()) < 0;
}

/** Orders two versions, with or without a build hash, by their three numbers. NaN if one is not a version. */
function compareVersions(one: string, other: string): number {
  const [a, b] = [one, other].map((version) => version.split(/[.+]/).map(Number));
  return [0, 1, 2].map((i) => a![i]! - b![i]!).find((difference) => difference !== 0) ?? 0;
}
