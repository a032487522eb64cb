import type { Model } from "../../../kernel/stochasticModel.js";
import type { WorldState } from "../../../kernel/worldStateLayout.js";

/**
 * Is called just before and just after the handler of every activity. `after` also learns whether anything observable
 * changed.
 */
export interface ActivityListener<W extends WorldState = WorldState> {
  before?(activity: number, subject: number, world: W): void;
  after?(activity: number, subject: number, world: W, changed: boolean): void;
}

/** Wraps a model so that `listener` is called before and after every activity handler. */
export function withActivityListener<W extends WorldState>(model: Model<W>, listener: ActivityListener<W>): Model<W> {
  return {
    ...model,
    fire(activity, subject, world, scheduler) {
      listener.before?.(activity, subject, world);
      const changed = model.fire(activity, subject, world, scheduler) !== false;
      listener.after?.(activity, subject, world, changed);
      return changed;
    },
  };
}
