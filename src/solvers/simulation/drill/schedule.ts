import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { Declare, Model } from "../../../kernel/model.js";
import type { World } from "../../../kernel/world.js";

/** An activity that fires at set times, independently of the model's handlers. Times are in seconds. */
export interface Appointment {
  readonly activity: number;
  readonly subject: number;
  /** When it first fires. */
  readonly at: number;
  /** The time between repetitions; if absent, it fires once. */
  readonly every?: Law | undefined;
  /** It does not fire from this time on. */
  readonly until: number;
  /** A follow-up activity that fires `delay` seconds after each occurrence. */
  readonly after?: { readonly activity: number; readonly delay: number } | undefined;
}

/**
 * Extends a model with scheduled activities, so that an ordinary simulation can run them. Each has its own named random
 * streams, so no other draws change.
 */
export function scheduled<W extends World>(model: Model<W>, appointments: readonly Appointment[]): Model<W> {
  const first = model.activities.length;
  const ends = first + 2 * appointments.length;
  const kinds = appointments.flatMap((_, i) => [
    { name: `appointment ${i}`, group: WHOLE },
    { name: `end of appointment ${i}`, group: WHOLE },
  ]);
  const closings = appointments.map((_, i) => ({ name: `last of appointment ${i}`, group: WHOLE }));
  return {
    ...model,
    activities: [...model.activities, ...kinds, ...closings],
    begin(world, declare) {
      model.begin(world, declare);
      for (const [i, { at, every, until }] of appointments.entries()) {
        // Timed even at 0 s, so that the world is observed once before the fault.
        declare.start(first + 2 * i, 0, deterministic({ value: at }));
        if (every && until < Number.POSITIVE_INFINITY) declare.start(ends + i, 0, lasting(until));
      }
    },
    fire(activity, subject, world, declare) {
      if (activity < first) return model.fire(activity, subject, world, declare);
      if (activity >= ends) return declare.cancel(first + 2 * (activity - ends), 0);
      const i = (activity - first) >> 1;
      const { every, after, ...begun } = appointments[i]!;
      const isEnd = (activity - first) % 2 === 1;
      if (isEnd) return model.fire(after!.activity, begun.subject, world, declare);
      if (every) declare.start(activity, 0, every);
      if (after) declare.start(activity + 1, 0, lasting(after.delay));
      model.fire(begun.activity, begun.subject, world, declare);
    },
  };
}

const WHOLE = 0;

/** Returns a delay of exactly `seconds`; an immediate one for 0. */
const lasting = (seconds: number): Law => (seconds > 0 ? deterministic({ value: seconds }) : immediate());

/** Returns the model with its failure clocks disabled, so that nothing fails at random. */
export function withoutClocks<W extends World>(model: Model<W>): Model<W> {
  const isClock = model.activities.map(({ clock }) => clock === true);
  let of: Declare | undefined;
  let still: Declare | undefined;
  const stilled = (declare: Declare): Declare => {
    if (of === declare) return still!;
    of = declare;
    still = {
      start: (activity, subject, law, speed) => {
        if (!isClock[activity]) declare.start(activity, subject, law, speed);
      },
      cancel: (activity, subject) => declare.cancel(activity, subject),
      scale: (activity, subject, speed) => declare.scale(activity, subject, speed),
      choose: (choice, subject, weights) => declare.choose(choice, subject, weights),
      mark: (mark, subject) => declare.mark(mark, subject),
    };
    return still;
  };
  return {
    ...model,
    begin: (world, declare) => model.begin(world, stilled(declare)),
    fire: (activity, subject, world, declare) => model.fire(activity, subject, world, stilled(declare)),
  };
}
