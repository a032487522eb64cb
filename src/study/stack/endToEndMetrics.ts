import { FAILURE_CAUSES } from "../../cluster/disruption/failureCause.js";
import { advice, flag, say, toTypedText } from "../../input/format/messages/message.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { exactEstimate, UNKNOWN_ESTIMATE } from "../../kernel/statistics/estimateArithmetic.js";
import { computeExactMetrics } from "../../metrics/fromMarkovChain.js";
import { computeMonteCarloMetrics } from "../../metrics/fromMonteCarlo.js";
import { computeRareEventMetrics } from "../../metrics/fromRareEventSample.js";
import { readMetricsFromSolver } from "../../metrics/metricRegistry.js";
import { estimateYearlySlaCredits } from "../../metrics/outageSurchargesAndSlaCredits.js";
import {
  type ModelMetrics,
  mergeExactAndSimulated,
  NULL_PER_OUTAGE_METRICS,
} from "../../metrics/solverMetricsResult.js";
import { getRecoveryTargetForDisruption } from "../../objectives/rtoRpoTargets.js";
import type { Estimate } from "../../results/runResult.js";
import { TooManyEventsError } from "../../solvers/simulation/eventLimit.js";
import type { SimulationMeasurementSpec } from "../../solvers/simulation/observers/measurementSpec.js";
import { buildOutagePricingSpec } from "../cost/outageCost.js";
import { chooseSolverMethod } from "../method/chooseSolverMethod.js";
import { ImportanceSamplingRun } from "../method/rareEventRun.js";
import { explainShortenedRun } from "../method/replicationLengthLimits.js";
import { runMonteCarloReplications, type SequentialMonteCarloRun } from "../method/runMonteCarlo.js";
import { isOutOfTime, type SolverRunOptions } from "../method/solverRunOptions.js";
import { isExactlySolvable, measureModelForSolverChoice } from "../method/solverSelectionMetrics.js";
import { estimateMttfFromSample, simulateMttf } from "../method/timeToFirstOutage.js";
import {
  buildWholeStackModel,
  listCrossServiceFailureDomains,
  type ServiceStackWithDesigns,
} from "./clusterDesignsAndDomains.js";
import { evaluateServicesInIsolation, type IsolatedAndCombinedResults } from "./evaluateServicesInIsolation.js";
import { averageOverInterchangeableServices } from "./interchangeableServices.js";
import { evaluateStackWithSharedSites } from "./sharedSiteFailures.js";
import { evaluateWithSitesInFaultTree, listServicesInSharedSites } from "./sitesInFaultTree.js";
import { hasManyClusters, hasTimeToSimulate, MANY_CLUSTERS, shortenSimulation } from "./stackSize.js";
import {
  computeStackSteadyState,
  computeStackWarmup,
  createSteadyStateMetricSource,
  findLongestMeanOutage,
  findLongestStackPeriodicInterval,
  type StackSteadyStateMetrics,
  stackHasSynchronizedAging,
} from "./steadyState.js";

/** The share of the event budget for individual outages, if the steady state is known without them. */
const OUTAGE_EVENT_SHARE = 0.1;
/** With fewer observed outages, little is known about their duration, so rare-event simulation is used. */
const MIN_OUTAGES = 100;
/**
 * With more services, rare-event simulation is too slow, since each step weights the clocks of all, and so is the full
 * warm-up.
 */
const LARGE_STACK_SERVICES = 100;

/** The results of the individual services, and the stack's steady state derived from them. */
export interface StackDecompositionResult extends IsolatedAndCombinedResults {
  /** Null if only a joint model of all services can give it. */
  readonly longRun: StackSteadyStateMetrics | null;
}

/**
 * Checks whether shared sites are left to the fault tree. It is exact if only external services share them, and the
 * only method that is fast enough for many clusters. It also gives a service the same figures in compared stacks.
 */
function usesFaultTreeForSites(query: ServiceStackWithDesigns, { method }: SolverRunOptions): boolean {
  if (method === "crude" || method === "accelerated") return false;
  return (
    !hasClustersInSharedSites(query) || (method === "auto" && (hasManyClusters(query) || query.isCompared === true))
  );
}

export const hasClustersInSharedSites = (query: ServiceStackWithDesigns): boolean =>
  [...listServicesInSharedSites(query)].some((service) => query.clusters[service]);

/** Whether each site is an event of the analysis' diagram, rather than a part of the metrics of the clusters in it. */
export const hasSitesInDiagram = (query: ServiceStackWithDesigns, options: SolverRunOptions): boolean =>
  !query.stack.members.some(({ own }) => own?.kind === "cluster" && own.sharesSites) ||
  (listCrossServiceFailureDomains(query).length > 0 &&
    hasClustersInSharedSites(query) &&
    usesFaultTreeForSites(query, options));

