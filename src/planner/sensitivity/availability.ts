import { share } from "../../input/format/numbers.js";
import { exactly } from "../../kernel/statistics/estimates.js";
import type { Flip } from "../../results/plan.js";
import { cheapest, estimateTotal, insteadText, type Market, withEveryVariant } from "../candidates/search.js";
import { asking, type Judgement, judge, type Terms } from "../evaluation/judge.js";

/** As share of the unavailability, on this side of an availability at which the advice flips. */
const ASIDE = 1e-6;
/** What is said to change must be so a hundredth beyond it: a smaller difference nobody asks for. */
const BEYOND = 1.01;

/** Availabilities at which something else is advised: where something cheaper is enough, and where the chosen one no longer is. */
export function availabilityFlips(market: Market, chosen: Judgement, terms: Terms): (Flip | null)[] {
  const { availability } = terms.objectives;
  if (availability === undefined) return [];
  const own = estimateTotal(market, chosen.candidate, terms);
  const free = asking(terms, "availability", 0);
  const cheaper = withEveryVariant(market).candidates.filter(
    (candidate) => candidate.infrastructure < own && estimateTotal(market, candidate, terms) < own,
  );
  const enough = cheaper
    .filter((candidate) => judge(market.gauge, candidate, free, "thorough").feasible)
    .map((candidate) => market.gauge.measure(candidate).unavailability.high);
  return [
    enough.length === 0 ? null : flipAt(market, chosen, terms, Math.min(...enough), "below"),
    flipAt(market, chosen, terms, chosen.measured.unavailability.high, "above"),
  ];
}

/**
 * The flip at an unavailability, if the advice is as it is on this side, and another one on the other: where more is asked than the chosen
 * one surely keeps, that is beyond all that it may keep.
 */
function flipAt(
  market: Market,
  { candidate, measured }: Judgement,
  terms: Terms,
  unavailability: number,
  direction: Flip["direction"],
): Flip | null {
  const adviceAt = (down: number) => cheapest(market, asking(terms, "availability", 1 - down), "thorough")?.candidate;
  const [near, far] =
    direction === "below"
      ? [unavailability * (1 - ASIDE), unavailability * BEYOND]
      : [unavailability * (1 + ASIDE), Math.min(unavailability, measured.unavailability.low) / BEYOND];
  const next = adviceAt(far);
  if (next?.id === candidate.id || adviceAt(near)?.id !== candidate.id) return null;
  const value = 1 - unavailability;
  const then = insteadText(market, next, candidate);
  const asked = share(exactly(value));
  const untold =
    unavailability / far < BEYOND * BEYOND
      ? ""
      : ` (up to ${share(exactly(1 - Number(far.toPrecision(2))))} it is too close to tell)`;
  const text =
    direction === "below"
      ? `${asked} available is enough: then ${then}`
      : `more than ${asked} available is asked${untold}: then ${then}`;
  return { input: "availability", direction, value, surelyAt: 1 - far, to: next?.id ?? null, text };
}
