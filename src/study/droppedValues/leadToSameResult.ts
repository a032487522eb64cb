// Whether two scenarios would have the same result, found without evaluating both.

import { buildClusterDesign } from "../../architectures/registry.js";
import { hasQueuePerNode } from "../../cluster/workload/requestQueueingSection.js";
import { range } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { Model } from "../../kernel/stochasticModel.js";
import type { Objectives } from "../../objectives/objectivesSchema.js";
import type { StackServiceSpec } from "../../scenario/resolvedScenarioTypes.js";
import { hashRandomWalk } from "../../solvers/randomWalk.js";
import { buildRunResult } from "../buildRunResult.js";
import { type ComparedScenario, isCluster } from "../compare/comparedScenario.js";
import { annualizeItems, listInfrastructureItems } from "../cost/annualCost.js";
import { findServerDataLoss } from "../dataLoss/serverDataLoss.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { replaceSpecAndReapplyPlatform } from "../environment/removeEnvironmentOutages.js";
import { type Measurement, measureDesign } from "../measureDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../method/solverRunOptions.js";
import { assessSiteLoss } from "../siteLoss/assessSiteLoss.js";
import { findWidestLostPlace } from "../siteLoss/planRecovery.js";
import { findClusterInEnvironment, type ServiceStackWithDesigns } from "../stack/clusterDesignsAndDomains.js";
import { getPoolFailures, listWorkloadFailures } from "../stack/pools/poolAnalysis.js";
import { listStackCosts } from "../stack/stackCost.js";
import { findPlaceToSurvive } from "../stack/stackSiteLoss.js";
import { buildWorkloadTrackers } from "../workload/workloadTrackers.js";
import { haveSameFigures } from "./haveSameFigures.js";
import { saysNoEffect } from "./probeSuspects.js";

const WALKS = 48;

/** A sample that is large enough to have outages to judge and to price. */
const SHORT_RUN: SolverRunOptions = { ...DEFAULT_RUN_OPTIONS, method: "crude", maxEvents: 10_000, mttfEvents: 1 };

/**
 * Creates a comparison by one aspect. A scenario that is compared with many others is described once.
 * @param ignored the keys to leave out of a description.
 */
function compareBy<Subject extends object>(
  describe: (subject: Subject) => unknown,
  ignored?: readonly string[],
): (a: Subject, b: Subject) => boolean {
  const describeOnce = memoize(describe, new WeakMap());
  return (a, b) => haveSameFigures(describeOnce(a), describeOnce(b), ignored);
}

const getWalks = memoize((model: Model) => memoize((walk: number) => hashRandomWalk(model, walk)), new WeakMap());

const behaveAlike = (a: Model | undefined, b: Model | undefined, walks = WALKS): boolean =>
  a && b ? range(walks).every((walk) => getWalks(a)(walk) === getWalks(b)(walk)) : a === b;

/** Returns the model of the other scopes, which has the environment's sites and partitions or lacks them. */
const getOtherModel = memoize(({ scenario }: ScenarioWithDesign): Model | undefined => {
  const { otherSpec } = scenario.environment;
  return (
    otherSpec &&
    buildClusterDesign(scenario.architecture, replaceSpecAndReapplyPlatform(scenario, otherSpec).spec).model
  );
}, new WeakMap());

/** Leaves out how an RTO or RPO is judged, if there is none. */
function describeTargets(objectives: Objectives): object {
  if (objectives.rto !== undefined) return objectives;
  const { rtoFrom, compliance, ...targets } = objectives;
  return objectives.rpo === undefined ? targets : { ...targets, compliance };
}

const haveSameTermsAndCosts = compareBy(({ scenario, design }: ScenarioWithDesign) => {
  const { objectives, slo, downtimeCost, slaCredit, environment, spec } = scenario;
  const { checkpoints, stream, batch, requests, pattern, load } = spec;
  // Trackers read the workload while the model runs. The policies of requests are for overloads and drills.
  const queue = requests && [requests.takes, requests.p99, requests.concurrency, hasQueuePerNode(requests)];
  const workload = buildWorkloadTrackers(scenario, design).length > 0 && [
    checkpoints,
    stream,
    batch,
    queue,
    pattern,
    load,
  ];
  const policies = [load && spec.requestsWithTimeout, scenario.experiment && [requests, load]];
  return [
    describeTargets(objectives),
    slo,
    downtimeCost,
    slaCredit,
    environment,
    workload,
    policies,
    annualizeItems(listInfrastructureItems(scenario, design)),
  ];
});

