import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema } from "../kernel/statistics/estimateSchemas.js";

export const serverFailureSchema = z
  .object({
    recoveryTime: numberSchema
      .nullable()
      .describe(
        "The shortest RTO that a server's crashes and hardware failures meet, in seconds, with write stalls and the rerouting of clients. Null if it exceeds a year.",
      ),
    share: numberSchema.exactOptional().describe("The share of incidents that stay within this time."),
    shareOfYears: numberSchema
      .exactOptional()
      .describe("In place of share, if the RTO is judged by years: the share of years without a longer recovery."),
  })
  .describe("What happens when a server fails. It is the same in run, compare and plan. Absent before 0.6.0.");

/** The recovery time by which the RTO for a failed server is judged. */
export interface ServerFailure extends InferReadonlySchemaType<typeof serverFailureSchema> {}
