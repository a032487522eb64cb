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

/** What is said to change at a recovery time must be so a hundredth beyond it. */
const BEYOND = 1.01;

/** Recovery times at which something else is advised. */
export function recoveryTimeFlips(market: Market, chosen: Candidate, terms: Terms): (Flip | null)[] {
  const { rto } = terms.objectives;
  // One time can be searched for; of several each would change the advice at another place, depending on the others.
  if (typeof rto === "object") return [];
  return [shorterRto(market, chosen, terms, rto), longerRto(market, chosen, terms, rto)];
}

/** The shortest recovery time the chosen one surely keeps, the longest it surely does not, and what is advised there. */
function shorterRto(market: Market, chosen: Candidate, terms: Terms, rto: number | undefined): Flip | null {
  const judged = (seconds: number, effort: Effort) => judge(market.gauge, chosen, withRto(terms, seconds), effort);
  const found = shortest((seconds) => judged(seconds, "thorough").feasible, SHORTEST, rto ?? LONGEST);
  if (!found) return rto === undefined ? anyRto(market, chosen, advisedAt(market, terms, LONGEST)) : null;
  if (found.below === null) return null;
  const value = Math.min(roundedUp(found.at), rto ?? LONGEST);
  // So far below that a short look tells: others of about its speed are then told from it without much work as well.
  const isPossible = (seconds: number) => judged(seconds, "short").found.rto?.verdict !== "missed";
  const missed = shortest(isPossible, SHORTEST, found.at)?.below ?? SHORTEST;
  const surelyAt = roundedDown(Math.min(missed, value / BEYOND));
  const next = advisedAt(market, terms, surelyAt);
  const text = `the RTO is below ${about(value, surelyAt)}: then ${insteadText(market, next, chosen)}`;
  return { input: "rto", direction: "below", value, surelyAt, to: next?.id ?? null, text };
}

/** A time, and from where on it can be told, where that is more than a hundredth or two away. */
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

/** The shortest recovery time that something cheaper surely keeps, and what is advised just above it. */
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
