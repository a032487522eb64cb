import { maxBy, unique } from "../../../kernel/collections.js";
import { type BddNode, BinaryDecisionDiagram } from "../../../kernel/decisionDiagram/binaryDecisionDiagram.js";
import { atLeastKOfN } from "../../../kernel/decisionDiagram/booleanAlgebra.js";
import { areEqualSpans, extendSpans, longerOf, type OutageSpans, shorterOf } from "./outageSpans.js";

/** One way in which a failure may turn out. */
export interface OutageCase {
  readonly probability: number;
  readonly spans: OutageSpans;
  /** True if the outage would occur even if every switch were instant and successful, and lasts as long as its cause. */
  readonly isStructural: boolean;
}

/** An outage whose length depends on random choices, such as whether a switch succeeds. */
export interface RandomOutage {
  /** Mutually exclusive cases, including that of no outage. Together they are certain. */
  readonly cases: readonly OutageCase[];
  /** The choices that it depends on have numbers from `first` up to but excluding `end`. */
  readonly first: number;
  readonly end: number;
  /** If it is the longer of two outages and still random, those two. */
  readonly operands?: readonly [RandomOutage, RandomOutage];
  /** Returns for each case the choices that lead to it. */
  getConditions(): readonly BddNode[];
}

const NO_OUTAGE: OutageCase = { probability: 1, spans: [], isStructural: false };
const NO_CHOICES = { first: Number.POSITIVE_INFINITY, end: 0 } as const;
/** Probabilities that add up to within this of 1 are taken to be exhaustive. */
const ROUNDING = 1e-12;

function once<T>(compute: () => T): () => T {
  let value: T | undefined;
  return () => {
    value ??= compute();
    return value;
  };
}

const areIndependent = (a: RandomOutage, b: RandomOutage): boolean => a.end <= b.first || b.end <= a.first;

/** Whether no two outages share a choice. They must be sorted by `end`. */
const areAllIndependent = (sorted: readonly RandomOutage[]): boolean =>
  sorted.every((outage, i) => i === 0 || areIndependent(sorted[i - 1]!, outage));

/** Lists the distinct outages, none with operands, of which an outage is the longest. */
function listTerms(outage: RandomOutage): RandomOutage[] {
  const found = new Set([outage]);
  for (const { operands = [] } of found) for (const operand of operands) found.add(operand);
  return [...found].filter(({ operands }) => !operands);
}

/** Returns an outage that lasts this many seconds longer. */
export const extendOutage = ({ cases, first, end, getConditions }: RandomOutage, seconds: number): RandomOutage => ({
  cases: cases.map((one) => ({ ...one, spans: extendSpans(one.spans, seconds) })),
  first,
  end,
  getConditions,
});

/**
 * Random outages as a lattice: "either" is the longer of two, and "both" the shorter. The probabilities of independent
 * outages multiply. Those that share a choice are combined with a decision diagram, so that it is made only once.
 */
export class RandomOutageAlgebra {
  private readonly getBdd = once(() => new BinaryDecisionDiagram());
  /** The probability of each binary choice, which is a variable of the diagram. */
  private readonly chances: number[] = [];
  readonly never: RandomOutage = { cases: [NO_OUTAGE], ...NO_CHOICES, getConditions: () => [this.getBdd().always] };

  /** Returns a new random choice between outages. The probability that they leave is that of no outage. */
  choose(options: readonly OutageCase[]): RandomOutage {
    const cases: OutageCase[] = [];
    const first = this.chances.length;
    let left = 1;
    for (const option of [...options, NO_OUTAGE]) {
      if (option.probability <= 0) continue;
      const isLast = option.probability >= left - ROUNDING;
      cases.push(isLast ? { ...option, probability: left } : option);
      if (isLast) break;
      this.chances.push(option.probability / left);
      left -= option.probability;
    }
    const getConditions = once(() => {
      const bdd = this.getBdd();
      let rest = bdd.always;
      return cases.map((_, i) => {
        const chosen = i === cases.length - 1 ? bdd.always : bdd.variable(first + i);
        const when = bdd.both(rest, chosen);
        rest = bdd.without(rest, chosen);
        return when;
      });
    });
    return { cases, ...(cases.length === 1 ? NO_CHOICES : { first, end: this.chances.length }), getConditions };
  }

