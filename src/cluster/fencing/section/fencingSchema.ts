import { z } from "zod";
import { distributionSchema } from "../../../input/distributions/notationSchema.js";
import {
  fractionSchema,
  positiveIntegerSchema,
  strictObjectSchema,
} from "../../../input/document/quantityFieldSchemas.js";

/** Schema of the `fencing:` section, which says how the cluster makes sure that a lost node is off. */
export const fencingSchema = strictObjectSchema({
  delay: distributionSchema
    .optional()
    .describe("From the decision to the shot (pcmk_delay_base, pcmk_delay_max); it can be called off."),
  delayIfServing: distributionSchema
    .optional()
    .describe("The same against a node that serves: its head start (priority-fencing-delay)."),
  action: distributionSchema.optional().describe("From the shot to the node being off."),
  success: fractionSchema.optional().describe("Probability that an attempt works."),
  attempts: positiveIntegerSchema.max(1000).optional().describe("Attempts after which a person has to make sure."),
  confirm: distributionSchema.optional().describe("Until a person has made sure; manualRecovery unless told."),
  reboot: distributionSchema.optional().describe("From being fenced to having booted."),
  failsWith: z
    .array(z.string().min(1))
    .max(100)
    .optional()
    .describe("Failure modes that take the fence device along: it shares the node's power. Then a person is needed."),
  watchdog: distributionSchema
    .optional()
    .describe(
      "Instead of a fence device (SBD without a disk): a node that loses quorum at work is off by its own watchdog after this time.",
    ),
  watchdogWait: distributionSchema
    .optional()
    .describe(
      "Until the others rely on the watchdog of a lost node (fencing-watchdog-timeout); twice the watchdog's time unless told.",
    ),
}).describe("Switching a lost node off before its work is taken over; without it nobody makes sure.");

export type RawFencing = z.output<typeof fencingSchema>;
