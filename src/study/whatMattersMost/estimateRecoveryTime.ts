import { buildClusterDesign } from "../../architectures/registry.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import {
  DISRUPTION_CLASSES,
  type DisruptionClass,
  disruptionClassIndex,
} from "../../cluster/disruption/disruptionClass.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { bisect, geometricMean } from "../../kernel/math/bisection.js";
import { memoize } from "../../kernel/memoize.js";
import { EpisodeRecoveries } from "../../metrics/episodeEstimates.js";
import { computeClientReroutingCompliance } from "../../objectives/reroutingRtoCompliance.js";
import { sketchRecoveries } from "../../solvers/episodes/solveEpisodes.js";
import { measureFailoverTime, measureSiteFailoverTime } from "../compare/designRecovery.js";
import type { ScenarioWithDesign } from "../evaluateDesign.js";
import { rtoAndRpoExcludeEnvironment, withoutHostingEnvironment } from "../forecast/removeEnvironmentOutages.js";
import { hasLargeStateVector } from "../method/stateSpaceSize.js";

/**
 * Creates a function that estimates the shortest RTO that a variant of a scenario meets, or returns null. It follows
 * failure episodes if they suit the baseline, and otherwise drills the loss of a server or of a site.
 * @param of default: every class of failures.
 */
export function createRecoveryTimeEstimator(
  baseline: ScenarioWithDesign,
  of: DisruptionClass | undefined,
): (query: ScenarioWithDesign) => number | null {
  if (hasLargeStateVector(baseline.design.model)) return () => null;
  const solve = memoize((query: ScenarioWithDesign) => solveRecoveryTime(query, of), new WeakMap());
  return (query) => (solve(baseline) === null ? drillRecoveryTime(query, of) : solve(query));
}

const SHORTEST_TIME = 0.001;
/** Enough for a precision of 0.04% between a millisecond and a year. */
const BISECTION_STEPS = 16;

function solveRecoveryTime({ scenario, design }: ScenarioWithDesign, of: DisruptionClass | undefined): number | null {
  const { architecture, objectives } = scenario;
  const { compliance, rtoFrom } = objectives;
  const { model } = rtoAndRpoExcludeEnvironment(scenario)
    ? buildClusterDesign(architecture, withoutHostingEnvironment(scenario).spec)
    : design;
  const solution = sketchRecoveries(model);
  if (!solution) return null;
  const recoveries = new EpisodeRecoveries(solution, model.services.count, rtoFrom);
  const classes = (of ? [of] : DISRUPTION_CLASSES).map(disruptionClassIndex);
  const isMet = (seconds: number): boolean =>
    typeof compliance === "number"
      ? classes.every((one) => (recoveries.estimateCompliance([one], () => seconds)?.mean ?? 1) >= compliance) &&
        computeClientReroutingCompliance(model, { ...(of && { of }), seconds }, objectives).every(
          ({ onTime }) => onTime >= compliance,
        )
      : recoveries.estimateViolations(classes, () => seconds).yearWithout.mean! >= compliance.years;
  if (isMet(SHORTEST_TIME)) return 0;
  if (!isMet(YEAR)) return null;
  return bisect([SHORTEST_TIME, YEAR], isMet, { midpoint: geometricMean, maxSteps: BISECTION_STEPS }).high;
}

/** Variants share their random numbers, so few trials rank them. */
const TRIALS = 400;

function drillRecoveryTime(query: ScenarioWithDesign, of: DisruptionClass | undefined): number | null {
  const { compliance, rtoFrom } = query.scenario.objectives;
  if (!isClusterModel(query.design.model) || typeof compliance !== "number" || rtoFrom !== "disruption") return null;
  const times = [
    (!of || of === "node") && measureFailoverTime(query, TRIALS),
    (!of || of === "zone" || of === "region") && measureSiteFailoverTime(query, TRIALS),
  ].filter((time) => typeof time === "number");
  return times.length > 0 ? Math.max(...times) : null;
}
