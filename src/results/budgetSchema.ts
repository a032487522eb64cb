import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";
import { verdictSchema } from "../objectives/objectiveResultSchemas.js";

const budgetSchema = z.object({
  limits: z.enum(["firstOrder", "annualCost"]),
  amount: numberSchema,
  currency: stringSchema,
  cost: numberSchema.describe("The price of the first order, or the annual cost after it. For a stack, of all pools."),
  unpriced: z
    .array(z.enum(["rent", "gpus", "power", "support", "array"]))
    .describe("What that cost leaves out. With any, the budget is not met."),
  verdict: verdictSchema,
});

/** The key `budget` in the results of `hasim capacity`. */
export const budgetField = budgetSchema
  .exactOptional()
  .describe("The verdict on --budget, which is also among the targets of the assessment.");

/** The verdict on the budget of a purchase. */
export interface BudgetVerdict extends InferReadonlySchemaType<typeof budgetSchema> {}

/** Whether an annual cost exceeds a budget, if there is one. A recovery's verdict and its sentences follow this one rule. */
export const exceedsBudget = (costPerYear: number, budget: number | null | undefined): boolean =>
  costPerYear > (budget ?? costPerYear);
