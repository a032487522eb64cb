import { bisect, geometricMean } from "../../kernel/math/bisection.js";
import { findCluster } from "../environment/cluster.js";
import { boundTotalCost, choosePractices, listVariants } from "../environment/variants.js";
import { asking, type Judgement, judge, misfits, type Price, priceOf, type Terms } from "../evaluation/judge.js";
import type { Effort } from "../evaluation/known.js";
import { cautious, type Gauge } from "../evaluation/measure.js";
import type { Asked } from "../question.js";
import { bettered } from "../settings/bettered.js";
import type { Candidate } from "./candidates.js";
import { nameBeside } from "./names.js";

/** The candidates to choose from, and the evaluator that measures them. */
export interface Market {
  readonly candidates: readonly Candidate[];
  readonly gauge: Gauge;
  /** True if the candidates are a shortlist of a larger set. Later searches cover only the shortlist. */
  readonly isShortlist?: boolean;
  /** The plan context, if settings may be tuned; absent if they are fixed. */
  readonly asked?: Asked | undefined;
}

/** Returns each cluster of a set with the practices that are best for it under the requirements. */
export const withBestPractices = ({ candidates, gauge }: Market, terms: Terms): Candidate[] =>
  candidates.map((one) => choosePractices(gauge, one, terms));

/** Returns a candidate set that lists each cluster once for every set of practices that could be the best. */
export const withEveryVariant = (market: Market): Market => ({
  ...market,
  candidates: market.candidates.flatMap(listVariants),
});

/** Describes what is recommended instead of `chosen`, or says that nothing is. */
export function insteadText(
  { isShortlist }: Pick<Market, "isShortlist">,
  next: Candidate | undefined,
  chosen: Candidate,
): string {
  if (next) return nameBeside(next, chosen);
  return `${isShortlist ? "none of those shown" : "nothing considered"} surely would`;
}

/** Estimates a candidate's annual cost and its breakdown. */
export function priced({ gauge }: Market, candidate: Candidate, terms: Terms): Price {
  return priceOf(candidate, gauge.measure(candidate), terms);
}

/** The total cost per year: its mean, or its upper bound if there is no mean. */
export const estimateTotal = (market: Market, candidate: Candidate, terms: Terms): number =>
  cautious(priced(market, candidate, terms).total);

interface Ranked {
  readonly candidate: Candidate;
  readonly total: number;
  readonly down: number;
  /** Its position among all candidates. */
  readonly i: number;
}

/**
 * Yields the candidates, each with its best practices, by total cost; ties go to less downtime, then to the simpler
 * design. Evaluation is lazy: a candidate is measured only after those whose total is below its lower cost bound have
 * been yielded.
 */
export function* byTotal({ candidates, gauge }: Market, terms: Terms): Generator<Candidate> {
  const waiting = candidates.map((candidate, i) => ({ candidate, i, floor: boundTotalCost(candidate, terms) }));
  waiting.sort((a, b) => a.floor - b.floor || a.i - b.i);
  const ranked: Ranked[] = [];
  for (const { candidate: cluster, i, floor } of waiting) {
    while (ranked[0] && ranked[0].total < floor) yield ranked.shift()!.candidate;
    gauge.measure(cluster, () => waiting.map((one) => one.candidate));
    const candidate = choosePractices(gauge, cluster, terms);
    const measured = gauge.measure(candidate);
    const total = cautious(priceOf(candidate, measured, terms).total);
    ranked.push({ candidate, i, total, down: cautious(measured.unavailability) });
    ranked.sort((a, b) => a.total - b.total || a.down - b.down || a.i - b.i);
  }
  for (const { candidate } of ranked) yield candidate;
}

/**
 * Finds the cheapest candidate that meets the requirements, tuning settings where that costs less than another
 * purchase. Returns null if there is none.
 */
export const cheapest = (market: Market, terms: Terms, effort: Effort): Judgement | null =>
  bettered(market, terms, cheapestAsItIs(market, terms, effort));

/** Finds the cheapest feasible candidate without tuning. More expensive ones are not assessed. */
function cheapestAsItIs(market: Market, terms: Terms, effort: Effort): Judgement | null {
  for (const judgement of inTurn(market, terms, effort)) if (judgement.feasible) return judgement;
  return null;
}

/**
 * Checks with quick assessments whether `chosen` is still the cheapest feasible candidate. Returns undefined if so.
 * Otherwise returns the cluster id of a cheaper feasible candidate, or its own if it is infeasible.
 */
export function inTheWayOf(market: Market, chosen: Candidate, terms: Terms): string | undefined {
  const own = findCluster(chosen).id;
  for (const { candidate, feasible } of inTurn(market, terms, "short")) {
    if (candidate.id === chosen.id) return feasible ? undefined : own;
    if (feasible) return findCluster(candidate).id;
  }
  return own;
}

function* inTurn(market: Market, terms: Terms, effort: Effort): Generator<Judgement> {
  const candidates = market.candidates.filter((one) => misfits(one, terms).length === 0);
  for (const candidate of byTotal({ ...market, candidates }, terms))
    yield judge(market.gauge, candidate, terms, effort);
}

/** Returns the recommendation for an RTO in seconds; undefined if no candidate is known to meet it. */
export function advisedAt(market: Market, terms: Terms, rto: number): Candidate | undefined {
  return cheapest(market, withRto(terms, rto), "thorough")?.candidate;
}

/** The longest recovery time that searches consider, in seconds. */
export const LONGEST = 100 * 24 * 3600;
/** The shortest recovery time that searches consider, in seconds. */
export const SHORTEST = 1;
/** Bisection stops when the ends of the bracket are within 0.05%. */
const NARROW = 1.0005;

/**
 * Finds the smallest value in [from, to] at which the monotone predicate `holds` is true, by bisection on a log scale
 * to 0.05%. It is true at `at` and false at `below`, which is null if it already holds at `from`. Returns null if it is
 * false at `to`.
 */
export function shortest(
  holds: (seconds: number) => boolean,
  from = SHORTEST,
  to = LONGEST,
): { readonly below: number | null; readonly at: number } | null {
  if (!holds(to)) return null;
  if (holds(from)) return { below: null, at: from };
  const { low, high } = bisect([from, to], holds, { midpoint: geometricMean, isNarrow: (a, b) => b / a <= NARROW });
  return { below: low, at: high };
}

/** Returns the requirements with a different RTO, in seconds. */
export const withRto = (terms: Terms, rto: number | undefined): Terms => asking(terms, "rto", rto);
