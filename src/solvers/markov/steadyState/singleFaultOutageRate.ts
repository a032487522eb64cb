import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { type ActivityScheduler, type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";

interface Clock {
  readonly activity: number;
  readonly subject: number;
  readonly perSecond: number;
}

/** A scheduler that ignores all declarations and takes the most likely branch of each choice. */
const NULL_SCHEDULER: ActivityScheduler = {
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
export function singleFaultOutageRate(model: Model): number {
  const world = model.newWorld();
  const clocks: Clock[] = [];
  const start = (activity: number, subject: number, { mean }: Distribution, speed = 1) => {
    if (mean > 0 && speed > 0) clocks.push({ activity, subject, perSecond: speed / mean });
  };
  model.begin(world, { ...NULL_SCHEDULER, start });
  const initial = world.cells.slice();
  const rewards = new Float64Array(model.levels.length);
  let rate = 0;
  const isDownAfter = (activity: number, subject: number, scheduler: ActivityScheduler): boolean => {
    model.fire(activity, subject, world, scheduler);
    model.measure(world, rewards);
    return rewards[SYSTEM_DOWN_REWARD_INDEX]! > 0;
  };
  for (const { activity, subject, perSecond } of clocks) {
    const triggered: [number, number][] = [];
    const recorder = {
      ...NULL_SCHEDULER,
      start: (kind: number, member: number) => void triggered.push([kind, member]),
    };
    if (
      isDownAfter(activity, subject, recorder) ||
      triggered.some(([kind, member]) => isDownAfter(kind, member, NULL_SCHEDULER))
    )
      rate += perSecond;
    world.cells.set(initial);
  }
  return rate;
}
