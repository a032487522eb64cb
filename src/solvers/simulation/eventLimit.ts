import { TooLargeWithAdviceError } from "../../input/diagnostics/tooLargeWithAdviceError.js";
import { flagAside, say } from "../../input/format/messages/message.js";

/** Limit on the events of one replication: about half a minute. */
const MAX_EVENTS = 3e7;
/** Number of events after which the total is forecast. */
const FORECAST_AFTER = 1e5;
/** The forecast must exceed the limit by this factor, because nodes may fail most often while they are new. */
const FORECAST_MARGIN = 3;

/**
 * Thrown when events are so frequent, or the horizon so long, that a single replication would not finish in reasonable
 * time.
 */
export class TooManyEventsError extends TooLargeWithAdviceError {
  constructor() {
    super(
      say`a single run has more than ${MAX_EVENTS / 1e6} million events, because something fails too often for the simulated period; shorten the period${flagAside("--years")} or raise the MTBF`,
    );
  }
}

/**
 * Called before a replication's first event and periodically after, when `events` events have brought it to time `now`
 * of `end`. Returns the event count at which to call again. It may throw to abandon the replication.
 */
export type SimulationProgressCallback = (events: number, now: number, end: number) => number;

/**
 * The default progress check, which enforces the limit on events per replication.
 * @throws TooManyEventsError if the limit is exceeded or clearly will be.
 */
export function enforceEventLimit(events: number, now: number, end: number): number {
  if (events === 0) return FORECAST_AFTER;
  if (events > MAX_EVENTS || events * end > FORECAST_MARGIN * MAX_EVENTS * now) throw new TooManyEventsError();
  return MAX_EVENTS;
}
