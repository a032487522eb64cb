// The figures of a cluster in its environment, from those of the cluster alone. A simulation of both spends most of its
// time on the few long outages of the environment, whose downtime has a closed form.

import { NO_COMMON_CAUSE_WARNING_CODE } from "../../cluster/node/commonCauseSection.js";
import { COST_WEIGHTED_DOWNTIME_REWARD } from "../../cluster/workload/downtimeCostProfile.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import {
  type Estimate,
  exactEstimate,
  scaleEstimate,
  shiftEstimate,
} from "../../kernel/statistics/estimateArithmetic.js";
import { type ModelMetrics, mergeExactAndSimulated } from "../../metrics/solverMetricsResult.js";
import { coversEnvironment } from "../../scenario/environment/scope.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { getHourlyDowntimeCostProfile } from "../cost/outageCost.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { listSimulatedOutages } from "../forecast/clusterForecast.js";
import { type Measurement, measureDesign } from "../measureDesign.js";
import { type SolverRunOptions, withShareOfRemainingTime } from "../method/solverRunOptions.js";
import { buildWorkloadTrackers } from "../workload/workloadTrackers.js";
import { combineOutageUnavailability } from "./environmentOutages.js";
import {
  computeAddedSlaCredits,
  computeLongOutageSurcharge,
  type ExternalOutageProcess,
  listOutageProcesses,
} from "./externalOutageCosts.js";

/** Whether the environment counts, and nothing that is judged or priced needs its outages in the same model as the cluster. */
export function canAddEnvironmentInSeries({ scenario, design }: ScenarioWithDesign): boolean {
  const { name, scope } = scenario.environment;
  return (
    name !== "none" &&
    scope === "infrastructure" &&
    !coversEnvironment(scenario.objectives, scope) &&
    // A job's useful time shrinks with the time that it is up. A backlog or a deadline depends on single outages.
    buildWorkloadTrackers(scenario, design).length === (scenario.spec.checkpoints ? 1 : 0)
  );
}

/** Lists all outages that the environment adds to a cluster in its scope. */
export const listOutagesInSeries = (scenario: Scenario): ExternalOutageProcess[] => [
  ...listOutageProcesses(scenario.environment.modeledOutages),
  ...listSimulatedOutages(scenario),
];

/** Enough for the percentiles of outages and years. No mean, price or verdict comes from this sample. */
const SAMPLE_BUDGET = { maxEvents: 150_000, mttfEvents: 1_000 } as const;
const SAMPLE_TIME_SHARE = 0.3;

/** Simulates a cluster together with its environment, briefly. */
export function sampleWithEnvironment({ scenario, design }: ScenarioWithDesign, given: SolverRunOptions): ModelMetrics {
  const options = { ...withShareOfRemainingTime(given, SAMPLE_TIME_SHARE), ...SAMPLE_BUDGET, progress: undefined };
  return measureDesign({ method: "crude", sampling: "crude", why: "" }, scenario, design, options).metrics;
}

/** Gives a solved chain the variation of its years, which it cannot compute with the environment in series. */
export function addSampledYears(
  subject: ScenarioWithDesign,
  solved: Measurement,
  options: SolverRunOptions,
): Measurement {
  const { yearly } = sampleWithEnvironment(subject, options);
  const notes = [...solved.metrics.notes, "How downtime varies from year to year comes from a short simulation."];
  return { ...solved, metrics: { ...solved.metrics, yearly, notes } };
}

/**
 * Puts the outages of a design's environment in series with its cluster.
 * @param sample gives the figures of single outages and years, which have no closed form. Without it, they are null.
 */
export function measureInSeries(
  { scenario }: ScenarioWithDesign,
  cluster: ScenarioWithDesign,
  alone: Measurement,
  sample: ModelMetrics | undefined,
): Measurement {
  const means = addOutages(scenario, alone.metrics, listOutagesInSeries(scenario));
  return {
    metrics: sample ? addSampledFigures(means, sample) : means,
    choice: alone.choice,
    alone: { ...cluster, metrics: alone.metrics },
  };
}

const ADDED_NOTE = "The outages of the environment are added to those of the cluster in closed form.";
const SAMPLED_NOTE = "The lengths of outages, and how years vary, come from a short simulation of both.";

const addSampledFigures = (means: ModelMetrics, sample: ModelMetrics): ModelMetrics => ({
  ...mergeExactAndSimulated(means, sample),
  ...(means.replications > 0 && { replications: means.replications, simulatedYears: means.simulatedYears }),
  effectiveSampleSize: means.effectiveSampleSize ?? sample.effectiveSampleSize,
  splitBrain: sample.splitBrain,
  work: { ...sample.work, ...means.work },
  notes: [...means.notes, SAMPLED_NOTE],
  warnings: means.warnings,
});

