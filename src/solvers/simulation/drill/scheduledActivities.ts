import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { ActivityScheduler, Model } from "../../../kernel/stochasticModel.js";
import type { WorldState } from "../../../kernel/worldStateLayout.js";

/** An activity that fires at set times, independently of the model's handlers. Times are in seconds. */
export interface ScheduledActivity {
  readonly activity: number;
  readonly subject: number;
  /** When it first fires. */
  readonly at: number;
  /** The time between repetitions; if absent, it fires once. */
  readonly every?: Distribution | undefined;
  /** It does not fire from this time on. */
  readonly until: number;
  /** A follow-up activity that fires `delay` seconds after each occurrence. */
  readonly after?: { readonly activity: number; readonly delay: number } | undefined;
}

/**
 * Extends a model with scheduled activities, so that an ordinary simulation can run them. Each has its own named random
 * streams, so no other draws change.
 */
export function withScheduledActivities<W extends WorldState>(
  model: Model<W>,
  schedule: readonly ScheduledActivity[],
): Model<W> {
  const first = model.activities.length;
  const ends = first + 2 * schedule.length;
  const kinds = schedule.flatMap((_, i) => [
    { name: `appointment ${i}`, group: ROOT_GROUP },
    { name: `end of appointment ${i}`, group: ROOT_GROUP },
  ]);
  const closings = schedule.map((_, i) => ({ name: `last of appointment ${i}`, group: ROOT_GROUP }));
  return {
    ...model,
    activities: [...model.activities, ...kinds, ...closings],
    begin(world, scheduler) {
      model.begin(world, scheduler);
      for (const [i, { at, every, until }] of schedule.entries()) {
        // Timed even at 0 s, so that the world is observed once before the fault.
        scheduler.start(first + 2 * i, 0, deterministic({ value: at }));
        if (every && until < Number.POSITIVE_INFINITY) scheduler.start(ends + i, 0, fixedDelay(until));
      }
    },
    fire(activity, subject, world, scheduler) {
      if (activity < first) return model.fire(activity, subject, world, scheduler);
      if (activity >= ends) return scheduler.cancel(first + 2 * (activity - ends), 0);
      const i = (activity - first) >> 1;
      const { every, after, ...entry } = schedule[i]!;
      const isEnd = (activity - first) % 2 === 1;
      if (isEnd) return model.fire(after!.activity, entry.subject, world, scheduler);
      if (every) scheduler.start(activity, 0, every);
      if (after) scheduler.start(activity + 1, 0, fixedDelay(after.delay));
      model.fire(entry.activity, entry.subject, world, scheduler);
    },
  };
}

const ROOT_GROUP = 0;

/** Returns a delay of exactly `seconds`; an immediate one for 0. */
const fixedDelay = (seconds: number): Distribution => (seconds > 0 ? deterministic({ value: seconds }) : immediate());

/** Returns the model with its failure clocks disabled, so that nothing fails at random. */
export function withoutRandomFailures<W extends WorldState>(model: Model<W>): Model<W> {
  const isClock = model.activities.map(({ clock }) => clock === true);
  let wrapped: ActivityScheduler | undefined;
  let filtered: ActivityScheduler | undefined;
  const filterClocks = (scheduler: ActivityScheduler): ActivityScheduler => {
    if (wrapped === scheduler) return filtered!;
    wrapped = scheduler;
    filtered = {
      start: (activity, subject, distribution, speed) => {
        if (!isClock[activity]) scheduler.start(activity, subject, distribution, speed);
      },
      cancel: (activity, subject) => scheduler.cancel(activity, subject),
      scale: (activity, subject, speed) => scheduler.scale(activity, subject, speed),
      choose: (choice, subject, weights) => scheduler.choose(choice, subject, weights),
      mark: (mark, subject) => scheduler.mark(mark, subject),
    };
    return filtered;
  };
  return {
    ...model,
    begin: (world, scheduler) => model.begin(world, filterClocks(scheduler)),
    fire: (activity, subject, world, scheduler) => model.fire(activity, subject, world, filterClocks(scheduler)),
  };
}
