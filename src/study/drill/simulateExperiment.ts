import type { ClusterDesign } from "../../architectures/architecture.js";
import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import { warnIfNeverWorks } from "../../cluster/disruption/neverWorksSection.js";
import { countRequestStreams } from "../../cluster/faultInjection/servedLoadRewards.js";
import { type ClusterTraceEvent, formatNodeName } from "../../cluster/trace/traceEvent.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { maxBy, range, unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { meanConfidenceInterval } from "../../kernel/statistics/means/meanInterval.js";
import { registerTaskFunction } from "../../kernel/tasks/taskPool.js";
import { countInfiniteDurations, summarizeDurations } from "../../metrics/durationStatistics.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { formatAdjustedSetting } from "../../platforms/shared/settings/validation.js";
import { reportDefaults } from "../../results/assumptionSchemas.js";
import type {
  ChaosExperimentResult,
  DrillThresholdCheck,
  InjectedFaultOutcome,
  NodeStatusEntry,
} from "../../results/drillResult.js";
import type { DurationQuantiles, Estimate } from "../../results/runResult.js";
import { type ChaosExperimentSpec, isPermanentLoss } from "../../scenario/drill/experimentSpec.js";
import type { DrillThreshold } from "../../scenario/drill/passThresholds.js";
import { createShareThreshold } from "../../scenario/drill/passThresholds.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type {
  FaultInjectionTrialResult,
  InjectedFaultResult,
} from "../../solvers/simulation/drill/faultInjectionSimulator.js";
import { describePartitionClients } from "../design/partitionClients.js";
import { listDefaultsUsedByDesign } from "../design/usedDefaults.js";
import type { ProgressCallback } from "../method/solverRunOptions.js";
import { DEFAULT_RUN_OPTIONS } from "../method/solverRunOptions.js";
import { warnOfAssumedHosts } from "../platform/hostedOnNodes.js";
import { warnOfMembershipOnly } from "../platform/membershipOnly.js";
import { FULL_STOP_WARNING_CODE, warnOfFullStop } from "../platform/platformFullStop.js";
import { PLATFORM_UNMODELED_WARNING_CODE } from "../platform/platformPartitionBehavior.js";
import { warnOfAssumedPlaces } from "../platform/platformPlacement.js";
import { warnOfPlatformQuorum } from "../platform/platformQuorum.js";
import type { LatencyStats } from "../requests/requestLog.js";
import { findEndOfFaults } from "../requests/servingTimeline.js";
import { describeUsualSafeguards, warnOfSplitBrain } from "../warnings/safeguardWarnings.js";
import { assessOverload } from "./assessOverload.js";
import { checkTargetedParts } from "./clusterParts.js";
import { doubtRestoreInDrill, listDesignDoubtsOfDrill, listDoubts } from "./doubtsOfPass.js";
import { measureExperimentFaults } from "./experimentFailures.js";
import { checkNoCollapse, checkSurvival, combineChecks, losesAll, testsSiteLoss } from "./experimentThresholds.js";
import { judgeDrill, listDrillTargets } from "./judgeDrill.js";
import { runTrialsInParallelBatches } from "./parallelTrials.js";
import { prepareChaosExperiment, runAndRecordExperimentTrial } from "./prepareExperiment.js";
import {
  describeRequestModel,
  warnOfCoarseBatches,
  warnOfPassiveChecks,
  warnOfUnusedConnectRetries,
} from "./requestNotes.js";
import { losesWholeSite } from "./siteLossInDrill.js";
import {
  addAvailability,
  checkThresholdAcrossTrials,
  computeExperimentTrialMetrics,
  computePreFaultMetrics,
  type ExperimentTrialMetrics,
  findTypicalOverload,
  measureTrialRecovery,
  splitIntoFaultPhases,
} from "./trialMetrics.js";
import { createTrialRequests, planRequests, readTrialTimeline } from "./trialRequests.js";
import { isMetricModeled, listUnmodeledReactions } from "./unmodeledReactions.js";

/**
 * Runs a scenario's chaos experiment on its own cluster, once or many times. The timeline is that of the first trial.
 * @throws RangeError if the design has no cluster of nodes to inject faults into.
 */
