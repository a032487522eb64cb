import { z } from "zod";
import { DISRUPTION_CLASSES, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import type { Finding } from "../input/diagnostics/problem.js";
import { block, duration } from "../input/document/fields.js";

/**
 * An RTO or RPO in seconds: one for all disruptions, or one per class. Classes that are not listed are out of scope.
 */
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

/** The schema of an RTO or RPO: a duration, or `{node: 30s, region: 2h}`. */
export const byClass = z.union([
  duration,
  each
    .refine((asked) => Object.keys(asked).length > 0, {
      message: "names no class (such as {node: 30s})",
    })
    .meta({ minProperties: 1 }),
]);

/** Returns the RTO or RPO for a disruption class, in seconds; undefined if the class is out of scope. */
export const askedOf = (asked: AskedTime | undefined, of: DisruptionClass): number | undefined =>
  typeof asked === "object" ? asked[of] : asked;

/** Lists the classes that a per-class objective states or, if `stated` is false, those that it omits. */
export const classesOf = (asked: TimesByClass, stated = true): DisruptionClass[] =>
  DISRUPTION_CLASSES.filter((of) => (asked[of] !== undefined) === stated);

/** Reports a per-class RTO where only a single one is supported; `why` gives the reason. */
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

/** One RTO or RPO in seconds, for the disruption class `of` or for all disruptions. */
export interface OneTime {
  readonly of?: DisruptionClass;
  readonly seconds: number;
}

/** Splits an RTO or RPO into its individual targets. */
export function timesIn(asked: AskedTime | undefined): OneTime[] {
  if (asked === undefined) return [];
  return typeof asked === "number" ? [{ seconds: asked }] : classesOf(asked).map((of) => ({ of, seconds: asked[of]! }));
}

/** Returns an RTO or RPO with one of its targets replaced. */
export const withTime = (asked: AskedTime | undefined, { of, seconds }: OneTime): AskedTime =>
  of !== undefined && typeof asked === "object" ? { ...asked, [of]: seconds } : seconds;
