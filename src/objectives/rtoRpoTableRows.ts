import type { DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { formatDuration } from "../input/units/duration.js";
import { findBackupOlderThanRpo, formatBackupOlderThanRpo } from "./dataLoss/backupsOlderThanRpo.js";
import {
  explainUnmodeledDisruption,
  formatComplianceTarget,
  formatProportionInterval,
} from "./formatRtoRpoCompliance.js";
import type { ObjectiveRow, RpoResult, RtoResult, RtoRpoDisruptionResult } from "./objectiveResultSchemas.js";
import { formatSmallSampleCaveat } from "./smallSampleVerdicts.js";
import type { RtoRpoComplianceTarget } from "./verdict.js";

/** The wording of the rows for an RTO or RPO. */
export interface RtoRpoRowLabels {
  readonly name: string;
  /** The suffix after each time. */
  readonly until: string;
  /** The text for an unknown result. */
  readonly unknown: string;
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
    outcome: Outcome,
    seconds: number,
    wording: typeof SINGLE_ROW_WORDING,
  ): Pick<ObjectiveRow, "asked" | "got"> => {
    const stale =
      typeof compliance === "number" && findBackupOlderThanRpo({ objective: seconds, causes: outcome.causes ?? {} });
    if (stale) return { asked: `at most ${formatDuration(seconds)}`, got: formatBackupOlderThanRpo(stale) };
    const got =
      formatOutcome(outcome, compliance, labels.unknown, wording) +
      formatSmallSampleCaveat(outcome.fewObservations, labels.observation);
    return { asked: formatComplianceTarget(`${formatDuration(seconds)}${labels.until}`, compliance), got };
  };
  if (objective !== null) return [{ name: labels.name, ...row(result, objective, SINGLE_ROW_WORDING), verdict }];
  const classes = Object.entries(byClass ?? {}) as [DisruptionClass, RtoRpoDisruptionResult][];
  return classes.map(([of, outcome]) => ({
    name: `${labels.name} ${of}`,
    ...row(outcome, outcome.objective, PER_CLASS_WORDING),
    ...(!outcome.inModel && { got: explainUnmodeledDisruption(of) }),
    verdict: outcome.verdict,
  }));
}

/** Rows per class use shorter wording. */
const SINGLE_ROW_WORDING = {
  never: "no incident that loses more, by the assumptions",
  years: "of years without a violation",
};
const PER_CLASS_WORDING: typeof SINGLE_ROW_WORDING = { never: "no loss, by the assumptions", years: "of years" };

type Outcome = Pick<RtoResult, "yearWithout" | "kept" | "least" | "fewObservations"> &
  Partial<Pick<RpoResult, "causes">>;

function formatOutcome(
  { yearWithout, kept, least: min, causes = {} }: Outcome,
  compliance: RtoRpoComplianceTarget,
  unknown: string,
  { never, years }: typeof SINGLE_ROW_WORDING,
): string {
  if (yearWithout.low === 1 && kept.low === (kept.mean ?? kept.low)) {
    // A loss within the RPO is still reported.
    const max = Math.max(0, ...Object.values(causes).map(({ longest }) => longest ?? 0));
    return max > 0 ? `at most ${formatDuration(max)} lost` : never;
  }
  const isByYears = typeof compliance !== "number";
  const share = formatProportionInterval(isByYears ? yearWithout : kept);
  if (share === undefined) return unknown;
  return isByYears ? `${share} ${years}` : `${share}${min === undefined ? "" : ` (${min})`}`;
}
