import { z } from "zod";
import { checksFailed } from "../cluster/detectors/checks.js";
import { type LawNotation, law, span } from "../input/distributions/lawNotation.js";
import { block, count, duration } from "../input/document/fields.js";

const checks = block({
  every: span.describe("From the end of one check to the start of the next."),
  misses: count.describe("Checks in a row that must fail."),
  timeout: duration.describe("How long each hangs at a node that answers nothing; 0s where it is refused."),
  fixedRate: z.boolean().optional().describe("true: every runs from start to start."),
}).describe("Checks that hang until their own timeout.");

/** A failure falls anywhere between two checks. */
const lawOfChecks = (check: z.output<typeof checks>): LawNotation => ({
  uniform: [checksFailed(check), checksFailed(check) + check.every],
});

const [bare, kinds] = (
  law as unknown as z.ZodUnion<[z.ZodType<LawNotation>, z.ZodObject<{ check: z.ZodOptional<typeof checks> }>]>
).options;

/** From a failure to its declaration: any law, and as one more kind of them the checks that it follows from. */
export const detection: z.ZodType<LawNotation> = z
  .union([
    bare,
    kinds
      .safeExtend({ check: checks.optional() })
      .meta({ minProperties: 1, maxProperties: 1 })
      .transform(({ check, ...other }): LawNotation => (check ? lawOfChecks(check) : other)),
  ])
  .meta({ id: "detection", description: "From a failure to its declaration: a law, or the checks that find it." });
