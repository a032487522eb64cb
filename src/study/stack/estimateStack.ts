import { YEAR } from "../../input/units/timeConstants.js";
import { minBy } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import type { Objectives } from "../../objectives/objectivesSchema.js";
import { listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { getRequiredComplianceShare } from "../../objectives/verdict.js";
import type { ScenarioWithDesign } from "../evaluateDesign.js";
import { evaluateRpo } from "../evaluateRpo.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import { type ServiceStackWithDesigns, withFailuresDisabledInDomains } from "./clusterDesignsAndDomains.js";
import { estimateClusterFailures, estimateClusterMetrics } from "./clusterEstimate.js";
import { buildStackDiagram } from "./faultTree/buildStackDiagram.js";
import { OutageMixture } from "./faultTree/outageMixture.js";
import type { StackCondition } from "./faultTree/singleFailureOutages.js";
import type { OutageEstimate, StackEstimate, TargetCheck } from "./stackEstimate.js";

/** Returns a cluster without the failures of its domains, or the cluster itself if none can fail. */
const withoutDomainFailures: (cluster: ScenarioWithDesign) => ScenarioWithDesign = memoize((cluster) => {
  const failing = (cluster.scenario.spec.sites ?? []).flatMap(({ fails }, domain) => (fails ? [domain] : []));
  return failing.length === 0 ? cluster : withFailuresDisabledInDomains(cluster, failing);
}, new WeakMap());

/** The share of a stack's downtime by which the estimate for one cluster may be wrong, however small that cluster's is. */
const TOLERATED_SHARE = 0.01;

/** Returns the error in a cluster's unavailability that would not matter to users, nor to any service's own target. */
function chooseTolerance(query: ServiceStackWithDesigns, lossTrials?: number): number {
  const rough = buildEstimatedDiagram(query, Number.POSITIVE_INFINITY, lossTrials);
  const { scenario, stack } = query;
  const targets = [scenario, scenario.needs, ...stack.members].map((of) => 1 - (of?.objectives?.availability ?? 0));
  const priced = stack.members.flatMap(({ downtimeCost }, s) => (downtimeCost ? [rough.services[s]!] : []));
  const shares = [rough.whole, ...priced].map(({ down }) => rough.getMeans(down).share);
  return TOLERATED_SHARE * Math.min(...shares, ...targets);
}

/**
 * Builds the fault tree of a stack from quick estimates of its clusters, with each site as a shared cause.
 * @param lossTrials how many losses of sites to simulate for each distinct cluster, if not the default.
 */
export function buildEstimatedDiagram(
  query: ServiceStackWithDesigns,
  givenTolerance?: number,
  lossTrials?: number,
): StackReliabilityDiagram {
  const tolerance = givenTolerance ?? chooseTolerance(query, lossTrials);
  const baselines = query.stack.members.map(({ own }, member) => {
    const cluster = query.clusters[member] ?? null;
    return cluster && own?.kind === "cluster" && own.sharesSites ? withoutDomainFailures(cluster) : cluster;
  });
  const metrics = baselines.map((cluster) => cluster && estimateClusterFailures(cluster, tolerance));
  return buildStackDiagram(query, metrics, baselines, lossTrials);
}

/**
 * Creates a function that estimates the long-run behavior of a stack from its fault tree. Whatever needs a solver or a
 * simulation is computed once per cluster, so variations of a stack from the same resolver cost very little. The first
 * stack sets the accuracy for all, so that a cluster has the same figures in each.
 */
export function createStackEstimator(): (query: ServiceStackWithDesigns) => StackEstimate {
  let tolerance: number | undefined;
  return (query) => {
    tolerance ??= chooseTolerance(query);
    const diagram = buildEstimatedDiagram(query, tolerance);
    const whole = estimateOutages(query, diagram, diagram.whole.down);
    return {
      diagram,
      whole,
      getService: memoize((member) => estimateOutages(query, diagram, diagram.services[member]!.down)),
      getImpact: (members) =>
        Math.max(0, whole.unavailability - diagram.shareIfPerfect(diagram.whole.down, (s) => members.includes(s))),
    };
  };
}

function estimateOutages(
  { scenario, stack, clusters }: ServiceStackWithDesigns,
  diagram: StackReliabilityDiagram,
  of: StackCondition,
): OutageEstimate {
  const { share: unavailability, perYear } = diagram.getMeans(of);
  const getMixture = memoize((excluded: number | undefined) => new OutageMixture(diagram, of, excluded));
  function checkRto({ rto, compliance, covers = scenario.objectives.covers }: Objectives): TargetCheck[] {
    if (rto === undefined) return [];
    const environment = stack.members.findIndex(({ own }) => own?.kind === "external" && own.isEnvironment);
    const mixture = getMixture(covers === "cluster" && environment >= 0 ? environment : undefined);
    const { seconds, share } = mixture.checkRto(rto, compliance);
    return [{ objective: "rto", target: seconds, result: share, required: getRequiredComplianceShare(compliance) }];
  }
  return {
    unavailability,
    countOutagesPerYear: () => perYear,
    priceDowntime: (cost) =>
      unavailability * YEAR * cost.perSecond + (cost.later?.length ? getMixture(undefined).priceEscalation(cost) : 0),
    checkTargets(objectives) {
      const { availability: target } = objectives;
      const cluster = clusters[of.service];
      return [
        ...(target === undefined
          ? []
          : [{ objective: "availability", target, result: 1 - unavailability, required: target } as const]),
        ...checkRto(objectives),
        ...(cluster && objectives.rpo !== undefined ? getRpoChecker(cluster)(objectives) : []),
      ];
    },
  };
}

const getRpoChecker = memoize((cluster: ScenarioWithDesign) => {
  const known = new Map<string, TargetCheck[]>();
  return (objectives: Objectives): TargetCheck[] =>
    getOrCompute(known, JSON.stringify([objectives.rpo, objectives.compliance]), () => checkRpo(cluster, objectives));
}, new WeakMap());

/** Checks an RPO against the data losses of a cluster, including those from the failures of its sites. */
function checkRpo(cluster: ScenarioWithDesign, objectives: Objectives): TargetCheck[] {
  const { rpo, compliance } = objectives;
  const result = evaluateRpo(
    { ...cluster.scenario, objectives },
    cluster.design,
    estimateClusterMetrics(cluster, Number.POSITIVE_INFINITY),
    true,
  );
  if (!result) return [];
  const checks = listRtoRpoTargets(rpo).map(({ of, seconds }): TargetCheck => {
    const { kept, yearWithout } = (of && result.byClass?.[of]) ?? result;
    const { mean, low, high } = typeof compliance === "number" ? kept : yearWithout;
    // Without a mean, either no incident was late or none was in time.
    const share = mean ?? (high === 1 ? 1 : low);
    return { objective: "rpo", target: seconds, result: share, required: getRequiredComplianceShare(compliance) };
  });
  return [minBy(checks, (check) => check.result)];
}
