import type { ServiceDownOrDegradedFlags } from "../../cluster/stack/serviceDependencies.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, sum, sumBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { LossEvent } from "../../kernel/statistics/compoundPoisson.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { withoutMetTargets } from "../../results/assessmentSchema.js";
import { coversEnvironment } from "../../scenario/environment/scope.js";
import type { EscalatingDowntimeCost } from "../../scenario/prices/escalatingDowntimeCost.js";
import { priceOutage, toOutagePrice } from "../../scenario/prices/outagePrice.js";
import { assessSystem } from "../assessment/assessSystem.js";
import { scaleLosses, sumLosses } from "../cost/lossCurve.js";
import { estimateFailedRequestShare } from "../cost/outageCost.js";
import { classifyOutages } from "../cost/outageLengths.js";
import { isEnvironmentService } from "../forecast/stackForecast.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { estimateClusterFailures, estimateClusterMetrics, findBaseline } from "./clusterEstimate.js";
import { buildStackDiagram } from "./faultTree/buildStackDiagram.js";
import { OutageMixture } from "./faultTree/outageMixture.js";
import type { StackCondition } from "./faultTree/singleFailureOutages.js";
import { judgeFaultTree, listConditionFailures } from "./judgeFaultTree.js";
import { sumInfrastructure } from "./stackCost.js";
import { estimateServiceDataLoss } from "./stackDataPrices.js";
import type { OutageEstimate, StackEstimate } from "./stackEstimate.js";

/** The share of a stack's downtime by which the estimate for one cluster may be wrong, however small that cluster's is. */
const TOLERATED_SHARE = 0.01;

/** Returns the error in a cluster's unavailability that would not matter to users, nor to any service's own target. */
function chooseTolerance(query: ServiceStackWithDesigns, lossTrials?: number): number {
  const rough = buildEstimatedDiagram(query, Number.POSITIVE_INFINITY, lossTrials);
  const { scenario, stack } = query;
  const targets = [scenario, scenario.needs, ...stack.members].map((of) => 1 - (of?.objectives?.availability ?? 0));
  const priced = stack.members.flatMap(({ downtimeCost }, s) => (downtimeCost ? [rough.services[s]!] : []));
  // Outages of the environment are exact and alike for many designs, so they must not hide the clusters' differences.
  const isLeftOut = (s: number): boolean => s >= 0 && isEnvironmentService(stack.members[s]!);
  const shares = [rough.whole, ...priced].map(({ down }) =>
    scenario.environment.scope === "cluster" ? rough.getMeans(down).share : rough.shareIfPerfect(down, isLeftOut),
  );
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
  const baselines = query.stack.members.map((_, member) => findBaseline(query, member));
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
    return readStackEstimate(query, buildEstimatedDiagram(query, tolerance));
  };
}