/** For each cluster, a comparison by the results that follow from one short simulation of it. */
const getResultComparison = memoize((base: ScenarioWithDesign) => {
  const choice = { method: "crude", sampling: "crude", why: "" } as const;
  const measurement: Measurement = measureDesign(choice, { ...base.scenario, seed: "1" }, base.design, SHORT_RUN);
  return compareBy(({ scenario, design }: ScenarioWithDesign) => {
    // The models of the other scopes have been compared, so they need no simulation.
    const environment = {
      ...scenario.environment,
      ...(scenario.environment.scope === "cluster" && { otherSpec: undefined }),
    };
    const result = buildRunResult({ ...scenario, environment }, design, measurement, SHORT_RUN);
    // The restore rate is reported even if nothing is restored.
    const recovery = result.disasterRecovery;
    const disasterRecovery = { ...recovery, data: recovery?.data?.size };
    return [
      { ...result, disasterRecovery },
      // A target is in use even if it is met by far.
      result.objectives.map(({ asked }) => asked),
      result.warnings.filter((warning) => !saysNoEffect(warning)).map(({ code }) => code),
      findServerDataLoss({ scenario, design }),
    ];
  });
}, new WeakMap());

/** Compares the quickest aspects first. If the models are alike, one sample serves both. */
function areClustersAlike(base: ScenarioWithDesign, other: ScenarioWithDesign, ignoresEnvironment: boolean): boolean {
  const isBare = base.scenario.environment.scope === "cluster";
  const [before, after] = [base, other].map(
    (one) => (ignoresEnvironment && !isBare && getOtherModel(one)) || one.design.model,
  );
  return (
    behaveAlike(before, after, 1) &&
    haveSameTermsAndCosts(base, other) &&
    behaveAlike(before, after, WALKS / 8) &&
    getResultComparison(base)(base, other) &&
    behaveAlike(before, after) &&
    (ignoresEnvironment || behaveAlike(getOtherModel(base), getOtherModel(other)))
  );
}

/**
 * The keys of a stack that are not compared as they stand. `minHosts` acts through the number of hosts, and
 * `describeStatedLosses` selects from `losses`.
 */
const INDIRECT_KEYS: readonly string[] = ["minHosts", "losses"];

/** Returns the data that a service's pool is stated to lose. Only an RPO or a site to survive asks about a lost zone. */
function describeStatedLosses(query: ServiceStackWithDesigns, { store, objectives }: StackServiceSpec): unknown {
  const asksAboutZone = objectives?.rpo !== undefined || findPlaceToSurvive(query) !== undefined;
  return asksAboutZone ? store?.losses : { ...store?.losses, zone: undefined };
}

/** Compares all of two stacks but their clusters. */
const haveSameFrame = compareBy((query: ServiceStackWithDesigns) => {
  const { objectives, slo, downtimeCost, slaCredit, dataLossCost, dataValue, environment } = query.scenario;
  const pools = query.stack.pools?.map((pool) => [getPoolFailures(pool.scenario), listWorkloadFailures(pool)]);
  const costs = listStackCosts(query).map(({ perYear }) => perYear);
  const hasOwnTargets = query.stack.members.some(({ objectives: own }) => (own?.rto ?? own?.rpo) !== undefined);
  const targets = hasOwnTargets ? objectives : describeTargets(objectives);
  const losses = query.stack.members.map((member) => describeStatedLosses(query, member));
  const terms = [targets, slo, downtimeCost, slaCredit, dataLossCost, dataValue, environment];
  return [terms, query.stack, losses, pools, costs];
}, INDIRECT_KEYS);

function areStacksAlike(base: ServiceStackWithDesigns, other: ServiceStackWithDesigns): boolean {
  if (!haveSameFrame(base, other)) return false;
  return base.clusters.every((cluster, member) => {
    const [own, changed] = [base, other].map(({ stack }) => stack.members[member]!.own);
    if (own?.kind !== "cluster" || changed?.kind !== "cluster" || own.definition === changed.definition) return true;
    if (base.clusters.indexOf(cluster) < member && other.clusters.indexOf(other.clusters[member]!) < member)
      return true;
    const [before, after] = [base, other].map((query) => findClusterInEnvironment(query, member)?.design.model);
    return areClustersAlike(cluster!, other.clusters[member]!, false) && behaveAlike(before, after);
  });
}

/**
 * Checks whether two clusters or two stacks have the same models, costs and targets, and are judged alike.
 * @param ignoresEnvironment leaves out the sites and partitions that a cluster's environment adds.
 */
export function leadToSameResult(
  base: ComparedScenario,
  other: ComparedScenario,
  ignoresEnvironment: boolean,
): boolean {
  if (isCluster(base)) return isCluster(other) && areClustersAlike(base, other, ignoresEnvironment);
  return !isCluster(other) && areStacksAlike(base, other);
}

/** A check of whether two scenarios have the same result. */
export type ResultComparison = typeof leadToSameResult;

const recoverAlike = compareBy((cluster: ScenarioWithDesign) => {
  const { recoveryTime, dataLoss } = assessSiteLoss(cluster, findWidestLostPlace(cluster.scenario));
  return [recoveryTime, dataLoss];
});

/** Also compares the recovery from a lost site, which a comparison shows whether or not anything is asked about it. */
export const leadToSameComparison: ResultComparison = (base, other, ignoresEnvironment) =>
  leadToSameResult(base, other, ignoresEnvironment) &&
  (ignoresEnvironment || !isCluster(base) || !isCluster(other) || recoverAlike(base, other));
