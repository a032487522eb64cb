import { DISRUPTION_CLASSES, disruptionClassIndex } from "../../cluster/disruption/disruptionClass.js";
import { effectAndDisruptionClassIndex, IncidentEffectKind } from "../../cluster/disruption/incidentEffectKind.js";
import { FIVE_NINES_UNAVAILABILITY } from "../../cluster/node/commonCauseSection.js";
import { COST_WEIGHTED_DOWNTIME_REWARD } from "../../cluster/workload/downtimeCostProfile.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { maxSlaCreditsForOutage } from "../../metrics/outageSurchargesAndSlaCredits.js";
import { estimateWorkloadMetrics } from "../../metrics/workloadMetrics.js";
import type { StochasticConstraint, TenYearSimulationSample } from "../../objectives/objectiveDefinition.js";
import { getObjectiveDefinition } from "../../objectives/registry.js";
import { getRecoveryTargetForDisruption, type RtoRpoTarget } from "../../objectives/rtoRpoTargets.js";
import type { Estimate } from "../../results/runResult.js";
import {
  ReplicationResultColumn,
  type SimulationMeasurementSpec,
} from "../../solvers/simulation/observers/measurementSpec.js";
import { buildMeasurementSpecWithWorkload } from "../../study/evaluateDesign.js";
import { combineUnavailability } from "../../study/forecast/environmentOutages.js";
import { buildMeasurementSpec } from "../../study/method/buildMeasurementSpec.js";
import { findLongestMeanRepair } from "../../study/method/warmup.js";
import { getHourlyDowntimeCostProfile, pricesFailedRequests } from "../../study/outageCost.js";
import type { PlanCandidate } from "../candidates/generateCandidates.js";
import { computeAddedSlaCredits } from "../environment/externalOutageCosts.js";
import { computeFailureFreeCost } from "../environment/practiceVariants.js";
import { withoutDataThreats } from "../evaluation/addDataThreatOutages.js";
import { listStatedObjectives, type PlanRequirements } from "../evaluation/assessCandidate.js";
import { assumeUnobservedOutageDuration } from "../evaluation/stagedSimulation.js";
import type { SelectionContender } from "./contenderStatistics.js";
import { MonteCarloSamplePrefetcher } from "./samplePrefetchQueue.js";

/** The workload metrics that are fractions of years on time. */
const ON_TIME_METRICS = ["deadlineYears", "caughtUpYears"];

/** The length of one race replication, in years. */
export const YEARS_PER_SELECTION_SAMPLE = 10;

/**
 * Wraps a candidate for a race. Each replication simulates ten years and yields the mean annual cost, and the margins
 * to those objectives that ten years can estimate. Its seed differs from the one behind the reported metrics, to avoid
 * selection bias.
 * @param goal with `uptime`, the cost is seconds of downtime per year plus those of five nines, so that a few seconds
 * do not matter.
 */
export function createSelectionContender(
  contender: PlanCandidate,
  requirements: PlanRequirements,
  goal: "cost" | "uptime" = "cost",
): SelectionContender {
  // Data threats cost every design the same, and would only add noise.
  const candidate = withoutDataThreats(contender);
  const { design, scenario } = candidate;
  const { outages = [], unavailability: outside = 0 } = candidate.outageProfile?.adopted ?? {};
  const horizon = YEARS_PER_SELECTION_SAMPLE * YEAR;
  const limits = listStochasticConstraints(requirements);
  const { rto } = expandRtoByClass(requirements.objectives);
  const degradedIndex = design.model.levels.indexOf("degraded");
  const incident = Math.min(assumeUnobservedOutageDuration(candidate), horizon);
  const { checkpoints, workingHours } = scenario.spec;
  const needsTrackers =
    limits.some(({ needsWorkload }) => needsWorkload) || checkpoints !== undefined || workingHours !== undefined;
  const observation = {
    ...(needsTrackers ? buildMeasurementSpecWithWorkload : buildMeasurementSpec)(scenario, design),
    horizon,
    rto: DISRUPTION_CLASSES.map((of) => getRecoveryTargetForDisruption(rto, of) ?? Number.POSITIVE_INFINITY),
  };
  const charges = goal === "cost" ? observation.charges : undefined;
  const costPerSecond = goal === "cost" ? (charges?.perSecond ?? 0) : 1;
  const pricedIndex = design.model.levels.indexOf(COST_WEIGHTED_DOWNTIME_REWARD);
  const peak = goal === "cost" && pricedIndex >= 0 ? getHourlyDowntimeCostProfile(scenario)?.peakFactor : undefined;
  const countsRequests = goal === "cost" && pricesFailedRequests(scenario, design.model.services.count);
  const servedIndex = countsRequests ? design.model.levels.indexOf("served") : -1;
  const credits = charges?.credits ? maxSlaCreditsForOutage(charges.credits, incident) : 0;
  const surcharge = (charges?.surcharge(incident) ?? 0) + credits;
  const addedCredits =
    scenario.slaCredit && candidate.outageProfile ? computeAddedSlaCredits(outages, scenario.slaCredit) : 0;
  const lowerBound =
    goal === "cost"
      ? computeFailureFreeCost(candidate, requirements) + addedCredits
      : YEAR * (FIVE_NINES_UNAVAILABILITY + outside);
  const queue = new MonteCarloSamplePrefetcher({
    model: design.model,
    observation,
    seed: `${scenario.seed}, shortlist`,
  });
  const down = incident / horizon;
  const degraded = Math.min(findLongestMeanRepair(scenario.spec) / horizon, 1);
  return {
    lowerBound,
    unseen: [
      (incident * costPerSecond * (peak ?? 1) + surcharge) / YEARS_PER_SELECTION_SAMPLE,
      ...limits.map(({ unseen }) => unseen({ down, degraded, year: 1 / YEARS_PER_SELECTION_SAMPLE })),
    ],
    prefetch: (count) => queue.prefetch(count),
    draw() {
      const { row, worstOfYears } = queue.next();
      const down = row[ReplicationResultColumn.REWARDS + SERVICE_DOWN_SHARE_REWARD_INDEX]! / horizon;
      const work = readWork(row, observation, design);
      const atPeak = work[COST_WEIGHTED_DOWNTIME_REWARD]
        ? (work[COST_WEIGHTED_DOWNTIME_REWARD].mean ?? 0)
        : row[ReplicationResultColumn.REWARDS + pricedIndex]! / horizon;
      const served = servedIndex < 0 ? 1 : row[ReplicationResultColumn.REWARDS + servedIndex]! / horizon;
      const lostWork = Math.max(0, 1 - (work.effectiveTime?.mean ?? served) - down);
      const costWeighted = (peak === undefined ? down : peak * atPeak) + lostWork;
      const sample: TenYearSimulationSample = {
        down: combineUnavailability(
          work.availabilityInHours ? 1 - (work.availabilityInHours.mean ?? 1) : down,
          outside,
        ),
        degraded: degradedIndex < 0 ? 0 : row[ReplicationResultColumn.REWARDS + degradedIndex]! / horizon,
        lateYearShare: (time) => readLateYearShare(worstOfYears, time),
        excessLateShare: (time, share) => readExcessLateShare(row, time, share),
        onTimeShare: () => readOnTimeShare(work),
      };
      const beyond = charges ? row[ReplicationResultColumn.SURCHARGES]! + row[ReplicationResultColumn.CREDITS]! : 0;
      return [
        lowerBound +
          costWeighted * YEAR * costPerSecond +
          beyond / (YEARS_PER_SELECTION_SAMPLE * design.model.services.count),
        ...limits.map(({ excess }) => excess(sample)),
      ];
    },
  };
}

