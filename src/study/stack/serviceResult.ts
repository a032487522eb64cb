import {
  avoidableDowntimeRewardNames,
  serviceDownRewardName,
  serviceOutagesMetricName,
} from "../../cluster/stack/multiServiceModel.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { complementEstimate, scaleEstimate, UNKNOWN_ESTIMATE } from "../../kernel/statistics/estimateArithmetic.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { Estimate } from "../../results/runResult.js";
import type { ServiceOutageMetrics, StackServiceResult } from "../../results/serviceStackResult.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import { MAX_REEVALUATED_SERVICES } from "./bddAvailabilityEvaluator.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { hasClustersInSharedSites } from "./endToEndMetrics.js";
import { buildEstimatedDiagram } from "./estimateStack.js";
import type { IsolatedAndCombinedResults } from "./evaluateServicesInIsolation.js";
import { averageEstimates, groupInterchangeableServices } from "./interchangeableServices.js";
import { describeServiceStructure } from "./stackStructure.js";

/** One entry of `stack.services`: its members, which are its copies, and its result apart from targets and costs. */
export interface ServiceEntry {
  readonly name: string;
  readonly members: readonly [number, ...number[]];
  /** The first member of the first entry that must have the same outages as this one. */
  readonly alike: number;
  readonly result: StackServiceResult;
}

/** Builds the result of each entry of a stack: in isolation, with its dependencies, and its impact on users. */
export function listServiceEntries(
  query: ServiceStackWithDesigns,
  analysis: IsolatedAndCombinedResults,
  metrics: ModelMetrics,
): ServiceEntry[] {
  const { stack } = query;
  const reader = new ServiceMetricsReader(query, analysis, metrics);
  const twins = groupAlikeServices(query);
  const known = new Map<number, ReturnType<ServiceMetricsReader["readOutages"]>>();
  // Interchangeable services have the same figures. Computing them once also keeps rounding errors from differing.
  const standIns = new Map(groupInterchangeableServices(query).flatMap((group) => group.map((s) => [s, group[0]!])));
  const impacts = new Map<string, number>();
  return [...groupBy(stack.members.keys(), (member) => stack.members[member]!.name)].map(([name, members]) => {
    const [first] = members;
    const { own } = stack.members[first]!;
    const standIn = own?.kind === "pooled" ? first : standIns.get(first)!;
    const alike = twins[standIn]!;
    const result: ServiceEntry["result"] = {
      ...describeServiceStructure(query, members),
      solver: analysis.alone[first]?.result?.solver ?? null,
      ...getOrCompute(known, alike[0], () => reader.readOutages(alike)),
      wouldSave: YEAR * getOrCompute(impacts, `${standIn} ${members.length}`, () => reader.readImpact(members)),
    };
    return { name, members, alike: alike[0], result };
  });
}

/** Returns for each service all that are described alike and have the same dependencies, itself included. */
export function groupAlikeServices({ stack, clusters }: ServiceStackWithDesigns): (readonly [number, ...number[]])[] {
  const ids = new Map<unknown, number>();
  const getId = (key: unknown): number => getOrCompute(ids, key, () => ids.size);
  const texts = new Map<unknown, string>();
  const keys = stack.members.map(({ own }, s) => {
    const dependencies = getOrCompute(texts, stack.services[s], (list) => JSON.stringify(list));
    return `${getId(own?.kind === "cluster" ? clusters[s] : own)} ${own?.kind === "cluster" && own.sharesSites} ${getId(dependencies)}`;
  });
  const groups = groupBy(keys.keys(), (s) => keys[s]);
  return keys.map((key) => groups.get(key)!);
}

/** With fewer services on a pool for each copy, the copies may have hosts to themselves. */
const MIN_NEIGHBORS_PER_COPY = 5;

/** Reads each service's figures from the fault tree or, if clusters share sites, from the whole model that had them. */
class ServiceMetricsReader {
  private readonly isShared: boolean;
  /** True if the figures come from the whole model. */
  private readonly isMeasured: boolean;
  /**
   * The diagram that says what would happen if a service never failed; null if the whole model does. That cannot tell
   * that a switch or a recovery would not have taken place.
   */
  private readonly counterfactual: StackReliabilityDiagram | null;

  constructor(
    private readonly query: ServiceStackWithDesigns,
    private readonly analysis: IsolatedAndCombinedResults,
    private readonly metrics: ModelMetrics,
  ) {
    this.isShared = hasClustersInSharedSites(query);
    this.isMeasured = this.isShared && serviceDownRewardName(0) in metrics.figures;
    const isTimed = query.stack.services.some((list) => list.some((entry) => entry.failover || entry.recoveryTime));
    if (this.isMeasured) this.counterfactual = isTimed ? buildEstimatedDiagram(query) : null;
    else this.counterfactual = analysis.diagram;
  }

