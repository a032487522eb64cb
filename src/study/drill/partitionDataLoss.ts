import { WRITER_REWARD_NAMES } from "../../cluster/faultInjection/writerRewards.js";
import type { RewardTrajectory } from "../../solvers/simulation/drill/faultInjectionSimulator.js";
import type { IsolatedWriteWindow } from "../platform/isolatedWrites.js";

/**
 * Returns the seconds of writes that a trial loses to partitions. What a primary acknowledges while it is cut off is
 * lost if another node takes over, and is replicated later if none does. Any other time with two writers counts too, as
 * when an old primary returns, because their writes cannot both be kept.
 * @param levels the names of the trajectory's reward variables.
 * @param isUnplugged true if no client reaches a node that is cut off, so that it is a writer only in name.
 */
export function computePartitionDataLoss(
  { times, rows, end }: RewardTrajectory,
  levels: readonly string[],
  window: IsolatedWriteWindow | undefined,
  isUnplugged: boolean,
): number {
  const columns = [...WRITER_REWARD_NAMES, "twoWriters"].map((name) => levels.indexOf(name));
  let lost = 0;
  /** The node that has unreplicated writes. */
  let ahead = 0;
  /** For how long that node has been cut off. */
  let isolated = 0;
  /** The seconds of its writes that are not yet lost. */
  let atRisk = 0;
  for (const [i, row] of rows.entries()) {
    const [writer = 0, isolatedWriter = 0, copies = 0, returned = 0, rivals = 0] = columns.map((column) => row[column]);
    const twoWriters = returned + (isUnplugged ? 0 : rivals);
    const seconds = (times[i + 1] ?? end) - times[i]!;
    if (window && isolatedWriter > 0) {
      const hasCopies = copies >= (window.unlessCopies ?? Number.POSITIVE_INFINITY);
      atRisk += hasCopies
        ? seconds
        : Math.max(0, Math.min(isolated + seconds, window.to) - Math.max(isolated, window.from));
      isolated = hasCopies ? 0 : isolated + seconds;
      ahead = isolatedWriter;
    } else {
      isolated = 0;
      if (twoWriters > 0) lost += seconds;
    }
    const isReplaced = twoWriters > 0 || (writer > 0 && writer !== ahead);
    if (isReplaced) lost += atRisk;
    if (isReplaced || (writer === ahead && isolatedWriter === 0)) atRisk = 0;
  }
  return lost;
}
