import { z } from "zod";
import { DISRUPTION_CLASSES } from "../cluster/disruption/disruptionClass.js";
import { LOST_PLACES } from "../cluster/siteRecovery/recoveryStrategy.js";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";

/** The schema of `whatMattersMost`. */
export const whatMattersMostSchema = z
  .object({
    metric: z.enum(["downtime", "degraded", "rto", "rpo"]),
    class: z.enum(DISRUPTION_CLASSES).exactOptional().describe("The failures that decide an RTO or RPO."),
    lostPlace: z.enum(LOST_PLACES).exactOptional().describe("The place whose loss the RTO or RPO is for."),
    isMet: z.boolean().nullable().describe("False if the target is missed or inconclusive. Null without one."),
    seconds: numberSchema.describe(
      "The downtime or degraded time per year, the recovery time, or the data loss. It may come from a rougher estimate than the verdict.",
    ),
    share: numberSchema.exactOptional().describe("Present if the times are percentiles: the share that they cover."),
    what: stringSchema.describe("A default, as in assumptions, or the path of a stated value."),
    value: stringSchema,
    isStated: z.boolean(),
    alternative: z
      .object({
        value: stringSchema.describe("An end of its plausible range, or half or twice a platform's timeout."),
        seconds: numberSchema,
        setWith: z.array(stringSchema).describe("The command-line arguments that set this value."),
      })
      .exactOptional()
      .describe(
        "The result with another value of a default. Absent for a stated value, or if the change in downtime is not known to within 20%.",
      ),
    failure: z
      .object({ chance: numberSchema, secondsWithout: numberSchema.describe("The result if it never fails.") })
      .exactOptional()
      .describe("Present if the default is a success rate, and the metric is rto."),
  })
  .describe(
    "The input that decides the target that is missed or closest, or else the downtime. Absent if the defaults were not varied, or no single input decides.",
  );

export interface WhatMattersMost extends InferReadonlySchemaType<typeof whatMattersMostSchema> {}
