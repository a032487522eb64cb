import { mixture } from "../../../kernel/distributions/composite/mixture.js";
import { shiftDistribution } from "../../../kernel/distributions/composite/shifted.js";
import { type DeterministicDistribution, deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { FailoverPhase } from "./sequentialFailoverModel.js";

/** One combination of taken and skipped steps: its probability, its fixed seconds and its random part. */
interface Branch {
  readonly weight: number;
  readonly fixed: number;
  readonly random?: Distribution;
}

/**
 * Returns the distribution of the total duration of the steps, or undefined if two random steps can both be taken,
 * because their sum has no closed form here.
 */
export function sumFailoverPhaseDurations(steps: readonly FailoverPhase[]): Distribution | undefined {
  let branches: Branch[] = [{ weight: 1, fixed: 0 }];
  for (const { law: distribution, chance = 1 } of steps) {
    const taken = chance === 0 ? [] : branches.map((branch) => extendBranch(branch, distribution, chance));
    if (taken.includes(undefined)) return undefined;
    const skipped = chance === 1 ? [] : branches.map((branch) => ({ ...branch, weight: branch.weight * (1 - chance) }));
    branches = [...(taken as Branch[]), ...skipped];
  }
  return branches.length === 1
    ? branchDistribution(branches[0]!)
    : mixture({ parts: branches.map((branch) => ({ ...branch, distribution: branchDistribution(branch) })) });
}

function extendBranch(branch: Branch, distribution: Distribution, chance: number): Branch | undefined {
  const weight = branch.weight * chance;
  if (distribution.kind === "immediate") return { ...branch, weight };
  if (distribution.kind === "deterministic")
    return { ...branch, weight, fixed: branch.fixed + (distribution as DeterministicDistribution).value };
  return branch.random ? undefined : { ...branch, weight, random: distribution };
}

function branchDistribution({ fixed, random }: Branch): Distribution {
  if (!random) return fixed === 0 ? immediate() : deterministic({ value: fixed });
  return fixed === 0 ? random : shiftDistribution({ by: fixed, distribution: random });
}
