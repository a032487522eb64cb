import { TooMuch } from "../../kernel/tooMuch.js";

/** Activities of one replication that nobody waits for longer: about half a minute. */
const MOST_EVENTS = 3e7;
/** Activities after which it is seen how many more there will be. */
const FORESEEN_AFTER = 1e5;
/** So many times the most, foreseen, are too many for sure: nodes may fail most often while they are new. */
const SURELY = 3;

/** Thrown when something strikes so often, or a replication is so long, that not even one of them ends in reasonable time. */
export class TooManyEvents extends TooMuch {
  constructor() {
    super(
      `one replication has more than ${MOST_EVENTS / 1e6} million activities: something strikes too often for its horizon; say a shorter one (--years) or a longer life`,
    );
  }
}

/**
 * Asked in a replication, `events` activities of which have taken it to `now` on its way to `end`, and once before the first: after how many
 * to ask again. It may throw, and the replication is given up.
 */
export type Pace = (events: number, now: number, end: number) => number;

/**
 * A replication may take as long as anybody would wait.
 * @throws TooManyEvents when there have been too many, or surely will be.
 */
export function mostEvents(events: number, now: number, end: number): number {
  if (events === 0) return FORESEEN_AFTER;
  if (events > MOST_EVENTS || events * end > SURELY * MOST_EVENTS * now) throw new TooManyEvents();
  return MOST_EVENTS;
}
