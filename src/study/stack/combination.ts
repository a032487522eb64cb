import type { Standing } from "../../cluster/stack/dependencies.js";
import { sum, sumBy } from "../../kernel/collections.js";
import type { Diagram, Statement } from "../../kernel/decisionDiagram/diagram.js";
import { atMostAll, exactly, times } from "../../kernel/statistics/estimates.js";
import type { Figures } from "../../metrics/figures.js";
import type { Estimate } from "../../results/result.js";
import type { StackSpec } from "../../scenario/scenario.js";
import { type Cause, structureOf } from "./structure.js";

/** What is known of a service by itself, whatever it depends on. */
export type OwnFigures = Pick<Figures, "unavailability" | "outagesPerYear" | "degraded">;

/** Something that is so or not at a moment: how probable, and how often a year it begins. */
interface Event {
  readonly chance: Estimate;
  readonly perYear: Estimate;
  /** The service that fails by itself; −1 = it is no failure of one. */
  readonly of: number;
}

const NEVER = exactly(0);

/** Up to so many events a derivative is found for each by itself; for more, for all at once by a step of this relative length. */
const FEW = 100;
const STEP = 1e-6;

/**
 * Services that share nothing, put together: as each is independent of the others, the probability of every way they stand is a
 * product, and a diagram adds up those in which a service is down. What several depend on is one event, so it is not counted twice.
 *
 * An outage begins when something fails that makes the difference at that moment. Its outages f, times the probability that it does, summed
 * over all that may fail, are the outages of the whole: f = Σ fᵢ ∂U/∂uᵢ.
 */
export class Combination {
  readonly services: readonly Standing<Statement>[];
  readonly whole: Standing<Statement>;
  private readonly diagram: Diagram;
  private readonly events: readonly Event[];
  private readonly chances: Float64Array;
  /** Of each service that fails by itself the event that it is down. */
  private readonly failures: ReadonlyMap<number, number>;
  /** Of what users see, which is asked once for each service. */
  private readonly slopes: Float64Array;
  private readonly level: number;

  /** @param own of each service; null: nothing fails of the service itself. */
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

  /** Share of time in which a statement holds. */
  share(of: Statement): Estimate {
    const slopes = this.slopesOf(of);
    const mean = this.diagram.probability(of, this.chances);
    return atMostAll(this.estimate(mean, (event, side) => slopes[event]! * this.spread(event, side)));
  }

  /** How often a year it comes to hold. */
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

  /** Share of time in which a statement would hold if some services never failed by themselves. */
  shareWithout(of: Statement, perfect: (service: number) => boolean): number {
    return this.diagram.probability(
      of,
      this.chances.map((chance, e) => (perfect(this.events[e]!.of) ? 0 : chance)),
    );
  }

  /** By how much a statement holds less if a service never failed by itself. */
  gain(of: Statement, service: number): number {
    const failure = this.failures.get(service);
    return failure === undefined ? 0 : this.chances[failure]! * this.slopesOf(of)[failure]!;
  }

  /** Up, but with less than there should be. */
  degraded({ down, short }: Standing<Statement>): Estimate {
    return this.share(this.diagram.without(short, down));
  }

  /** Does a statement hold when some services fail and everything else is well? */
  followsFrom(of: Statement, services: readonly number[]): boolean {
    return this.diagram.holds(of, new Set(services.flatMap((service) => this.failures.get(service) ?? [])));
  }

  private slopesOf(of: Statement): Float64Array {
    return of === this.whole.down ? this.slopes : this.diagram.importance(of, this.chances);
  }

  private rate(slopes: Float64Array): number {
    return sumBy(this.events, ({ perYear }, e) => slopes[e]! * middle(perYear));
  }

  /** The derivative of how often a statement comes to hold, by the chance of an event. */
  private rateByChance(of: Statement, slopes: Float64Array): (event: number) => number {
    const { diagram, chances, events } = this;
    if (events.length <= FEW) {
      // Linear in each chance, so the difference between its ends is the derivative.
      const at = (event: number, end: number) => this.rate(diagram.importance(of, chances.with(event, end)));
      return (event) => at(event, 1) - at(event, 0);
    }
    // Σⱼ fⱼ ∂²U/∂uᵢ∂uⱼ is also how the slope of event i changes when all chances move along f.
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
   * The errors of independent figures, each times the derivative by it, add up by Pythagoras, on either side: G. Y. Zou and A. Donner,
   * Statistics in Medicine 27, 2008.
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

/** What was never seen counts as nothing in a mean, and with its bound in the interval. */
const middle = ({ mean }: Estimate): number => mean ?? 0;

const spreadOf = (estimate: Estimate, side: "low" | "high"): number => Math.abs(estimate[side] - middle(estimate));
