import type { Model } from "../../kernel/model.js";
import { Streams } from "../../kernel/random/streams.js";
import { naturally } from "./chance.js";
import { Course } from "./course.js";
import { untilGood } from "./excursion.js";

/** What a short unbiased run shows about excursions, the periods from one healthy state to the next. */
export interface Pilot {
  /**
   * "excursions" if it completed some, "lost" if it did not return to a healthy state, "quiet" if nothing ever failed.
   */
  readonly outcome: "excursions" | "lost" | "quiet";
  /** The mean length of an excursion, and the mean time from the start of one to the start of the next, in seconds. */
  readonly excursion: number;
  readonly cycle: number;
  readonly eventsPerExcursion: number;
  /** Number of clocks running in the healthy state. Identical exponential clocks count as one. */
  readonly clocks: number;
  /** Number of activities encountered with a non-exponential distribution, and how many of them are failure clocks. */
  readonly remembering: number;
  readonly ageing: number;
}

/** Budget of clock visits. Each event scans all running clocks, of which a large cluster has thousands. */
const MOST_LOOKED_AT = 3_000_000;

/**
 * Simulates a new world for about `max` events, or fewer if there are thousands of clocks or `shouldContinue` returns
 * false.
 */
export function pilot(model: Model, master: Int32Array, most: number, goOn: () => boolean = () => true): Pilot {
  const stream = new Streams(master, ["accelerated/pilot"]).of(0);
  const course = new Course(model, naturally(stream));
  course.reset();
  const events = Math.min(most, MOST_LOOKED_AT / course.runs);
  if (!untilGood(course, events)) return without("lost", course);
  const begun = course.now;
  const clocks = course.runs;
  const eventsBefore = course.events;
  let excursions = 0;
  let away = 0;
  while (course.events - eventsBefore < events && (excursions === 0 || goOn())) {
    const next = course.lookAhead();
    if (next < 0) break;
    const from = course.due;
    course.now = from;
    course.happen(next);
    if (!untilGood(course, events)) return without("lost", course);
    excursions++;
    away += course.now - from;
  }
  if (excursions === 0) return without("quiet", course);
  return {
    outcome: "excursions",
    excursion: away / excursions,
    cycle: (course.now - begun) / excursions,
    eventsPerExcursion: (course.events - eventsBefore) / excursions,
    clocks,
    ...memory(course),
  };
}

function without(outcome: "lost" | "quiet", course: Course): Pilot {
  const unknown = Number.POSITIVE_INFINITY;
  return {
    outcome,
    excursion: unknown,
    cycle: unknown,
    eventsPerExcursion: unknown,
    clocks: course.runs,
    ...memory(course),
  };
}

/** The path's `distribution` array has a hole for each activity that never started. */
function memory({ law, isClock }: Course): Pick<Pilot, "remembering" | "ageing"> {
  let remembering = 0;
  let ageing = 0;
  law.forEach(({ kind, mean }, id) => {
    if (kind === "exponential" || mean === Number.POSITIVE_INFINITY) return;
    remembering++;
    ageing += isClock[id]!;
  });
  return { remembering, ageing };
}
