import { z } from "zod";
import {
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { verdictSchema } from "../objectives/objectiveResultSchemas.js";
import { budgetField } from "./budgetSchema.js";

const money = {
  now: numberSchema.describe("What is paid once, now."),
  perYear: numberSchema.describe("What is paid every year after that, staff time included. It has no depreciation."),
};

const planTotalSchema = z
  .object({
    verdict: verdictSchema.describe("On all targets and the budget. The exit code follows it."),
    currency: stringSchema,
    ...money,
    bill: z
      .array(z.object({ for: z.enum(["hosts", "recovery"]), item: stringSchema, quantity: numberSchema, ...money }))
      .describe("Its lines add up to now and perYear."),
    leavesOut: stringListSchema.describe("The costs of the hosts that are not priced."),
    budget: budgetField.describe("On what the plan adds to the annual cost, with depreciation."),
  })
  .meta({ id: "PlanTotal" });

/** The key `total` in the results of `hasim plan` for an inventory. */
export const planTotalField = planTotalSchema
  .exactOptional()
  .describe("In a plan for an inventory: the hosts, their storage and any recovery together.");

/** What the plan for an inventory costs, and its verdict. */
export interface PlanTotal extends InferReadonlySchemaType<typeof planTotalSchema> {}
