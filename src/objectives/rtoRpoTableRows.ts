import { formatDuration } from "../input/units/duration.js";
import { formatPercent } from "../input/units/fraction.js";
import { findBackupOlderThanRpo, formatBackupOlderThanRpo } from "./dataLoss/backupsOlderThanRpo.js";
import {
  explainUnmodeledDisruption,
  formatAchievedCompliance,
  formatComplianceTarget,
} from "./formatRtoRpoCompliance.js";
import type { ObjectiveRow, RpoResult, RtoResult, RtoRpoDisruptionResult } from "./objectiveResultSchemas.js";
import type { TargetKey } from "./rtoRpoTargets.js";
import { formatSmallSampleCaveat } from "./smallSampleVerdicts.js";
import { getRequiredComplianceShare, type RtoRpoComplianceTarget } from "./verdict.js";

/** The wording of the rows for an RTO or RPO. */
export interface RtoRpoRowLabels {
  readonly name: string;
  /** The suffix after each time. */
  readonly until: string;
  /** The text for an unknown result. */
  readonly unknown: string;
  /** The text for a target that no modeled incident can exceed. */
  readonly never: string;
  /** What one value of an empirical distribution is called. Default: "drill". */
  readonly observation?: string;
}

/** Builds the rows for an RTO or RPO: one row, or one per stated class. */
export function buildRtoRpoTableRows(
  result: RtoResult | RpoResult | null,
  compliance: RtoRpoComplianceTarget,
  labels: RtoRpoRowLabels,
): ObjectiveRow[] {
  if (!result) return [];
  const { objective, byClass, verdict } = result;
  const row = (
    outcome: Outcome & Pick<ObjectiveRow, "verdict">,
    seconds: number,
  ): Omit<ObjectiveRow, "name" | "verdict"> => {
    const limit = formatDuration(seconds);
    const stale =
      typeof compliance === "number" &&
      outcome.verdict !== "met" &&
      findBackupOlderThanRpo({ objective: seconds, causes: outcome.causes ?? {} });
    if (stale) return { asked: `at most ${limit}`, got: formatBackupOlderThanRpo(stale), limit };
    const got =
      formatOutcome(outcome, compliance, labels) + formatSmallSampleCaveat(outcome.fewObservations, labels.observation);
    const share = !isNeverExceeded(outcome, compliance) && {
      share: formatPercent(getRequiredComplianceShare(compliance)),
    };
    return { asked: formatComplianceTarget(limit + labels.until, compliance), got, limit, ...share };
  };
  if (objective !== null) return [{ name: labels.name, ...row(result, objective), verdict }];
  const classes = Object.entries(byClass ?? {}) as [TargetKey | "default", RtoRpoDisruptionResult][];
  return classes.map(([of, outcome]) => ({
    name: of === "default" ? labels.name : `${labels.name} ${of}`,
    ...row(outcome, outcome.objective),
    ...(!outcome.inModel && of !== "default" && { got: explainUnmodeledDisruption(of) }),
    verdict: outcome.verdict,
  }));
}

type Outcome = Pick<RtoResult, "yearWithout" | "kept" | "decidedBy" | "fewObservations"> &
  Partial<Pick<RpoResult, "causes">>;

/** A share that is only bounded counts if that bound reaches the compliance. */
const isNeverExceeded = ({ yearWithout, kept }: Outcome, compliance: RtoRpoComplianceTarget): boolean =>
  yearWithout.low === 1 &&
  kept.high === 1 &&
  (kept.mean === null ? typeof compliance !== "number" || kept.low >= compliance : kept.low === kept.mean);

function formatOutcome(
  outcome: Outcome,
  compliance: RtoRpoComplianceTarget,
  { unknown, never }: RtoRpoRowLabels,
): string {
  const { yearWithout, kept, decidedBy, causes = {} } = outcome;
  if (isNeverExceeded(outcome, compliance)) {
    // A loss within the RPO is still reported.
    const max = Math.max(0, ...Object.values(causes).map(({ longest }) => longest ?? 0));
    return max > 0 ? `at most ${formatDuration(max)} of data lost` : never;
  }
  const share = typeof compliance === "number" ? kept : yearWithout;
  if (share.low <= 0 && share.high >= 1) return unknown;
  return `met ${formatAchievedCompliance(share, compliance, share.low === 1 ? undefined : decidedBy)}`;
}
