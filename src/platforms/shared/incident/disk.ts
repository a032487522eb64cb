import type { Law } from "../../../kernel/distributions/law.js";
import type { Step } from "./steps.js";

/** Faults of the data disk: it is full, it is so slow that no write returns, or every access fails. */
export const DISK_FAULTS = ["diskFull", "diskSlow", "diskLoss"] as const;
export type DiskFault = (typeof DISK_FAULTS)[number];

export const isOfDisk = (fault: string): fault is DiskFault => DISK_FAULTS.some((one) => one === fault);

/**
 * How a platform reacts to a disk fault. With neither `as` nor `steps`, the fault goes undetected and writes fail for
 * as long as it lasts.
 */
export interface DiskReaction<Fault> {
  /** Description for users, such as "the leader cannot write its log, and exits". */
  readonly does: string;
  /** Where this behavior is documented. If omitted, the result labels it as assumed. */
  readonly source?: string;
  /** How long the node tolerates the fault before it reacts. */
  readonly after?: Law;
  /** The fault that the other nodes see from then on, such as "kill" if the process exits. */
  readonly as?: Fault;
  /** The recovery steps from then on, if no other fault matches. */
  readonly steps?: readonly Step[];
}

export type DiskReactions<Fault> = Readonly<Record<DiskFault, DiskReaction<Fault>>>;

/** Returns the same reaction for every kind of disk fault. */
export const anyDisk = <const Fault = never>(reaction: DiskReaction<Fault>): DiskReactions<Fault> => ({
  diskFull: reaction,
  diskSlow: reaction,
  diskLoss: reaction,
});
