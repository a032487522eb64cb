import type { Standing } from "../../cluster/stack/dependencies.js";
import { sum, sumBy } from "../../kernel/collections.js";
import type { Diagram, Statement } from "../../kernel/decisionDiagram/diagram.js";
import { atMostAll, exactly, times } from "../../kernel/statistics/estimates.js";
import type { Figures } from "../../metrics/figures.js";
import type { Estimate } from "../../results/result.js";
import type { StackSpec } from "../../scenario/scenario.js";
import { type Cause, structureOf } from "./structure.js";

/** The metrics of a service in isolation, ignoring its dependencies. */
export type OwnFigures = Pick<Figures, "unavailability" | "outagesPerYear" | "degraded">;

/** A basic event of the diagram: its probability at a random moment, and how often it begins per year. */
interface Event {
  readonly chance: Estimate;
  readonly perYear: Estimate;
  /** The service whose own failure this is; −1 if it is not a failure. */
  readonly of: number;
}

const NEVER = exactly(0);

/**
 * Up to this many events, each derivative is computed separately. For more, all come from one finite difference of
 * `RELATIVE_STEP`.
 */
const FEW = 100;
const STEP = 1e-6;

/**
 * Combines independent services with a binary decision diagram, which sums the probabilities of the states in which a
 * service is down. A shared dependency is one event, so it is not counted twice.
 * The outage frequency is the sum of each event's frequency times its Birnbaum importance, the probability that it is
 * critical: f = Σ fᵢ ∂U/∂uᵢ.
 */
export class Combination {
  readonly services: readonly Standing<Statement>[];
  readonly whole: Standing<Statement>;
  private readonly diagram: Diagram;
  private readonly events: readonly Event[];
  private readonly chances: Float64Array;
  /** Maps each service that can fail by itself to the event that it is down. */
  private readonly failures: ReadonlyMap<number, number>;
  /** The Birnbaum importances for the user-facing services, cached because they are needed once per service. */
  private readonly slopes: Float64Array;
  private readonly level: number;

  /**
   * Builds the diagram of a stack.
   * @param own each service's own metrics; null if the service cannot fail by itself.
   */
  constructor(stack: StackSpec, own: readonly (OwnFigures | null)[]) {
    const { diagram, causes, services, whole } = structureOf(stack, (service) => waysOf(own[service]));
    this.diagram = diagram;
    this.services = services;
    this.whole = whole;
    this.events = causes.map((cause) => eventOf(stack, own, cause));
    this.chances = Float64Array.from(this.events, ({ chance }) => middle(chance));
    this.failures = new Map(causes.flatMap(({ service, what }, event) => (what === "down" ? [[service, event]] : [])));
    this.slopes = diagram.importance(whole.down, this.chances);
    this.level = Math.min(...this.events.map(({ chance }) => chance.level));
  }

  /** Returns the share of time in which a condition holds. */
  share(of: Statement): Estimate {
    const slopes = this.slopesOf(of);
    const mean = this.diagram.probability(of, this.chances);
    return atMostAll(this.estimate(mean, (event, side) => slopes[event]! * this.spread(event, side)));
  }

  /** Returns how often per year a condition becomes true. */
  perYear(of: Statement): Estimate {
    const slopes = this.slopesOf(of);
    if (this.level === 1) return exactly(this.rate(slopes));
    const derivative = this.rateByChance(of, slopes);
    const byChance = slopes.map((slope, event) => (slope === 0 ? 0 : Math.abs(derivative(event))));
    return this.estimate(
      this.rate(slopes),
      (event, side) =>
        slopes[event]! * spreadOf(this.events[event]!.perYear, side) + byChance[event]! * this.spread(event, side),
    );
  }

  /** Returns the share of time in which a condition would hold if some services never failed by themselves. */
  shareWithout(of: Statement, perfect: (service: number) => boolean): number {
    return this.diagram.probability(
      of,
      this.chances.map((chance, e) => (perfect(this.events[e]!.of) ? 0 : chance)),
    );
  }

