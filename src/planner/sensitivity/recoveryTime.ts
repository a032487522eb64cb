import { formatDuration } from "../../input/units/duration.js";
import { roundedDown, roundedUp } from "../../input/units/rounded.js";
import type { Flip } from "../../results/plan.js";
import type { Candidate } from "../candidates/candidates.js";
import { nameOf } from "../candidates/names.js";
import {
  advisedAt,
  insteadText,
  LONGEST,
  type Market,
  priced,
  SHORTEST,
  shortest,
  withBestPractices,
  withRto,
} from "../candidates/search.js";
import { judge, type Terms } from "../evaluation/judge.js";
import type { Effort } from "../evaluation/known.js";

/** A change of recommendation must hold 1% beyond the break-even RTO. */
const BEYOND = 1.01;

/** Finds the RTOs at which the recommendation changes. */
export function recoveryTimeFlips(market: Market, chosen: Candidate, terms: Terms): (Flip | null)[] {
  const { rto } = terms.objectives;
  // Only a single RTO can be searched. With one per class, each break-even point would depend on the others.
  if (typeof rto === "object") return [];
  return [shorterRto(market, chosen, terms, rto), longerRto(market, chosen, terms, rto)];
}

/**
 * Finds the shortest RTO that the chosen candidate is known to meet, the longest that it is known to miss, and the
 * recommendation there.
 */
function shorterRto(market: Market, chosen: Candidate, terms: Terms, rto: number | undefined): Flip | null {
  const judged = (seconds: number, effort: Effort) => judge(market.gauge, chosen, withRto(terms, seconds), effort);
  const found = shortest((seconds) => judged(seconds, "thorough").feasible, SHORTEST, rto ?? LONGEST);
  if (!found) return rto === undefined ? anyRto(market, chosen, advisedAt(market, terms, LONGEST)) : null;
  if (found.below === null) return null;
  const value = Math.min(roundedUp(found.at), rto ?? LONGEST);
  // Go low enough for a quick assessment to be conclusive, so that candidates of similar speed are also cheap to
  // decide.
  const isPossible = (seconds: number) => judged(seconds, "short").found.rto?.verdict !== "missed";
  const missed = shortest(isPossible, SHORTEST, found.at)?.below ?? SHORTEST;
  const surelyAt = roundedDown(Math.min(missed, value / BEYOND));
  const next = advisedAt(market, terms, surelyAt);
  const text = `the RTO is below ${about(value, surelyAt)}: then ${insteadText(market, next, chosen)}`;
  return { input: "rto", direction: "below", value, surelyAt, to: next?.id ?? null, text };
}

/** Formats a break-even time, with its inconclusive range if that is wider than about 2%. */
function about(value: number, surelyAt: number): string {
  const told = `about ${formatDuration(value)}`;
  return value / surelyAt < BEYOND * BEYOND
    ? told
    : `${told} (down to ${formatDuration(surelyAt)} it is too close to tell)`;
}

function anyRto(market: Market, chosen: Candidate, next: Candidate | undefined): Flip | null {
  if (next?.id === chosen.id) return null;
  const text = `a recovery time is asked at all, were it months: then ${insteadText(market, next, chosen)}`;
  return { input: "rto", direction: "below", value: null, surelyAt: null, to: next?.id ?? null, text };
}

/** Finds the shortest RTO that a cheaper candidate is known to meet, and the recommendation just above it. */
function longerRto(market: Market, chosen: Candidate, terms: Terms, rto: number | undefined): Flip | null {
  if (rto === undefined) return null;
  const own = priced(market, chosen, terms).total;
  let enough: number | null = null;
  for (const candidate of withBestPractices(market, terms)) {
    if (priced(market, candidate, terms).total.low >= own.low || candidate.id === chosen.id) continue;
    const keeps = (seconds: number) => judge(market.gauge, candidate, withRto(terms, seconds), "thorough").feasible;
    enough = shortest(keeps, rto, enough ?? LONGEST)?.at ?? enough;
  }
  if (enough === null) return null;
  const value = roundedUp(enough);
  const surelyAt = roundedUp(value * BEYOND);
  const next = advisedAt(market, terms, surelyAt);
  if (!next || next.id === chosen.id || advisedAt(market, terms, enough / BEYOND)?.id !== chosen.id) return null;
  const text = `an RTO of about ${formatDuration(value)} is enough: then ${nameOf(next)}`;
  return { input: "rto", direction: "above", value, surelyAt, to: next.id, text };
}
