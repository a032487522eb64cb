import type { DependencyFailover, ServiceDependencyGraph } from "../../../cluster/stack/serviceDependencies.js";
import { sumBy } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { discretize } from "./outageLengths.js";
import type { CauseResponse } from "./outageSources.js";
import { WHOLE_CAUSE } from "./outageSpans.js";
import { extendOutage, type OutageCase, type RandomOutage, RandomOutageAlgebra } from "./randomOutages.js";

/** The `service` of a condition of all user-facing services together. */
export const USER_FACING = -1;

/** A state that a service may be in. */
export interface StackCondition {
  readonly service: number;
  /**
   * It is down; down or degraded ("short"); down by itself; or down through its dependencies. A number stands for too
   * few services being up in the dependency with this index.
   */
  readonly part: "down" | "short" | "own" | "dependencies" | number;
}

/** Where a failure enters the graph: in the services that it takes down, or in one dependency of one service. */
export type FailureOrigin =
  | { readonly exposures: readonly { readonly service: number; readonly responses: readonly CauseResponse[] }[] }
  | { readonly service: number; readonly dependency: number };

const FOREVER = Number.POSITIVE_INFINITY;

/** What one failure does to one service. */
interface ServiceOutages {
  readonly own: RandomOutage;
  /** By dependency, when too few of its services are up. */
  readonly tooFew: ReadonlyMap<number, RandomOutage>;
  /** When each affected dependency counts as down, with switching and recovery. */
  readonly gone: readonly RandomOutage[];
  readonly dependencies: RandomOutage;
  readonly down: RandomOutage;
}

/**
 * The outages that one failure causes in an otherwise healthy stack. They all begin with it, so only their lengths
 * differ: a service is down for the longest outage among its dependencies, a switch limits an outage, and a recovery
 * time extends it. Recoveries from the same failure therefore overlap, and add up along a chain.
 */
export class SingleFailureOutages {
  private readonly algebra = new RandomOutageAlgebra();
  private readonly services = new Map<number, ServiceOutages>();
  private readonly shorts = new Map<number, RandomOutage>();
  private readonly wholes = new Map<StackCondition["part"], RandomOutage>();

  /** @param affected the services of the origin and all that depend on them, each after its dependencies. */
  constructor(
    private readonly graph: ServiceDependencyGraph,
    private readonly origin: FailureOrigin,
    affected: readonly number[],
  ) {
    const responses = new Map("exposures" in origin ? origin.exposures.map((e) => [e.service, e.responses]) : []);
    for (const service of affected) this.services.set(service, this.follow(service, responses.get(service)));
  }

  /** Lists the ways in which the failure brings about a condition. Their probabilities add up to at most 1. */
  list({ service, part }: StackCondition): readonly OutageCase[] {
    const { algebra, graph } = this;
    const ofAll = () =>
      algebra.atLeast(
        1,
        graph.seen.map((s) => this.get(s, part)),
      );
    const outages = service === USER_FACING ? getOrCompute(this.wholes, part, ofAll) : this.get(service, part);
    return outages.cases.filter(({ spans }) => spans.length > 0);
  }

  private get(service: number, part: StackCondition["part"]): RandomOutage {
    const outages = this.services.get(service);
    if (!outages) return this.algebra.never;
    if (part === "short") return this.getShortage(service);
    return typeof part === "number" ? (outages.tooFew.get(part) ?? this.algebra.never) : outages[part];
  }

  private getShortage(service: number): RandomOutage {
    // Follow all services in order, because recursion would overflow the call stack in a long chain.
    if (this.shorts.size === 0)
      for (const [affected, outages] of this.services)
        this.shorts.set(affected, this.followShortage(affected, outages));
    return this.shorts.get(service)!;
  }

  private follow(service: number, responses: readonly CauseResponse[] | undefined): ServiceOutages {
    const { algebra, origin } = this;
    const own = responses ? algebra.choose(responses.map(toOutageCase)) : algebra.never;
    const tooFew = new Map<number, RandomOutage>();
    const gone: RandomOutage[] = [];
    const harms: RandomOutage[] = [];
    for (const [d, { of, need, hard, takesDown, failover, recoveryTime }] of this.graph.services[service]!.entries()) {
      const isOrigin = "dependency" in origin && origin.service === service && origin.dependency === d;
      if (!isOrigin && !of.some((target) => this.services.has(target))) continue;
      const targets = of.map((target) => this.get(target, "down"));
      const lacking = isOrigin
        ? algebra.choose([{ probability: 1, spans: WHOLE_CAUSE, isStructural: true }])
        : algebra.atLeast(of.length - need + 1, targets);
      const switching = failover ? targets.slice(0, need).map((target) => this.switchFrom(target, failover)) : [];
      let outage = algebra.atLeast(1, [lacking, ...switching]);
      if (recoveryTime && outage !== algebra.never) outage = extendOutage(outage, recoveryTime);
      tooFew.set(d, lacking);
      gone.push(outage);
      if (hard) harms.push(outage);
      else if (outage !== algebra.never && takesDown > 0)
        harms.push(algebra.both(outage, algebra.choose([limitTo(FOREVER, takesDown, true)])));
    }
    const dependencies = algebra.atLeast(1, harms);
    return { own, tooFew, gone, dependencies, down: algebra.either(own, dependencies) };
  }

  /** Returns the part of an outage of a service in use that passes before another has replaced it. */
  private switchFrom(target: RandomOutage, { time, successRate }: DependencyFailover): RandomOutage {
    const { algebra } = this;
    if (target === algebra.never) return target;
    const successes = discretize(time).map(({ probability, seconds }) => limitTo(seconds, probability * successRate));
    return algebra.both(target, algebra.choose([limitTo(FOREVER, 1 - successRate), ...successes]));
  }

  private followShortage(service: number, { own, gone }: ServiceOutages): RandomOutage {
    const inherited = this.graph.services[service]!.filter(({ hard }) => hard).map(({ of, need }) =>
      this.algebra.atLeast(
        of.length - need + 1,
        of.map((target) => this.shorts.get(target) ?? this.algebra.never),
      ),
    );
    return this.algebra.atLeast(1, [own, ...gone, ...inherited]);
  }
}

/** Returns the case that ends an outage after this many seconds, however long its cause lasts. */
const limitTo = (limit: number, probability: number, isStructural = false): OutageCase => ({
  probability,
  spans: limit > 0 ? [{ lag: FOREVER, limit }] : [],
  isStructural,
});

const toOutageCase = ({ probability, restart, limit }: CauseResponse): OutageCase => ({
  probability,
  spans: limit > 0 ? [{ lag: restart, limit }] : [],
  isStructural: limit === FOREVER,
});

/** Returns the probability that a service has to wait for the end of a cause. */
export const probabilityOfWaiting = (responses: readonly CauseResponse[]): number =>
  sumBy(responses, ({ probability, limit }) => (limit === FOREVER ? probability : 0));
