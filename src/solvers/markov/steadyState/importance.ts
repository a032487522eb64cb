import type { Model } from "../../../kernel/model.js";
import { type Chain, componentLevel, levelVector } from "../stateSpace/chain.js";

/** The contribution of one component to steady-state unavailability. */
export interface Importance {
  readonly component: string;
  /** The failure mode; null for all modes together. */
  readonly fault: string | null;
  readonly count: number;
  /** The fraction of time that one unit is failed in this mode. */
  readonly failed: number;
  /**
   * P(down | failed in this mode) − P(down | working). This is the Birnbaum importance if components fail and are
   * repaired independently.
   */
  readonly birnbaum: number;
}

/**
 * Computes the Birnbaum importance of one unit of each component, for a reward between 0 and 1: how much more the
 * service is down while the unit is failed than while it works. Components are dependent here (through crews and
 * failovers), so both are conditional fractions of time. Components that never fail or never work are omitted.
 */
export function importances(chain: Chain, pi: Float64Array, model: Model, down: Float64Array): Importance[] {
  const components = model.components ?? [];
  const failedBy = components.map((_, c) => levelVector(chain, chain.levelNames.indexOf(componentLevel(c))));
  const names = [...new Set(components.map(({ name }) => name))];
  return names.flatMap((name) => {
    const own = components.flatMap((component, c) =>
      component.name === name ? [{ ...component, failed: failedBy[c]! }] : [],
    );
    const whole = { fault: null, count: own[0]!.count, failed: sumOf(own.map(({ failed }) => failed)) };
    const kinds = own.length === 1 ? [whole] : [whole, ...own];
    return kinds.flatMap(({ fault, count, failed }) => {
      const [bad, good] = [totals(pi, down, failed, count), totals(pi, down, works(whole.failed, count), count)];
      if (!(bad.time > 0 && good.time > 0)) return [];
      const birnbaum = bad.down / bad.time - good.down / good.time;
      return [{ component: name, fault, count, failed: bad.time, birnbaum }];
    });
  });
}

const works = (failed: Float64Array, count: number): Float64Array => failed.map((number) => count - number);

function sumOf(vectors: readonly Float64Array[]): Float64Array {
  return vectors[0]!.map((_, s) => vectors.reduce((sum, vector) => sum + vector[s]!, 0));
}

/**
 * Returns the fraction of time that a given one of `count` units is among those counted, and the same fraction weighted
 * by the reward.
 */
function totals(pi: Float64Array, level: Float64Array, counted: Float64Array, count: number) {
  let [time, down] = [0, 0];
  for (let s = 0; s < pi.length; s++) {
    const share = (pi[s]! * counted[s]!) / count;
    time += share;
    down += share * level[s]!;
  }
  return { time, down };
}
