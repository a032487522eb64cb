import type { Law } from "../../../kernel/distributions/law.js";
import type { Step } from "./steps.js";

/** The disk with the data has no room left, is so slow that no write returns, or answers all with an error. */
export const DISK_FAULTS = ["diskFull", "diskSlow", "diskLoss"] as const;
export type DiskFault = (typeof DISK_FAULTS)[number];

export const isOfDisk = (fault: string): fault is DiskFault => DISK_FAULTS.some((one) => one === fault);

/** What a platform does with a fault of its disk. With neither `as` nor `steps` nobody notices, and writes fail as long as it lasts. */
export interface DiskReaction<Fault> {
  /** For people: "the leader cannot write its log, and exits". */
  readonly does: string;
  /** Where that was read; left out, the answer calls it assumed. */
  readonly source?: string;
  /** How long the node bears it before anything else happens. */
  readonly after?: Law;
  /** The fault that it is to the others from then on: "kill" where the process exits. */
  readonly as?: Fault;
  /** What happens from then on, where it is like no other fault. */
  readonly steps?: readonly Step[];
}

export type DiskReactions<Fault> = Readonly<Record<DiskFault, DiskReaction<Fault>>>;

/** The same reaction, whatever is wrong with the disk. */
export const anyDisk = <const Fault = never>(reaction: DiskReaction<Fault>): DiskReactions<Fault> => ({
  diskFull: reaction,
  diskSlow: reaction,
  diskLoss: reaction,
});
