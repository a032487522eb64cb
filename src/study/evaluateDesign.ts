import type { ClusterDesign } from "../architectures/architecture.js";
import { buildClusterDesign } from "../architectures/registry.js";
import { getOrCompute, lazily } from "../kernel/memoize.js";
import { complementEstimate } from "../kernel/statistics/estimateArithmetic.js";
import { withDerivedMetrics } from "../metrics/metricRegistry.js";
import type { ModelMetrics } from "../metrics/solverMetricsResult.js";
import { estimateYearlyDowntimeDistribution } from "../metrics/yearlyDowntimeDistribution.js";
import { resolveServiceHours } from "../objectives/availability.js";
import { collectMeasuredRecoveryTimes } from "../objectives/empiricalRecoveryTimes.js";
import { listObjectiveRows } from "../objectives/registry.js";
import { computeClientReroutingCompliance, explainSlowRerouting } from "../objectives/reroutingRtoCompliance.js";
import { judgeRtoAfterDiskLoss } from "../objectives/rtoAfterDiskLoss.js";
import { computeRtoResult } from "../objectives/rtoResult.js";
import { withoutSiteLoss } from "../objectives/siteLoss/siteLossTargets.js";
import { warnOfSmallSample } from "../objectives/smallSampleVerdicts.js";
import { listModeledDisruptionClasses } from "../objectives/verdict.js";
import { formatPlatformName } from "../platforms/productNames.js";
import { reportDefaults } from "../results/assumptionSchemas.js";
import type { RunResult } from "../results/runResult.js";
import type { Scenario } from "../scenario/resolvedScenarioTypes.js";
import { assessSystem } from "./assessment/assessSystem.js";
import type { EvaluatedService } from "./assessment/evaluatedSystem.js";
import { computeAnnualCost } from "./cost/annualCost.js";
import { listDefaultPricesOfDesign } from "./cost/defaultPrices.js";
import { evaluateRpo } from "./dataLoss/evaluateRpo.js";
import { warnOfUnstatedLag } from "./dataLoss/unstatedLag.js";
import { summarizeDataThreats } from "./dataThreats/summarizeDataThreats.js";
import { simulateSiteFailover, summarizeClusterLayout } from "./design/siteLayoutAndFailoverTimes.js";
import { evaluateStorageGroups } from "./design/storageGroups.js";
import { listDefaultsUsedByDesign } from "./design/usedDefaults.js";
import { rtoAndRpoExcludeEnvironment, withoutHostingEnvironment } from "./environment/removeEnvironmentOutages.js";
import { splitClusterDowntime } from "./forecast/clusterForecast.js";
import { forecastProductionDowntime } from "./forecast/productionForecast.js";
import type { Measurement } from "./measureDesign.js";
import { measureDesign, resolveSolverMethod } from "./measureDesign.js";
import type { SolverMethodChoice } from "./method/chooseSolverMethod.js";
import { warnOfEpisodeFallback } from "./method/episodeMethod.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "./method/solverRunOptions.js";
import { doubtTargetsBeyondPlatform } from "./platform/doubtBeyondPlatform.js";
import { settleDegradedTime } from "./platform/evictionStall.js";
import { evaluateSiteLoss } from "./siteLoss/evaluateSiteLoss.js";
import { listUnusedClusterInputs } from "./unusedInputs/clusterInputs.js";
import { withUnusedInputs } from "./unusedInputs/findUnusedInputs.js";
import { warnIfRtoRpoMetOnlyPerYear } from "./warnings/ambiguousInputWarnings.js";
import { listModelingAssumptionNotes } from "./warnings/modelingAssumptionNotes.js";
import { listResultWarnings, listUnmodeledEffects } from "./warnings/resultWarnings.js";
import { buildCheckpointEfficiencyCurve } from "./workload/checkpoints/lostWork.js";
import { assessGpuJob, priceUsefulTime } from "./workload/gpuJob.js";
import { listOverloadRows } from "./workload/loadHeadroom.js";
import { repairsOnlyInWorkingHours, scaleDowntimeToServiceHours } from "./workload/serviceHoursDowntime.js";

/** Evaluates a design, returning everything that `run` and `solve` report. */
export function evaluateDesign(scenario: Scenario, design: ClusterDesign, options: SolverRunOptions): RunResult {
  return evaluateDesignWithSolver(resolveSolverMethod(scenario, design, options), scenario, design, options);
}

