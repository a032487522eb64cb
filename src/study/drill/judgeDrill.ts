// Reports the RTO and the RPO of a drill as thresholds. Their verdicts come from the judge of every other command.

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { forTerminal, say, toTypedText } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatPercent, formatPercentile } from "../../input/units/fraction.js";
import { countSortedValuesAtMost } from "../../kernel/math/bisection.js";
import { memoize } from "../../kernel/memoize.js";
import { clopperPearsonInterval } from "../../kernel/statistics/proportions/clopperPearson.js";
import {
  type Effort,
  type FailureMeasure,
  type FailureRow,
  FIGURE_BY_OBJECTIVE,
  RECOVERY_OBJECTIVES,
  type RecoveryObjectiveName,
} from "../../objectives/failures/failureRow.js";
import { type FailureTableRow, mergeAlikeRows, tabulateFailures } from "../../objectives/failures/failureTable.js";
import { findShortestTarget, judgeFailures } from "../../objectives/failures/judgeFailures.js";
import { formatAchievedCompliance, formatRtoRpoTarget } from "../../objectives/formatRtoRpoCompliance.js";
import { DISK_LOSS_TEXTS } from "../../objectives/rto.js";
import { coversFailure, listRtoRpoTargets, type RtoRpoTarget } from "../../objectives/rtoRpoTargets.js";
import { listSiteLossTargets, omitSiteLossTargets } from "../../objectives/siteLoss/siteLossTargets.js";
import { judgeAgainstLowerLimit, UNKNOWN_FRACTION_INTERVAL } from "../../objectives/verdict.js";
import type { DrillThresholdCheck } from "../../results/drillResult.js";
import {
  createRtoThreshold,
  createShareThreshold,
  type DrillThreshold,
  meetsThreshold,
} from "../../scenario/drill/passThresholds.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { getRecoveryShare } from "../siteLoss/assessSiteLoss.js";

/** The share of trials that must meet a target, unless the scenario states one or the drill destroys a site. */
export const DEFAULT_DRILL_SHARE = 0.95;
const LEVEL = 0.95;

/** The numbers of trials that an open verdict is worth, at each effort. */
export const TRIALS_BY_EFFORT: Readonly<Record<Effort, number>> = {
  first: 0,
  solved: 200,
  fine: 2_000,
  simulated: 10_000,
};
const EFFORTS = Object.keys(TRIALS_BY_EFFORT) as Effort[];

/** A percentile is read from a sample with at least this many trials beyond it. */
const MIN_TAIL_TRIALS = 9;

/** Returns the share of incidents that a scenario states, if it does. */
export const findStatedShare = ({ objectives: { compliance }, statedInputs = {} }: Scenario): number | undefined =>
  typeof compliance === "number" && "objectives.compliance" in statedInputs ? compliance : undefined;

/** Describes a time by the trials of a drill. */
export function measureTrials(sample: (effort: Effort) => ArrayLike<number>): FailureMeasure {
  const getSorted = memoize((effort: Effort) => Array.from(Float64Array.from(sample(effort)).sort()));
  return {
    shareWithin(seconds, effort) {
      const sorted = getSorted(effort);
      if (sorted.length === 0) return UNKNOWN_FRACTION_INTERVAL;
      return clopperPearsonInterval(countSortedValuesAtMost(sorted, seconds), sorted.length, LEVEL);
    },
  };
}

/** An RTO or RPO that covers a fault of a drill. */
export interface DrillTarget {
  readonly name: RecoveryObjectiveName;
  readonly target: RtoRpoTarget;
  readonly threshold: DrillThreshold;
}

/** What a drill examines. */
export interface DrillScope {
  readonly rows: readonly FailureRow[];
  /** Undefined for the default. */
  readonly share: number | undefined;
  readonly metric: "ttr" | "ttrClients";
  readonly losesSite?: boolean;
}

/** Lists the targets that a drill judges: each without a class, and each that covers one of its faults. */
export const listDrillTargets = ({ objectives }: Scenario, { rows, share, metric }: DrillScope): DrillTarget[] =>
  RECOVERY_OBJECTIVES.flatMap((name) =>
    listRtoRpoTargets(objectives[name])
      .filter((target) => isExamined(target, rows))
      .map((target) => {
        const threshold =
          name === "rto" && share === undefined
            ? createRtoThreshold(target.seconds, metric)
            : createShareThreshold(name === "rto" ? metric : "dataLoss", target.seconds, share ?? DEFAULT_DRILL_SHARE);
        return { name, target, threshold: { ...threshold, isTarget: true } };
      }),
  );

const isExamined = (target: RtoRpoTarget, rows: readonly FailureRow[]): boolean =>
  rows.length === 0 ? !target.of : rows.some((row) => coversFailure(target, row));

/** The verdicts of a drill on its RTO and RPO. */
export interface DrillJudgment {
  readonly checks: DrillThresholdCheck[];
  readonly failureTable: FailureTableRow[];
  readonly warnings: ScenarioWarning[];
}

/**
 * Judges the rows of a drill.
 * @param observe returns the value of a threshold in the trials that the result shows; NaN if they do not show it.
 */