const SITES_IN_FAULT_TREE_NOTE = `In a comparison or sweep, and with more than ${MANY_CLUSTERS} clusters and workloads, the response of each cluster to the loss of a site is simulated separately, and the responses are combined analytically. The confidence intervals leave out the sampling error of these responses. To simulate all services together, use --method monte-carlo.`;

/** Computes what can be known without simulating or solving all services jointly. */
export function analyzeStackByDecomposition(
  query: ServiceStackWithDesigns,
  options: SolverRunOptions,
): StackDecompositionResult {
  const isSampled = options.method === "crude" || options.method === "accelerated";
  if (listCrossServiceFailureDomains(query).length === 0) {
    const members = evaluateServicesInIsolation(query, options);
    return { ...members, longRun: isSampled ? null : computeStackSteadyState(members.diagram) };
  }
  if (usesFaultTreeForSites(query, options)) {
    const members = evaluateWithSitesInFaultTree(query, options);
    return { ...members, longRun: computeStackSteadyState(members.diagram) };
  }
  const canDecompose =
    options.method === "auto" && !isExactlySolvable(buildWholeStackModel(query), query.scenario.seed, options);
  return (
    (canDecompose ? evaluateStackWithSharedSites(query, options) : null) ?? {
      ...evaluateServicesInIsolation(query, options),
      longRun: null,
    }
  );
}

/**
 * Computes a stack's end-to-end metrics: the steady state from the combined services, and individual outages from a
 * simulation of the whole.
 */
export function computeEndToEndMetrics(
  query: ServiceStackWithDesigns,
  { longRun: steady }: StackDecompositionResult,
  options: SolverRunOptions,
): ModelMetrics {
  const metrics = evaluateWholeStack(query, steady, options);
  const isApproximate = hasClustersInSharedSites(query) && usesFaultTreeForSites(query, options);
  return {
    ...metrics,
    notes: isApproximate ? [...metrics.notes, SITES_IN_FAULT_TREE_NOTE] : metrics.notes,
    figures: averageOverInterchangeableServices(query, metrics.figures),
    warnings: [...metrics.warnings, ...warnIfRoughUnderTimeLimit(metrics.unavailability, options)],
  };
}

/** Warns if a time limit is set and the confidence interval is over twice as wide as requested. */
function warnIfRoughUnderTimeLimit(
  { mean, low, high }: Estimate,
  { goOn, precision }: SolverRunOptions,
): ModelMetrics["warnings"] {
  if (!goOn || (high - low) / 2 <= 2 * precision * (mean ?? 0)) return [];
  const [from, to] = [low, high].map((share) => formatRoughDuration(share * YEAR));
  const text = say`within the time limit, the downtime could only be narrowed down to between ${from} and ${to} per year, and the ranking of the services may be due to chance${advice`. Raise ${flag("--max-time")}`}`;
  return [{ code: "time-limit", ...toTypedText(text) }];
}

function evaluateWholeStack(
  query: ServiceStackWithDesigns,
  steady: StackSteadyStateMetrics | null,
  options: SolverRunOptions,
): ModelMetrics {
  if (options.method === "crude") return simulatePlain(query, options);
  if (options.method === "accelerated") return simulateRareEvents(query, options) ?? simulatePlain(query, options);
  if (steady === null) return evaluateJointModel(query, options);
  if (options.method === "exact") return steadyStateOnly(steady);
  const share = hasManyClusters(query) ? OUTAGE_EVENT_SHARE / 2 : OUTAGE_EVENT_SHARE;
  return {
    ...simulateSingleOutages(query, steady, { ...options, maxEvents: options.maxEvents * share }),
    ...steady,
  };
}

/**
 * Simulates the whole stack for the metrics beyond the steady state. Omits them if events are so frequent that a
 * replication would take too long.
 */
function simulateSingleOutages(
  query: ServiceStackWithDesigns,
  steady: StackSteadyStateMetrics,
  options: SolverRunOptions,
): Omit<ModelMetrics, keyof StackSteadyStateMetrics> {
  const skip = (reason: string) => ({
    ...steadyStateOnly(steady),
    notes: [`Outage durations were not simulated: ${reason}.`],
  });
  if (!hasTimeToSimulate(query, options)) return skip("the time limit (--max-time) leaves too little time");
  const isLarge = query.clusters.length > LARGE_STACK_SERVICES;
  const full = buildStackMeasurementSpec(query);
  try {
    const short = isLarge ? shortenSimulation(query, full, options) : { observation: full, options };
    const plain = simulatePlain(query, short.options, undefined, buildWholeStackModel(query, false), short.observation);
    // The effective sample size stays small if a few long outages dominate, which takes many clusters too long to fix.
    const outages = hasManyClusters(query)
      ? (plain.outagesPerYear.mean ?? 0) * plain.simulatedYears
      : (plain.effectiveSampleSize ?? 0);
    const sampled =
      outages < MIN_OUTAGES && !isLarge && !isOutOfTime(options)
        ? (simulateRareEvents(query, options) ?? plain)
        : plain;
    return {
      ...sampled,
      credits: plain.credits,
      notes: ["Outage durations come from a simulation of the whole stack."],
    };
  } catch (error) {
    if (!(error instanceof TooManyEventsError)) throw error;
    return skip(error.message);
  }
}

