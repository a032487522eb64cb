import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { block, duration } from "../../input/document/fields.js";
import { formatDuration } from "../../input/units/duration.js";
import { DAY } from "../../input/units/time.js";
import { section } from "../section.js";

/** A batch job that starts on a schedule and has a deadline. Times are in seconds. */
export interface BatchSpec {
  /** The time from one start to the next. */
  readonly every: number;
  /** The run time when nothing fails. */
  readonly takes: number;
  /** If true, a job interrupted by an outage restarts from the beginning. Otherwise it resumes. */
  readonly startsOver: boolean;
  /** The time from the start by which the job must finish. */
  readonly deadline: number;
}

const schema = block({
  every: duration.optional().describe("From the beginning of one to that of the next; a day unless told."),
  takes: duration.describe("How long it takes when nothing fails: 3h."),
  deadline: duration
    .optional()
    .describe("From its beginning to when it has to be done: 6h; until the next unless told."),
  startsOver: z
    .boolean()
    .optional()
    .describe("True: what an outage interrupts begins anew; false, unless told: it goes on where it was."),
}).describe("Work that begins at set times and has a deadline, such as a nightly report.");

type Document = { readonly batch?: z.output<typeof schema> | undefined };

/** The `batch:` section of a scenario. */
export const batch = section({
  schema,
  spec({ batch: written }: Document): BatchSpec | undefined {
    if (written === undefined) return undefined;
    const { every = DAY, takes, deadline = every, startsOver = false } = written;
    return { every, takes, deadline, startsOver };
  },
  findings({ batch: written }: Document): Finding[] {
    if (written === undefined) return [];
    const { every = DAY, takes, deadline = every } = written;
    const wrong = (field: string, message: string, example: string): Finding[] => [
      { path: ["batch", field], message, example },
    ];
    if (every === 0) return wrong("every", "must be more than nothing", "1d");
    if (takes === 0) return wrong("takes", "must be more than nothing", "3h");
    if (deadline > every) return wrong("deadline", "comes after the next one has begun", formatDuration(every));
    if (takes > deadline)
      return wrong(
        "takes",
        `is never done by the deadline, ${formatDuration(deadline)} after it begins`,
        formatDuration(deadline / 2),
      );
    return [];
  },
});
