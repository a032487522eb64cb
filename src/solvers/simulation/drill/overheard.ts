import type { Model } from "../../../kernel/model.js";
import type { World } from "../../../kernel/world.js";

/**
 * Is called just before and just after the handler of every activity. `after` also learns whether anything observable
 * changed.
 */
export interface Ear<W extends World = World> {
  before?(activity: number, subject: number, world: W): void;
  after?(activity: number, subject: number, world: W, stirs: boolean): void;
}

/** Wraps a model so that `listener` is called before and after every activity handler. */
export function overheard<W extends World>(model: Model<W>, ear: Ear<W>): Model<W> {
  return {
    ...model,
    fire(activity, subject, world, declare) {
      ear.before?.(activity, subject, world);
      const stirs = model.fire(activity, subject, world, declare) !== false;
      ear.after?.(activity, subject, world, stirs);
      return stirs;
    },
  };
}
