import type { Law } from "../../../kernel/distributions/law.js";
import { type Declare, DOWN, type Model } from "../../../kernel/model.js";

interface Clock {
  readonly activity: number;
  readonly subject: number;
  readonly perSecond: number;
}

/** A scheduler that ignores all declarations and takes the most likely branch of each choice. */
const DEAF: Declare = {
  start() {},
  cancel() {},
  scale() {},
  choose: (_activity, _subject, weights) => weights.indexOf(Math.max(...weights)),
  mark() {},
};

/**
 * Returns the rate per second at which a single event takes down an as-new model: the sum of 1/mean over all running
 * clocks whose expiry causes an outage, directly or through an activity it starts. It fires each clock once and checks.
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
