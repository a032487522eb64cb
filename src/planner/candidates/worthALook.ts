import { remembered } from "../../kernel/remembered.js";
import type { Progress } from "../../study/method/ask.js";
import { boundTotalCost, priceEnvironment } from "../environment/variants.js";
import { judge, type Terms } from "../evaluation/judge.js";
import type { Candidate } from "./candidates.js";
import { bestSoFar } from "./names.js";
import { byTotal, type Market, priced } from "./search.js";

/** So many candidates are simulated in a few seconds; a large one counts once for so many of its nodes, up to a third of them. */
const SIMULATED = 10;
const NODES = 12;
/** In an environment fewer are enough: the table of measures says what more zones and more nodes buy. */
const SIMULATED_IN_ENVIRONMENT = 4;
/** Of those that cannot be the advice so many are looked at in any case: they tell what more money buys. */
const DEARER = 2;
/** What costs more by less than a hundredth may be a tie. */
const TIE = 1.01;

/**
 * The market without the dearest candidates, where simulating them would take long and cannot change the advice: they cost more to have
 * than one that does what is asked comes to with all its outages.
 */
export function worthALook(market: Market, terms: Terms, progress: Progress): Market {
  const { candidates, gauge } = market;
  const best = firstThatDoes(market, terms, progress);
  if (!best) return market;
  const { high } = priced(market, best, terms).total;
  // The cost of the environment and of practices is no reason for a wider tie.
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
