import type { Law } from "../../kernel/distributions/law.js";
import type { Stream } from "../../kernel/random/stream.js";
import { branchAt } from "../simulation/branchAt.js";

/** How a sample path draws its random values: unbiased, or with importance sampling. */
export interface Chance {
  /** Draws the duration in seconds of an activity that is not a failure clock. */
  delay(law: Law): number;
  /** Draws the residual life of clock `id` given its age, in seconds at speed 1. */
  life(id: number, law: Law, age: number): number;
  /** Draws the outcome of a choice that has rare outcomes, whose total probability is `rare`. */
  branch(weights: readonly number[], rare: number): number;
  /** Uniform on (0, 1). */
  uniform(): number;
}

/** Returns a strategy that samples everything from its true distribution. */
export function naturally(stream: Stream): Chance {
  return {
    delay: (law) => law.sample(stream),
    life: (_id, law, age) => law.residual(age, stream),
    branch: (weights) => branchAt(stream.uniform(), weights),
    uniform: () => stream.uniform(),
  };
}

/** An outcome of a choice is rare if it is less probable than this; its consequences would hardly be observed. */
const RARE = 0.1;

export const isRareWay = (weight: number): boolean => weight > 0 && weight < RARE;

/**
 * Returns the total probability of a choice's rare outcomes; 0 if there are none, or if together they make up half or
 * more.
 */
export function rareShare(weights: readonly number[]): number {
  let sum = 0;
  for (const weight of weights) if (isRareWay(weight)) sum += weight;
  return sum < 0.5 ? sum : 0;
}
