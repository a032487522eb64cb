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

/** Candidates on the market and the gauge to look at them with. */
export interface Market {
  readonly candidates: readonly Candidate[];
  readonly gauge: Gauge;
  /** True where these are left of more: what is looked for later is looked for among them alone. */
  readonly isShortlist?: boolean;
  /** The question, where settings may be changed as well; absent: they stay. */
  readonly asked?: Asked | undefined;
}

/** Each cluster of a market with the practices that are best for it under the terms. */
export const withBestPractices = ({ candidates, gauge }: Market, terms: Terms): Candidate[] =>
  candidates.map((one) => choosePractices(gauge, one, terms));

/** The market in which each cluster is listed once for every set of practices that could be the best. */
export const withEveryVariant = (market: Market): Market => ({
  ...market,
  candidates: market.candidates.flatMap(listVariants),
});

/** What is advised instead of `chosen`, in words. */
export function insteadText(
  { isShortlist }: Pick<Market, "isShortlist">,
  next: Candidate | undefined,
  chosen: Candidate,
): string {
  if (next) return nameBeside(next, chosen);
  return `${isShortlist ? "none of those shown" : "nothing considered"} surely would`;
}

/** A candidate's cost a year under the terms, with what it was counted from. */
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
  /** Its place among all candidates. */
  readonly i: number;
}

/**
 * Cheapest in total first; of equals the one that is less down, then the simpler one. What costs more to have than others come to
 * with all their outages is not measured before its turn. Each comes with the practices that are best for it.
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

/** The cheapest candidate that meets the terms, with other settings where these are cheaper than another purchase; null when none does. */
export const cheapest = (market: Market, terms: Terms, effort: Effort): Judgement | null =>
  bettered(market, terms, cheapestAsItIs(market, terms, effort));

/** The same with the settings as they are. None that costs more is looked at. */
function cheapestAsItIs(market: Market, terms: Terms, effort: Effort): Judgement | null {
  for (const judgement of inTurn(market, terms, effort)) if (judgement.feasible) return judgement;
  return null;
}

/** What keeps one from being that, at a short look: a cheaper one that does, or itself, as it does not. Returns the id of its cluster, or undefined where nothing does. */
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

/** The advice at a recovery time, in seconds; undefined when nothing surely keeps it. */
export function advisedAt(market: Market, terms: Terms, rto: number): Candidate | undefined {
  return cheapest(market, withRto(terms, rto), "thorough")?.candidate;
}

/** Longest recovery that a person would call one: a search goes no further. Seconds. */
export const LONGEST = 100 * 24 * 3600;
/** And the shortest. */
export const SHORTEST = 1;
/** A bracket is narrow enough when its ends are within 0.05 %. */
const NARROW = 1.0005;

/**
 * The shortest time, or the least factor, within [from, to] for which `holds`, which must stay true once it is: bisected on a log scale to
 * 0.05 %. `at` holds and `below` does not; null when it does not hold at `to`; below null when it holds at `from`.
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

/** The terms with another recovery time; seconds. */
export const withRto = (terms: Terms, rto: number | undefined): Terms => asking(terms, "rto", rto);
