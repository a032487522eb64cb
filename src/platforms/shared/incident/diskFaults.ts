import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { FailoverPhase } from "./sequentialFailoverModel.js";

/** Faults of the data disk: it is full, it is so slow that no write returns, or every access fails. */
export const DISK_FAULTS = ["diskFull", "diskSlow", "diskLoss"] as const;
export type DiskFaultKind = (typeof DISK_FAULTS)[number];

export const isDiskFault = (fault: string): fault is DiskFaultKind => DISK_FAULTS.some((kind) => kind === fault);

/**
 * How a platform reacts to a disk fault. With neither `as` nor `steps`, the fault goes undetected and writes fail for
 * as long as it lasts.
 */
export interface DiskFaultReaction<Fault> {
  /** Description for users, such as "the leader cannot write its log, and exits". */
  readonly does: string;
  /** Where this behavior is documented. If omitted, the result labels it as assumed. */
  readonly source?: string;
  /** How long the node tolerates the fault before it reacts. */
  readonly after?: Distribution;
  /** The fault that the other nodes see from then on, such as "kill" if the process exits. */
  readonly as?: Fault;
  /** The recovery steps from then on, if no other fault matches. */
  readonly steps?: readonly FailoverPhase[];
}

export type ReactionsByDiskFault<Fault> = Readonly<Record<DiskFaultKind, DiskFaultReaction<Fault>>>;

/** Returns the same reaction for every kind of disk fault. */
export const sameReactionToAllDiskFaults = <const Fault = never>(
  reaction: DiskFaultReaction<Fault>,
): ReactionsByDiskFault<Fault> => ({
  diskFull: reaction,
  diskSlow: reaction,
  diskLoss: reaction,
});
