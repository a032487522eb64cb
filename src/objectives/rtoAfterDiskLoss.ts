import { boundDiskLossRate, explainNoStandbyReplica } from "./dataLoss/lossModes.js";
import type { PricedDesign } from "./objectiveDefinition.js";
import type { RtoResult } from "./objectiveResultSchemas.js";
import { combineVerdicts, incidentFreeYearProbability, type RtoRpoComplianceTarget } from "./verdict.js";

/** The names of the rows that judge the RTO for a failed node. */
export const NODE_RTO_ROWS: readonly string[] = ["rto", "rto node"];

/** The result to show for an RTO whose design lacks a way to get its data back. */
export const DISK_LOSS_TEXTS = {
  copy: "no replica or backup to recover from",
  restore: "a restore after a disk loss is not modeled; try backup-and-restore",
} as const;

/**
 * Corrects the RTO of a server that holds the only live copy of its data. Its model ends an outage with the repair, but
 * a new disk is empty. Without a backup, the RTO for a failed node is missed. With one, it is at best inconclusive.
 * An RTO for a share of the years stands if it would hold even if every hardware failure lost the disk.
 */
export function judgeRtoAfterDiskLoss(
  rto: RtoResult,
  subject: Pick<PricedDesign, "scenario" | "design">,
  compliance: RtoRpoComplianceTarget,
): RtoResult {
  const lost = explainNoStandbyReplica(subject);
  const { byClass } = rto;
  const judged = byClass ? byClass.node : rto;
  if (!lost || !judged || judged.verdict === "missed") return rto;
  const yearWithoutLoss = incidentFreeYearProbability(boundDiskLossRate(subject.scenario.spec)).low;
  if (typeof compliance !== "number" && judged.yearWithout.low * yearWithoutLoss >= compliance.years) return rto;
  const verdict = lost.hasBackup ? "undecided" : "missed";
  return {
    ...rto,
    verdict: combineVerdicts([rto.verdict, verdict]),
    lacks: lost.hasBackup ? "restore" : "copy",
    ...(byClass?.node && { byClass: { ...byClass, node: { ...byClass.node, verdict } } }),
  };
}
