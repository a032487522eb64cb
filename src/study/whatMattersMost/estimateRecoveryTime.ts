import { buildClusterDesign } from "../../architectures/registry.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import { memoize } from "../../kernel/memoize.js";
import { listClusterFailures, type RecoveryEstimator } from "../../objectives/failures/clusterFailures.js";
import { findShortestTarget } from "../../objectives/failures/judgeFailures.js";
import type { RtoRpoTarget } from "../../objectives/rtoRpoTargets.js";
import { sketchRecoveries } from "../../solvers/episodes/solveEpisodes.js";
import { readCompliance, readRecoveries } from "../clusterEvaluation/clusterEvaluation.js";
import { measureFailoverTime, measureSiteFailoverTime } from "../compare/designRecovery.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { rtoAndRpoExcludeEnvironment, withoutHostingEnvironment } from "../environment/removeEnvironmentOutages.js";
import { recallOrSolveEpisodes } from "../method/recentEpisodes.js";
import { hasLargeStateVector } from "../method/stateSpaceSize.js";

type Coverage = Omit<RtoRpoTarget, "seconds">;

/**
 * Creates a function that estimates the shortest RTO that a variant of a scenario meets, or returns null. It follows
 * failure episodes if they suit the baseline, and otherwise drills the loss of a server or of a site.
 * @param coverage the failures that count.
 */
export function createRecoveryTimeEstimator(
  baseline: ScenarioWithDesign,
  coverage: Coverage,
): (query: ScenarioWithDesign) => number | null {
  if (hasLargeStateVector(baseline.design.model)) return () => null;
  const sketch = memoize(
    (query: ScenarioWithDesign) => solveRecoveryTime(query, coverage, sketchRecoveries),
    new WeakMap(),
  );
  // The baseline's time is shown beside its verdict, so it is solved as fully as in a plan.
  const solveFully = memoize(
    (query: ScenarioWithDesign) => solveRecoveryTime(query, coverage, recallOrSolveEpisodes) ?? sketch(query),
  );
  return (query) => {
    if (sketch(baseline) === null) return drillRecoveryTime(query, coverage);
    return sketch(query) === sketch(baseline) ? solveFully(baseline) : sketch(query);
  };
}

function solveRecoveryTime(
  { scenario, design }: ScenarioWithDesign,
  coverage: Coverage,
  solve: typeof sketchRecoveries | typeof recallOrSolveEpisodes,
): number | null {
  const { architecture, objectives } = scenario;
  const covered = rtoAndRpoExcludeEnvironment(scenario)
    ? buildClusterDesign(architecture, withoutHostingEnvironment(scenario).spec)
    : design;
  const cluster = { scenario, design: covered };
  const solution = solve(covered.model);
  if (!solution || "refusal" in solution) return null;
  const recoveries = readRecoveries(cluster, solution)!;
  const estimate: RecoveryEstimator = (time, compliance) => readCompliance(recoveries, time, compliance);
  const failures = listClusterFailures(cluster, { ...objectives, estimate });
  return findShortestTarget(failures, "rto", coverage, {
    compliance: objectives.compliance,
    isSure: solve !== sketchRecoveries,
  });
}

/** Variants share their random numbers, so few trials rank them. */
const TRIALS = 400;

function drillRecoveryTime(query: ScenarioWithDesign, { of }: Coverage): number | null {
  const { compliance, rtoFrom } = query.scenario.objectives;
  if (!isClusterModel(query.design.model) || typeof compliance !== "number" || rtoFrom !== "disruption") return null;
  const times = [
    (!of || of === "node") && measureFailoverTime(query, TRIALS),
    (!of || of === "zone" || of === "region") && measureSiteFailoverTime(query, TRIALS),
  ].filter((time) => typeof time === "number");
  return times.length > 0 ? Math.max(...times) : null;
}
