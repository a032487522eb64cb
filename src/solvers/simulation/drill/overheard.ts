import type { Model } from "../../../kernel/model.js";
import type { World } from "../../../kernel/world.js";

/** Is told of every activity just before and just after its handler, and whether anything came of it that could be seen. */
export interface Ear<W extends World = World> {
  before?(activity: number, subject: number, world: W): void;
  after?(activity: number, subject: number, world: W, stirs: boolean): void;
}

/** The same model, with somebody listening. */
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
