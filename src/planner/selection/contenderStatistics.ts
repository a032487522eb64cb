import { minBy } from "../../kernel/collections.js";
import { confidenceSequenceMargin } from "../../kernel/statistics/means/confidenceSequence.js";

/**
 * A participant in a race, known only through its replications. Replications with the same index use common random
 * numbers across contenders.
 */
export interface SelectionContender {
  /** A lower bound on its cost, known without simulation. */
  readonly lowerBound: number;
  /** The effect of one incident that has not been observed yet: on the cost, then on each constraint. */
  readonly unseen: readonly number[];
  /** Announces how many replications will be drawn in this round. */
  prefetch?(count: number): void;
  /**
   * Runs the next replication and returns its cost, followed by its excess over each limit. A limit is met if the mean
   * excess is at most 0.
   */
  draw(): readonly number[];
}

/** The error probability, indifference zones and budget of a race (ranking and selection). */
export interface RankingAndSelectionOptions {
  /** The probability that any decision in the race is wrong. */
  readonly alpha: number;
  /**
   * Differences too small to matter: first in cost, as a fraction of the best cost, then in the distance to each limit.
   */
  readonly indifferenceZones: readonly number[];
  /** The total number of replications after which the race stops with the contenders that remain. */
  readonly maxReplications: number;
}

/**
 * Returns the contenders that need more replications, because it is undecided whether they meet a limit or beat the
 * best by more than the indifference zone.
 */
export function findUndecidedContenders(
  stats: RankingAndSelectionStatistics,
  alive: readonly number[],
  best: number | null,
  { indifferenceZones }: RankingAndSelectionOptions,
): number[] {
  const isSettled = (id: number) =>
    id === best ||
    stats.isBorderline(id) ||
    (best !== null && stats.costDifference(best, id).high <= indifferenceZones[0]! * stats.meanCost(best));
  return alive.filter((id) => !isSettled(id));
}

/**
 * The observations of all contenders in a race, with confidence sequences for their costs, paired differences and
 * limits.
 */
export class RankingAndSelectionStatistics {
  replications = 0;
  /** Each contender's costs in replication order, for paired comparisons. */
  private readonly costSamples: readonly number[][];
  /** Each contender's moments: of its cost, then of each limit. */
  private readonly moments: readonly (readonly RunningMoments[])[];
  private readonly indifferenceZones: readonly number[];
  private readonly pairAlpha: number;
  private readonly limitAlpha: number;

  constructor(
    private readonly contenders: readonly SelectionContender[],
    { alpha, indifferenceZones }: RankingAndSelectionOptions,
  ) {
    this.indifferenceZones = indifferenceZones;
    const [first] = contenders;
    this.costSamples = contenders.map(() => []);
    this.moments = contenders.map(({ unseen }) => unseen.map((id) => new RunningMoments(id)));
    const n = contenders.length;
    this.pairAlpha = alpha / 2 / Math.max(1, n - 1);
    this.limitAlpha = alpha / 2 / Math.max(1, n * (first?.unseen.length ?? 1));
  }

  /** Returns the number of replications that a contender has had. */
  replicationCount(id: number): number {
    return this.costSamples[id]!.length;
  }

  /** Runs one round: the given number of further replications for each contender. */
  draw(round: readonly (readonly [one: number, times: number])[]): void {
    for (const [id, count] of round) this.contenders[id]!.prefetch?.(count);
    for (const [id, count] of round) this.drawContender(id, count);
  }

  private drawContender(id: number, count: number): void {
    for (let i = 0; i < count; i++) {
      const values = this.contenders[id]!.draw();
      this.costSamples[id]!.push(values[0]!);
      for (const [k, value] of values.entries()) this.moments[id]![k]!.add(value);
    }
    this.replications += count;
  }

  meanCost(id: number): number {
    return this.mean(id, 0);
  }

  costUpperBound(id: number): number {
    return this.meanCost(id) + this.margin(id, 0);
  }

  /** Returns the half-width of the confidence sequence for the cost (`k` = 0) or for a limit. */
  margin(id: number, k: number): number {
    const { n, deviation } = this.moments[id]![k]!;
    return confidenceSequenceMargin(n, deviation, this.limitAlpha);
  }

  private mean(id: number, k: number): number {
    return this.moments[id]![k]!.mean;
  }

  /** Whether a contender significantly violates a limit. */
  isInfeasible(id: number): boolean {
    return this.limitIndices(id).some((k) => this.mean(id, k) - this.margin(id, k) > 0);
  }

  /** Whether all of a contender's undecided limits are within their indifference zones. */
  isBorderline(id: number): boolean {
    const open = this.limitIndices(id).filter((k) => this.isUndecided(id, k));
    return open.length > 0 && open.every((k) => this.margin(id, k) <= this.indifferenceZones[k]!);
  }

  private isUndecided(id: number, k: number): boolean {
    return Math.abs(this.mean(id, k)) <= this.margin(id, k);
  }

  /**
   * Finds the contender with the lowest upper bound on cost among those known to meet every limit, so that a few lucky
   * replications do not make a leader.
   */
  findLeader(alive: readonly number[]): number | null {
    const feasible = alive.filter((id) =>
      this.limitIndices(id).every((k) => this.mean(id, k) + this.margin(id, k) <= 0),
    );
    return feasible.length === 0 ? null : minBy(feasible, (id) => this.costUpperBound(id));
  }

  /**
   * Returns a confidence interval for how much more one contender costs than another, paired over the replications that
   * both have had.
   */
  costDifference(id: number, other: number): { readonly low: number; readonly high: number } {
    const [a, b] = [this.costSamples[id]!, this.costSamples[other]!];
    const paired = new RunningMoments(Math.max(this.contenders[id]!.unseen[0]!, this.contenders[other]!.unseen[0]!));
    for (let i = 0; i < Math.min(a.length, b.length); i++) paired.add(a[i]! - b[i]!);
    const half = confidenceSequenceMargin(paired.n, paired.deviation, this.pairAlpha);
    return { low: paired.mean - half, high: paired.mean + half };
  }

  private limitIndices(id: number): number[] {
    return this.moments[id]!.map((_, k) => k).slice(1);
  }
}

/** Replaces a standard deviation of zero, to avoid division by zero. */
const MIN_DEVIATION = 1e-12;

/** Running mean and standard deviation, by Welford's algorithm (1962). */
class RunningMoments {
  n = 0;
  mean = 0;
  private squares: number;

  /** Starts with the variance of one unobserved incident, since an event that has not occurred yet may still occur. */
  constructor(unseen: number) {
    this.squares = unseen * unseen;
  }

  get deviation(): number {
    return Math.max(Math.sqrt(this.squares / this.n), MIN_DEVIATION);
  }

  add(value: number): void {
    const before = value - this.mean;
    this.n++;
    this.mean += before / this.n;
    this.squares += before * (value - this.mean);
  }
}
