import type { Argv } from "yargs";
import { inputProblem } from "../../api/inputProblems.js";
import { quote } from "../../input/diagnostics/problem.js";
import { text } from "./given.js";

export const withShardFlags = <T>(yargs: Argv<T>): Argv<T> =>
  yargs.options({
    shard: text(
      "Computing:",
      "do one share, for hasim merge: 3/8; auto/8 takes the index of a Slurm, Kubernetes or AWS Batch job",
    ),
    out: text("Computing:", "the .json file of that share; part-{shard}.json unless told"),
  }) as unknown as Argv<T>;

export interface Shard {
  /** The shard's number, from 1. */
  readonly shard: number;
  readonly shards: number;
}

export const MOST_SHARDS = 10_000;

/**
 * The environment variables in which array jobs report their index, each with its mapping to a shard. Slurm arrays
 * start at 0 or 1, and single tasks can be resubmitted.
 */
const INDEXES: Readonly<Record<string, (index: number, shards: number) => number>> = {
  SLURM_ARRAY_TASK_ID: (index, shards) => index || shards,
  JOB_COMPLETION_INDEX: (index) => index + 1,
  AWS_BATCH_JOB_ARRAY_INDEX: (index) => index + 1,
};

/**
 * Parses `--shard`: 3/8, 3 of 8, auto/8 or 8, and under Slurm also auto.
 * @throws InputError
 */
export function shardOf(given: string, env: NodeJS.ProcessEnv = process.env): Shard {
  const said = /^auto$/i.test(given) ? (env.SLURM_ARRAY_TASK_COUNT ?? given) : given;
  const [, index, count] = /^(?:(?:(\d+)|auto)? *(?:\/|of) *)?(\d+)$/i.exec(said.trim()) ?? [];
  const shards = Number(count);
  if (!(shards >= 1 && shards <= MOST_SHARDS))
    throw inputProblem(
      "--shard",
      `${quote(given)} is not which of how many, up to ${MOST_SHARDS} (such as 3/8, or auto/8 in an array job)`,
    );
  // `--shard $SLURM_ARRAY_TASK_ID` would make each task the last of a different number of shards.
  const tasks = Number(env.SLURM_ARRAY_TASK_COUNT) || shards;
  if (said.trim() === count && tasks !== shards)
    throw inputProblem(
      "--shard",
      `${quote(given)} is not the size of this array; say of how many (such as auto/${tasks})`,
    );
  if (index === undefined) return { shard: ofTheJob(shards, env), shards };
  if (Number(index) >= 1 && Number(index) <= shards) return { shard: Number(index), shards };
  throw inputProblem("--shard", `${quote(given)} is none of them: they go from 1/${shards} to ${shards}/${shards}`);
}

function ofTheJob(shards: number, env: NodeJS.ProcessEnv): number {
  const names = Object.keys(INDEXES);
  const set = names.filter((name) => env[name]);
  const meant = set.map((name) => {
    const shard = /^\d+$/.test(env[name]!) ? INDEXES[name]!(Number(env[name]), shards) : Number.NaN;
    if (shard <= shards) return shard;
    throw inputProblem(
      name,
      `${quote(env[name])} is no index among ${shards} shards; give --shard the size of the array`,
    );
  });
  if (new Set(meant).size === 1) return meant[0]!;
  const why = set.length === 0 ? `none of ${names.join(", ")} is set` : `${set.join(" and ")} differ`;
  throw inputProblem("--shard", `does not say which of the ${shards} this is, and ${why} (such as 1/${shards})`);
}