/** Expands a single RTO to one per disruption class, if compliance is counted by disruptions. */
function expandRtoByClass(targets: PlanRequirements["objectives"]): PlanRequirements["objectives"] {
  const { rto, compliance } = targets;
  if (typeof rto !== "number" || typeof compliance !== "number") return targets;
  return { ...targets, rto: Object.fromEntries(DISRUPTION_CLASSES.map((of) => [of, rto])) };
}

/** Lists the stochastic constraints that a race can check for the objectives. */
export function listStochasticConstraints(requirements: PlanRequirements): StochasticConstraint[] {
  const targets = expandRtoByClass(requirements.objectives);
  return listStatedObjectives(requirements).flatMap(
    (name) => getObjectiveDefinition(name).raceConstraints?.(targets[name], targets) ?? [],
  );
}

/** Reads the workload metrics of one replication. */
function readWork(
  row: Float64Array,
  observation: SimulationMeasurementSpec,
  { model }: PlanCandidate["design"],
): Record<string, Estimate> {
  const column = (index: number) => row.subarray(index, index + 1);
  return estimateWorkloadMetrics({ observation, rewardNames: [...model.levels, ...model.causes], column }, 0.5);
}

/** Returns the fraction of a replication's years in which work was on time; 0 if work is not tracked. */
function readOnTimeShare(work: Readonly<Record<string, Estimate>>): number {
  const shares = ON_TIME_METRICS.flatMap((name) => work[name]?.mean ?? []);
  return shares.length === 0 ? 0 : Math.min(...shares);
}

/**
 * Returns by how much the fraction of late recoveries in a class exceeds the allowed `share`; 0 if there was no
 * disruption.
 */
function readExcessLateShare(row: Float64Array, { of }: RtoRpoTarget, share: number): number {
  // `expandRtoByClass` has given every RTO a class.
  const classIndex = disruptionClassIndex(of!);
  const kind = [IncidentEffectKind.OUTAGE, IncidentEffectKind.MEMBER_LOST]
    .map((impact) => effectAndDisruptionClassIndex(impact, classIndex))
    .find((kind) => row[ReplicationResultColumn.INCIDENTS_BY_KIND + kind]! > 0);
  return kind === undefined
    ? 0
    : row[ReplicationResultColumn.LATE_BY_KIND + kind]! / row[ReplicationResultColumn.INCIDENTS_BY_KIND + kind]! -
        share;
}

/**
 * Returns the fraction of years with a late recovery. `worst` holds one year after another, each with its longest
 * recovery per class.
 */
function readLateYearShare(worst: Float64Array, { of, seconds }: RtoRpoTarget): number {
  const classes = DISRUPTION_CLASSES.length;
  const own = of === undefined ? null : disruptionClassIndex(of);
  let years = 0;
  for (let year = 0; year < worst.length; year += classes) {
    const longest = own === null ? Math.max(...worst.subarray(year, year + classes)) : worst[year + own]!;
    if (longest > seconds) years++;
  }
  return (years * classes) / worst.length;
}