export const simulateChaosExperiment = (
  scenario: Scenario,
  design: ClusterDesign,
  experiment: ChaosExperimentSpec,
  level?: number,
  progress?: ProgressCallback,
): ChaosExperimentResult => runChaosExperiment({ scenario, design, experiment }, level, progress).result;

/** Runs an experiment, and also returns the metrics of each run, and when the faults of the first trial are over. */
export function runChaosExperiment(
  input: ExperimentInput,
  level = DEFAULT_RUN_OPTIONS.level,
  progress: ProgressCallback = () => {},
): { result: ChaosExperimentResult; runs: readonly ExperimentTrialMetrics[]; faultsEndAt: number | undefined } {
  const { scenario, design, experiment, binWidth } = input;
  checkTargetedParts(input, experiment);
  const setup = getSetup(input);
  const { model, solver, plan } = setup;
  const { trial: first, before, log, after, lanes } = runAndRecordExperimentTrial(setup, 0);
  const requests = createTrialRequests(first.trajectory, model, plan);
  const metrics = [
    computeExperimentTrialMetrics(scenario, design, first, requests.measure(0, binWidth), model),
    ...runTrialsInParallelBatches(
      1,
      experiment.trials,
      (from, count) => runTrialsTask(input, from, count),
      progress,
    ).flat(),
  ];
  const repeats = range((plan?.runs ?? metrics.length) - metrics.length, 1);
  const runs = [
    ...metrics,
    ...repeats.map((run) => ({
      ...metrics[0]!,
      ttd: [],
      ttr: [],
      ...addAvailability(first, requests.measure(run, binWidth)),
    })),
  ];
  const firstFaultAt = Math.min(...experiment.faults.map(({ at }) => at));
  const steady = computePreFaultMetrics(first, requests.measureSteadyState(firstFaultAt), firstFaultAt);
  const { intervals, summarize } = requests.record();
  const worstTrial = maxBy(range(metrics.length), (i) => metrics[i]!.finalErrorRate ?? 0);
  const worst =
    plan && readTrialTimeline((worstTrial === 0 ? first : solver.runTrial(worstTrial)).trajectory, model, plan);
  const coarse = plan && worst ? warnOfCoarseBatches(plan, worst) : [];
  const steadyState = experiment.steadyState.map((threshold) => checkThresholdAcrossTrials(threshold, [steady]));
  const unmodeled = listUnmodeledReactions(scenario, experiment);
  const findPresetVerdict = ({ metric }: DrillThreshold) => {
    // A service that never works has nothing to recover, which must not count as recovering at once.
    if (scenario.spec.neverWorks !== undefined) return "missed";
    if (coarse.length > 0 && (metric === "errorRate" || metric === "latency")) return "inconclusive";
    return isMetricModeled(metric, unmodeled) ? undefined : "inconclusive";
  };
  const nodesDown = metrics.reduce((most, { mostNodesDown = 0 }) => Math.max(most, mostNodesDown), 0);
  const stopsAll =
    nodesDown === scenario.spec.nodes &&
    experiment.faults.some((fault) => fault.kind !== "freeze" && !losesWholeSite(scenario, fault));
  const ofFaults = listDoubts(scenario, experiment, stopsAll);
  const ofRestore = doubtRestoreInDrill({ scenario, design }, experiment);
  const ofDesign = [...listDesignDoubtsOfDrill(scenario), ...ofRestore];
  const allDoubts = [...ofFaults, ...ofDesign];
  const isInDoubt = (threshold: DrillThreshold): boolean => allDoubts.some(({ concerns }) => concerns(threshold));
  const scope = measureExperimentFaults(input, experiment, {
    trials: metrics,
    runTrial: (index) => ({
      ...measureTrialRecovery(input, solver.runTrial(index), model),
      events: solver.simulation.events,
    }),
    overload: findTypicalOverload(runs),
    isModeled: (metric) => isMetricModeled(metric, unmodeled),
    isInDoubt: (metric, seconds) => isInDoubt({ ...createShareThreshold(metric, seconds, 1), isTarget: true }),
  });
  const judgment = judgeDrill(
    scenario,
    scope,
    (threshold) => checkThresholdAcrossTrials(threshold, runs).value ?? Number.NaN,
  );
  const given = [...listDrillTargets(scenario, scope).map(({ threshold }) => threshold), ...experiment.thresholds];
  const stated = [
    ...judgment.checks,
    ...experiment.thresholds.map((threshold): DrillThresholdCheck => {
      const check = checkThresholdAcrossTrials(threshold, runs, findPresetVerdict(threshold));
      return check.passed && isInDoubt(threshold) ? { ...check, passed: false, verdict: "inconclusive" } : check;
    }),
  ];
  const doubts = ofFaults.filter(({ concerns }) =>
    given.some(
      (threshold, i) => stated[i]!.verdict === "inconclusive" && !findPresetVerdict(threshold) && concerns(threshold),
    ),
  );
  const thresholds = [
    ...stated,
    ...checkNoCollapse([...steadyState, ...stated], runs),
    ...(testsSiteLoss(scenario, experiment) ? checkSurvival(stated, metrics, ofRestore.length > 0) : []),
  ];
  const verdict = combineChecks([...steadyState, ...thresholds]);
  const { handling } = model.cluster.config.membership ?? {};
  const warnings = [
    ...describeUsualSafeguards(scenario, design),
    ...(handling?.warnings ?? []),
    ...(metrics.some(({ splitBrain }) => splitBrain > 0)
      ? warnOfSplitBrain(scenario, handling?.warnings ?? [], true)
      : []),
    ...warnIfNeverWorks(scenario.spec),
    ...warnOfPlatformQuorum(scenario),
    ...warnOfMembershipOnly(scenario, experiment.thresholds),
    ...ofDesign.map(({ concerns: _, ...warning }) => warning),
    ...(experiment.faults.some(({ domains }) => domains) ? warnOfAssumedPlaces(scenario) : []),
    ...(verdict === "met" && experiment.faults.some(({ kind }) => kind === "shutdown" || kind === "stop")
      ? warnOfAssumedHosts(scenario, nodesDown)
      : []),
    ...(stopsAll
      ? warnOfFullStop(
          scenario,
          experiment.faults.every(({ kind }) => kind === "stop"),
        )
      : []),
    ...describePartitionClients(
      scenario,
      experiment.faults.filter(({ kind }) => kind === "partition"),
    ),
    ...coarse,
    ...judgment.warnings,
    ...(plan ? warnOfUnusedConnectRetries(scenario, experiment, plan) : []),
    ...doubts
      .filter(({ code }) => code !== FULL_STOP_WARNING_CODE && !ofDesign.some((one) => one.code === code))
      .map(({ code, text }) => ({ code, text })),
    ...(plan && worst && verdict === "met" && !scenario.platform ? warnOfPassiveChecks(given, plan, worst) : []),
    ...unique(unmodeled.flatMap(({ warning }) => warning ?? [])).map((text) => ({
      code: PLATFORM_UNMODELED_WARNING_CODE,
      text,
    })),
  ];
  const result: ChaosExperimentResult = {
    formatVersion: "1.0",
    scenario: scenario.title,
    experiment: describeExperiment(scenario, design, experiment, model.cluster.config),
    seed: scenario.seed,
    passed: verdict === "met",
    verdict,
    steadyState,
    thresholds,
    failureTable: judgment.failureTable,
    faults: first.faults.map((fault) => buildFaultResult(fault, experiment)),
    status: { before: before.map(toStatus), after: after.map(toStatus) },
    timeline: log.map(({ at, event }) => ({ at, ...event })),
    lanes,
    phases: splitIntoFaultPhases(first, steady, summarize),
    requests: intervals,
    ...aggregateTrials(metrics, runs, level),
    ...(plan && worst && assessOverload(runs, plan, worst, model.cluster.config.hosting === "shared", level)),
    ...reportDefaults(listRelevantAssumptions(scenario, design, experiment)),
    notes: flattenAndDropFalsy(
      handling && `${formatPlatformName(handling.platform)}: ${handling.note}`,
      listNotes(scenario, experiment, first, metrics),
      describeRequestModel(plan),
    ),
    ...(warnings.length > 0 && { warnings }),
  };
  return { result, runs, faultsEndAt: plan && findEndOfFaults(readTrialTimeline(first.trajectory, model, plan)) };
}

