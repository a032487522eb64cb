import { share } from "../../input/format/numbers.js";
import { exactly } from "../../kernel/statistics/estimates.js";
import type { Flip } from "../../results/plan.js";
import { cheapest, estimateTotal, insteadText, type Market, withEveryVariant } from "../candidates/search.js";
import { asking, type Judgement, judge, type Terms } from "../evaluation/judge.js";

/** The relative offset in unavailability at which the near side of a break-even point is checked. */
const ASIDE = 1e-6;
/** A change of recommendation must hold 1% beyond the break-even point; smaller differences do not matter. */
const BEYOND = 1.01;

/**
 * Finds the availability targets at which the recommendation changes: where a cheaper candidate is enough, and where
 * the chosen one no longer is.
 */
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
 * Returns the break-even point at an unavailability, if the recommendation holds on the near side and changes on the
 * far side. For a stricter target, the far side lies beyond the chosen candidate's whole confidence interval.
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
