// The keys `rto` and `rpo` of a result.

import { getClassOfCause } from "../../cluster/disruption/failureCause.js";
import { unique } from "../../kernel/collections.js";
import type { RtoResult } from "../objectiveResultSchemas.js";
import {
  coversFailure,
  listRtoRpoTargets,
  listTargetedDisruptionClasses,
  type RtoRpoObjective,
  type RtoRpoTarget,
} from "../rtoRpoTargets.js";
import { DEFAULT_RECOVERY_SHARE } from "../verdict.js";
import { type FailureMeasure, type Failures, FIGURE_BY_OBJECTIVE, type RecoveryObjectiveName } from "./failureRow.js";
import { findWorstJudgment, type JudgingRule, judgeFailures, type TargetJudgment } from "./judgeFailures.js";

type ReportedVerdict = Pick<RtoResult, "kept" | "verdict" | "fewObservations" | "decidedBy">;

type ReportedTargets<Figures> = Figures &
  ReportedVerdict &
  Pick<RtoResult, "objective" | "least" | "lacks" | "outOfScope"> & {
    readonly byClass?: Readonly<Record<string, Figures & ReportedVerdict & { objective: number; inModel: boolean }>>;
  };

/** Names the deciding row of a judgment, unless its target already does. */
export function nameDecidingRow({ rows }: Failures, { target, deciding }: TargetJudgment): RtoResult["decidedBy"] {
  if (!deciding) return undefined;
  const { cause, subject, partition } = deciding;
  if (subject !== undefined || partition)
    return { cause, ...(subject !== undefined && { subject }), ...(partition && { partition }) };
  const isObvious =
    cause === (target.of ?? "node") && rows.every((row) => row === deciding || !coversFailure(target, row));
  return isObvious ? undefined : { cause };
}

/**
 * Judges each target of an RTO or RPO, and reports the verdicts beside other figures.
 * @param figures gives those for one target and, if the targets name classes, for all together.
 */
export function reportTargets<Figures extends Pick<RtoResult, "yearWithout">>(
  failures: Failures,
  name: RecoveryObjectiveName,
  objective: RtoRpoObjective,
  rule: JudgingRule,
  figures: { ofTarget(target: RtoRpoTarget): Figures; ofAll(targets: readonly Figures[]): Figures },
): ReportedTargets<Figures> {
  const isByYears = typeof rule.compliance !== "number";
  const report = (judgment: TargetJudgment): ReportedVerdict => {
    const { target, share, verdict, fewObservations } = judgment;
    const kept = isByYears
      ? judgeFailures(failures, name, target, { compliance: DEFAULT_RECOVERY_SHARE }).share
      : share;
    const decidedBy = nameDecidingRow(failures, judgment);
    return { kept, verdict, ...(fewObservations && { fewObservations }), ...(decidedBy && { decidedBy }) };
  };
  const judgments = listRtoRpoTargets(objective).map((target) => judgeFailures(failures, name, target, rule));
  const entries = judgments.map((judgment) => {
    const own = figures.ofTarget(judgment.target);
    // The released figures leave out the loss of a disk.
    const isKnown =
      own.yearWithout.high - own.yearWithout.low < 1 &&
      failures.rows.every((row) => !row[FIGURE_BY_OBJECTIVE[name]]?.lacks);
    return {
      objective: judgment.target.seconds,
      ...own,
      ...(isByYears && isKnown && { yearWithout: judgment.share }),
      ...report(judgment),
    };
  });
  const worst = findWorstJudgment(judgments);
  const lacks = judgments.map((judgment) => findLack(judgment, name, rule)).find(Boolean);
  const isPlain = judgments.length === 1 && !worst.target.of;
  const hasSeveral = isPlain
    ? !isByYears && unique(failures.rows.flatMap((row) => (row.perYear ? row.class : []))).length > 1
    : judgments.length > 1;
  const least = worst.deciding?.class ?? getClassOfCause(worst.target.of ?? "node");
  const summary = { ...(hasSeveral && { least }), ...(lacks && { lacks }) };
  if (isPlain || typeof objective === "number") return { ...entries[0], ...summary };
  return {
    objective: null,
    ...figures.ofAll(entries),
    ...(isByYears && entries.length === 1 && { yearWithout: entries[0].yearWithout }),
    ...report(worst),
    ...summary,
    byClass: Object.fromEntries(
      judgments.map(({ target, deciding }, i) => [target.of ?? "default", { ...entries[i], inModel: !!deciding }]),
    ),
    outOfScope: objective.default === undefined ? listTargetedDisruptionClasses(objective, false) : [],
  };
}

/** Says what a server lacks to get its data back, if that is why a target is not met. */
export function findLack(
  { deciding, verdict, share }: TargetJudgment,
  name: RecoveryObjectiveName,
  { compliance }: JudgingRule,
): FailureMeasure["lacks"] {
  const lacks = verdict === "met" ? undefined : deciding?.[FIGURE_BY_OBJECTIVE[name]]?.lacks;
  if (lacks === "restore") return verdict === "inconclusive" ? lacks : undefined;
  return typeof compliance === "number" && share.high < compliance && deciding?.subject === undefined
    ? undefined
    : lacks;
}