interface ExperimentInput {
  readonly scenario: Scenario;
  readonly design: ClusterDesign;
  readonly experiment: ChaosExperimentSpec;
  /** If set, each run keeps its requests in bins of this many seconds. */
  readonly binWidth?: number;
}

const getSetup = memoize(({ scenario, design, experiment }: ExperimentInput) => {
  const prepared = prepareChaosExperiment(scenario, design, experiment);
  return { ...prepared, plan: planRequests(scenario, experiment, prepared.model) };
}, new WeakMap());

const runTrialsTask = registerTaskFunction(
  "playings",
  (input: ExperimentInput, from: number, count: number): ExperimentTrialMetrics[] => {
    const { solver, model, plan } = getSetup(input);
    return range(count, from).map((run) => {
      const trial = solver.runTrial(run);
      const requests = createTrialRequests(trial.trajectory, model, plan).measure(run, input.binWidth);
      return computeExperimentTrialMetrics(input.scenario, input.design, trial, requests, model);
    });
  },
);

const toStatus = ({ subject, detail }: ClusterTraceEvent): NodeStatusEntry => ({ subject, detail });

function describeExperiment(
  { architecture, spec }: Scenario,
  design: ClusterDesign,
  { lasts, background, faults }: ChaosExperimentSpec,
  config: ClusterConfig,
): ChaosExperimentResult["experiment"] {
  const services = countRequestStreams(config);
  const described = faults.map(({ at, kind, target, told }) => ({ at, kind, target, told }));
  return {
    architecture,
    nodes: spec.nodes,
    ...(services > 1 && config.need === services && { services }),
    understood: design.understood,
    lasts,
    background,
    faults: described,
  };
}