/** The metrics of a cluster alone that say nothing about it in its environment. */
const UNKNOWN_IN_SERIES = {
  mttf: null,
  mission: null,
  timeToDetect: null,
  timeToRecover: null,
  outageDuration: null,
  longestInTenYears: null,
  yearly: null,
  yearlyCost: null,
  yearlyDowntime: null,
} as const;

/** The service is up when the cluster is up and none of these outages is in progress. */
function addOutages(scenario: Scenario, own: ModelMetrics, outages: readonly ExternalOutageProcess[]): ModelMetrics {
  const { downtimeCost, slaCredit } = scenario;
  const { insight: _, solved: __, perService, figures, dearer, credits, ...rest } = own;
  const down = combineOutageUnavailability(outages);
  const perYear = sumBy(outages, (outage) => outage.perYear);
  const whileUp = (estimate: Estimate): Estimate => scaleEstimate(estimate, 1 - down);
  // If none of the cluster's own outages was observed, the mean is that of the environment.
  const add = (estimate: Estimate, added: number): Estimate =>
    shiftEstimate(whileUp({ ...estimate, mean: added > 0 ? (estimate.mean ?? 0) : estimate.mean }), added);
  const addOutagesWhileUp = (rate: Estimate, { mean }: Estimate): Estimate => add(rate, perYear * (1 - (mean ?? 0)));
  const charge = (breakdown: ModelMetrics["downtimeByOrigin"], shares: readonly (readonly [string, number])[]) => {
    const totals = Object.fromEntries(Object.entries(breakdown).map(([name, seconds]) => [name, whileUp(seconds)]));
    for (const [name, share] of shares) totals[name] = shiftEstimate(totals[name] ?? exactEstimate(0), share * YEAR);
    return totals;
  };
  const unavailability = add(perService.unavailability, down);
  const weighted = figures[COST_WEIGHTED_DOWNTIME_REWARD];
  const hourly = getHourlyDowntimeCostProfile(scenario);
  const ownOutages = {
    perYear: perService.outagesPerYear.mean ?? 0,
    unavailability: perService.unavailability.mean ?? 0,
  };
  return {
    ...rest,
    ...UNKNOWN_IN_SERIES,
    unavailability: add(own.unavailability, down),
    outagesPerYear: addOutagesWhileUp(own.outagesPerYear, own.unavailability),
    perService: {
      ...perService,
      unavailability,
      downtimePerYear: scaleEstimate(unavailability, YEAR),
      outagesPerYear: addOutagesWhileUp(perService.outagesPerYear, perService.unavailability),
    },
    served: whileUp(own.served),
    degraded: whileUp(own.degraded),
    planned: whileUp(own.planned),
    unplanned: add(own.unplanned, down * YEAR),
    downtimeByOrigin: charge(
      own.downtimeByOrigin,
      outages.map(({ cause, unavailability }) => [cause, unavailability]),
    ),
    downtimeByPhase: charge(own.downtimeByPhase, outages.flatMap(listPhaseShares)),
    figures: {
      ...figures,
      // The reward is in units of the peak price, and these outages strike at any hour.
      ...(weighted && hourly && { [COST_WEIGHTED_DOWNTIME_REWARD]: add(weighted, down / hourly.peakFactor) }),
    },
    ...(own.work && { work: slowDownJob(own.work, 1 - down) }),
    dearer: dearer && downtimeCost ? add(dearer, computeLongOutageSurcharge(outages, downtimeCost)) : dearer,
    credits: credits && slaCredit ? add(credits, computeAddedSlaCredits(outages, slaCredit, ownOutages)) : credits,
    notes: [...own.notes, ADDED_NOTE],
    warnings: own.warnings.filter(({ code }) => code !== NO_COMMON_CAUSE_WARNING_CODE),
  };
}

function listPhaseShares({ unavailability, disruption }: ExternalOutageProcess): [string, number][] {
  const { found, mended, mending } = disruption;
  const undetected = found.mean / (found.mean + mended.mean);
  return [
    ["detection", unavailability * undetected],
    [mending, unavailability * (1 - undetected)],
  ];
}

/** The figures of a job that are shares of the time or rates. The others are the same whenever it runs, apart from its length. */
const JOB_RATES: readonly string[] = ["effectiveTime", "checkpointTime", "lostTime", "slowTime", "interruptionsPerDay"];

/** Returns the figures of a job that can run only for this share of the time. */
const slowDownJob = (work: Readonly<Record<string, Estimate>>, up: number): Record<string, Estimate> =>
  Object.fromEntries(
    Object.entries(work).map(([name, figure]) => [
      name,
      scaleEstimate(figure, JOB_RATES.includes(name) ? up : name === "jobTakes" ? 1 / up : 1),
    ]),
  );
