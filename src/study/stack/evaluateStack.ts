import { sumBy } from "../../kernel/collections.js";
import { lazily } from "../../kernel/memoize.js";
import { square, sumDependentEstimates } from "../../kernel/statistics/estimateArithmetic.js";
import { omitClusterOnlyMetrics, withDerivedMetrics } from "../../metrics/metricRegistry.js";
import { estimateYearlyDowntimeDistribution } from "../../metrics/yearlyDowntimeDistribution.js";
import { includeSiteLossVerdicts } from "../../objectives/siteLoss/judgeSiteLoss.js";
import { warnOfSmallSample } from "../../objectives/smallSampleVerdicts.js";
import { withoutMetTargets } from "../../results/assessmentSchema.js";
import { reportDefaults } from "../../results/assumptionSchemas.js";
import type { Estimate } from "../../results/runResult.js";
import type { StackResult, StackServiceResult } from "../../results/serviceStackResult.js";
import { assessSystem } from "../assessment/assessSystem.js";
import { doubtDeniedTargets } from "../assessment/doubtTargets.js";
import { annualizeItems } from "../cost/annualCost.js";
import { forecastStackDowntime } from "../forecast/stackForecast.js";
import { warnOfEpisodeFallback, withoutEpisodeMethod } from "../method/episodeMethod.js";
import { isOutOfTime, type SolverRunOptions } from "../method/solverRunOptions.js";
import { settleDegradedTime } from "../platform/evictionStall.js";
import { withUnusedInputs } from "../unusedInputs/findUnusedInputs.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { analyzeStackByDecomposition, computeEndToEndMetrics, hasSitesInDiagram } from "./endToEndMetrics.js";
import { buildEstimatedDiagram } from "./estimateStack.js";
import { assertStackFitsDiagram } from "./faultTree/buildStackDiagram.js";
import { listStackFailures } from "./faultTree/stackFailures.js";
import {
  countPoolHosts,
  countStackNodes,
  formatStackSizeSummary,
  getStackSolver,
  listDefaultsUsedByStack,
  listStackModelingCaveats,
  listStackWarnings,
  listUnmodeledStackEffects,
} from "./notesAndWarnings.js";
import { buildPoolResults } from "./pools/poolResult.js";
import { listServiceEntries } from "./serviceResult.js";
import { assessServices, judgeSimulatedStack, type ListFailures, priceStackOutages } from "./serviceTargets.js";
import { findSinglePointsOfFailure } from "./singlePointsOfFailure.js";
import { listStackCosts } from "./stackCost.js";
import { collectStackDataLoss } from "./stackDataLoss.js";
import { listMissedWriteLimits, listStackObjectives } from "./stackDoubts.js";
import { tabulateStackFailures } from "./stackFailureTable.js";
import { listUnusedStackInputs } from "./stackInputs.js";
import { describeFailureDomains, listUserFacingServices } from "./stackStructure.js";
import { warnOfUnpricedSiteLoss } from "./unpricedSiteLoss.js";

/**
 * Evaluates a stack, returning everything that `run` and `solve` report. Each service is solved or simulated in
 * isolation, and the results are combined analytically. Individual outages, and all metrics if a simulation is
 * requested, come from simulating the whole stack.
 */