function buildFaultResult(
  { injection, at, hit, detected, recovered }: InjectedFaultResult,
  { faults }: ChaosExperimentSpec,
): InjectedFaultOutcome {
  const after = (time: number) => (time < Number.POSITIVE_INFINITY ? time - at : null);
  return {
    at,
    kind: faults[injection]!.kind,
    target: faults[injection]!.part ?? hit.map(formatNodeName).join(", "),
    detectedAfter: after(detected),
    recoveredAfter: after(recovered),
  };
}

/** Aggregates the metrics of all trials, and those of all runs of requests. */
function aggregateTrials(
  metrics: readonly ExperimentTrialMetrics[],
  runs: readonly ExperimentTrialMetrics[],
  level: number,
) {
  const ttd = Float64Array.from(metrics.flatMap((metrics) => metrics.ttd));
  const ttr = Float64Array.from(metrics.flatMap((metrics) => metrics.ttr));
  const latencies = runs.flatMap(({ latency }) => (latency ? [latency] : []));
  const errorRates = runs.map(({ errorRate }) => errorRate);
  const spread = (values: ArrayLike<number>) =>
    values.length === 0 ? null : summarizeDurations(Float64Array.from(values), level);
  return {
    errorRate: averageOverTrials(errorRates, level),
    availability: averageOverTrials(
      runs.map(({ availability }) => availability),
      level,
    ),
    latency: latencies.length === 0 ? null : averageLatency(latencies, level),
    splitBrainSeconds: metrics.reduce((max, { splitBrain }) => Math.max(max, splitBrain), 0),
    dataLossSeconds: metrics.reduce((max, { dataLoss }) => (losesAll(dataLoss) ? max : Math.max(max, dataLoss)), 0),
    ...(metrics.some(({ dataLoss }) => losesAll(dataLoss)) && { allDataLost: true }),
    timeToDetect: spread(ttd),
    timeToRecover: spread(ttr),
    notDetected: countInfiniteDurations(ttd),
    notRecovered: countInfiniteDurations(ttr),
    ...(metrics.length > 1 && {
      trials: {
        count: metrics.length,
        ttd: spread(ttd),
        ttr: spread(ttr),
        errorRate: summarizeDurations(Float64Array.from(errorRates), level),
        latencyMean: spread(latencies.map(({ mean }) => mean)),
        latencyP99: spread(latencies.map(({ p99 }) => p99)),
      },
    }),
  };
}

