import {
  evaluateUserFacingHealth,
  propagateServiceHealth,
  type ServiceDependencyGraph,
  type ServiceDownOrDegradedFlags,
  sortServicesTopologically,
} from "../../cluster/stack/serviceDependencies.js";
import { groupBy, unique } from "../../kernel/collections.js";
import {
  type BddNode,
  BddTooLargeError,
  BinaryDecisionDiagram,
  MAX_BDD_STEPS,
} from "../../kernel/decisionDiagram/binaryDecisionDiagram.js";
import { expm1 } from "../../kernel/math/deterministicMath.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { type Estimate, exactEstimate, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { describeMultipleFailures } from "./faultTree/multipleFailures.js";
import {
  type OutageSource,
  type OwnFailures,
  type SharedCause,
  type SharedFailures,
  WAITS_FOR_CAUSE,
} from "./faultTree/outageSources.js";
import {
  type FailureOrigin,
  probabilityOfWaiting,
  type StackCondition,
  USER_FACING,
} from "./faultTree/singleFailureOutages.js";
import { FailurePaths, TrackedFailure } from "./faultTree/trackedFailure.js";

/** A variable of the diagram: its probability at a random moment, and how often it begins per year. */
export interface BasicEvent {
  readonly probability: Estimate;
  readonly perYear: Estimate;
  /** The service without whose own failures it would not occur; −1 if there is none. */
  readonly service: number;
  /** The source that it was estimated from. Events with the same source have the same errors. */
  readonly source?: OutageSource;
}

/** A stack and everything that can fail in it. */
export interface FaultTreeInputs {
  readonly graph: ServiceDependencyGraph;
  /** By service; null if it cannot fail by itself. */
  readonly own: readonly (OwnFailures | null)[];
  readonly shared: SharedFailures;
}

const ZERO = exactEstimate(0);

/** The step limit of the first attempt, small enough to take no noticeable time. */
const QUICK_STEPS = 30_000;
/** With up to this many shared causes, the order of the services that share them hardly matters. */
const FEW_CAUSES = 6;

/**
 * Builds a stack's structure function, trying several variable orders, since a diagram's size depends on the order and none
 * suits every stack. In order of encounter, widely shared services come early. From the top down, layers stay together,
 * and a long list of dependencies costs only its length. By shared cause, the services on one host stay together.
 * @throws BddTooLargeError if no order works.
 */
export function buildStackStructureFunction(inputs: FaultTreeInputs): StackStructureFunction {
  const attempt = (first: readonly number[], steps: number): StackStructureFunction | undefined => {
    try {
      return new StackStructureFunction(inputs, first, steps);
    } catch (error) {
      if (error instanceof BddTooLargeError) return undefined;
      throw error;
    }
  };
  // The causes of hosts come after those of sites, and group fewer services.
  const byCause = () =>
    unique(inputs.shared.causes.toReversed().flatMap(({ exposures }) => exposures.map(({ service }) => service)));
  const hasManyCauses = inputs.shared.causes.length > FEW_CAUSES;
  return (
    attempt([], QUICK_STEPS) ??
    (hasManyCauses
      ? attempt(unique([...byCause(), ...sortServicesTopologically(inputs.graph)]), MAX_BDD_STEPS)
      : undefined) ??
    attempt(sortServicesTopologically(inputs.graph), MAX_BDD_STEPS) ??
    new StackStructureFunction(inputs, [], MAX_BDD_STEPS)
  );
}

/**
 * When each service and the whole are down, as decision diagrams over independent basic events. The diagrams ignore the
 * time that switches and recoveries take, which `failures` supplies, except where that time coincides with the failure
 * of an interchangeable service.
 */
