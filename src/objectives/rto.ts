import { z } from "zod";
import { formatDuration } from "../input/units/duration.js";
import { explainNoStandbyReplica } from "./dataLoss/lossModes.js";
import { findWorstJudgment, judgeFailures, type TargetJudgment } from "./failures/judgeFailures.js";
import { findLack, nameDecidingRow } from "./failures/reportTargets.js";
import {
  explainUnconfirmedTarget,
  explainUnmodeledDisruption,
  formatAchievedCompliance,
  formatComplianceTarget,
  formatRtoRpoTarget,
  isSharePrecise,
  NEEDS_SIMULATION_TEXT,
} from "./formatRtoRpoCompliance.js";
import { compareWithMinimum } from "./formatShareResult.js";
import { createObjectiveShortfall } from "./metricLimitObjective.js";
import type { CandidateWithMetrics, ObjectiveDefinition } from "./objectiveDefinition.js";
import type { RtoResult } from "./objectiveResultSchemas.js";
import { explainSlowRerouting } from "./reroutingRtoCompliance.js";
import { buildRtoRpoTableRows } from "./rtoRpoTableRows.js";
import {
  getRecoveryTargetForDisruption,
  listRtoRpoTargets,
  type RtoRpoObjective,
  rtoRpoObjectiveSchema,
} from "./rtoRpoTargets.js";
import { createSmallSampleShortfall, formatSmallSampleCaveat } from "./smallSampleVerdicts.js";
import type { ObjectiveComplianceOptions, ObjectiveShortfall } from "./verdict.js";
import { getRequiredComplianceShare, type RtoRpoComplianceTarget } from "./verdict.js";

/** The names of the rows that judge the RTO for a failed node. */
export const NODE_RTO_ROWS: readonly string[] = ["rto", "rto node"];

/** The result to show for an RTO whose design lacks a way to get its data back. */
export const DISK_LOSS_TEXTS = {
  copy: "no replica or backup to recover from",
  restore: "a restore after a disk loss is not modeled; try backup-and-restore",
} as const;

/**
 * The recovery time objective: the longest acceptable time to recover. It is judged for each cause of failure by the
 * fraction of the incidents that test it in which it is met (see `judgeFailures`).
 */