/**
 * Returns the mean over trials with its confidence interval clamped to [0, `max`]. A single trial is returned as exact.
 */
function averageOverTrials(values: readonly number[], level: number, max = 1): Estimate {
  if (values.length === 1) return exactEstimate(values[0]!);
  const { mean, low, high } = meanConfidenceInterval(values, level);
  return { mean, low: Math.max(0, low), high: Math.min(max, high), level };
}

/** Averages latency quantiles over trials. Latency is unbounded, so the maximum is infinite. */
function averageLatency(latencies: readonly LatencyStats[], level: number): DurationQuantiles {
  const average = (name: keyof LatencyStats) =>
    averageOverTrials(
      latencies.map((latency) => latency[name]),
      level,
      Number.POSITIVE_INFINITY,
    );
  const max = Number.POSITIVE_INFINITY;
  return {
    mean: average("mean"),
    p5: average("p5"),
    p50: average("p50"),
    p95: average("p95"),
    p99: average("p99"),
    max,
    count: latencies.length,
  };
}

/** Lists the defaults that an experiment uses. Without background failures, lifetimes and prices do not matter. */
function listRelevantAssumptions(
  scenario: Scenario,
  design: ClusterDesign,
  { faults, background }: ChaosExperimentSpec,
) {
  const permanentFaults = faults
    .filter(({ lasts, domains, destroys }) => lasts === undefined && !domains && !destroys)
    .map(({ kind }) => kind);
  const relevant = ["detection", "takeover", "coverage", "manualRecovery", "standby", "service."];
  if (design.recoveryPoint === "backup") relevant.push("backup");
  if (design.recoveryPoint === "copy") relevant.push("replication.");
  if (scenario.spec.recoveryPlace || faults.some((fault) => losesWholeSite(scenario, fault)))
    relevant.push("recovery.", "backup");
  if (faults.some(({ domains }) => domains)) relevant.push("recovery.", "site.redirect", "site.destroys");
  if (faults.some((fault) => fault.domains && fault.lasts === undefined && !isPermanentLoss(fault)))
    relevant.push("site.");
  const repairs = permanentFaults.length > 0 ? ["repair", "crews"] : [];
  const modes = permanentFaults.length > 0 || background ? ["failures."] : ["failures.application.detection"];
  return listDefaultsUsedByDesign(scenario, design).filter(
    ({ what }) =>
      background ||
      (!/\.life$/.test(what) && [...relevant, ...repairs, ...modes].some((name) => what.startsWith(name))),
  );
}

function listNotes(
  scenario: Scenario,
  { faults, background }: ChaosExperimentSpec,
  { isComplete, faults: played }: FaultInjectionTrialResult,
  metrics: readonly ExperimentTrialMetrics[],
): string[] {
  const { objectives, spec, platform } = scenario;
  const idle = faults.filter(
    ({ domains, part }, i) =>
      !domains && !part && played.some(({ injection, hit }) => injection === i && hit.length === 0),
  );

  return flattenAndDropFalsy(
    (platform?.changes ?? []).map(
      (change) => `${formatPlatformName(platform!.name)}: ${formatAdjustedSetting(change)}`,
    ),
    "Detection and recovery times are measured from the fault. If either never happens, its time counts as infinite.",

    faults.some((fault) => losesWholeSite(scenario, fault)) &&
      "After the loss of the site, the nodes in the timeline are those at the place of recovery. They run once the steps of the recovery are done.",
    spec.pattern && "The experiment runs at the peak of the load pattern.",
    !background && "Only the injected faults occur. Set experiment.background to true to add random node failures.",
    idle.map(
      ({ kind, target }) => `In the first trial, the ${kind} fault found no node that matched its target (${target}).`,
    ),
    !isComplete && "The first trial reached the simulation's event limit before the cluster had fully recovered.",
    metrics.some(({ dataLoss }) => dataLoss > 0) &&
      "Data loss is that of the worst trial. It counts the maximum age of a restored backup, the lag of a promoted asynchronous replica, all time in split brain, and the time in which a primary that is later replaced was cut off and accepted writes.",
    objectives.availability !== undefined && "A drill does not check objectives.availability. Use hasim run for that.",
  );
}
