import type { Flip } from "../../results/plan.js";
import type { Market } from "../candidates/search.js";
import type { Judgement, Terms } from "../evaluation/judge.js";
import { availabilityFlips } from "./availability.js";
import { downtimePriceFlips } from "./downtimePrice.js";
import { machinePriceFlips } from "./machinePrice.js";
import { modelFlips } from "./model.js";
import { recoveryTimeFlips } from "./recoveryTime.js";

/**
 * Finds the input values at which the recommendation changes. Each is found by search and confirmed by choosing again
 * on both sides.
 * @param variesModel whether to vary the model's parameters too; each step of that solves every candidate again.
 * @param onProgress called before each kind of search, as these may be slow.
 */
export function flipsOf(
  market: Market,
  chosen: Judgement,
  others: readonly Judgement[],
  terms: Terms,
  ofModel: boolean,
  looking: (part: number, of: number) => void = () => {},
): Flip[] {
  const { candidate } = chosen;
  const kinds = [
    () => downtimePriceFlips(market, candidate, terms),
    () => availabilityFlips(market, chosen, terms),
    () => machinePriceFlips(market, candidate, terms),
    () => recoveryTimeFlips(market, candidate, terms),
    () => (ofModel ? modelFlips(market, [chosen, ...others], terms) : []),
  ];
  return kinds
    .flatMap((find, i) => {
      looking(i, kinds.length);
      return find();
    })
    .filter((flip) => flip !== null);
}
