import type { ClusterDesign } from "../../architectures/architecture.js";
import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import type { DataLossCause, DataLossCounterCause } from "../../cluster/disruption/dataLossCauses.js";
import type { DisruptionClass } from "../../cluster/disruption/disruptionClass.js";
import { sumBy } from "../../kernel/collections.js";
import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { findMeasuredDurationSamples } from "../../kernel/statistics/empiricalSampleUncertainty.js";
import { addDependentEstimates, exactEstimate, UNKNOWN_ESTIMATE } from "../../kernel/statistics/estimateArithmetic.js";
import type { DataLossRates, ObjectiveComplianceOptions } from "../objectiveDefinition.js";
import type { RpoResult, RpoResultPerDisruption } from "../objectiveResultSchemas.js";
import { computeComplianceShare, mapTargetedDisruptionClasses, withWorstDisruptionVerdict } from "../rtoResult.js";
import { listTargetedDisruptionClasses, type RtoRpoByDisruptionClass, type RtoRpoObjective } from "../rtoRpoTargets.js";
import { judgeShareWithSampleError } from "../smallSampleVerdicts.js";
import { incidentFreeYearProbability, UNKNOWN_FRACTION_INTERVAL } from "../verdict.js";
import { isPeriodicRestoreSource } from "./backupsOlderThanRpo.js";
import { computeDataThreatRpoCompliance, listDataThreatLosses } from "./dataThreatLosses.js";
import { estimateDataLossPerIncident, estimateRpoViolationRate, groupDataLossByCause } from "./lossMetrics.js";
import {
  boundDiskLossRate,
  type DataLossRateAndAge,
  findSurvivingDataCopyKind,
  listDataLossModes,
} from "./lossModes.js";

type RecoveryPoint = ClusterDesign["recoveryPoint"];

/** The objectives and the design that an RPO result is computed for. */
interface RpoQuery {
  readonly objectives: ObjectiveComplianceOptions & { readonly rpo?: RtoRpoObjective | undefined };
  readonly state: "stateless" | "stateful";
  readonly spec: ClusterSpec;
  /** True to skip `lossPerIncident`, whose quantiles need a search. */
  readonly onlyVerdict?: boolean;
}

/**
 * Evaluates the recovery point objective for each disruption class separately, with the copy that survives it. Returns
 * null for a stateless service, and if there is neither an RPO nor a loss to report.
 */
export function computeRpoResult(
  scenario: RpoQuery,
  recoveryPoint: RecoveryPoint,
  lossRates: DataLossRates,
  inModel: readonly DisruptionClass[],
): RpoResult | null {
  const { objectives, state, spec } = scenario;
  const { rpo = null } = objectives;
  if (state === "stateless") return null;
  if (typeof rpo === "object" && rpo !== null) return evaluateByClass(scenario, rpo, recoveryPoint, lossRates, inModel);
  const found = findLosses(spec, recoveryPoint, lossRates);
  const { point } = found;
  if (rpo === null && found.losses.length + found.threats.length === 0) return null;
  const all = judgeLosses(scenario, rpo, found, lossRates.splitBrains);
  if (rpo === null || point === "none" || typeof objectives.compliance !== "number") return all;
  const perClass = inModel.flatMap((of) => {
    const disruptions = countIncidents(spec, lossRates, of);
    return disruptions.high === 0 ? [] : [{ of, ...evaluateClass(scenario, rpo, recoveryPoint, lossRates, of) }];
  });
  return perClass.length === 0 ? all : withWorstDisruptionVerdict(all, perClass);
}

/** Evaluates the RPO for one disruption class. */
function evaluateClass(
  scenario: RpoQuery,
  objective: number,
  recoveryPoint: RecoveryPoint,
  lossRates: DataLossRates,
  of: DisruptionClass,
) {
  const found = findLosses(scenario.spec, recoveryPoint, lossRates, of);
  // Partitions are hardware faults, so they belong to the node class.
  const splitBrains = of === "node" ? lossRates.splitBrains : UNKNOWN_ESTIMATE;
  return judgeLosses(scenario, objective, found, splitBrains, countIncidents(scenario.spec, lossRates, of));
}

