import type { RandomStream } from "../../kernel/random/randomStream.js";
import { pickWeightedBranch } from "../simulation/pickWeightedBranch.js";
import type { PathTimer } from "./pathTimer.js";

/** How a sample path draws its random values: unbiased, or with importance sampling. */
export interface PathSamplingStrategy {
  /** Draws the duration in seconds of an activity that is not a failure clock. */
  delay(timer: PathTimer): number;
  /** Draws the residual life of a clock given its age, in seconds at speed 1. */
  residualLife(clock: PathTimer): number;
  /** Draws the outcome of a choice that has rare outcomes, whose total probability is `rare`. */
  branch(weights: readonly number[], rare: number): number;
  /** Uniform on (0, 1). */
  uniform(): number;
}

/** Returns a strategy that samples everything from its true distribution. */
export function createUnbiasedSampling(stream: RandomStream): PathSamplingStrategy {
  return {
    delay: ({ distribution }) => distribution.sample(stream),
    residualLife: ({ distribution, age }) => distribution.residual(age, stream),
    branch: (weights) => pickWeightedBranch(stream.uniform(), weights),
    uniform: () => stream.uniform(),
  };
}

/** An outcome of a choice is rare if it is less probable than this; its consequences would hardly be observed. */
const RARE_PROBABILITY = 0.1;

export const isRareOutcome = (weight: number): boolean => weight > 0 && weight < RARE_PROBABILITY;

/**
 * Returns the total probability of a choice's rare outcomes; 0 if there are none, or if together they make up half or
 * more.
 */
export function rareOutcomeProbability(weights: readonly number[]): number {
  let sum = 0;
  for (let i = 0; i < weights.length; i++) if (isRareOutcome(weights[i]!)) sum += weights[i]!;
  return sum < 0.5 ? sum : 0;
}
