import { remembered } from "../../kernel/remembered.js";
import type { Progress } from "../../study/method/ask.js";
import { boundTotalCost, priceEnvironment } from "../environment/variants.js";
import { judge, type Terms } from "../evaluation/judge.js";
import type { Candidate } from "./candidates.js";
import { bestSoFar } from "./names.js";
import { byTotal, type Market, priced } from "./search.js";

/**
 * This many candidates can be simulated in a few seconds. A large one counts once per `NODES_PER_BUDGET_UNIT` nodes, up
 * to a third of the budget.
 */
const SIMULATED = 10;
const NODES = 12;
/** With an environment fewer are enough, because the table of measures shows what more zones and nodes buy. */
const SIMULATED_IN_ENVIRONMENT = 4;
/** At least this many candidates that are too expensive to win are evaluated, to show what more money buys. */
const DEARER = 2;
/** A cost less than 1% higher may be a tie. */
const TIE = 1.01;

/**
 * Drops the most expensive candidates if simulating them would be slow and cannot change the recommendation, because
 * their infrastructure alone costs more than the total of a feasible candidate.
 */
export function worthALook(market: Market, terms: Terms, progress: Progress): Market {
  const { candidates, gauge } = market;
  const best = firstThatDoes(market, terms, progress);
  if (!best) return market;
  const { high } = priced(market, best, terms).total;
  // The cost of the environment and of practices does not widen the tie margin.
  const most = TIE * high - (TIE - 1) * priceEnvironment(best, terms);
  const enough = best.exposure ? SIMULATED_IN_ENVIRONMENT : SIMULATED;
  let simulated = 0;
  let dearer = 0;
  const floor = remembered((one: Candidate) => boundTotalCost(one, terms));
  const byPrice = candidates.toSorted((a, b) => floor(a) - floor(b));
  for (const [i, one] of byPrice.entries()) {
    progress(i, candidates.length, () => bestSoFar(best));
    if (simulated >= enough && dearer >= DEARER)
      return { ...market, candidates: candidates.filter((other) => byPrice.indexOf(other) < i), isShortlist: true };
    if (floor(one) > most) dearer++;
    if (gauge.measure(one, () => byPrice).method !== "exact")
      simulated += Math.min(Math.ceil(one.nodes / NODES), SIMULATED / 3);
  }
  return market;
}

function firstThatDoes(market: Market, terms: Terms, progress: Progress) {
  let done = 0;
  for (const candidate of byTotal(market, terms)) {
    progress(done++, market.candidates.length);
    if (judge(market.gauge, candidate, terms, "thorough").feasible) return candidate;
  }
  return undefined;
}
