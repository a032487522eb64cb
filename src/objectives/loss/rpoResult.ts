import type { Design } from "../../architectures/architecture.js";
import type { CountedLoss, LossCause } from "../../cluster/disruption/dataLoss.js";
import type { DisruptionClass } from "../../cluster/disruption/disruptionClass.js";
import type { ClusterSpec } from "../../cluster/spec.js";
import { exactly, together, UNKNOWN } from "../../kernel/statistics/estimates.js";
import type { Interval } from "../../kernel/statistics/interval.js";
import { findObservations } from "../../kernel/statistics/observations.js";
import { type AskedTime, classesOf, type TimesByClass } from "../byClass.js";
import { weighShare } from "../evidence.js";
import type { Common, Losing } from "../objective.js";
import type { RpoOfClass, RpoResult } from "../results.js";
import { each, keptOf, withWorstClass } from "../rtoResult.js";
import { UNKNOWN_SHARE, withoutAny } from "../verdict.js";
import { copyOf, type Loss, lossesOf, mendedPerYear } from "./losses.js";
import { causesOf, lossPerIncident, violationsPerYear } from "./lossFigures.js";
import { isScheduled } from "./schedule.js";

type RecoveryPoint = Design["recoveryPoint"];

/** What is asked, and of what. */
interface Question {
  readonly objectives: Common & { readonly rpo?: AskedTime | undefined };
  readonly state: "stateless" | "stateful";
  readonly spec: ClusterSpec;
  /** True where nobody reads `lossPerIncident`, whose quantiles are searched for. */
  readonly onlyVerdict?: boolean;
}

/**
 * The recovery point objective, judged for each class of disruption by itself with the copy that is left of it, like that of recovery times.
 * Null when stateless, and where nothing is asked and no copy has an age that could be told.
 */
export function rpoResult(
  scenario: Question,
  recoveryPoint: RecoveryPoint,
  losing: Losing,
  inModel: readonly DisruptionClass[],
): RpoResult | null {
  const { objectives, state, spec } = scenario;
  const { rpo = null } = objectives;
  if (state === "stateless") return null;
  if (typeof rpo === "object" && rpo !== null) return resultByClass(scenario, rpo, recoveryPoint, losing, inModel);
  const { point, losses } = lostIn(spec, recoveryPoint, losing);
  if (rpo === null && losses.length === 0) return null;
  const all = resultOf(scenario, rpo, point, losses, losing.splits);
  if (rpo === null || point === "none" || typeof objectives.compliance !== "number") return all;
  const struck = inModel.flatMap((of) => {
    const disruptions = losing.incidents(of);
    return disruptions.high === 0 ? [] : [{ of, ...ofClass(scenario, rpo, recoveryPoint, losing, of) }];
  });
  return struck.length === 0 ? all : withWorstClass(all, struck);
}

/** What disruptions of one class come to. */
function ofClass(
  scenario: Question,
  objective: number,
  recoveryPoint: RecoveryPoint,
  losing: Losing,
  of: DisruptionClass,
) {
  const { point, losses } = lostIn(scenario.spec, recoveryPoint, losing, of);
  // What divides nodes is hardware, as they are.
  const splits = of === "node" ? losing.splits : UNKNOWN;
  return resultOf(scenario, objective, point, losses, splits, losing.incidents(of));
}

/** What disruptions of a class lose, or all of them, and what is gone back to. */
function lostIn(spec: ClusterSpec, recoveryPoint: RecoveryPoint, losing: Losing, of?: DisruptionClass) {
  const point = copyOf(spec, recoveryPoint, of);
  const isAlone = recoveryPoint === "none" && (of === undefined || of === "node");
  const perYear = (cause: CountedLoss) => {
    const seen = losing.dataLosses(cause, of);
    return isAlone && cause === "storage" ? together(seen, mendedPerYear(spec)) : seen;
  };
  return { point, losses: point === "none" ? [] : lossesOf(spec, point, perYear, of, losing.interrupted) };
}

function resultByClass(
  scenario: Question,
  asked: TimesByClass,
  recoveryPoint: RecoveryPoint,
  losing: Losing,
  inModel: readonly DisruptionClass[],
): RpoResult {
  const byClass = each(asked, (of, objective): RpoOfClass => {
    if (!inModel.includes(of)) return { ...unknown(objective), objective, inModel: false };
    return { ...ofClass(scenario, objective, recoveryPoint, losing, of), objective, inModel: true };
  });
  const all = Object.values(byClass);
  const perYear = all.map((one) => one.violationsPerYear).reduce(together);
  const classes = Object.entries(byClass).map(([of, one]) => ({ of: of as DisruptionClass, ...one }));
  const whole = { ...unknown(null), violationsPerYear: perYear, yearWithout: withoutAny(perYear) };
  return { ...withWorstClass(whole, classes), byClass, outOfScope: classesOf(asked, false) };
}

