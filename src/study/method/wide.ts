import { isClusterModel } from "../../cluster/model.js";
import type { Model } from "../../kernel/model.js";

/** Cells of a world from which on all its clocks, or all its states, are work to go through: thousands of nodes. */
const WIDE = 10_000;
const HANDFUL = 4;

export const isWide = ({ layout }: Model): boolean => layout.size > WIDE;

/** Up to how many states a chain is worth a try, where a narrow world may have `most`. */
export const worthTrying = (model: Model, most: number): number =>
  isWide(model) || fewestStates(model) > most ? HANDFUL : most;

/** No cluster has fewer states: with hundreds of nodes it need not be tried. */
const FEWEST_STATES = 8;

/**
 * Its chain has so many states at least. Where every node may fail at any time, any number of the n in a class may be down in each of
 * m ways, noticed or not yet: n + m over m.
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
