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

/** The objectives and the design that an RPO result is computed for. */
interface Question {
  readonly objectives: Common & { readonly rpo?: AskedTime | undefined };
  readonly state: "stateless" | "stateful";
  readonly spec: ClusterSpec;
  /** True to skip `lossPerIncident`, whose quantiles need a search. */
  readonly onlyVerdict?: boolean;
}

/**
 * Evaluates the recovery point objective for each disruption class separately, with the copy that survives it. Returns
 * null for a stateless service, and if there is neither an RPO nor a loss to report.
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

/** Evaluates the RPO for one disruption class. */
function ofClass(
  scenario: Question,
  objective: number,
  recoveryPoint: RecoveryPoint,
  losing: Losing,
  of: DisruptionClass,
) {
  const { point, losses } = lostIn(scenario.spec, recoveryPoint, losing, of);
  // Partitions are hardware faults, so they belong to the node class.
  const splits = of === "node" ? losing.splits : UNKNOWN;
  return resultOf(scenario, objective, point, losses, splits, losing.incidents(of));
}

/** Returns the recovery point and the loss modes of one disruption class, or of all. */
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
 * An incident loses what was written since the copy that is recovered from (`listDataLossModes`), so it violates the
 * RPO with the probability that this copy is older. With shared storage or replicas, a node failure loses nothing. A
 * split brain also loses one side's writes. Its duration is unknown, so if the RPO allows some loss, its rate is only
 * an upper bound on violations. A single server without a copy always misses the RPO, however rarely its disk is lost.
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

/** The loss that a design incurs whenever its active node fails, by recovery point. */
const BY_NATURE: Readonly<Partial<Record<RecoveryPoint, LossCause>>> = {
  copy: "takeover",
  checkpoint: "interruption",
};

/**
 * Returns the fraction of inherent and scheduled-copy losses that stay within the RPO. A nightly backup does not meet
 * an RPO of one hour, however rarely it is needed.
 */
function keptByNature(recoveryPoint: RecoveryPoint, losses: readonly Loss[], objective: number): number {
  const own = losses.filter((loss) => isLimited(loss) || (loss.cause === BY_NATURE[recoveryPoint] && !loss.byPerson));
  return 1 - Math.max(0, ...own.map(({ age }) => age.beyond(objective)));
}

const atMostAll = (splits: Interval): Interval => ({ ...splits, mean: null, low: 0 });
