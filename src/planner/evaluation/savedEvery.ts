import { interruptionRate } from "../../solvers/markov/steadyState/interruptionRate.js";
import { bestOf, planOf } from "../../study/work/checkpoints/savedWork.js";
import type { Candidate } from "../candidates/candidates.js";

/** A job's checkpoint schedule, in seconds. */
interface Saving {
  /** Work between checkpoints; `optimal` is the best interval if there were no RPO. */
  readonly every: number;
  readonly best: number;
  /** Mean time between interruptions. */
  readonly between: number;
  /** How long the job stalls for each checkpoint. */
  readonly stall: number;
}

/** Returns a candidate's checkpoint schedule; null for a service and for a job without checkpoints. */
export function savedEvery({ scenario, design }: Candidate): Saving | null {
  const { checkpoints } = scenario.spec;
  if (!checkpoints || checkpoints.every === "never") return null;
  const between = 1 / interruptionRate(design.model);
  const { every, stall } = planOf(checkpoints, between);
  return { every, stall, between, best: bestOf(stall, checkpoints.lag, between).every };
}