const unknown = (objective: number | null): RpoResult => ({
  objective,
  violationsPerYear: UNKNOWN,
  yearWithout: UNKNOWN_SHARE,
  kept: UNKNOWN_SHARE,
  lossPerIncident: null,
  causes: {},
  verdict: "undecided",
});

/**
 * What an incident loses is what was written since the copy that is gone back to (`lossesOf`): it violates the objective with the
 * probability that the copy is older than that. On storage that all nodes share, or with replicas, a node failure loses nothing. What
 * one of two writers wrote is lost beside that: as often as there are two, or, as it is not known how long each time, at most as often,
 * where the objective allows some loss. With one server and no copy there is nothing to recover from, however rarely a disk is lost.
 */
function resultOf(
  { objectives: { compliance }, onlyVerdict, spec }: Question,
  objective: number | null,
  recoveryPoint: RecoveryPoint,
  losses: readonly Loss[],
  splits: Interval,
  disruptions: Interval = UNKNOWN,
): RpoResult {
  if (recoveryPoint === "none") return { ...unknown(objective), verdict: "missed" };
  const told = {
    ...unknown(objective),
    ...(losses.length > 0 && {
      lossPerIncident: onlyVerdict ? null : lossPerIncident(losses),
      causes: causesOf(losses),
    }),
  };
  if (objective === null) return told;
  const isSafe = recoveryPoint === "replicas" || recoveryPoint === "backup" || splits.high === Number.POSITIVE_INFINITY;
  const torn = isSafe ? exactly(0) : objective === 0 || recoveryPoint === "copy" ? splits : atMostAll(splits);
  const perYear = losses.length > 0 ? together(violationsPerYear(losses, objective), torn) : torn;
  const yearWithout = withoutAny(perYear);
  const seldom = keptOf(perYear, atLeastAsOften(disruptions, losses)) ?? UNKNOWN_SHARE;
  const byNature = keptByNature(recoveryPoint, losses, objective);
  const kept = byNature < seldom.high ? { ...exactly(byNature), low: Math.min(byNature, seldom.low) } : seldom;
  const result = { ...told, violationsPerYear: perYear, yearWithout, kept };
  const promotions = losses.filter(({ cause }) => cause === "takeover");
  const evidence = {
    observations: promotions.length > 0 && objective > 0 ? findObservations(spec.replication?.lag) : [],
  };
  if (typeof compliance !== "number") {
    const promotionsPerYear = promotions.reduce((sum, loss) => sum + (loss.perYear.mean ?? 0), 0);
    const { estimate, ...verdict } = weighShare(yearWithout, compliance.years, evidence, promotionsPerYear);
    return { ...result, yearWithout: estimate, ...verdict };
  }
  if (losses.some((loss) => isLimited(loss) && loss.age.longest > objective)) return { ...result, verdict: "missed" };
  const { estimate, ...verdict } = weighShare(kept, compliance, evidence);
  return { ...result, kept: estimate, ...verdict };
}

/** An incident that loses data tests the RPO even if the service rides through it. */
function atLeastAsOften(disruptions: Interval, losses: readonly Loss[]): Interval {
  return losses.reduce((most, { perYear }) => (perYear.low > most.high && most.high > 0 ? perYear : most), disruptions);
}

/** A schedule bounds the age of a copy, so an RPO is a limit on it, however rarely it is needed. The same holds if no copy is left. */
const isLimited = ({ from }: Loss): boolean => isScheduled(from) || from === "nothing";

/** What a design goes back to whenever it loses what serves. */
const BY_NATURE: Readonly<Partial<Record<RecoveryPoint, LossCause>>> = {
  copy: "takeover",
  checkpoint: "interruption",
};

/** After which share of such losses no more is gone than the objective allows: a backup of last night does not keep an hour, however seldom it is needed. */
function keptByNature(recoveryPoint: RecoveryPoint, losses: readonly Loss[], objective: number): number {
  const own = losses.filter((loss) => isLimited(loss) || (loss.cause === BY_NATURE[recoveryPoint] && !loss.byPerson));
  return 1 - Math.max(0, ...own.map(({ age }) => age.beyond(objective)));
}

const atMostAll = (splits: Interval): Interval => ({ ...splits, mean: null, low: 0 });
