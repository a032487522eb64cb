import { z } from "zod";
import { DISRUPTION_CLASSES, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import type { Finding } from "../input/diagnostics/problem.js";
import { block, duration } from "../input/document/fields.js";

/** An objective for every disruption, or one for each class; a class that is not stated is out of scope. Seconds. */
export type AskedTime = number | TimesByClass;
export type TimesByClass = { readonly [C in DisruptionClass]?: number | undefined };

const each = block({
  application: duration
    .optional()
    .describe(
      "What a restart or a person mends: a process, an operating system, a release, a certificate. The machines are there.",
    ),
  node: duration.optional().describe("A machine, or other hardware: a link, a switch, storage."),
  zone: duration.optional().describe("A zone, a site, a room, a rack, its power."),
  region: duration.optional().describe("A region, with all that is in it."),
  corruption: duration.optional().describe("Data that is spoilt in every replica."),
});

/** A duration, or `{node: 30s, region: 2h}`. */
export const byClass = z.union([
  duration,
  each
    .refine((asked) => Object.keys(asked).length > 0, {
      message: "names no class (such as {node: 30s})",
    })
    .meta({ minProperties: 1 }),
]);

/** What is asked where disruptions of a class are concerned; undefined = they are out of scope. Seconds. */
export const askedOf = (asked: AskedTime | undefined, of: DisruptionClass): number | undefined =>
  typeof asked === "object" ? asked[of] : asked;

/** Classes that an objective by class states, or leaves out. */
export const classesOf = (asked: TimesByClass, stated = true): DisruptionClass[] =>
  DISRUPTION_CLASSES.filter((of) => (asked[of] !== undefined) === stated);

/** Where disruptions are not told apart, one time is asked; `why` says so. */
export const oneTimeFindings = (
  objectives: { readonly rto?: AskedTime | undefined } | undefined,
  why = "a drill plays one fault and holds it against one time",
): Finding[] =>
  typeof objectives?.rto === "object"
    ? [
        {
          path: ["objectives", "rto"],
          message: `is by class; ${why}`,
          example: "30s",
        },
      ]
    : [];

/** A time that is asked: after every disruption, or after those of a class. Seconds. */
export interface OneTime {
  readonly of?: DisruptionClass;
  readonly seconds: number;
}

/** An objective as the times that it asks. */
export function timesIn(asked: AskedTime | undefined): OneTime[] {
  if (asked === undefined) return [];
  return typeof asked === "number" ? [{ seconds: asked }] : classesOf(asked).map((of) => ({ of, seconds: asked[of]! }));
}

/** The objective with one of its times at another value. */
export const withTime = (asked: AskedTime | undefined, { of, seconds }: OneTime): AskedTime =>
  of !== undefined && typeof asked === "object" ? { ...asked, [of]: seconds } : seconds;