export class StackStructureFunction {
  readonly bdd: BinaryDecisionDiagram;
  /** The basic events, indexed by their variable in the diagram. */
  readonly events: BasicEvent[] = [];
  /** Every source of outages. The overlapping failures that defeat one redundancy count as a source of their own. */
  readonly failures: TrackedFailure[] = [];
  /** Maps each failure, except overlapping ones, to the event that it is in progress. */
  readonly eventOfFailure = new Map<TrackedFailure, number>();
  private readonly paths: FailurePaths;
  private readonly ownConditions = new Map<number, ServiceDownOrDegradedFlags<BddNode>>();
  /** By service, the conditions under which each of its dependencies takes it down. */
  private readonly harms = new Map<number, BddNode[]>();
  private readonly cascades = new Map<string, BddNode>();
  private readonly causes = new Map<SharedCause, BddNode>();
  private readonly recoveries = new Map<TrackedFailure, Map<number, BddNode>>();
  private readonly exposures: ReadonlyMap<number, { readonly cause: SharedCause; readonly waits: number }[]>;
  private readonly jointLosses: ReadonlyMap<number, SharedFailures["jointLosses"]>;
  private readonly services: readonly ServiceDownOrDegradedFlags<BddNode>[];
  private readonly whole: ServiceDownOrDegradedFlags<BddNode>;

  /** @param first the services whose events come first in the order. All others follow as they are encountered. */
  constructor(
    private readonly inputs: FaultTreeInputs,
    first: readonly number[],
    steps: number,
  ) {
    const { graph, shared } = inputs;
    this.bdd = new BinaryDecisionDiagram(steps);
    this.paths = new FailurePaths(graph);
    const exposures = shared.causes.flatMap((cause) =>
      cause.exposures.map(({ service, responses }) => ({ service, cause, waits: probabilityOfWaiting(responses) })),
    );
    this.exposures = groupBy(exposures, ({ service }) => service);
    this.jointLosses = groupBy(shared.jointLosses, ({ service }) => service);
    for (const service of first) {
      this.getOwn(service);
      for (const [d, { takesDown }] of graph.services[service]!.entries()) if (takesDown > 0) this.cascade(service, d);
    }
    const positions = new Map(first.map((service, position) => [service, position]));
    this.services = propagateServiceHealth(graph, this.bdd, {
      // It takes the fewest steps to add each service above those that have been combined.
      ...(first.length > 0 && {
        arrange: (targets) => targets.toSorted((a, b) => positions.get(b)! - positions.get(a)!),
      }),
      own: (service) => this.getOwn(service),
      cascades: (service, d) => this.cascade(service, d),
      alsoDown: (service, d, target) => this.addTimingOfMember({ service, part: d }, target),
      onHarm: (service, node) => getOrCompute(this.harms, service, () => []).push(node),
      onTooFew: (service, dependency, node) => {
        const isTimed = this.paths.leadsToTiming[graph.services[service]![dependency]!.of[0]!]!;
        this.trackOverlaps({ service, dependency }, { service, part: dependency }, node, isTimed);
      },
    });
    this.whole = evaluateUserFacingHealth(graph, this.bdd, this.services);
    this.bdd.extendStepLimit();
  }

  /** Returns the diagram of a condition. */
  getNode({ service, part }: StackCondition): BddNode {
    if (part === "own") return this.getOwn(service).down;
    if (part === "dependencies") {
      this.bdd.extendStepLimit();
      return (this.harms.get(service) ?? []).reduceRight((any, node) => this.bdd.either(any, node), this.bdd.never);
    }
    return (service === USER_FACING ? this.whole : this.services[service]!)[part === "short" ? "short" : "down"];
  }

  private addEvent(event: BasicEvent): BddNode {
    return this.bdd.variable(this.events.push(event) - 1);
  }

  private addChance(probability: number, service: number): BddNode {
    return this.addEvent({ probability: exactEstimate(probability), perYear: ZERO, service });
  }

  private addSource(source: OutageSource, origin: FailureOrigin, isTimed: boolean, service = -1): BddNode {
    const failure = new TrackedFailure(this.paths, origin, () => source, isTimed, service);
    this.failures.push(failure);
    this.eventOfFailure.set(failure, this.events.length);
    return this.addEvent({ probability: source.unavailability, perYear: source.outagesPerYear, service, source });
  }