/**
 * Evaluates services that fail together as one model: a Markov chain if it is small or requested, otherwise a
 * simulation.
 */
function evaluateJointModel(query: ServiceStackWithDesigns, options: SolverRunOptions): ModelMetrics {
  const model = buildWholeStackModel(query);
  const { seed, horizon } = query.scenario;
  const solve = () => computeExactMetrics(model, horizon, { insight: false, ...options.exact });
  if (options.method === "exact")
    return computeExactMetrics(model, horizon, { insight: false, ...options.exact, goOn: options.goOn });
  const { method, sampling, run, started } = chooseSolverMethod(
    measureModelForSolverChoice(model, buildStackMeasurementSpec(query), seed, options),
  );
  const sampled =
    (sampling === "accelerated" ? simulateRareEvents(query, options, run) : null) ??
    simulatePlain(query, options, started);
  if (method !== "exact") return sampled;
  return mergeExactAndSimulated(solve(), sampled);
}

/** Returns the steady-state metrics alone, without those that need a simulation. */
const steadyStateOnly = (steady: StackSteadyStateMetrics): ModelMetrics => ({
  ...readMetricsFromSolver(createSteadyStateMetricSource(steady)),
  ...steady,
  ...NULL_PER_OUTAGE_METRICS,
  solver: "markov",
  replications: 0,
  simulatedYears: 0,
  cut: false,
  effectiveSampleSize: null,
  incidents: () => UNKNOWN_ESTIMATE,
  dataLosses: () => exactEstimate(0),
  notes: [
    "Outage durations, year-to-year variation and results for the simulated period need a simulation (hasim run).",
  ],
  warnings: [],
});

function simulatePlain(
  query: ServiceStackWithDesigns,
  options: SolverRunOptions,
  started?: SequentialMonteCarloRun,
  model = buildWholeStackModel(query),
  observation = buildStackMeasurementSpec(query),
): ModelMetrics {
  const { scenario } = query;
  const sample = runMonteCarloReplications(
    model,
    observation,
    { seed: scenario.seed, ...options },
    options.progress,
    started,
  );
  const startupCost = hasManyClusters(query) ? query.clusters.length / 2 : 1;
  const mttf =
    estimateMttfFromSample(sample, options.level) ??
    (options.mttfEvents > 0 ? simulateMttf(model, scenario.seed, options, startupCost) : null);
  const metrics = computeMonteCarloMetrics(model, sample, mttf, options.level, scenario.horizon);
  return {
    ...metrics,
    notes: [...metrics.notes, ...explainShortenedRun(sample, { ...observation, horizon: scenario.horizon }, options)],
  };
}

/** Runs a rare-event simulation of the whole stack; null if it is not possible or cannot be trusted. */
function simulateRareEvents(
  query: ServiceStackWithDesigns,
  options: SolverRunOptions,
  started?: ImportanceSamplingRun,
): ModelMetrics | null {
  const { scenario } = query;
  const model = buildWholeStackModel(query);
  const run = started ?? new ImportanceSamplingRun(model, buildStackMeasurementSpec(query), scenario.seed);
  const sample = run.runUntil(options, options.progress);
  if ("refused" in sample || sample.diagnostics.length > 0) return null;
  const metrics = computeRareEventMetrics(model, sample, scenario.horizon, options.level);
  return { ...metrics, credits: estimateCredits(query, options) };
}

/** Estimates monthly SLA credits by plain Monte Carlo, since rare-event branches do not form months. */
function estimateCredits(query: ServiceStackWithDesigns, options: SolverRunOptions): Estimate {
  const { slaCredit, seed } = query.scenario;
  if (!slaCredit) return UNKNOWN_ESTIMATE;
  const model = buildWholeStackModel(query);
  const reduced = { seed, ...options, maxEvents: options.maxEvents * OUTAGE_EVENT_SHARE };
  const sample = runMonteCarloReplications(model, buildStackMeasurementSpec(query), reduced);
  return estimateYearlySlaCredits(sample, model.services.count, options.level);
}

/** Builds the specification of what each replication of the whole stack records. */
export function buildStackMeasurementSpec(query: ServiceStackWithDesigns): SimulationMeasurementSpec {
  const { horizon, warmup, objectives } = query.scenario;
  const rto = FAILURE_CAUSES.map(
    (cause) => getRecoveryTargetForDisruption(objectives.rto, cause) ?? Number.POSITIVE_INFINITY,
  );
  return {
    warmup: warmup ?? computeStackWarmup(query),
    cycle: findLongestStackPeriodicInterval(query),
    randomAges: stackHasSynchronizedAging(query),
    horizon,
    unseenOutage: findLongestMeanOutage(query),
    rto,
    rtoFrom: "disruption",
    charges: buildOutagePricingSpec(query.scenario),
  };
}
