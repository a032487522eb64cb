import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { durationSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { formatDuration } from "../../input/units/duration.js";
import { DAY } from "../../input/units/timeConstants.js";
import { defineScenarioSection } from "../scenarioSection.js";

/** A batch job that starts on a schedule and has a deadline. Times are in seconds. */
export interface BatchJobSpec {
  /** The time from one start to the next. */
  readonly every: number;
  /** The run time when nothing fails. */
  readonly takes: number;
  /** If true, a job interrupted by an outage restarts from the beginning. Otherwise it resumes. */
  readonly startsOver: boolean;
  /** The time from the start by which the job must finish. */
  readonly deadline: number;
}

const schema = strictObjectSchema({
  every: durationSchema.optional().describe("From the beginning of one to that of the next; a day unless told."),
  takes: durationSchema.describe("How long it takes when nothing fails: 3h."),
  deadline: durationSchema
    .optional()
    .describe("From its beginning to when it has to be done: 6h; until the next unless told."),
  startsOver: z
    .boolean()
    .optional()
    .describe("True: what an outage interrupts begins anew; false, unless told: it goes on where it was."),
}).describe("Work that begins at set times and has a deadline, such as a nightly report.");

type Document = { readonly batch?: z.output<typeof schema> | undefined };

/** The `batch:` section of a scenario. */
export const batchJobSection = defineScenarioSection({
  schema,
  spec({ batch: raw }: Document): BatchJobSpec | undefined {
    if (raw === undefined) return undefined;
    const { every = DAY, takes, deadline = every, startsOver = false } = raw;
    return { every, takes, deadline, startsOver };
  },
  findings({ batch: raw }: Document): ValidationFinding[] {
    if (raw === undefined) return [];
    const { every = DAY, takes, deadline = every } = raw;
    const reject = (field: string, message: string, example: string): ValidationFinding[] => [
      { path: ["batch", field], message, example },
    ];
    if (every === 0) return reject("every", "must be more than nothing", "1d");
    if (takes === 0) return reject("takes", "must be more than nothing", "3h");
    if (deadline > every) return reject("deadline", "comes after the next one has begun", formatDuration(every));
    if (takes > deadline)
      return reject(
        "takes",
        `is never done by the deadline, ${formatDuration(deadline)} after it begins`,
        formatDuration(deadline / 2),
      );
    return [];
  },
});
