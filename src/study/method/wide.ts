import { isClusterModel } from "../../cluster/model.js";
import type { Model } from "../../kernel/model.js";

/** The world size in cells (thousands of nodes) from which iterating over all clocks or states is expensive. */
const WIDE = 10_000;
const HANDFUL = 4;

/** Checks whether a model has so many nodes that iterating over its clocks or states is expensive. */
export const isWide = ({ layout }: Model): boolean => layout.size > WIDE;

/**
 * Returns the state limit for an attempt to generate a model's chain: `max`, or a token few if the model is clearly too
 * large.
 */
export const worthTrying = (model: Model, most: number): number =>
  isWide(model) || fewestStates(model) > most ? HANDFUL : most;

/** No cluster's chain has fewer states, so with hundreds of nodes it need not be tried. */
const FEWEST_STATES = 8;

/**
 * Returns a lower bound on the states of a model's chain. If every node can fail at any time, any number of the n in a
 * class can be down in each of m ways (detected or not), giving C(n + m, m).
 */
export function fewestStates(model: Model): number {
  if (!isClusterModel(model)) return FEWEST_STATES;
  const { classes, standby, survivorsFailWhileDown } = model.cluster.plant;
  if (!survivorsFailWhileDown || standby.factor === 0) return FEWEST_STATES;
  const states = classes.map(({ count, modes }) =>
    modes
      .filter(({ life }) => life.mean < Number.POSITIVE_INFINITY)
      .flatMap(({ detection, repair }) => [detection, repair].filter(({ mean }) => mean > 0))
      .reduce((choices, _, way) => (choices * (count + way + 1)) / (way + 1), 1),
  );
  return Math.max(FEWEST_STATES, ...states);
}
