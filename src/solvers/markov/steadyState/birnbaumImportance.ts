import type { Model } from "../../../kernel/stochasticModel.js";
import { failedUnitsRewardName, getRewardVector, type MarkovChain } from "../stateSpace/markovChain.js";

/** The contribution of one component to steady-state unavailability. */
export interface ComponentImportance {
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
export function computeBirnbaumImportance(
  chain: MarkovChain,
  pi: Float64Array,
  model: Model,
  down: Float64Array,
): ComponentImportance[] {
  const components = model.components ?? [];
  const failedBy = components.map((_, c) => getRewardVector(chain, chain.levelNames.indexOf(failedUnitsRewardName(c))));
  const names = [...new Set(components.map(({ name }) => name))];
  return names.flatMap((name) => {
    const modes = components.flatMap((component, c) =>
      component.name === name ? [{ ...component, failed: failedBy[c]! }] : [],
    );
    const anyMode = { fault: null, count: modes[0]!.count, failed: sumVectors(modes.map(({ failed }) => failed)) };
    const kinds = modes.length === 1 ? [anyMode] : [anyMode, ...modes];
    return kinds.flatMap(({ fault, count, failed }) => {
      const whenFailed = sumConditional(pi, down, failed, count);
      const whenWorking = sumConditional(pi, down, countWorking(anyMode.failed, count), count);
      if (!(whenFailed.time > 0 && whenWorking.time > 0)) return [];
      const birnbaum = whenFailed.down / whenFailed.time - whenWorking.down / whenWorking.time;
      return [{ component: name, fault, count, failed: whenFailed.time, birnbaum }];
    });
  });
}

const countWorking = (failed: Float64Array, count: number): Float64Array => failed.map((number) => count - number);

function sumVectors(vectors: readonly Float64Array[]): Float64Array {
  return vectors[0]!.map((_, s) => vectors.reduce((sum, vector) => sum + vector[s]!, 0));
}

/**
 * Returns the fraction of time that a given one of `count` units is among those counted, and the same fraction weighted
 * by the reward.
 */
function sumConditional(pi: Float64Array, reward: Float64Array, counted: Float64Array, count: number) {
  let time = 0;
  let down = 0;
  for (let s = 0; s < pi.length; s++) {
    const share = (pi[s]! * counted[s]!) / count;
    time += share;
    down += share * reward[s]!;
  }
  return { time, down };
}
