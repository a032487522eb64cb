import type { z } from "zod";
import { block, count, duration, share } from "../../../input/document/fields.js";

/**
 * Schema of the `clients:` block in a platform's settings. All platforms have the same fields, and their presets fill
 * in those that apply to their clients. A field that is omitted or 0 does not apply.
 */
export const clientsSettings = block({
  attached: share.describe("Clients whose connection is with the node struck; all unless told.").optional(),
  silenceFrom: duration.describe("A node that answers nothing is given up after at least this…").optional(),
  silenceTo: duration
    .describe("…and at most this: a read time-out, a keepalive, a proxy; 0s = not on the way.")
    .optional(),
  resend: duration.describe("TCP's first retransmission, doubled each time, where an address moves.").optional(),
  ttl: duration.describe("Life of a record of the name service.").optional(),
  refresh: duration.describe("Between two looks of a driver or a proxy at who serves.").optional(),
  checkEvery: duration.describe("Between two checks of a load balancer.").optional(),
  checksPassed: count
    .max(1000)
    .describe("Checks in a row until it sends requests to a server; 1 unless told.")
    .optional(),
  connect: duration.describe("Until connecting to a node that answers nothing fails.").optional(),
  retry: duration.describe("From an attempt that failed to the next, the first time.").optional(),
  retryMost: duration.describe("The same at most, doubled each time; always retry unless told.").optional(),
  jitter: share.describe("Share by which each of these waits is shorter or longer at random.").optional(),
}).describe("How the clients find the service again; what is left out is as the platform's presets have it.");

export type ClientsSettings = z.output<typeof clientsSettings>;

/** The `clients:` block that every platform accepts in addition to its own settings. */
export interface HasClients {
  readonly clients?: ClientsSettings | undefined;
}