/** Evaluates a design with a method that has already been chosen. */
export function evaluateDesignWithSolver(
  choice: SolverMethodChoice,
  scenario: Scenario,
  design: ClusterDesign,
  options: SolverRunOptions,
): RunResult {
  return buildRunResult(scenario, design, measureDesign(choice, scenario, design, options), options);
}

/** Judges and prices a measured design. */
export function buildRunResult(
  given: Scenario,
  design: ClusterDesign,
  measurement: Measurement,
  options: SolverRunOptions,
): RunResult {
  const { metrics } = measurement;
  const { refusal, ...choice } = measurement.choice;
  const { level } = options;
  const scenario = { ...given, objectives: withoutSiteLoss(given.objectives) };
  const siteLoss = evaluateSiteLoss({ scenario: given, design });
  const {
    splitBrain,
    figures: _,
    ...reported
  } = withDerivedMetrics({ ...metrics, degraded: settleDegradedTime(metrics.degraded, [scenario.spec]) });
  const { outageDuration } = reported;
  const hours = resolveServiceHours(scenario.objectives);
  const inHours =
    hours && !repairsOnlyInWorkingHours(scenario)
      ? scaleDowntimeToServiceHours(hours, reported.perService.unavailability)
      : {};
  const storageGroups = evaluateStorageGroups(scenario, (one) =>
    evaluateDesign(one, buildClusterDesign(one.architecture, one.spec), {
      ...options,
      progress: undefined,
      mttfEvents: 1,
    }),
  );
  const extra = { ...metrics.figures, ...storageGroups?.figures, ...metrics.work, ...inHours };
  const isJudgedAlone = rtoAndRpoExcludeEnvironment(scenario);
  // Without a workload to simulate, the cluster alone needs nothing that episodes lack.
  const isSolved = metrics.solver === "episodes" && Object.keys(metrics.work ?? {}).length === 0;
  const alone: SolverRunOptions = isSolved ? { ...options, method: "episodes" } : options;
  const getAlone = lazily(() =>
    evaluateClusterAlone(scenario, measurement, isJudgedAlone ? alone : withDefaultEffort(alone)),
  );
  const { rto, rpo } = isJudgedAlone ? getAlone() : judgeRecovery(scenario, design, metrics);
  const objectives = [
    ...listObjectiveRows({ ...metrics, figures: extra, rto, rpo }, scenario),
    ...siteLoss.rows,
    ...listOverloadRows(scenario, design),
  ];
  const cost = computeAnnualCost(given, design, metrics, level, siteLoss.yearlyCost);
  const { presetShare, ...split } = splitClusterDowntime(scenario, metrics);
  // A sample that suffices for the environment's outages is too small for those of the cluster, which are far shorter.
  const isSwamped =
    metrics.solver !== "markov" && scenario.environment.scope !== "cluster" && scenario.environment.name !== "none";
  const whole: EvaluatedService = {
    ...split,
    ...(isSwamped && { ownUnavailability: getAlone().perService.unavailability }),
    objectives: scenario.objectives,
    rows: objectives,
    unavailability: metrics.perService.unavailability,
    unavailabilityInHours:
      hours && metrics.work?.availabilityInHours && complementEstimate(metrics.work.availabilityInHours),
    inputs: scenario.spec,
    rto,
    incidents: metrics.incidents,
    judgeClusterAlone: () => getAlone().objectives,
  };
  const forecast = forecastProductionDowntime(scenario, { whole }, metrics.unavailability, presetShare);
  const dataThreats = summarizeDataThreats(scenario);
  const result: RunResult = {
    formatVersion: "1.0",
    scenario: scenario.title,
    architecture: scenario.architecture,
    nodes: scenario.spec.nodes,
    understood: scenario.platform
      ? `${design.understood}, on ${formatPlatformName(scenario.platform.name)}`
      : design.understood,
    seed: scenario.seed,
    method: metrics.method,
    choice,
    ...(metrics.solver && { solver: metrics.solver }),
    ...(metrics.isClosedForm && { isClosedForm: true }),
    ...(metrics.approximation && { approximation: metrics.approximation }),
    replications: metrics.replications,
    simulatedYears: metrics.simulatedYears,
    cut: metrics.cut,
    effectiveSampleSize: metrics.effectiveSampleSize,
    ...reported,
    rto,
    rpo,
    ...(dataThreats && { dataThreats }),
    promise: { rto95: outageDuration?.p95.mean ?? null, rto99: outageDuration?.p99.mean ?? null },
    objectives,
    warnings: [
      ...(refusal ? [warnOfEpisodeFallback(refusal)] : []),
      ...listResultWarnings(scenario, design, metrics),
      ...warnOfSlowRerouting(scenario, design),
      ...warnOfUnstatedLag(scenario),
      ...warnOfSmallSample(rto, rpo),
      ...warnIfRtoRpoMetOnlyPerYear(scenario, rto, rpo),
    ],
    splitBrain,
    figures: extra,
    notes: [...metrics.notes, ...listModelingAssumptionNotes(scenario, design, metrics)],
    ...reportDefaults([...listDefaultsUsedByDesign(given, design), ...listDefaultPricesOfDesign(given, design)]),
    settingChanges: scenario.platform?.changes ?? [],
    notModelled: listUnmodeledEffects(scenario, design),
    yearlyDowntime:
      metrics.yearlyDowntime ?? (metrics.yearly ? estimateYearlyDowntimeDistribution(metrics.yearly, level) : null),
    insight: metrics.insight ?? null,
    layout: summarizeClusterLayout(scenario.spec),
    ...(siteLoss.disasterRecovery && { disasterRecovery: siteLoss.disasterRecovery }),
    siteFailover: simulateSiteFailover(scenario, level),
    checkpoints: buildCheckpointEfficiencyCurve(scenario.spec.checkpoints, design.model),
    ...(scenario.gpus !== undefined && {
      gpuJob: {
        ...assessGpuJob(scenario.gpus, scenario),
        ...priceUsefulTime(scenario.gpus, cost.infrastructure, metrics),
      },
    }),
    inputUncertainty: null,
    defaultsThatMatter: [],
    cost,
    assessment: assessSystem({ environment: scenario.environment, whole, cost }),
    ...(forecast && { forecast }),
    ...(storageGroups && { storageGroups: storageGroups.summary }),
  };
  return withUnusedInputs(doubtTargetsBeyondPlatform([given], result), listUnusedClusterInputs(given, design));
}