export function evaluateStack(query: ServiceStackWithDesigns, given: SolverRunOptions): StackResult {
  const { tabulatesFailures = false, ...options } = withoutEpisodeMethod(given);
  const { scenario, stack } = query;
  // Reject a stack whose diagram is too large before simulating any service.
  assertStackFitsDiagram(query);
  const analysis = analyzeStackByDecomposition(query, options);
  const { alone: isolated, diagram } = analysis;
  const metrics = computeEndToEndMetrics(query, analysis, options);
  const { yearly } = metrics;
  const hasSites = hasSitesInDiagram(query, options);
  const getTreeWithSites = lazily(() => (hasSites ? diagram : buildEstimatedDiagram(query)));
  const listFailures: ListFailures = (service, withEnvironment) => {
    const tree = getTreeWithSites();
    return listStackFailures(query, tree, (tree.services[service] ?? tree.whole).down, withEnvironment);
  };
  const { evaluated: judged, getFailures } = judgeSimulatedStack(query, analysis, metrics, options, listFailures);
  const whole = { ...judged, rows: [...judged.rows, ...listMissedWriteLimits(query)] };
  const { rto = null } = whole;
  const pools = buildPoolResults(stack);
  const single = findSinglePointsOfFailure(query, diagram, pools, options);
  const entries = listServiceEntries(query, analysis, metrics);
  const assessments = assessServices(query, analysis, entries, { ...options, tabulatesFailures }, listFailures);
  const costs = listStackCosts(query);
  const dataLoss = collectStackDataLoss(query, isolated);
  const prices = new Map(costs.map((cost) => [cost.name, cost]));
  const services = Object.fromEntries(
    entries.map(({ name, result }, e): [string, StackServiceResult] => {
      const { recovery, outageCost } = assessments[e]!;
      const { perYear = 0, items = [] } = prices.get(name) ?? {};
      const cost = { infrastructure: perYear, lines: annualizeItems(items), outage: outageCost };
      return [name, { ...result, ...recovery, ...dataLoss.ofService(name), cost }];
    }),
  );
  const degraded = settleDegradedTime(
    metrics.degraded,
    query.clusters.map((cluster) => cluster?.scenario.spec),
  );
  const reported = omitClusterOnlyMetrics(withDerivedMetrics({ ...metrics, degraded }));
  const { outage, credits } = priceStackOutages(query, analysis, metrics);
  const outageCosts = [outage, ...assessments.map(({ outageCost }) => outageCost)].filter((cost) => cost !== null);
  const isOwn = (service: number) => (stack.members[service]?.own?.kind ?? "external") !== "external";
  const system = { whole, services: assessments.flatMap(({ evaluated }) => evaluated ?? []) };
  const assumptions = listDefaultsUsedByStack(query);
  const forecast = forecastStackDowntime(scenario, system, assumptions);
  const cost = {
    infrastructure: sumBy(costs, ({ perYear }) => perYear),
    outage: outageCosts.length > 1 ? sumDependentEstimates(outageCosts) : (outageCosts[0] ?? null),
    ...dataLoss.cost,
    credits,
    currency: scenario.prices.currency,
  };
  const assessment = assessSystem({ ...system, environment: scenario.environment, cost });
  const result: StackResult = {
    formatVersion: "1.0",
    scenario: scenario.title,
    understood: formatStackSizeSummary(query),
    nodes: countStackNodes(query) + countPoolHosts(query),
    seed: scenario.seed,
    solver: getStackSolver(query, analysis, metrics),
    replications: metrics.replications,
    simulatedYears: metrics.simulatedYears,
    ...reported,
    meanOutage: estimateMeanOutage(reported.downtimePerYear, reported.outagesPerYear),
    yearlyDowntime: yearly && estimateYearlyDowntimeDistribution(yearly, options.level),
    rto: includeSiteLossVerdicts("rto", rto, whole.rows),
    ...(tabulatesFailures && !isOutOfTime(options) && { failureTable: tabulateStackFailures(query, getFailures()) }),
    objectives: [
      ...whole.rows,
      ...system.services.flatMap(({ service, rows }) => rows.map((row) => ({ ...row, service }))),
    ].map((row) => (stack.unmodeled && row.verdict === "met" ? { ...row, verdict: "inconclusive" } : row)),
    ceiling: stack.members.some(({ own }) => own?.kind === "external")
      ? 1 - diagram.shareIfPerfect(diagram.whole.down, isOwn)
      : null,
    singlePoints: single.points,
    ...(stack.unmodeled && { unmodeled: stack.unmodeled }),
    seen: listUserFacingServices(query),
    services,
    ...(stack.pools && { pools }),
    ...describeFailureDomains(query, reported.downtimePerYear.mean ?? 0, () =>
      hasSites || !isOutOfTime(options) ? getTreeWithSites() : null,
    ),
    cost,
    warnings: [
      ...(given.method === "episodes" ? [warnOfEpisodeFallback("stack")] : []),
      ...listStackWarnings(query, diagram, isolated, { services, downtimePerYear: reported.downtimePerYear }),
      ...metrics.warnings,
      ...single.warnings,
      ...warnOfSmallSample(rto),
      ...(cost.outage ? warnOfUnpricedSiteLoss(query) : []),
    ],
    notModelled: listUnmodeledStackEffects(query, isolated),
    ...sumApproximations(metrics.approximation ? [metrics] : isolated.map((alone) => alone?.result)),
    notes: [...listStackModelingCaveats(query, isolated, single.unchecked), ...metrics.notes],
    ...reportDefaults(assumptions),
    assessment: stack.unmodeled ? withoutMetTargets(assessment) : assessment,
    ...(forecast && { forecast }),
  };
  const clusters = query.clusters.flatMap((cluster) => cluster ?? []);
  return withUnusedInputs(
    doubtDeniedTargets(clusters, result, listStackObjectives(query)),
    listUnusedStackInputs(query),
  );
}

/**
 * Estimates the mean outage duration as downtime over frequency. It ignores their positive correlation, so the interval
 * is conservative.
 */
function estimateMeanOutage(down: Estimate, outages: Estimate): Estimate | null {
  if (down.mean === null || outages.mean === null || outages.mean === 0) return null;
  const mean = down.mean / outages.mean;
  const relativeError = (a: number, b: number) => Math.sqrt(square(a / down.mean! - 1) + square(b / outages.mean! - 1));
  const low = Math.max(0, mean * (1 - relativeError(down.low, outages.high)));
  return {
    mean,
    low,
    high: mean * (1 + relativeError(down.high, outages.low)),
    level: Math.min(down.level, outages.level),
  };
}

/** Adds up what the Markov chains behind a stack's figures have approximated. */
function sumApproximations(
  parts: readonly (Pick<StackResult, "approximation"> | null | undefined)[],
): Pick<StackResult, "approximation"> {
  const found = parts.flatMap((part) => part?.approximation ?? []);
  if (found.length === 0) return {};
  const distributions = sumBy(found, (one) => one.distributions);
  return { approximation: { distributions, areExponential: found.every((one) => one.areExponential) } };
}