  private cascade(service: number, d: number): BddNode {
    const { takesDown } = this.inputs.graph.services[service]![d]!;
    return getOrCompute(this.cascades, `${service} ${d}`, () => this.addChance(takesDown, -1));
  }

  private getCause(cause: SharedCause): BddNode {
    return getOrCompute(this.causes, cause, () => this.addSource(cause, cause, true));
  }

  private getOwn(service: number): ServiceDownOrDegradedFlags<BddNode> {
    return getOrCompute(this.ownConditions, service, () => {
      const { bdd } = this;
      const source = this.inputs.own[service];
      const origin = { exposures: [{ service, responses: WAITS_FOR_CAUSE }] };
      const isTimed = this.paths.leadsToTiming[service]!;
      let down = this.addSharedFailures(service);
      if (source) down = bdd.either(down, this.addSource(source, origin, isTimed, service));
      if (this.jointLosses.has(service)) this.trackOverlaps(origin, { service, part: "own" }, down, isTimed);
      const up = 1 - (source?.unavailability.mean ?? 0);
      if (!source?.degraded.mean || up === 0) return { down, short: down };
      const probability = scaleEstimate(source.degraded, 1 / up);
      return { down, short: bdd.either(down, this.addEvent({ probability, perYear: ZERO, service, source })) };
    });
  }

  /** Returns when shared causes keep a service down. */
  private addSharedFailures(service: number): BddNode {
    const { bdd } = this;
    let down = bdd.never;
    for (const { cause, waits } of this.exposures.get(service) ?? []) {
      const node = this.getCause(cause);
      if (waits === 0) continue;
      // A variable of the service lets a cause that affects nothing else count toward the impact of that service.
      const isCertain = waits >= 1 && cause.exposures.length > 1;
      down = bdd.either(down, isCertain ? node : bdd.both(node, this.addChance(Math.min(1, waits), service)));
    }
    for (const { places } of this.jointLosses.get(service) ?? []) {
      const lost = places.map((causes) => causes.reduce((any, c) => bdd.either(any, this.getCause(c)), bdd.never));
      const all = lost.reduce((a, b) => bdd.both(a, b));
      down = bdd.either(down, all);
    }
    return down;
  }

  /** Adds the source that stands for the outages of a condition that no single known failure explains. */
  private trackOverlaps(origin: FailureOrigin, condition: StackCondition, node: BddNode, isTimed: boolean): void {
    const known = this.failures.length;
    let source: OutageSource | undefined;
    const getSource = () => (source ??= describeMultipleFailures(this, this.failures.slice(0, known), condition, node));
    this.failures.push(new TrackedFailure(this.paths, origin, getSource, isTimed));
  }

  /**
   * Returns when one of several interchangeable services is down for a switch or a recovery, so that a failure of the
   * others during that time counts too. Failures that defeat the redundancy by themselves are left out, because they
   * are accounted for in full. Services that recover alike from the same failure share one event.
   */
  private addTimingOfMember(tooFew: StackCondition, member: number): BddNode {
    const { bdd } = this;
    let node = bdd.never;
    let interrupted = 0;
    let perYear = 0;
    for (const failure of this.failures) {
      const effect = failure.getTimingEffect({ service: member, part: "down" });
      if (!effect) continue;
      const source = failure.getSource();
      interrupted += effect.during;
      perYear += effect.interrupting * (source.outagesPerYear.mean ?? 0);
      if (effect.after === 0 || failure.getStructuralShare(tooFew) > 0) continue;
      const windows = getOrCompute(this.recoveries, failure, () => new Map<number, BddNode>());
      const addWindow = () => this.addChance(-expm1(-effect.after), failure.service);
      node = bdd.either(node, getOrCompute(windows, effect.after, addWindow));
    }
    if (interrupted === 0) return node;
    const probability = exactEstimate(Math.min(1, interrupted));
    return bdd.either(node, this.addEvent({ probability, perYear: exactEstimate(perYear), service: -1 }));
  }
}
