import { interruptionRate } from "../../solvers/markov/steadyState/interruptionRate.js";
import { bestOf, planOf } from "../../study/work/checkpoints/savedWork.js";
import type { Candidate } from "../candidates/candidates.js";

/** How a job saves its work. Seconds. */
interface Saving {
  /** Work from one checkpoint to the next, and what would be best if any amount could be lost. */
  readonly every: number;
  readonly best: number;
  /** How long it runs between two interruptions. */
  readonly between: number;
  /** How long it stands still for a checkpoint. */
  readonly stall: number;
}

/** How often a candidate that does a job saves its work; null for a service, and for a job that saves nothing. */
export function savedEvery({ scenario, design }: Candidate): Saving | null {
  const { checkpoints } = scenario.spec;
  if (!checkpoints || checkpoints.every === "never") return null;
  const between = 1 / interruptionRate(design.model);
  const { every, stall } = planOf(checkpoints, between);
  return { every, stall, between, best: bestOf(stall, checkpoints.lag, between).every };
}
