import { z } from "zod";
import {
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { OBJECTIVE_NAMES } from "../objectives/registry.js";

const objective = z.enum(OBJECTIVE_NAMES);

const decisiveAssumptionSchema = z.object({
  what: stringSchema.describe("The field that the default fills, as in assumptions, or a price."),
  preset: stringSchema.describe("The preset that gives its value or its range."),
  unit: z
    .enum(["seconds", "fraction", "factor", "money", "money/year"])
    .describe("The unit of the values. A distribution is given by its mean."),
  assumed: numberSchema.describe("The value that the plan used."),
  direction: z.enum(["above", "below"]).describe("The side of the break-even value on which the advice changes."),
  value: numberSchema.describe("The break-even value. It is approximate if it comes from a simulation."),
  limit: numberSchema.describe("The end of the plausible range in that direction."),
  misses: objective.nullable().describe("The target that the recommendation then misses; null if it meets them all."),
  to: stringSchema.nullable().describe("The id of the option that is then better; null if a target is missed."),
  text: stringSchema.describe("The condition and its consequence, as a sentence."),
  measure: stringSchema.describe("How to find the real value, as a sentence."),
  setWith: stringListSchema
    .exactOptional()
    .describe("Command-line arguments that state it, with the default as an example."),
  tryWith: stringListSchema.exactOptional().describe("The same arguments with the limit, at which the advice differs."),
});

/** Schema of how far a recommendation depends on the defaults that the plan assumed. */
export const planRobustnessSchema = z.object({
  decisive: z
    .array(decisiveAssumptionSchema)
    .describe("Defaults that overturn the advice within their plausible ranges, the nearest to doing so first."),
  uncheckedTargets: z.array(objective).describe("Targets that were not judged again under other defaults."),
  text: stringSchema.describe("How sure the advice is, in a sentence or two."),
});

export type PlanRobustness = InferReadonlySchemaType<typeof planRobustnessSchema>;
export type DecisiveAssumption = PlanRobustness["decisive"][number];