  either(a: RandomOutage, b: RandomOutage): RandomOutage {
    if (a === this.never || a === b) return b;
    return b === this.never ? a : this.combine(a, b, true);
  }

  both(a: RandomOutage, b: RandomOutage): RandomOutage {
    return a === this.never || b === this.never ? this.never : this.combine(a, b, false);
  }

  /** Returns the outage during which at least `count` of these last. */
  atLeast(count: number, all: readonly RandomOutage[]): RandomOutage {
    const some = all.filter((outage) => outage !== this.never);
    if (some.length < count) return this.never;
    if (count > 1) return atLeastKOfN(this, count, some);
    some.sort((a, b) => a.end - b.end);
    return (areAllIndependent(some) ? undefined : this.mergeTerms(some)) ?? this.combineByHalves(some);
  }

  /**
   * Returns the longest of outages that overlap only in whole terms, as those of services with a common dependency do.
   * Each term then counts once, and no decision diagram is needed. Returns undefined if two terms share a choice.
   */
  private mergeTerms(outages: readonly RandomOutage[]): RandomOutage | undefined {
    const listed = outages.map((outage) => ({ outage, terms: listTerms(outage) }));
    const all = unique(listed.flatMap(({ terms }) => terms)).sort((a, b) => a.end - b.end);
    if (!areAllIndependent(all)) return undefined;
    const largest = maxBy(listed, ({ terms }) => terms.length);
    const covered = new Set(largest.terms);
    const others = all.filter((term) => !covered.has(term));
    return others[0] ? this.combine(largest.outage, this.combineByHalves(others), true, true) : largest.outage;
  }

  /** Returns the longest of sorted outages. Pairing neighbors keeps independent ones apart, and the diagram small. */
  private combineByHalves(sorted: readonly RandomOutage[], from = 0, to = sorted.length): RandomOutage {
    if (to - from === 1) return sorted[from]!;
    const middle = (from + to) >>> 1;
    return this.either(this.combineByHalves(sorted, from, middle), this.combineByHalves(sorted, middle, to));
  }

  private combine(
    a: RandomOutage,
    b: RandomOutage,
    isEither: boolean,
    isIndependent = areIndependent(a, b),
  ): RandomOutage {
    const getPair = (i: number, j: number): BddNode => this.getBdd().both(a.getConditions()[i]!, b.getConditions()[j]!);
    const cases: (OutageCase & { probability: number; readonly pairs: [number, number][] })[] = [];
    for (const [i, x] of a.cases.entries()) {
      for (const [j, y] of b.cases.entries()) {
        const probability = isIndependent
          ? x.probability * y.probability
          : this.getBdd().probability(getPair(i, j), this.chances);
        if (probability === 0) continue;
        const spans = isEither ? longerOf(x.spans, y.spans) : shorterOf(x.spans, y.spans);
        const isStructural = isEither ? x.isStructural || y.isStructural : x.isStructural && y.isStructural;
        const same = cases.find((other) => other.isStructural === isStructural && areEqualSpans(other.spans, spans));
        if (same) same.probability += probability;
        else cases.push({ probability, spans, isStructural, pairs: [[i, j]] });
        same?.pairs.push([i, j]);
      }
    }
    if (cases.length === 1) return { cases, ...NO_CHOICES, getConditions: this.never.getConditions };
    const getConditions = once(() => {
      const bdd = this.getBdd();
      return cases.map(({ pairs }) => pairs.reduce((when, [i, j]) => bdd.either(when, getPair(i, j)), bdd.never));
    });
    const choices = { first: Math.min(a.first, b.first), end: Math.max(a.end, b.end) };
    return { cases, ...choices, getConditions, ...(isEither && { operands: [a, b] }) };
  }
}
