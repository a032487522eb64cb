import { minBy } from "../../kernel/collections.js";
import { anytimeMargin } from "../../kernel/statistics/means/anytime.js";

/** One that takes part in a race: known by replications, of which the same number is of the same storms for everybody. */
export interface Contender {
  /** What it costs at least, which is known without any. */
  readonly floor: number;
  /** Cost of one incident, and its share in each limit: what may not have been seen yet. */
  readonly unseen: readonly number[];
  /** So many replications will be drawn in this round. */
  foresee?(count: number): void;
  /** The next replication: its cost, and how far it is beyond each limit; a limit is kept where the mean is not above 0. */
  draw(): readonly number[];
}

/** What a race asks. */
export interface Race {
  /** Probability that any of all the decisions is wrong. */
  readonly alpha: number;
  /** What does not matter: a difference in cost, as share of that of the best, then a distance to each limit. */
  readonly zones: readonly number[];
  /** Replications of all together after which those that are left are left. */
  readonly most: number;
}

/** Those of whom more has to be seen: it is open whether they keep a limit, or whether the best is within the zone of them. */
export function openOf(field: Field, alive: readonly number[], best: number | null, { zones }: Race): number[] {
  const isSettled = (one: number) =>
    one === best ||
    field.isClose(one) ||
    (best !== null && field.difference(best, one).high <= zones[0]! * field.costs(best));
  return alive.filter((one) => !isSettled(one));
}

/** What was seen of each, in the order of the replications. */
export class Field {
  draws = 0;
  /** Costs in the order of the replications, for pairs. */
  private readonly seen: readonly number[][];
  /** Of the costs and of each limit. */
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

  /** Replications of one. */
  drawsOf(one: number): number {
    return this.seen[one]!.length;
  }

  /** A round: so many further replications of each of these. */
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

  /** Half the width of the interval of a cost, or of the distance to a limit. */
  margin(one: number, k: number): number {
    const { n, deviation } = this.moments[one]![k]!;
    return anytimeMargin(n, deviation, this.alphaOfLimit);
  }

  private mean(one: number, k: number): number {
    return this.moments[one]![k]!.mean;
  }

  /** Surely beyond a limit. */
  isOut(one: number): boolean {
    return this.limits(one).some((k) => this.mean(one, k) - this.margin(one, k) > 0);
  }

  /** So close to a limit that it does not matter on which side. */
  isClose(one: number): boolean {
    const open = this.limits(one).filter((k) => this.isOpen(one, k));
    return open.length > 0 && open.every((k) => this.margin(one, k) <= this.zones[k]!);
  }

  private isOpen(one: number, k: number): boolean {
    return Math.abs(this.mean(one, k)) <= this.margin(one, k);
  }

  /** Of those that surely keep every limit the one that costs least at the worst: nobody leads by luck in a few replications. */
  leader(alive: readonly number[]): number | null {
    const sure = alive.filter((one) => this.limits(one).every((k) => this.mean(one, k) + this.margin(one, k) <= 0));
    return sure.length === 0 ? null : minBy(sure, (one) => this.atMost(one));
  }

  /** How much more one costs than another, of the storms that both have met. */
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

/** Stands in for no deviation at all, by which nobody can divide. */
const LEAST = 1e-12;

/** Mean and spread of values as they come (Welford's way). */
class Moments {
  n = 0;
  mean = 0;
  private squares: number;

  /** With one incident more than were seen: what has not happened yet is not what never happens. */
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