export const rtoObjective = {
  label: "the RTO",
  fields: {
    rto: rtoRpoObjectiveSchema
      .optional()
      .describe(
        "Recovery time objective: the longest acceptable outage. Give one duration, or one per failure class: {node: 30s, region: 2h}.",
      ),
    rtoFrom: z
      .enum(["disruption", "declaration"])
      .optional()
      .describe(
        "When the RTO clock starts: at the failure (disruption) or at its detection (declaration). Default: disruption.",
      ),
    rtoAt: z
      .enum(["clients", "server"])
      .optional()
      .describe(
        "With a platform, when an outage ends and the RTO clock stops: when clients have recovered (clients) or when the server is ready (server). Default: clients.",
      ),
  },
  flags: {
    rto: "Recovery time objective, such as 60s, or node=30s,region=2h for each kind of failure. Add storage=any to exempt shared storage.",
    rtoFrom:
      "When the RTO clock starts: disruption (at the failure) or declaration (at its detection). Default: disruption.",
    rtoAt:
      "When the RTO clock stops on a platform: clients (they are served again) or server (it is up again). Default: clients.",
  },
  clusterOnlyFields: ["rtoFrom", "rtoAt"],
  impossible: (objective, isAlone) =>
    isAlone && listRtoRpoTargets(objective).some(({ seconds }) => seconds === 0)
      ? {
          message: "a single node cannot meet an RTO of 0s, because every recovery takes time",
          example: "15min",
        }
      : undefined,
  rows(_, { rto: result }, { compliance }) {
    if (!result) return [];
    const isSimulated = result.violationsPerYear.level < 1;
    const unknown = isSimulated ? "no simulated incident needed a recovery" : NEEDS_SIMULATION_TEXT;
    const rows = buildRtoRpoTableRows(result, compliance, {
      name: "rto",
      until: result.at === null ? "" : ` (${describeWhereRtoClockStops(result).trim()})`,
      unknown,
      never: "never exceeded in this model",
    });
    const { lacks, decidedBy } = result;
    const subject = decidedBy?.subject === undefined ? "" : `${decidedBy.subject}: `;
    return rows.map((row) => {
      const { share: _share, ...rest } = row;
      return lacks && NODE_RTO_ROWS.includes(row.name) ? { ...rest, got: subject + DISK_LOSS_TEXTS[lacks] } : row;
    });
  },

  basis: "years",
  explainStaticMiss(objective, candidate, options: ObjectiveComplianceOptions) {
    const lost = explainNoStandbyReplica(candidate);
    const coversDisk =
      typeof options.compliance === "number" && getRecoveryTargetForDisruption(objective, "node") !== undefined;
    return coversDisk && lost?.hasBackup === false
      ? lost.text
      : explainSlowRerouting(candidate.design.model, objective, options)[0];
  },
  judge(objective, evidence, { compliance }) {
    const failures = evidence.listFailures(compliance);
    const judgments = listRtoRpoTargets(objective).map((target) =>
      judgeFailures(failures, "rto", target, failures.rule),
    );
    const describe = ({ share, fewObservations }: TargetJudgment) =>
      formatAchievedCompliance(share, compliance) + formatSmallSampleCaveat(fewObservations);
    const { verdict, share: kept } = findWorstJudgment(judgments);
    return {
      verdict,
      misses: judgments.flatMap((judgment) =>
        judgment.verdict === "met" ? [] : [explainShortfall(judgment, evidence, compliance)],
      ),
      rows: () =>
        judgments.map((judgment) => {
          const { of, seconds } = judgment.target;
          const lacks = findLack(judgment, "rto", failures.rule);
          return {
            name: of === undefined ? "rto" : `rto ${of}`,
            asked: formatComplianceTarget(formatDuration(seconds), compliance),
            got: lacks ? DISK_LOSS_TEXTS[lacks] : `met ${describe(judgment)}`,
            verdict: judgment.verdict,
          };
        }),
      reasons: () =>
        judgments.map(
          (judgment) =>
            `the RTO of ${formatRtoRpoTarget(judgment.target)} is met ${describe(judgment)}${compareWithMinimum("met", getRequiredComplianceShare(compliance))}`,
        ),
      kept,
    };
  },
  relaxation: { to: "search", text: "an RTO" },
} satisfies ObjectiveDefinition<RtoRpoObjective>;

function explainShortfall(
  judgment: TargetJudgment,
  evidence: CandidateWithMetrics,
  compliance: RtoRpoComplianceTarget,
): ObjectiveShortfall {
  const { target: time, share: kept, verdict, fewObservations, deciding } = judgment;
  if (findLack(judgment, "rto", { compliance }))
    return { text: explainNoStandbyReplica(evidence)!.text, ...(verdict === "inconclusive" && { unclear: true }) };
  if (!deciding)
    return {
      text: `the ${time.of} RTO cannot be evaluated, because ${explainUnmodeledDisruption(time.of!)}`,
      unclear: true,
    };
  const target = `the RTO of ${formatRtoRpoTarget(time)}`;
  const required = getRequiredComplianceShare(compliance);
  if (verdict === "inconclusive" && !fewObservations)
    return {
      ...createObjectiveShortfall(explainUnconfirmedTarget(target, kept, compliance), verdict),
      isProbablyMet: (kept.mean ?? 0) >= required && isSharePrecise(kept, required),
    };
  const shown = verdict === "inconclusive" ? { ...kept, mean: null } : kept;
  const text = `${target} is met ${formatAchievedCompliance(shown, compliance, nameDecidingRow(evidence.listFailures(compliance), judgment))}`;
  if (fewObservations) return createSmallSampleShortfall(text, fewObservations);
  return createObjectiveShortfall(text + compareWithMinimum(verdict, required), verdict);
}

/** Returns the phrase that says where the RTO clock stops on a platform; empty without one. */
export function describeWhereRtoClockStops({ at }: RtoResult): string {
  if (at === null) return "";
  return at === "clients" ? " until clients recover" : " until the server is ready";
}
