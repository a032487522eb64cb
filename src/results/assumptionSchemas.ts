import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";

/** A default that a result used. */
export const assumptionSchema = z.object({
  what: stringSchema,
  value: stringSchema,
  kind: z
    .enum(["quantity", "choice"])
    .exactOptional()
    .describe(
      "A quantity is a rate, duration, probability, size or price. A choice is part of the design or of the study, such as a policy or the horizon. Absent before 0.5.0.",
    ),
  grade: z.enum(["measured", "vendor", "assumed"]),
  derived: z
    .literal(true)
    .exactOptional()
    .describe("Present if a value graded measured was derived from data instead of being measured directly."),
  source: stringSchema,
});

interface Assumption extends InferReadonlySchemaType<typeof assumptionSchema> {}

const defaultCountsSchema = z.object({
  quantities: numberSchema.describe(
    "The assumptions of kind quantity. Those with the same what and source count once.",
  ),
  estimates: numberSchema.describe("How many of them have the grade assumed."),
});

/** How many of a result's defaults are quantities, and how many of these are estimates. */
export interface DefaultCounts extends InferReadonlySchemaType<typeof defaultCountsSchema> {}

/** The key `defaultCounts` of every result that lists its assumptions, or that consists of such results. */
export const defaultCountsField = defaultCountsSchema.describe(
  "How many of the default quantities are estimates, as the text states it.",
);

/** Counts the distinct quantities among some defaults, and the estimates among those. A default without a kind counts too. */
export function countDefaults(assumptions: readonly Assumption[]): DefaultCounts {
  const quantities = assumptions.filter(({ kind }) => kind !== "choice");
  const grades = [...new Map(quantities.map(({ what, source, grade }) => [`${what} ${source}`, grade])).values()];
  return { quantities: grades.length, estimates: grades.filter((grade) => grade === "assumed").length };
}

/** Counts the defaults of several results together, such as those of a comparison. */
export const countDefaultsOfAll = (
  results: readonly { readonly assumptions: readonly Assumption[] }[],
): DefaultCounts => countDefaults(results.flatMap(({ assumptions }) => assumptions));

/** Returns the keys of a result that list its defaults and count them. */
export const reportDefaults = <Item extends Assumption>(
  assumptions: readonly Item[],
): { assumptions: readonly Item[]; defaultCounts: DefaultCounts } => ({
  assumptions,
  defaultCounts: countDefaults(assumptions),
});

/** Says how many default quantities are estimates, without a final period. Returns null if none is. */
export function describeDefaultCounts({ quantities, estimates }: DefaultCounts): string | null {
  if (estimates === 0) return null;
  if (estimates > 1 && estimates === quantities) return `All ${estimates} default quantities are estimates`;
  const total = `${quantities} default ${quantities === 1 ? "quantity" : "quantities"}`;
  return `${estimates} of ${total} ${estimates === 1 ? "is an estimate" : "are estimates"}`;
}
