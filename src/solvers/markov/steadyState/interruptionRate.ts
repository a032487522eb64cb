import type { Law } from "../../../kernel/distributions/law.js";
import { type Declare, DOWN, type Model } from "../../../kernel/model.js";

interface Clock {
  readonly activity: number;
  readonly subject: number;
  readonly perSecond: number;
}

/** Of choices the likeliest way, and nothing else. */
const DEAF: Declare = {
  start() {},
  cancel() {},
  scale() {},
  choose: (_activity, _subject, weights) => weights.indexOf(Math.max(...weights)),
  mark() {},
};

/**
 * How often, a second, a model that is as new is taken down by one thing: the rates, 1/mean life, of all clocks that run in it and
 * whose end does that, at once or by what it sets off. It lets each of them end once, and looks.
 */
export function interruptionRate(model: Model): number {
  const world = model.newWorld();
  const clocks: Clock[] = [];
  const start = (activity: number, subject: number, { mean }: Law, speed = 1) => {
    if (mean > 0 && speed > 0) clocks.push({ activity, subject, perSecond: speed / mean });
  };
  model.begin(world, { ...DEAF, start });
  const begun = world.cells.slice();
  const levels = new Float64Array(model.levels.length);
  let rate = 0;
  const isDownAfter = (activity: number, subject: number, declare: Declare): boolean => {
    model.fire(activity, subject, world, declare);
    model.measure(world, levels);
    return levels[DOWN]! > 0;
  };
  for (const { activity, subject, perSecond } of clocks) {
    const setOff: [number, number][] = [];
    const noting = { ...DEAF, start: (what: number, whose: number) => void setOff.push([what, whose]) };
    if (isDownAfter(activity, subject, noting) || setOff.some(([what, whose]) => isDownAfter(what, whose, DEAF)))
      rate += perSecond;
    world.cells.set(begun);
  }
  return rate;
}