/** Returns the annual rate of a class of disruptions. That of data threats is exact, like the rate of their losses. */
function countIncidents(spec: ClusterSpec, lossRates: DataLossRates, of: DisruptionClass): ConfidenceInterval {
  const threats = of === "corruption" ? listDataThreatLosses(spec) : [];
  if (threats.length === 0) return lossRates.incidents(of);
  const perYear = exactEstimate(sumBy(threats, (loss) => loss.perYear.mean!));
  return spec.corruption ? addDependentEstimates(perYear, lossRates.dataLosses("corruption", of)) : perYear;
}

/** How one disruption class, or all of them, lose data. */
interface DataLosses {
  readonly point: RecoveryPoint;
  readonly losses: readonly DataLossRateAndAge[];
  /** The losses from ransomware and silent corruption. No schedule limits them, so an RPO is a share of incidents. */
  readonly threats: readonly DataLossRateAndAge[];
}

/** Returns the recovery point and the loss modes of one disruption class, or of all. */
function findLosses(
  spec: ClusterSpec,
  recoveryPoint: RecoveryPoint,
  lossRates: DataLossRates,
  of?: DisruptionClass,
): DataLosses {
  const point = findSurvivingDataCopyKind(spec, recoveryPoint, of);
  const isSingleServer = recoveryPoint === "none" && (of === undefined || of === "node");
  const perYear = (cause: DataLossCounterCause) => {
    const counted = lossRates.dataLosses(cause, of);
    return isSingleServer && cause === "storage" ? addDependentEstimates(counted, boundDiskLossRate(spec)) : counted;
  };
  return {
    point,
    losses: point === "none" ? [] : listDataLossModes(spec, point, perYear, of, lossRates.lostWork),
    threats: (of ?? "corruption") === "corruption" ? listDataThreatLosses(spec) : [],
  };
}

function evaluateByClass(
  scenario: RpoQuery,
  times: RtoRpoByDisruptionClass,
  recoveryPoint: RecoveryPoint,
  lossRates: DataLossRates,
  inModel: readonly DisruptionClass[],
): RpoResult {
  const byClass = mapTargetedDisruptionClasses(times, (of, objective): RpoResultPerDisruption => {
    if (!inModel.includes(of)) return { ...unknownResult(objective), objective, inModel: false };
    return { ...evaluateClass(scenario, objective, recoveryPoint, lossRates, of), objective, inModel: true };
  });
  const all = Object.values(byClass);
  const perYear = all.map((entry) => entry.violationsPerYear).reduce(addDependentEstimates);
  const classes = Object.entries(byClass).map(([of, entry]) => ({ of: of as DisruptionClass, ...entry }));
  const overall = {
    ...unknownResult(null),
    violationsPerYear: perYear,
    yearWithout: incidentFreeYearProbability(perYear),
  };
  return {
    ...withWorstDisruptionVerdict(overall, classes),
    byClass,
    outOfScope: listTargetedDisruptionClasses(times, false),
  };
}