/** Reads a stack's figures, verdicts and costs from its fault tree. */
export function readStackEstimate(query: ServiceStackWithDesigns, diagram: StackReliabilityDiagram): StackEstimate {
  const { scenario, stack, clusters } = query;
  const whole = estimateOutages(query, diagram, diagram.whole);
  const getService = memoize((member: number) => estimateOutages(query, diagram, diagram.services[member]!));
  const entries = [...groupBy(stack.members.keys(), (member) => stack.members[member]!.name)];
  const judgeServices = () =>
    entries.flatMap(([service, [first]]) => {
      const { objectives } = stack.members[first]!;
      return objectives ? { service, judged: getService(first).judge(objectives) } : [];
    });
  const priceOutages = (copies: readonly number[]): number | null => {
    const { downtimeCost } = stack.members[copies[0]!]!;
    return downtimeCost ? copies.length * getService(copies[0]!).priceDowntime(downtimeCost) : null;
  };
  const priceLostData = (copies: readonly number[]): number =>
    copies.length * estimateServiceDataLoss(query, copies[0]!);
  const priceLosses: StackEstimate["priceLosses"] = () => {
    const ofStack = scenario.downtimeCost ? whole.priceDowntime(scenario.downtimeCost) : null;
    const priced = [ofStack, ...entries.map(([, copies]) => priceOutages(copies))].filter((cost) => cost !== null);
    return {
      outage: priced.length > 0 ? exactEstimate(sum(priced)) : null,
      dataLoss: sumBy(entries, ([, copies]) => priceLostData(copies)),
    };
  };
  return {
    diagram,
    whole,
    getService,
    getImpact: (members) =>
      Math.max(0, whole.unavailability - diagram.shareIfPerfect(diagram.whole.down, (s) => members.includes(s))),
    listTargets: () =>
      [{ service: null, judged: whole.judge(scenario.objectives) }, ...judgeServices()].flatMap(({ service, judged }) =>
        judged.targets.map((target) => ({ ...target, service })),
      ),
    priceLosses,
    listLosses() {
      const listEvents = (
        outages: OutageEstimate,
        cost: EscalatingDowntimeCost | undefined,
        copies = 1,
      ): LossEvent[] => {
        if (!cost) return [];
        const price = toOutagePrice(cost);
        const events = outages
          .listOutages()
          .map(({ perYear, seconds }) => ({ perYear: copies * perYear, amount: priceOutage(price, seconds) }));
        return scaleLosses(events, copies * outages.priceDowntime(cost));
      };
      const events = [
        ...listEvents(whole, scenario.downtimeCost),
        ...entries.flatMap(([, copies]) =>
          listEvents(getService(copies[0]), stack.members[copies[0]]!.downtimeCost, copies.length),
        ),
      ];
      const { outage, dataLoss } = priceLosses();
      return {
        events,
        steady: Math.max(0, (outage?.mean ?? 0) + dataLoss - sumLosses(events)),
        countsRansomware: clusters.some((cluster) => cluster?.scenario.spec.ransomware),
      };
    },
    priceServiceLosses: (copies) => (priceOutages(copies) ?? 0) + priceLostData(copies),
    assess(infrastructure = sumInfrastructure(query)) {
      const assessment = assessSystem({
        environment: scenario.environment,
        whole: whole.judge(scenario.objectives),
        services: judgeServices().map(({ service, judged }) => ({ ...judged, service })),
        cost: { infrastructure, ...priceLosses(), currency: scenario.prices.currency },
      });
      return stack.unmodeled ? withoutMetTargets(assessment) : assessment;
    },
  };
}

function estimateOutages(
  query: ServiceStackWithDesigns,
  diagram: StackReliabilityDiagram,
  of: ServiceDownOrDegradedFlags<StackCondition>,
): OutageEstimate {
  const { share: unavailability, perYear } = diagram.getMeans(of.down);
  const isEnvironment = (service: number): boolean =>
    service >= 0 && isEnvironmentService(query.stack.members[service]!);
  const getMixture = memoize(
    (withEnvironment: boolean) => new OutageMixture(diagram, of.down, withEnvironment ? undefined : isEnvironment),
  );
  return {
    unavailability,
    countOutagesPerYear: () => perYear,
    priceDowntime: (cost) =>
      (unavailability + estimateFailedStackRequests(query, diagram, of.down)) * YEAR * cost.perSecond +
      (cost.later?.length ? getMixture(true).priceEscalation(cost) : 0),
    listOutages: () =>
      classifyOutages((seconds) => getMixture(true).countOutagesBeyond(seconds), unavailability * YEAR),
    listFailures: () =>
      listConditionFailures(
        { query, diagram, of, getMixture },
        coversEnvironment(query.scenario.objectives, query.scenario.environment.scope),
      ),
    judge: (objectives) => judgeFaultTree({ query, diagram, of, getMixture }, objectives),
  };
}

/** Estimates the share of requests that fail in a needed cluster although it is up, such as those sent to a dead node. */
export const estimateFailedStackRequests = (
  { clusters }: ServiceStackWithDesigns,
  diagram: StackReliabilityDiagram,
  of: StackCondition,
): number =>
  sumBy(clusters, (cluster, member) => {
    if (!cluster || cluster.design.model.services.marked) return 0;
    const failed = estimateFailedRequestShare(
      cluster.scenario,
      estimateClusterMetrics(cluster, Number.POSITIVE_INFINITY),
    );
    return failed && failed * diagram.getImportance(of, member);
  });