/** Judges the RTO and the RPO on these metrics. */
function judgeRecovery(
  scenario: Scenario,
  design: ClusterDesign,
  metrics: ModelMetrics,
): Pick<RunResult, "rto" | "rpo"> {
  const rto = computeRtoResult(
    scenario,
    {
      ...metrics,
      isApproximate: metrics.approximation !== undefined,
      collectEvidence: (time) => collectMeasuredRecoveryTimes(design.model, time),
      computeRerouting: (time) => computeClientReroutingCompliance(design.model, time, scenario.objectives),
    },
    listModeledDisruptionClasses(design.model),
  );
  return {
    rto: rto && judgeRtoAfterDiskLoss(rto, { scenario, design }, scenario.objectives.compliance),
    rpo: evaluateRpo(scenario, design, metrics),
  };
}

/** Limits the effort of a further evaluation to that of a default run, however many runs the main one has. */
const withDefaultEffort = (options: SolverRunOptions): SolverRunOptions => ({
  ...options,
  replications: "auto",
  maxEvents: Math.min(options.maxEvents, DEFAULT_RUN_OPTIONS.maxEvents),
  mttfEvents: 1,
});

/** For each measurement, that of the same cluster without its environment. A measurement may be judged more than once. */
const measurementsAlone = new WeakMap<Measurement, Measurement>();

function evaluateClusterAlone(scenario: Scenario, whole: Measurement, given: SolverRunOptions): RunResult {
  const cluster = withoutHostingEnvironment(scenario);
  const design = buildClusterDesign(cluster.architecture, cluster.spec);
  const options = { ...given, progress: undefined };
  const measurement = getOrCompute(measurementsAlone, whole, () =>
    measureDesign(resolveSolverMethod(cluster, design, options), cluster, design, options),
  );
  return buildRunResult(cluster, design, measurement, options);
}

function warnOfSlowRerouting({ objectives }: Scenario, { model }: ClusterDesign): RunResult["warnings"] {
  return explainSlowRerouting(model, objectives.rto, objectives).map((text) => ({
    code: "rerouting-exceeds-rto",
    text,
  }));
}