const unknownResult = (objective: number | null): RpoResult => ({
  objective,
  violationsPerYear: UNKNOWN_ESTIMATE,
  yearWithout: UNKNOWN_FRACTION_INTERVAL,
  kept: UNKNOWN_FRACTION_INTERVAL,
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
function judgeLosses(
  { objectives: { compliance }, onlyVerdict, spec }: RpoQuery,
  objective: number | null,
  { point: recoveryPoint, losses: others, threats }: DataLosses,
  splitBrains: ConfidenceInterval,
  disruptions: ConfidenceInterval = UNKNOWN_ESTIMATE,
): RpoResult {
  if (recoveryPoint === "none") return { ...unknownResult(objective), verdict: "missed" };
  const losses = [...others, ...threats];
  const base = {
    ...unknownResult(objective),
    ...(losses.length > 0 && {
      lossPerIncident: onlyVerdict ? null : estimateDataLossPerIncident(losses),
      causes: groupDataLossByCause(others),
    }),
  };
  if (objective === null) return base;
  const isSafe =
    recoveryPoint === "replicas" || recoveryPoint === "backup" || splitBrains.high === Number.POSITIVE_INFINITY;
  // With an arbiter, the only second writer is the old primary, whose writes are among the losses.
  const { isolatedWrites, hasArbiter } = spec.partitionHandling ?? {};
  const conflicts =
    isSafe || (isolatedWrites && hasArbiter)
      ? exactEstimate(0)
      : objective === 0 || recoveryPoint === "copy"
        ? splitBrains
        : asUpperBound(splitBrains);
  const perYear =
    losses.length > 0 ? addDependentEstimates(estimateRpoViolationRate(losses, objective), conflicts) : conflicts;
  const yearWithout = incidentFreeYearProbability(perYear);
  const byRate = computeComplianceShare(perYear, atLeastAsOften(disruptions, losses)) ?? UNKNOWN_FRACTION_INTERVAL;
  const inherent = Math.min(
    inherentCompliance(recoveryPoint, others, objective),
    threats.length > 0 ? computeDataThreatRpoCompliance(spec, objective) : 1,
  );
  const kept = inherent < byRate.high ? { ...exactEstimate(inherent), low: Math.min(inherent, byRate.low) } : byRate;
  const result = { ...base, violationsPerYear: perYear, yearWithout, kept };
  const promotions = losses.filter(({ cause }) => cause === "takeover");
  const evidence = {
    observations: promotions.length > 0 && objective > 0 ? findMeasuredDurationSamples(spec.replication?.lag) : [],
  };
  if (typeof compliance !== "number") {
    const promotionsPerYear = promotions.reduce((sum, loss) => sum + (loss.perYear.mean ?? 0), 0);
    const { estimate, ...verdict } = judgeShareWithSampleError(
      yearWithout,
      compliance.years,
      evidence,
      promotionsPerYear,
    );
    return { ...result, yearWithout: estimate, ...verdict };
  }
  if (others.some((loss) => isHardLimited(loss) && loss.age.longest > objective))
    return { ...result, verdict: "missed" };
  const { estimate, ...verdict } = judgeShareWithSampleError(kept, compliance, evidence);
  return { ...result, kept: estimate, ...verdict };
}

/** An incident that loses data tests the RPO even if the service rides through it. */
function atLeastAsOften(disruptions: ConfidenceInterval, losses: readonly DataLossRateAndAge[]): ConfidenceInterval {
  return losses.reduce((max, { perYear }) => (perYear.low > max.high && max.high > 0 ? perYear : max), disruptions);
}

/**
 * A schedule bounds the age of a copy, so an RPO is a limit on it, however rarely it is needed. The same holds if no
 * copy is left.
 */
export const isHardLimited = ({ from }: DataLossRateAndAge): boolean =>
  isPeriodicRestoreSource(from) || from === "nothing";

/** The loss that a design incurs whenever its active node fails, by recovery point. */
const INHERENT_CAUSES: Readonly<Partial<Record<RecoveryPoint, DataLossCause>>> = {
  copy: "takeover",
  checkpoint: "interruption",
};

/**
 * Returns the fraction of inherent and scheduled-copy losses that stay within the RPO. A nightly backup does not meet
 * an RPO of one hour, however rarely it is needed.
 */
function inherentCompliance(
  recoveryPoint: RecoveryPoint,
  losses: readonly DataLossRateAndAge[],
  objective: number,
): number {
  const own = losses.filter(
    (loss) => isHardLimited(loss) || (loss.cause === INHERENT_CAUSES[recoveryPoint] && !loss.isManual),
  );
  return 1 - Math.max(0, ...own.map(({ age }) => age.survival(objective)));
}

const asUpperBound = (splitBrains: ConfidenceInterval): ConfidenceInterval => ({ ...splitBrains, mean: null, low: 0 });
