// The one judge of every RTO and RPO. docs/reference/targets.md states its rule.

import { YEAR } from "../../input/units/timeConstants.js";
import { maxBy, minBy, sumBy } from "../../kernel/collections.js";
import { bisect, geometricMean } from "../../kernel/math/bisection.js";
import { type Estimate, exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { isSharePrecise } from "../formatRtoRpoCompliance.js";
import type { ObjectiveVerdict, SmallSampleCaveat } from "../objectiveResultSchemas.js";
import { coversFailure, listRtoRpoTargets, type RecoveryObjectives, type RtoRpoTarget } from "../rtoRpoTargets.js";
import { judgeShareWithSampleError } from "../smallSampleVerdicts.js";
import type { ObjectiveComplianceOptions } from "../verdict.js";
import {
  combineVerdicts,
  getRequiredComplianceShare,
  incidentFreeYearProbability,
  judgeAgainstLowerLimit,
  type RtoRpoComplianceTarget,
  UNKNOWN_FRACTION_INTERVAL,
} from "../verdict.js";
import {
  type Effort,
  type FailureMeasure,
  type FailureRow,
  type Failures,
  FIGURE_BY_OBJECTIVE,
  guessShare,
  measureFixedTime,
  multiplyShares,
  type RecoveryObjectiveName,
} from "./failureRow.js";

/** How a target is judged. */
export interface JudgingRule {
  readonly compliance: RtoRpoComplianceTarget;
  /** The efforts to try in turn while a verdict is open. Default: only the first. */
  readonly efforts?: readonly Effort[];
  /** True if a simulation is long enough to improve on a share that is already precise. */
  readonly isThorough?: boolean;
}

/** The verdict on one target. */
export interface TargetJudgment {
  readonly target: RtoRpoTarget;
  readonly verdict: ObjectiveVerdict;
  /** The share of the deciding row's incidents, or the share of years, in which the target is met. */
  readonly share: Estimate;
  readonly fewObservations?: SmallSampleCaveat;
  /** The worst row that the target covers; absent if it covers none. */
  readonly deciding?: FailureRow;
  /** The effort of `share`, if the first one left the verdict open and this one gave a finer estimate. */
  readonly effort?: Effort;
}

/**
 * Judges an RTO or RPO. Each covered row is judged alone, and the worst one decides. A share of years counts the covered
 * rows together. Without a covered row, the target is inconclusive.
 */
export function judgeFailures(
  failures: Failures,
  objective: RecoveryObjectiveName,
  target: RtoRpoTarget,
  rule: JudgingRule,
): TargetJudgment {
  const trials = listTrials(failures, objective, target, rule.compliance);
  if (trials.length === 0) return { target, verdict: "inconclusive", share: UNKNOWN_FRACTION_INTERVAL };
  const required = getRequiredComplianceShare(rule.compliance);
  const [first = "first", ...further] = rule.efforts ?? [];
  const judge = (trial: Trial, share: Estimate) => ({ target, ...judgeShare(trial, share, target.seconds, required) });
  const shares = trials.map((trial) => trial.estimate(first));
  const judgments = trials.map((trial, i) => judge(trial, shares[i]));
  for (const [i, trial] of trials.entries()) {
    if (judgments[i].verdict !== "inconclusive") continue;
    if (judgments.some(({ verdict }) => verdict === "missed")) break;
    const { share, ...finer } = narrowShare(trial, shares[i], further, rule);
    judgments[i] = { ...judge(trial, share), ...finer };
  }
  return findWorstJudgment(judgments);
}

/** Whether some rows are enough to miss an RTO or RPO, whatever other rows there are. A search prunes with it. */
export const missesAnyTarget = (
  failures: Failures,
  name: RecoveryObjectiveName,
  objectives: ObjectiveComplianceOptions & RecoveryObjectives,
): boolean =>
  listRtoRpoTargets(objectives[name]).some(
    (target) => judgeFailures(failures, name, target, objectives).verdict === "missed",
  );

/** Judges one measure of a failure that is taken as certain. Without a target, there is nothing to miss. */
export function judgeCertainFailure(
  measure: FailureMeasure,
  seconds: number | undefined,
  compliance = 1,
): ObjectiveVerdict {
  if (seconds === undefined) return "met";
  const row = { cause: "", class: "node", perYear: null, recoveryTime: measure } as const;
  return judgeFailures({ rows: [row] }, "rto", { seconds }, { compliance }).verdict;
}

/** Whether a time that is certain, or is already the percentile that counts, meets a target. Null stands for never. */
export const meetsTarget = (time: number | null, seconds: number | undefined): boolean =>
  judgeCertainFailure(measureFixedTime(time), seconds) === "met";

/** Returns the judgment that decides several: of those with the worst verdict, the one with the lowest share. */
export function findWorstJudgment(judgments: readonly TargetJudgment[]): TargetJudgment {
  const verdict = combineVerdicts(judgments.map((one) => one.verdict));
  return minBy(
    judgments.filter((one) => one.verdict === verdict),
    ({ share }) => share.low,
  );
}

/** A share that must reach the compliance: that of one row's incidents, or that of the years. */
interface Trial {
  readonly row: FailureRow;
  readonly measures: readonly FailureMeasure[];
  estimate(effort: Effort): Estimate;
  /** Present for a share of years. */
  readonly incidentsPerYear?: number;
}

function listTrials(
  { rows, shareOfYears }: Failures,
  objective: RecoveryObjectiveName,
  target: RtoRpoTarget,
  compliance: RtoRpoComplianceTarget,
): Trial[] {
  const { seconds } = target;
  const alone = rows.flatMap((row): Trial | [] => {
    const measure = row[FIGURE_BY_OBJECTIVE[objective]];
    if (!measure || !coversFailure(target, row)) return [];
    return { row, measures: [measure], estimate: (effort) => measure.shareWithin(seconds, effort) };
  });
  const recurring = typeof compliance === "number" ? [] : alone.filter(({ row }) => row.perYear !== null);
  if (recurring.length === 0) return alone;
  const measures = recurring.flatMap((one) => one.measures);
  const countOthers = (measure: FailureMeasure) => measure.countOtherViolations?.(seconds) ?? exactEstimate(0);
  const others = measures.map((measure) => incidentFreeYearProbability(countOthers(measure)));
  const countViolations = ({ row, estimate, measures: [measure] }: Trial): number =>
    Math.max(row.perYear! * (1 - guessShare(estimate("first"))), countOthers(measure).high);
  const years: Trial = {
    row: maxBy(recurring, countViolations).row,
    measures,
    estimate: (effort) => multiplyShares([shareOfYears?.(objective, target, effort) ?? exactEstimate(1), ...others]),
    incidentsPerYear: sumBy(recurring, ({ row }) => row.perYear!),
  };
  return [years, ...alone.filter(({ row }) => row.perYear === null)];
}

type NarrowedShare = Pick<TargetJudgment, "share" | "effort">;

function narrowShare(trial: Trial, first: Estimate, efforts: readonly Effort[], rule: JudgingRule): NarrowedShare {
  const required = getRequiredComplianceShare(rule.compliance);
  const isOpen = (share: Estimate): boolean => judgeAgainstLowerLimit(share, required) === "inconclusive";
  return efforts.reduce(
    (best: NarrowedShare, effort) => {
      const { share } = best;
      // Episodes are too coarse for a share such as 99.9%, but at most others only a thorough simulation is finer.
      if (!isOpen(share) || (effort === "simulated" && !rule.isThorough && isSharePrecise(share, required)))
        return best;
      const next = trial.estimate(effort);
      return (effort === "solved" && !isOpen(next)) || next.high - next.low < share.high - share.low
        ? { share: next, effort }
        : best;
    },
    { share: first },
  );
}

function judgeShare(
  { row, measures, incidentsPerYear }: Trial,
  share: Estimate,
  seconds: number,
  required: number,
): Omit<TargetJudgment, "target"> {
  const isOneRow = incidentsPerYear === undefined;
  if (isOneRow && (measures[0].worstCase ?? 0) > seconds) return { verdict: "missed", share, deciding: row };
  const samples = measures.map((measure) => measure.collectEvidence?.(seconds) ?? { observations: [] });
  const evidence = samples.length === 1 ? samples[0] : { observations: samples.flatMap((one) => one.observations) };
  const { estimate, ...judged } = judgeShareWithSampleError(share, required, evidence, incidentsPerYear);
  const isInDoubt = judged.verdict === "met" && measures.some((measure) => measure.isInDoubt?.(seconds));
  return { ...judged, ...(isInDoubt && { verdict: "inconclusive" }), share: estimate, deciding: row };
}

/** The resolution of a time that is searched for. */
export const SHORTEST_TIME = 0.001;
const LONGEST_TIME = 10 * YEAR;
/** The steps resolve more digits than are kept, so that a fixed time of 60s is not reported as slightly over 60s. */
const BISECTION_STEPS = 28;
const DIGITS = 6;

/**
 * Finds the shortest target whose shares the covered rows reach. It leaves out worst cases, doubts and the error of few
 * measurements. Null if there is none.
 * @param isSure true to allow for the error of the shares, so that the time passes if it is given as the target.
 */
export function findShortestTarget(
  failures: Failures,
  objective: RecoveryObjectiveName,
  coverage: Omit<RtoRpoTarget, "seconds">,
  {
    compliance,
    effort = "solved",
    isSure = true,
  }: Pick<JudgingRule, "compliance"> & { effort?: Effort; isSure?: boolean },
): number | null {
  const required = getRequiredComplianceShare(compliance);
  const search = (read: (share: Estimate) => number): number | null => {
    const isMet = (seconds: number): boolean =>
      listTrials(failures, objective, { ...coverage, seconds }, compliance).every(
        ({ estimate }) => read(estimate(effort)) >= required,
      );
    if (isMet(SHORTEST_TIME)) return 0;
    if (!isMet(LONGEST_TIME)) return null;
    const { high } = bisect([SHORTEST_TIME, LONGEST_TIME], isMet, {
      midpoint: geometricMean,
      maxSteps: BISECTION_STEPS,
    });
    const rounded = Number(high.toPrecision(DIGITS));
    return isMet(rounded) ? rounded : Number((high * 1.00001).toPrecision(DIGITS));
  };
  return (
    (isSure ? search(({ low }) => low) : null) ??
    search((share) => (share.high - share.low < 1 ? guessShare(share) : 0))
  );
}

/**
 * Judges a target, and finds the shortest one that the same rows reach. If the verdict took the finest episodes, so
 * does the time.
 */
export function judgeAndTimeFailures(
  failures: Failures,
  objective: RecoveryObjectiveName,
  target: RtoRpoTarget,
  rule: JudgingRule,
  effort: Effort = "solved",
): TargetJudgment & { findTime(): number | null } {
  const judgment = judgeFailures(failures, objective, target, rule);
  const timing = { ...rule, effort: judgment.effort === "fine" ? judgment.effort : effort, isSure: effort !== "first" };
  return {
    ...judgment,
    findTime: () => reconcileTime(findShortestTarget(failures, objective, target, timing), judgment),
  };
}

/** Limits an estimated time to a target that is met, whichever estimate has shown that. Null stands for never. */
export const reconcileTime = (
  time: number | null,
  { target: { seconds }, verdict }: Pick<TargetJudgment, "target" | "verdict">,
): number | null => (verdict === "met" ? Math.min(time ?? seconds, seconds) : time);
