import { isClusterModel } from "../../cluster/clusterModel.js";
import type { Model } from "../../kernel/stochasticModel.js";

/** The world size in cells (thousands of nodes) from which iterating over all clocks or states is expensive. */
const WIDE_WORLD_CELLS = 10_000;
const TOKEN_STATE_LIMIT = 4;

/** Checks whether a model has so many nodes that iterating over its clocks or states is expensive. */
export const hasLargeStateVector = ({ layout }: Model): boolean => layout.size > WIDE_WORLD_CELLS;

/**
 * Returns the state limit for an attempt to generate a model's chain: `max`, or a token few if the model is clearly too
 * large.
 */
export const chooseMarkovStateLimit = (model: Model, max: number): number =>
  hasLargeStateVector(model) || estimateMinChainStates(model) > max ? TOKEN_STATE_LIMIT : max;

/** No cluster's chain has fewer states, so with hundreds of nodes it need not be tried. */
const MIN_STATES = 8;

/**
 * Returns a lower bound on the states of a model's chain. If every node can fail at any time, any number of the n in a
 * class can be down in each of m ways (detected or not), giving C(n + m, m).
 */
export function estimateMinChainStates(model: Model): number {
  if (!isClusterModel(model)) return MIN_STATES;
  const { classes, standby, survivorsFailWhileDown } = model.cluster.config;
  if (!survivorsFailWhileDown || standby.factor === 0) return MIN_STATES;
  const states = classes.map(({ count, modes }) =>
    modes
      .filter(({ life }) => life.mean < Number.POSITIVE_INFINITY)
      .flatMap(({ detection, repair }) => [detection, repair].filter(({ mean }) => mean > 0))
      .reduce((choices, _, i) => (choices * (count + i + 1)) / (i + 1), 1),
  );
  return Math.max(MIN_STATES, ...states);
}
