import { minBy } from "../../kernel/collections.js";
import { anytimeMargin } from "../../kernel/statistics/means/anytime.js";

/**
 * A participant in a race, known only through its replications. Replications with the same index use common random
 * numbers across contenders.
 */
export interface Contender {
  /** A lower bound on its cost, known without simulation. */
  readonly floor: number;
  /** The effect of one incident that has not been observed yet: on the cost, then on each constraint. */
  readonly unseen: readonly number[];
  /** Announces how many replications will be drawn in this round. */
  foresee?(count: number): void;
  /**
   * Runs the next replication and returns its cost, followed by its excess over each limit. A limit is met if the mean
   * excess is at most 0.
   */
  draw(): readonly number[];
}

/** The error probability, indifference zones and budget of a race. */
export interface Race {
  /** The probability that any decision in the race is wrong. */
  readonly alpha: number;
  /**
   * Differences too small to matter: first in cost, as a fraction of the best cost, then in the distance to each limit.
   */
  readonly zones: readonly number[];
  /** The total number of replications after which the race stops with the contenders that remain. */
  readonly most: number;
}

/**
 * Returns the contenders that need more replications, because it is undecided whether they meet a limit or beat the
 * best by more than the indifference zone.
 */
export function openOf(field: Field, alive: readonly number[], best: number | null, { zones }: Race): number[] {
  const isSettled = (one: number) =>
    one === best ||
    field.isClose(one) ||
    (best !== null && field.difference(best, one).high <= zones[0]! * field.costs(best));
  return alive.filter((one) => !isSettled(one));
}

/**
 * The observations of all contenders in a race, with confidence sequences for their costs, paired differences and
 * limits.
 */
export class Field {
  draws = 0;
  /** Each contender's costs in replication order, for paired comparisons. */
  private readonly seen: readonly number[][];
  /** Each contender's moments: of its cost, then of each limit. */
  private readonly moments: readonly (readonly Moments[])[];
  private readonly zones: readonly number[];
  private readonly alphaOfPair: number;
  private readonly alphaOfLimit: number;

  constructor(
    private readonly contenders: readonly Contender[],
    { alpha, zones }: Race,
  ) {
    this.zones = zones;
    const [first] = contenders;
    this.seen = contenders.map(() => []);
    this.moments = contenders.map(({ unseen }) => unseen.map((one) => new Moments(one)));
    const n = contenders.length;
    this.alphaOfPair = alpha / 2 / Math.max(1, n - 1);
    this.alphaOfLimit = alpha / 2 / Math.max(1, n * (first?.unseen.length ?? 1));
  }

  /** Returns the number of replications that a contender has had. */
  drawsOf(one: number): number {
    return this.seen[one]!.length;
  }

  /** Runs one round: the given number of further replications for each contender. */
  draw(round: readonly (readonly [one: number, times: number])[]): void {
    for (const [one, times] of round) this.contenders[one]!.foresee?.(times);
    for (const [one, times] of round) this.drawOf(one, times);
  }

  private drawOf(one: number, times: number): void {
    for (let i = 0; i < times; i++) {
      const values = this.contenders[one]!.draw();
      this.seen[one]!.push(values[0]!);
      for (const [k, value] of values.entries()) this.moments[one]![k]!.add(value);
    }
    this.draws += times;
  }

  costs(one: number): number {
    return this.mean(one, 0);
  }

  atMost(one: number): number {
    return this.costs(one) + this.margin(one, 0);
  }

  /** Returns the half-width of the confidence sequence for the cost (`k` = 0) or for a limit. */
  margin(one: number, k: number): number {
    const { n, deviation } = this.moments[one]![k]!;
    return anytimeMargin(n, deviation, this.alphaOfLimit);
  }

  private mean(one: number, k: number): number {
    return this.moments[one]![k]!.mean;
  }

  /** Whether a contender significantly violates a limit. */
  isOut(one: number): boolean {
    return this.limits(one).some((k) => this.mean(one, k) - this.margin(one, k) > 0);
  }

  /** Whether all of a contender's undecided limits are within their indifference zones. */
  isClose(one: number): boolean {
    const open = this.limits(one).filter((k) => this.isOpen(one, k));
    return open.length > 0 && open.every((k) => this.margin(one, k) <= this.zones[k]!);
  }

  private isOpen(one: number, k: number): boolean {
    return Math.abs(this.mean(one, k)) <= this.margin(one, k);
  }

  /**
   * Finds the contender with the lowest upper bound on cost among those known to meet every limit, so that a few lucky
   * replications do not make a leader.
   */
  leader(alive: readonly number[]): number | null {
    const sure = alive.filter((one) => this.limits(one).every((k) => this.mean(one, k) + this.margin(one, k) <= 0));
    return sure.length === 0 ? null : minBy(sure, (one) => this.atMost(one));
  }

  /**
   * Returns a confidence interval for how much more one contender costs than another, paired over the replications that
   * both have had.
   */
  difference(one: number, other: number): { readonly low: number; readonly high: number } {
    const [a, b] = [this.seen[one]!, this.seen[other]!];
    const of = new Moments(Math.max(this.contenders[one]!.unseen[0]!, this.contenders[other]!.unseen[0]!));
    for (let i = 0; i < Math.min(a.length, b.length); i++) of.add(a[i]! - b[i]!);
    const half = anytimeMargin(of.n, of.deviation, this.alphaOfPair);
    return { low: of.mean - half, high: of.mean + half };
  }

  private limits(one: number): number[] {
    return this.moments[one]!.map((_, k) => k).slice(1);
  }
}

/** Replaces a standard deviation of zero, to avoid division by zero. */
const LEAST = 1e-12;

/** Running mean and standard deviation, by Welford's algorithm (1962). */
class Moments {
  n = 0;
  mean = 0;
  private squares: number;

  /** Starts with the variance of one unobserved incident, since an event that has not occurred yet may still occur. */
  constructor(unseen: number) {
    this.squares = unseen * unseen;
  }

  get deviation(): number {
    return Math.max(Math.sqrt(this.squares / this.n), LEAST);
  }

  add(value: number): void {
    const before = value - this.mean;
    this.n++;
    this.mean += before / this.n;
    this.squares += before * (value - this.mean);
  }
}
