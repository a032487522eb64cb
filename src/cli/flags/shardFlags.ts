import type { Argv } from "yargs";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { stringFlag } from "./flagHelpers.js";

export const withShardFlags = <T>(yargs: Argv<T>): Argv<T> =>
  yargs.options({
    shard: stringFlag(
      "Parallel computing:",
      "Compute one shard of the work for hasim merge, such as 3/8. With auto/8, the index comes from the Slurm, Kubernetes or AWS Batch job.",
    ),
    out: stringFlag("Parallel computing:", "The .json file for this shard. Default: part-{shard}.json."),
  }) as unknown as Argv<T>;

export interface ShardPosition {
  /** The shard's number, from 1. */
  readonly shard: number;
  readonly shards: number;
}

export const MAX_SHARDS = 10_000;

/**
 * The environment variables in which array jobs report their index, each with its mapping to a shard. Slurm arrays
 * start at 0 or 1, and single tasks can be resubmitted.
 */
const JOB_INDEX_VARIABLES: Readonly<Record<string, (index: number, shards: number) => number>> = {
  SLURM_ARRAY_TASK_ID: (index, shards) => index || shards,
  JOB_COMPLETION_INDEX: (index) => index + 1,
  AWS_BATCH_JOB_ARRAY_INDEX: (index) => index + 1,
};

/**
 * Parses `--shard`: 3/8, 3 of 8, auto/8 or 8, and under Slurm also auto.
 * @throws InputError
 */
export function parseShardFlag(raw: string, env: NodeJS.ProcessEnv = process.env): ShardPosition {
  const spec = /^auto$/i.test(raw) ? (env.SLURM_ARRAY_TASK_COUNT ?? raw) : raw;
  const [, index, count] = /^(?:(?:(\d+)|auto)? *(?:\/|of) *)?(\d+)$/i.exec(spec.trim()) ?? [];
  const shards = Number(count);
  if (!(shards >= 1 && shards <= MAX_SHARDS))
    throw createInputError(
      "--shard",
      `${quoteValueForMessage(raw)} is not a shard number and a total of at most ${MAX_SHARDS} (such as 3/8, or auto/8 in an array job)`,
    );
  // `--shard $SLURM_ARRAY_TASK_ID` would make each task the last of a different number of shards.
  const tasks = Number(env.SLURM_ARRAY_TASK_COUNT) || shards;
  if (spec.trim() === count && tasks !== shards)
    throw createInputError(
      "--shard",
      `${quoteValueForMessage(raw)} is not the size of this job array; give the total number of shards (such as auto/${tasks})`,
    );
  if (index === undefined) return { shard: readJobShard(shards, env), shards };
  if (Number(index) >= 1 && Number(index) <= shards) return { shard: Number(index), shards };
  throw createInputError(
    "--shard",
    `${quoteValueForMessage(raw)} is out of range; the shards go from 1/${shards} to ${shards}/${shards}`,
  );
}

function readJobShard(shards: number, env: NodeJS.ProcessEnv): number {
  const names = Object.keys(JOB_INDEX_VARIABLES);
  const present = names.filter((name) => env[name]);
  const indexes = present.map((name) => {
    const shard = /^\d+$/.test(env[name]!) ? JOB_INDEX_VARIABLES[name]!(Number(env[name]), shards) : Number.NaN;
    if (shard <= shards) return shard;
    throw createInputError(
      name,
      `${quoteValueForMessage(env[name])} is not a valid index for ${shards} shards; give --shard the size of the job array`,
    );
  });
  if (new Set(indexes).size === 1) return indexes[0]!;
  const why = present.length === 0 ? `none of ${names.join(", ")} is set` : `${present.join(" and ")} differ`;
  throw createInputError("--shard", `needs the number of this shard, because ${why} (such as 1/${shards})`);
}