  /** Returns the outages of one of these alike services. Only those on shared hosts can differ, by their hosts. */
  readOutages(alike: readonly [number, ...number[]]) {
    const [first] = alike;
    const { own } = this.query.stack.members[first]!;
    const isOnHosts = own !== null && own.kind !== "external" && own.kind !== "cluster";
    const sample = isOnHosts ? alike : [first];
    const ownOutages = own && this.readOwn(sample);
    const hasDependencies = this.query.stack.services[first]!.length > 0;
    const outages = ownOutages && !hasDependencies ? ownOutages : this.readWithDependencies(sample);
    return { own: ownOutages, ...outages, ceiling: hasDependencies ? this.readCeiling(first, outages) : null };
  }

  /** Returns the share of time for which users would no longer be down if these services never failed. */
  readImpact(members: readonly [number, ...number[]]): number {
    const diagram = this.counterfactual;
    if (!diagram) {
      const saved = sumBy(members, (member) => this.getShare(avoidableDowntimeRewardNames(member)[0]));
      return members.length === 1 ? saved : Math.min(saved, this.metrics.unavailability.mean ?? 0);
    }
    const { down } = diagram.whole;
    if (members.length === 1) return diagram.improvementPotential(down, members[0]);
    if (this.areImpactsAdditive(members)) return sumBy(members, (member) => diagram.improvementPotential(down, member));
    const isCopy = (service: number): boolean => service >= members[0] && service <= members.at(-1)!;
    return Math.max(0, diagram.getMeans(down).share - diagram.shareIfPerfect(down, isCopy));
  }

  /**
   * Whether the copies of a service add their downtime one by one, which spares a large stack a new diagram for each service.
   * They do if nothing depends on anything, and their hosts would take other services down anyway.
   */
  private areImpactsAdditive(copies: readonly [number, ...number[]]): boolean {
    const { members, services } = this.query.stack;
    const { own } = members[copies[0]]!;
    if (own?.kind !== "pooled" || members.length <= MAX_REEVALUATED_SERVICES || services.some((list) => list[0]))
      return false;
    const neighbors = members.filter((member) => member.own?.kind === "pooled" && member.own.pool === own.pool);
    return MIN_NEIGHBORS_PER_COPY * copies.length <= neighbors.length;
  }

  private readOwn(sample: readonly number[]): ServiceOutageMetrics {
    const service = sample[0]!;
    const { own } = this.query.stack.members[service]!;
    const isComplete =
      own?.kind === "cluster" ? this.isMeasured || !this.isShared : own?.kind === "external" && !own.sites;
    const isolated = this.analysis.alone[service]?.metrics;
    return isComplete && isolated
      ? toOutageMetrics(isolated.unavailability, isolated.outagesPerYear)
      : this.readDiagram(sample, "own");
  }

  /** A joint simulation gives only the total time of a service's outages, not their frequency. */
  private readWithDependencies(sample: readonly number[]): ServiceOutageMetrics {
    if (!this.isMeasured) return this.readDiagram(sample, "down");
    const read = (getName: (service: number) => string): Estimate =>
      average(sample.map((service) => this.metrics.figures[getName(service)] ?? UNKNOWN_ESTIMATE));
    return toOutageMetrics(read(serviceDownRewardName), read(serviceOutagesMetricName));
  }

  private readDiagram(sample: readonly number[], part: "own" | "down"): ServiceOutageMetrics {
    const { diagram } = this.analysis;
    return toOutageMetrics(
      average(sample.map((service) => diagram.timeShare({ service, part }))),
      average(sample.map((service) => diagram.perYear({ service, part }))),
    );
  }

  private readCeiling(service: number, { unavailability }: ServiceOutageMetrics): number {
    if (!this.counterfactual) return 1 - this.getShare(avoidableDowntimeRewardNames(service)[1]);
    const { share } = this.counterfactual.getMeans({ service, part: "dependencies" });
    return 1 - Math.min(share, unavailability.mean ?? share);
  }

  private getShare(reward: string): number {
    return this.metrics.figures[reward]?.mean ?? 0;
  }
}

const average = (estimates: readonly Estimate[]): Estimate =>
  estimates.length === 1 ? estimates[0]! : averageEstimates(estimates);

const toOutageMetrics = (unavailability: Estimate, outagesPerYear: Estimate): ServiceOutageMetrics => ({
  availability: complementEstimate(unavailability),
  unavailability,
  downtimePerYear: scaleEstimate(unavailability, YEAR),
  outagesPerYear,
});
