import type { ServiceDownOrDegradedFlags } from "../../cluster/stack/serviceDependencies.js";
import { sum, sumBy } from "../../kernel/collections.js";
import type { BddNode, BinaryDecisionDiagram } from "../../kernel/decisionDiagram/binaryDecisionDiagram.js";
import { capUpperBoundAtOne, exactEstimate, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { Estimate } from "../../results/runResult.js";
import type { ServiceStackSpec } from "../../scenario/resolvedScenarioTypes.js";
import { buildStackStructureFunction, type StackFaultTreeBasicEvent } from "./structureFunction.js";

/** The metrics of a service in isolation, ignoring its dependencies. */
export type ServiceMetricsInIsolation = Pick<ModelMetrics, "unavailability" | "outagesPerYear" | "degraded">;

/** A basic event of the diagram: its probability at a random moment, and how often it begins per year. */
interface BasicEvent {
  readonly probability: Estimate;
  readonly perYear: Estimate;
  /** The service whose own failure this is; −1 if it is not a failure. */
  readonly service: number;
}

const ZERO = exactEstimate(0);

/**
 * Up to this many events, each derivative is computed separately. For more, all come from one finite difference of
 * `RELATIVE_STEP`.
 */
const MAX_EXACT_DERIVATIVES = 100;
const RELATIVE_STEP = 1e-6;

/**
 * Combines independent services with a binary decision diagram, which sums the probabilities of the states in which a
 * service is down. A shared dependency is one event, so it is not counted twice.
 * The outage frequency is the sum of each event's frequency times its Birnbaum importance, the probability that it is
 * critical: f = Σ fᵢ ∂U/∂uᵢ.
 */
export class StackReliabilityDiagram {
  readonly services: readonly ServiceDownOrDegradedFlags<BddNode>[];
  readonly whole: ServiceDownOrDegradedFlags<BddNode>;
  private readonly bdd: BinaryDecisionDiagram;
  private readonly events: readonly BasicEvent[];
  private readonly probabilities: Float64Array;
  /** Maps each service that can fail by itself to the event that it is down. */
  private readonly failures: ReadonlyMap<number, number>;
  /** The Birnbaum importances for the user-facing services, cached because they are needed once per service. */
  private readonly importances: Float64Array;
  private readonly level: number;

  /**
   * Builds the diagram of a stack.
   * @param own each service's own metrics; null if the service cannot fail by itself.
   */
  constructor(stack: ServiceStackSpec, own: readonly (ServiceMetricsInIsolation | null)[]) {
    const { bdd, causes, services, whole } = buildStackStructureFunction(stack, (service) =>
      listFailureStates(own[service]),
    );
    this.bdd = bdd;
    this.services = services;
    this.whole = whole;
    this.events = causes.map((cause) => toBasicEvent(stack, own, cause));
    this.probabilities = Float64Array.from(this.events, ({ probability }) => meanOrZero(probability));
    this.failures = new Map(causes.flatMap(({ service, what }, event) => (what === "down" ? [[service, event]] : [])));
    this.importances = bdd.importance(whole.down, this.probabilities);
    this.level = Math.min(...this.events.map(({ probability }) => probability.level));
  }

  /** Returns the share of time in which a condition holds. */
  timeShare(of: BddNode): Estimate {
    const importances = this.getImportances(of);
    const mean = this.bdd.probability(of, this.probabilities);
    return capUpperBoundAtOne(
      this.estimate(mean, (event, side) => importances[event]! * this.probabilityError(event, side)),
    );
  }

  /** Returns how often per year a condition becomes true. */
  perYear(of: BddNode): Estimate {
    const importances = this.getImportances(of);
    if (this.level === 1) return exactEstimate(this.rate(importances));
    const derivative = this.rateDerivative(of, importances);
    const sensitivities = importances.map((importance, event) => (importance === 0 ? 0 : Math.abs(derivative(event))));
    return this.estimate(
      this.rate(importances),
      (event, side) =>
        importances[event]! * halfWidth(this.events[event]!.perYear, side) +
        sensitivities[event]! * this.probabilityError(event, side),
    );
  }

  /** Returns the share of time in which a condition would hold if some services never failed by themselves. */
  shareIfPerfect(of: BddNode, isPerfect: (service: number) => boolean): number {
    return this.bdd.probability(
      of,
      this.probabilities.map((probability, e) => (isPerfect(this.events[e]!.service) ? 0 : probability)),
    );
  }

  /** Returns by how much a condition's probability would fall if a service never failed by itself. */
  improvementPotential(of: BddNode, service: number): number {
    const failure = this.failures.get(service);
    return failure === undefined ? 0 : this.probabilities[failure]! * this.getImportances(of)[failure]!;
  }

  /** Returns the share of time in which a service is up but below full capacity. */
  degraded({ down, short }: ServiceDownOrDegradedFlags<BddNode>): Estimate {
    return this.timeShare(this.bdd.without(short, down));
  }

  /** Checks whether a condition holds when these services are down and everything else is healthy. */
  holdsIfDown(of: BddNode, services: readonly number[]): boolean {
    return this.bdd.evaluate(of, new Set(services.flatMap((service) => this.failures.get(service) ?? [])));
  }

  private getImportances(of: BddNode): Float64Array {
    return of === this.whole.down ? this.importances : this.bdd.importance(of, this.probabilities);
  }

  private rate(importances: Float64Array): number {
    return sumBy(this.events, ({ perYear }, e) => importances[e]! * meanOrZero(perYear));
  }

  /** Returns the derivative of a condition's frequency with respect to each event's probability. */
  private rateDerivative(of: BddNode, importances: Float64Array): (event: number) => number {
    const { bdd, probabilities, events } = this;
    if (events.length <= MAX_EXACT_DERIVATIVES) {
      // The frequency is linear in each probability, so the difference between its values at 0 and 1 is the derivative.
      const at = (event: number, end: number) => this.rate(bdd.importance(of, probabilities.with(event, end)));
      return (event) => at(event, 1) - at(event, 0);
    }
    // Σⱼ fⱼ ∂²U/∂uᵢ∂uⱼ is also the change in event i's importance when all probabilities move along f.
    const totalRate = sumBy(events, ({ perYear }) => meanOrZero(perYear));
    const step = (RELATIVE_STEP * Math.min(1, sum(probabilities))) / totalRate;
    if (totalRate === 0 || step === 0) return () => 0;
    const moved = bdd.importance(
      of,
      probabilities.map((probability, e) => probability + step * meanOrZero(events[e]!.perYear)),
    );
    return (event) => (moved[event]! - importances[event]!) / step;
  }

  private probabilityError(event: number, side: "low" | "high"): number {
    return halfWidth(this.events[event]!.probability, side);
  }

  /**
   * Builds a confidence interval by adding the independent errors, each times its derivative, in quadrature on either
   * side (MOVER): G. Y. Zou and A. Donner, Statistics in Medicine 27, 2008.
   */
  private estimate(mean: number, error: (event: number, side: "low" | "high") => number): Estimate {
    const { level } = this;
    if (level === 1) return exactEstimate(mean);
    const totalError = (side: "low" | "high") =>
      Math.sqrt(sumBy(this.events, (_, e) => error(e, side) * error(e, side)));
    return {
      mean: mean > 0 ? mean : null,
      low: Math.max(0, mean - totalError("low")),
      high: mean + totalError("high"),
      level,
    };
  }
}

function listFailureStates(own: ServiceMetricsInIsolation | null | undefined): ("down" | "short")[] {
  if (!own) return [];
  return meanOrZero(own.degraded) === 0 || meanOrZero(own.unavailability) === 1 ? ["down"] : ["down", "short"];
}

function toBasicEvent(
  stack: ServiceStackSpec,
  own: readonly (ServiceMetricsInIsolation | null)[],
  { service, what }: StackFaultTreeBasicEvent,
): BasicEvent {
  if (typeof what === "number")
    return { probability: exactEstimate(stack.services[service]![what]!.takesDown), perYear: ZERO, service: -1 };
  const { unavailability, outagesPerYear, degraded } = own[service]!;
  if (what === "down") return { probability: unavailability, perYear: outagesPerYear, service };
  return { probability: scaleEstimate(degraded, 1 / (1 - meanOrZero(unavailability))), perYear: ZERO, service };
}

/** Returns the mean, or zero for something never observed. Its upper bound still enters the interval. */
const meanOrZero = ({ mean }: Estimate): number => mean ?? 0;

const halfWidth = (estimate: Estimate, side: "low" | "high"): number => Math.abs(estimate[side] - meanOrZero(estimate));