export function judgeDrill(
  scenario: Scenario,
  scope: DrillScope,
  observe: (threshold: DrillThreshold) => number,
): DrillJudgment {
  const rule = { compliance: scope.share ?? DEFAULT_DRILL_SHARE, efforts: EFFORTS, isThorough: true };
  const failures = { rows: scope.share === undefined ? scope.rows.map(withStrictLimit) : scope.rows };
  const timing =
    EFFORTS.find((effort) => TRIALS_BY_EFFORT[effort] * (1 - rule.compliance) >= MIN_TAIL_TRIALS) ?? "simulated";
  const judged = listDrillTargets(scenario, scope).map(({ name, target, threshold }) => {
    const { verdict, deciding, share } = judgeFailures(failures, name, target, rule);
    const { expression, metric, limit } = threshold;
    const measure = deciding?.[FIGURE_BY_OBJECTIVE[name]];
    const first = measure?.shareWithin(target.seconds, "first") ?? UNKNOWN_FRACTION_INTERVAL;
    const needsMore = first.level < 1 && judgeAgainstLowerLimit(first, rule.compliance) === "inconclusive";
    const findValue = (effort: Effort): number =>
      Math.max(
        measure?.worstCase ?? 0,
        findShortestTarget(scope, name, target, { ...rule, effort, isSure: false }) ?? Number.POSITIVE_INFINITY,
      );
    const shown = needsMore ? findValue(verdict === "inconclusive" ? "simulated" : timing) : observe(threshold);
    // One fault among several may decide otherwise than all together, and further trials than the first.
    const fits =
      verdict === "inconclusive" || (!Number.isNaN(shown) && meetsThreshold(shown, threshold) === (verdict === "met"));
    const value = fits ? shown : findValue(needsMore ? "simulated" : "first");
    const check = { expression, metric, limit, value, passed: verdict === "met", verdict };
    const usual = getRecoveryShare(scenario);
    const passesInRun =
      verdict !== "met" &&
      scope.share === undefined &&
      judgeFailures(scope, name, target, { ...rule, compliance: usual }).verdict === "met";
    const isClose = verdict === "inconclusive" && share.level < 1 && share.low < rule.compliance;
    const warning = flattenAndDropFalsy<ScenarioWarning>(
      measure?.lacks && {
        code: "disk-loss",
        text: `the server may come back with an empty disk: ${DISK_LOSS_TEXTS[measure.lacks]}`,
      },
      isClose && {
        code: "within-sampling-error",
        text: `the ${name.toUpperCase()} is met ${formatAchievedCompliance(share, rule.compliance)}, which is too close to ${formatPercent(rule.compliance)} to tell`,
      },
      needsMore &&
        !isClose &&
        value !== observe(threshold) && {
          code: "further-trials",
          text: `the trials shown are too few to judge the ${name.toUpperCase()}, so its result comes from further ones`,
        },
      passesInRun && explainDefaultShare(name, usual),
    );
    return { check, warning };
  });
  const hasTargets = judged.length > 0;
  return {
    checks: judged.map(({ check }) => check),
    failureTable: mergeAlikeRows(tabulateFailures(failures, scenario.objectives, rule, hasTargets ? timing : "first")),
    warnings: [...judged.flatMap(({ warning }) => warning), ...warnOfUnjudgedTargets(scenario, scope)],
  };
}

/** The released threshold "p95 < RTO" is missed by a time that equals the RTO. */
const withStrictLimit = ({ recoveryTime, ...row }: FailureRow): FailureRow => ({
  ...row,
  recoveryTime: {
    ...recoveryTime,
    shareWithin: (seconds, effort) => recoveryTime!.shareWithin(seconds * (1 - Number.EPSILON), effort),
  },
});

function explainDefaultShare(name: RecoveryObjectiveName, usual: number): ScenarioWarning {
  const text = say`a drill judges the ${name.toUpperCase()} at ${formatPercentile(DEFAULT_DRILL_SHARE)}. It passes at ${formatPercentile(usual)}, which the other commands use${forTerminal(`; to judge that, add --compliance ${formatPercent(usual)}`)}`;
  return { code: "drill-percentile", ...toTypedText(text) };
}

/** Names the targets for failures that a drill does not examine. They leave its verdict as it is. */
function warnOfUnjudgedTargets({ objectives }: Scenario, { rows, losesSite }: DrillScope): ScenarioWarning[] {
  const unjudged = RECOVERY_OBJECTIVES.flatMap((name) => {
    const local = listRtoRpoTargets(omitSiteLossTargets(objectives[name], objectives)).filter(
      (target) => !isExamined(target, rows),
    );
    const lost = listSiteLossTargets(objectives[name], objectives).filter(
      ({ place }) => !losesSite || place !== objectives.lostPlaces![0],
    );
    const times = [
      ...local.map(formatRtoRpoTarget),
      ...lost.map(({ seconds, place }) => `${formatDuration(seconds)} for a lost ${place}`),
    ];
    return times.map((time) => `the ${name.toUpperCase()} of ${time}`);
  });
  const isByYears = typeof objectives.compliance !== "number" && (objectives.rto ?? objectives.rpo) !== undefined;
  return flattenAndDropFalsy(
    unjudged.length > 0 && `not judged, because this drill injects no such failure: ${joinWithAnd(unjudged)}`,
    isByYears && "not judged, because a drill takes its faults as certain: the compliance as a share of years",
  ).map((text) => ({ code: "target-not-judged", text }));
}
