import type { ClusterSpec } from "../cluster/clusterSpec.js";
import { formatDuration } from "../input/units/duration.js";
import { formatPercent } from "../input/units/fraction.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import { formatComplianceTarget } from "./formatRtoRpoCompliance.js";
import { formatShareResult } from "./formatShareResult.js";
import { createObjectiveShortfall } from "./metricLimitObjective.js";
import type { ObjectiveDefinition } from "./objectiveDefinition.js";
import type { ObjectiveRow } from "./objectiveResultSchemas.js";
import { combineVerdicts, getRequiredComplianceShare, judgeAgainstLowerLimit } from "./verdict.js";

/**
 * The deadline objective: `batch:` work must finish, and `stream:` work must catch up, on time in the required fraction
 * of years.
 */
export const workloadDeadlineObjective = {
  label: "the deadline",
  readTarget: ({ spec: { batch, stream } }) => (batch || stream?.caughtUp !== undefined ? true : undefined),
  rows: (_, { figures }, { compliance }, spec) => judgeDeadlines(spec, figures, getRequiredComplianceShare(compliance)),

  basis: "years",
  judge(_, { scenario: { spec }, workloadMetrics }, { compliance }) {
    const rows = judgeDeadlines(spec, workloadMetrics(), getRequiredComplianceShare(compliance));
    const describe = ({ asked, got }: ObjectiveRow) => `the deadline is ${got} (target: ${asked})`;
    const late = rows
      .filter(({ verdict }) => verdict !== "met")
      .map((rows) => createObjectiveShortfall(describe(rows), rows.verdict));
    const untracked = createObjectiveShortfall(
      "deadlines are not tracked for services that share spares",
      "inconclusive",
    );
    return {
      verdict: rows.length === 0 ? "inconclusive" : combineVerdicts(rows.map(({ verdict }) => verdict)),
      misses: rows.length === 0 ? [untracked] : late,
      rows: () => rows,
      reasons: () => rows.map(describe),
    };
  },
  relaxation: { to: "drop", text: "a later deadline" },
} satisfies ObjectiveDefinition<true>;

/** Returns a row for each deadline of the workload; none if work is not tracked. */
function judgeDeadlines(
  { stream, batch }: Pick<ClusterSpec, "stream" | "batch">,
  { caughtUpYears, deadlineYears }: Readonly<Record<string, ConfidenceInterval>>,
  years: number,
): ObjectiveRow[] {
  const toRows = (name: string, target: string, inTime: ConfidenceInterval | undefined): ObjectiveRow[] => {
    if (inTime === undefined) return [];
    const got = formatShareResult(inTime, years, { unit: " of years" });
    return [
      {
        name,
        asked: formatComplianceTarget(target, { years }),
        got: got === undefined ? "unknown without a simulation (hasim run)" : `met in ${got}`,
        limit: target,
        share: formatPercent(years),
        verdict: judgeAgainstLowerLimit(
          inTime.mean === null && inTime.high > 1 ? { ...inTime, high: 1 } : inTime,
          years,
        ),
      },
    ];
  };
  return [
    ...(stream?.caughtUp === undefined ? [] : toRows("caught up", formatDuration(stream.caughtUp), caughtUpYears)),
    ...(batch ? toRows("deadline", formatDuration(batch.deadline), deadlineYears) : []),
  ];
}
