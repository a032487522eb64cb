import type { z } from "zod";
import {
  durationSchema,
  fractionSchema,
  positiveIntegerSchema,
  strictObjectSchema,
} from "../../../input/document/quantityFieldSchemas.js";

/**
 * Schema of the `clients:` block in a platform's settings. All platforms have the same fields, and their presets fill
 * in those that apply to their clients. A field that is omitted or 0 does not apply.
 */
export const clientSettingsSchema = strictObjectSchema({
  attached: fractionSchema.describe("Clients whose connection is with the node struck; all unless told.").optional(),
  silenceFrom: durationSchema.describe("A node that answers nothing is given up after at least this…").optional(),
  silenceTo: durationSchema
    .describe("…and at most this: a read time-out, a keepalive, a proxy; 0s = not on the way.")
    .optional(),
  resend: durationSchema.describe("TCP's first retransmission, doubled each time, where an address moves.").optional(),
  ttl: durationSchema.describe("Life of a record of the name service.").optional(),
  refresh: durationSchema.describe("Between two looks of a driver or a proxy at who serves.").optional(),
  checkEvery: durationSchema.describe("Between two checks of a load balancer.").optional(),
  checksPassed: positiveIntegerSchema
    .max(1000)
    .describe("Checks in a row until it sends requests to a server; 1 unless told.")
    .optional(),
  connect: durationSchema.describe("Until connecting to a node that answers nothing fails.").optional(),
  retry: durationSchema.describe("From an attempt that failed to the next, the first time.").optional(),
  retryMost: durationSchema.describe("The same at most, doubled each time; always retry unless told.").optional(),
  jitter: fractionSchema.describe("Share by which each of these waits is shorter or longer at random.").optional(),
}).describe("How the clients find the service again; what is left out is as the platform's presets have it.");

export type ClientSettings = z.output<typeof clientSettingsSchema>;

/** The `clients:` block that every platform accepts in addition to its own settings. */
export interface WithClientSettings {
  readonly clients?: ClientSettings | undefined;
}