  /** Returns by how much a condition's probability would fall if a service never failed by itself. */
  gain(of: Statement, service: number): number {
    const failure = this.failures.get(service);
    return failure === undefined ? 0 : this.chances[failure]! * this.slopesOf(of)[failure]!;
  }

  /** Returns the share of time in which a service is up but below full capacity. */
  degraded({ down, short }: Standing<Statement>): Estimate {
    return this.share(this.diagram.without(short, down));
  }

  /** Checks whether a condition holds when these services are down and everything else is healthy. */
  followsFrom(of: Statement, services: readonly number[]): boolean {
    return this.diagram.holds(of, new Set(services.flatMap((service) => this.failures.get(service) ?? [])));
  }

  private slopesOf(of: Statement): Float64Array {
    return of === this.whole.down ? this.slopes : this.diagram.importance(of, this.chances);
  }

  private rate(slopes: Float64Array): number {
    return sumBy(this.events, ({ perYear }, e) => slopes[e]! * middle(perYear));
  }

  /** Returns the derivative of a condition's frequency with respect to each event's probability. */
  private rateByChance(of: Statement, slopes: Float64Array): (event: number) => number {
    const { diagram, chances, events } = this;
    if (events.length <= FEW) {
      // The frequency is linear in each probability, so the difference between its values at 0 and 1 is the derivative.
      const at = (event: number, end: number) => this.rate(diagram.importance(of, chances.with(event, end)));
      return (event) => at(event, 1) - at(event, 0);
    }
    // Σⱼ fⱼ ∂²U/∂uᵢ∂uⱼ is also the change in event i's importance when all probabilities move along f.
    const often = sumBy(events, ({ perYear }) => middle(perYear));
    const step = (STEP * Math.min(1, sum(chances))) / often;
    if (often === 0 || step === 0) return () => 0;
    const moved = diagram.importance(
      of,
      chances.map((chance, e) => chance + step * middle(events[e]!.perYear)),
    );
    return (event) => (moved[event]! - slopes[event]!) / step;
  }

  private spread(event: number, side: "low" | "high"): number {
    return spreadOf(this.events[event]!.chance, side);
  }

  /**
   * Builds a confidence interval by adding the independent errors, each times its derivative, in quadrature on either
   * side (MOVER): G. Y. Zou and A. Donner, Statistics in Medicine 27, 2008.
   */
  private estimate(mean: number, error: (event: number, side: "low" | "high") => number): Estimate {
    const { level } = this;
    if (level === 1) return exactly(mean);
    const apart = (side: "low" | "high") => Math.sqrt(sumBy(this.events, (_, e) => error(e, side) * error(e, side)));
    return { mean: mean > 0 ? mean : null, low: Math.max(0, mean - apart("low")), high: mean + apart("high"), level };
  }
}

function waysOf(own: OwnFigures | null | undefined): ("down" | "short")[] {
  if (!own) return [];
  return middle(own.degraded) === 0 || middle(own.unavailability) === 1 ? ["down"] : ["down", "short"];
}

function eventOf(stack: StackSpec, own: readonly (OwnFigures | null)[], { service, what }: Cause): Event {
  if (typeof what === "number")
    return { chance: exactly(stack.services[service]![what]!.takesDown), perYear: NEVER, of: -1 };
  const { unavailability, outagesPerYear, degraded } = own[service]!;
  if (what === "down") return { chance: unavailability, perYear: outagesPerYear, of: service };
  return { chance: times(degraded, 1 / (1 - middle(unavailability))), perYear: NEVER, of: service };
}

/** Returns the mean, or zero for something never observed. Its upper bound still enters the interval. */
const middle = ({ mean }: Estimate): number => mean ?? 0;

const spreadOf = (estimate: Estimate, side: "low" | "high"): number => Math.abs(estimate[side] - middle(estimate));
