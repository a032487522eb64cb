import { type ServiceDependencyGraph, sortServicesTopologically } from "../../../cluster/stack/serviceDependencies.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { sumBy } from "../../../kernel/collections.js";
import type { OutageSource } from "./outageSources.js";
import { meanExcess, type OutageSpans, shorterOf, WHOLE_CAUSE } from "./outageSpans.js";
import type { OutageCase } from "./randomOutages.js";
import { type FailureOrigin, SingleFailureOutages, type StackCondition, USER_FACING } from "./singleFailureOutages.js";

/** What a failure adds to a condition beyond the fault tree's structure, through switching, restarts and recoveries. */
export interface TimingEffect {
  /** The probability that the structure already has the condition hold for as long as the failure lasts. */
  readonly structural: number;
  /** The probability that the failure brings about the condition otherwise. */
  readonly interrupting: number;
  /** The share of time that these interruptions take while the failure lasts. */
  readonly during: number;
  /** The mean number of ended failures whose outages, structural or not, are still in progress. */
  readonly after: number;
}

/** Which services a failure can reach, and whether it meets a switch or a recovery time on the way. */
export class FailurePaths {
  private readonly dependents: number[][];
  private readonly rank: number[] = [];
  /** By service, whether an outage of it can be shortened or extended in one of its direct or indirect dependents. */
  readonly leadsToTiming: boolean[];

  constructor(readonly graph: ServiceDependencyGraph) {
    this.dependents = graph.services.map(() => []);
    this.leadsToTiming = graph.services.map(() => false);
    for (const [position, service] of sortServicesTopologically(graph).entries()) {
      this.rank[service] = position;
      for (const { of, failover, recoveryTime } of graph.services[service]!) {
        for (const target of of) {
          this.dependents[target]!.push(service);
          if (failover || recoveryTime || this.leadsToTiming[service]) this.leadsToTiming[target] = true;
        }
      }
    }
  }

  /** Lists the services that a failure reaches, each after its dependencies. */
  listAffected(origin: FailureOrigin): number[] {
    const affected = new Set("exposures" in origin ? origin.exposures.map(({ service }) => service) : [origin.service]);
    for (const service of affected) for (const dependent of this.dependents[service]!) affected.add(dependent);
    return [...affected].sort((a, b) => this.rank[b]! - this.rank[a]!);
  }
}

/** A source of outages with its place in a stack. Its consequences are worked out when they are first needed. */
export class TrackedFailure {
  private reach: ReadonlySet<number> | undefined;
  private outages: SingleFailureOutages | undefined;

  /**
   * @param getSource is not called unless the failure matters to a result.
   * @param isTimed false if the structure of the fault tree accounts for all of its effects.
   * @param service the service whose own failure this is; −1 for any other.
   */
  constructor(
    private readonly paths: FailurePaths,
    readonly origin: FailureOrigin,
    readonly getSource: () => OutageSource,
    readonly isTimed: boolean,
    readonly service = -1,
  ) {}

  /** Lists the ways in which this failure alone brings about a condition. */
  listCases(condition: StackCondition): readonly OutageCase[] {
    this.reach ??= new Set(this.paths.listAffected(this.origin));
    if (condition.service !== USER_FACING && !this.reach.has(condition.service)) return [];
    this.outages ??= new SingleFailureOutages(this.paths.graph, this.origin, [...this.reach]);
    return this.outages.list(condition);
  }

  /** Returns the probability that the structure has a condition hold for as long as this failure alone lasts. */
  getStructuralShare(condition: StackCondition): number {
    return sumBy(this.listCases(condition), ({ probability, isStructural }) => (isStructural ? probability : 0));
  }

  /** Returns what this failure adds to a condition; null if nothing. */
  getTimingEffect(condition: StackCondition): TimingEffect | null {
    if (!this.isTimed) return null;
    let structural = 0;
    let interrupting = 0;
    let within = 0;
    let beyond = 0;
    for (const { probability, spans, isStructural } of this.listCases(condition)) {
      if (isStructural) structural += probability;
      else interrupting += probability;
      const overlap = shorterOf(spans, WHOLE_CAUSE);
      if (!isStructural) within += probability * this.meanLength(overlap);
      if (overlap === spans) continue;
      const isShifted = spans.length === 1 && spans[0]!.limit === Number.POSITIVE_INFINITY;
      beyond += probability * (isShifted ? spans[0]!.lag : this.meanLength(spans) - this.meanLength(overlap));
    }
    if (interrupting === 0 && beyond === 0) return null;
    const { unavailability, outagesPerYear } = this.getSource();
    const down = unavailability.mean ?? 0;
    const perSecond = (outagesPerYear.mean ?? 0) / YEAR;
    if (perSecond === 0 || down >= 1) return null;
    const during = Math.min(down * interrupting, perSecond * within);
    return { structural, interrupting, during, after: (perSecond * Math.max(0, beyond)) / (1 - down) };
  }

  private meanLength(spans: OutageSpans): number {
    return sumBy(this.getSource().listKinds(), ({ share, lengths }) => share * meanExcess(spans, lengths));
  }
}
