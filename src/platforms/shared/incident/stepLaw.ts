import { mixture } from "../../../kernel/distributions/composite/mixture.js";
import { shifted } from "../../../kernel/distributions/composite/shifted.js";
import { type Deterministic, deterministic } from "../../../kernel/distributions/deterministic.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { Step } from "./steps.js";

/** One combination of taken and skipped steps: its probability, its fixed seconds and its random part. */
interface Way {
  readonly weight: number;
  readonly certain: number;
  readonly random?: Law;
}

/**
 * Returns the distribution of the total duration of the steps, or undefined if two random steps can both be taken,
 * because their sum has no closed form here.
 */
export function lawOfSteps(steps: readonly Step[]): Law | undefined {
  let ways: Way[] = [{ weight: 1, certain: 0 }];
  for (const { law, chance = 1 } of steps) {
    const taken = chance === 0 ? [] : ways.map((way) => then(way, law, chance));
    if (taken.includes(undefined)) return undefined;
    const passed = chance === 1 ? [] : ways.map((way) => ({ ...way, weight: way.weight * (1 - chance) }));
    ways = [...(taken as Way[]), ...passed];
  }
  return ways.length === 1
    ? lawOfWay(ways[0]!)
    : mixture({ parts: ways.map((way) => ({ ...way, law: lawOfWay(way) })) });
}

function then(way: Way, law: Law, chance: number): Way | undefined {
  const weight = way.weight * chance;
  if (law.kind === "immediate") return { ...way, weight };
  if (law.kind === "deterministic") return { ...way, weight, certain: way.certain + (law as Deterministic).value };
  return way.random ? undefined : { ...way, weight, random: law };
}

function lawOfWay({ certain, random }: Way): Law {
  if (!random) return certain === 0 ? immediate() : deterministic({ value: certain });
  return certain === 0 ? random : shifted({ by: certain, law: random });
}
