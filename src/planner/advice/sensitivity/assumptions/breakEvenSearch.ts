import { minBy } from "../../../../kernel/collections.js";
import { pow } from "../../../../kernel/math/deterministicMath.js";
import { memoize } from "../../../../kernel/memoize.js";
import type { AssumptionVariation, Overturn } from "./whatIf.js";

/** Where a variation overturns the recommendation, as a share of the way from the assumed value to its limit. */
export interface BreakEven {
  readonly variation: AssumptionVariation;
  readonly position: number;
  readonly overturn: Overturn;
}

/** Interpolates between a variation's assumed value and its limit: on a logarithmic scale, unless that starts at 0. */
export function findValueAt({ assumed, limit, unit }: AssumptionVariation, position: number): number {
  const isLinear = unit === "fraction" || assumed * limit === 0;
  return isLinear ? assumed + position * (limit - assumed) : assumed * pow(limit / assumed, position);
}

/** A bisection of a variation's range. The recommendation stands at `low`, and `overturn` is what happens at `high`. */
interface Bracket {
  readonly variation: AssumptionVariation;
  low: number;
  high: number;
  overturn: Overturn;
  stepsLeft: number;
}

/** Each variation has one bracket, so that a later search goes on where an earlier one stopped. */
const getBracket = memoize((variation: AssumptionVariation): Bracket | null => {
  const overturn = variation.findOverturn(variation.limit);
  return overturn && { variation, low: 0, high: 1, overturn, stepsLeft: variation.steps };
}, new WeakMap());

/** The least that the position of a bracket's break-even value can turn out to be. */
const boundPosition = ({ low, high, stepsLeft }: Bracket): number => low + (high - low) / (2 << stepsLeft);

function halve(bracket: Bracket): void {
  const middle = (bracket.low + bracket.high) / 2;
  const overturn = bracket.variation.findOverturn(findValueAt(bracket.variation, middle));
  if (overturn) {
    bracket.high = middle;
    bracket.overturn = overturn;
  } else bracket.low = middle;
  bracket.stepsLeft--;
}

/**
 * Yields the break-even values of some variations, the one nearest to its assumed value first. It is a best-first search: it
 * bisects only the range that could hold the next value, and so finds the first without finishing the others.
 */
export function* yieldNearestFirst(variations: readonly AssumptionVariation[]): Generator<BreakEven> {
  const open = variations.flatMap((variation) => getBracket(variation) ?? []);
  while (open.length > 0) {
    const nearest = minBy(open, boundPosition);
    if (nearest.stepsLeft > 0) halve(nearest);
    else {
      open.splice(open.indexOf(nearest), 1);
      yield { variation: nearest.variation, position: boundPosition(nearest), overturn: nearest.overturn };
    }
  }
}
