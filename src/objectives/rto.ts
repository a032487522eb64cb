import { z } from "zod";
import { formatDuration } from "../input/units/duration.js";
import { explainNoStandbyReplica } from "./dataLoss/lossModes.js";
import {
  explainUnconfirmedTarget,
  explainUnmodeledDisruption,
  formatAchievedCompliance,
  formatComplianceTarget,
  formatRtoRpoObjective,
  formatRtoRpoTarget,
  isSharePrecise,
  NEEDS_SIMULATION_TEXT,
} from "./formatRtoRpoCompliance.js";
import { compareWithMinimum } from "./formatShareResult.js";
import { createObjectiveShortfall } from "./metricLimitObjective.js";
import type {
  CandidateWithMetrics,
  ObjectiveComplianceOptions,
  ObjectiveDefinition,
  ObjectiveShortfall,
  RtoCompliance,
} from "./objectiveDefinition.js";
import type { RtoResult } from "./objectiveResultSchemas.js";
import { explainSlowRerouting } from "./reroutingRtoCompliance.js";
import { DISK_LOSS_TEXTS, NODE_RTO_ROWS } from "./rtoAfterDiskLoss.js";
import { buildRtoRpoTableRows } from "./rtoRpoTableRows.js";
import { listRtoRpoTargets, type RtoRpoObjective, rtoRpoObjectiveSchema } from "./rtoRpoTargets.js";
import { createSmallSampleShortfall, formatSmallSampleCaveat } from "./smallSampleVerdicts.js";
import {
  combineVerdicts,
  getRequiredComplianceShare,
  isDisruptionClassUnmodeled,
  type RtoRpoComplianceTarget,
} from "./verdict.js";

/**
 * The recovery time objective: the longest acceptable time to recover. It is judged for each disruption class by the
 * fraction of the incidents that test it in which it is met (see `estimateRtoCompliance`).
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
    rto: "Recovery time objective, such as 60s, or node=30s,region=2h for each kind of failure.",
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
    const { lacks } = result;
    return rows.map((row) => {
      const { share: _share, ...rest } = row;
      return lacks && NODE_RTO_ROWS.includes(row.name) ? { ...rest, got: DISK_LOSS_TEXTS[lacks] } : row;
    });
  },

  basis: "years",
  explainStaticMiss(
    objective,
    candidate,
    options: ObjectiveComplianceOptions & { readonly rpo?: RtoRpoObjective | undefined },
  ) {
    const lost = explainNoStandbyReplica(candidate);
    if (lost && (lost.hasBackup || options.rpo === undefined)) return lost.text;
    return explainSlowRerouting(candidate.design.model, objective, options)[0];
  },
  judge(objective, evidence, { compliance }) {
    if (explainNoStandbyReplica(evidence)) {
      const got = DISK_LOSS_TEXTS.copy;
      const row = { name: "rto", asked: formatRtoRpoObjective(objective, compliance), got };
      return { verdict: null, misses: [], rows: () => [{ ...row, verdict: "missed" }], reasons: () => [] };
    }
    const recoveries = listRtoRpoTargets(objective).map((time) => evidence.recovery(time, compliance));
    const { kept } = recoveries.reduce((min, recovery) => (recovery.kept.low < min.kept.low ? recovery : min));
    const describe = (recovery: RtoCompliance) =>
      formatAchievedCompliance(recovery.kept, compliance) + formatSmallSampleCaveat(recovery.fewObservations);
    return {
      verdict: combineVerdicts(recoveries.map(({ verdict }) => verdict)),
      misses: recoveries.flatMap((recovery) =>
        recovery.verdict === "met" ? [] : [explainShortfall(recovery, evidence, compliance)],
      ),
      rows: () =>
        recoveries.map((recovery) => ({
          name: recovery.time.of === undefined ? "rto" : `rto ${recovery.time.of}`,
          asked: formatComplianceTarget(formatDuration(recovery.time.seconds), compliance),
          got: `met ${describe(recovery)}`,
          verdict: recovery.verdict,
        })),
      reasons: () =>
        recoveries.map(
          (recovery) =>
            `the RTO of ${formatRtoRpoTarget(recovery.time)} is met ${describe(recovery)}${compareWithMinimum("met", getRequiredComplianceShare(compliance))}`,
        ),
      kept,
    };
  },
  relaxation: { to: "search", text: "an RTO" },
} satisfies ObjectiveDefinition<RtoRpoObjective>;

function explainShortfall(
  { time, kept, verdict, fewObservations }: RtoCompliance,
  { design }: CandidateWithMetrics,
  compliance: RtoRpoComplianceTarget,
): ObjectiveShortfall {
  if (isDisruptionClassUnmodeled(design.model, time))
    return {
      text: `the ${time.of} RTO cannot be evaluated, because ${explainUnmodeledDisruption(time.of!)}`,
      unclear: true,
    };
  const target = `the RTO of ${formatRtoRpoTarget(time)}`;
  const required = getRequiredComplianceShare(compliance);
  if (verdict === "undecided" && !fewObservations)
    return {
      ...createObjectiveShortfall(explainUnconfirmedTarget(target, kept, compliance), verdict),
      isProbablyMet: (kept.mean ?? 0) >= required && isSharePrecise(kept, required),
    };
  const shown = verdict === "undecided" ? { ...kept, mean: null } : kept;
  const text = `${target} is met ${formatAchievedCompliance(shown, compliance)}`;
  if (fewObservations) return createSmallSampleShortfall(text, fewObservations);
  return createObjectiveShortfall(text + compareWithMinimum(verdict, required), verdict);
}

/** Returns the phrase that says where the RTO clock stops on a platform; empty without one. */
export function describeWhereRtoClockStops({ at }: RtoResult): string {
  if (at === null) return "";
  return at === "clients" ? " until clients recover" : " until the server is ready";
}
