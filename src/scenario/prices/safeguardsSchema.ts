import { z } from "zod";
import { block } from "../../input/document/fields.js";
import { alsoCalled } from "../../input/document/synonyms.js";

/** What a stateful design needs to be safe: one writer at a time, data that outlives a server, and a copy to restore. */
export const SAFEGUARDS = ["fencing", "storage", "backup"] as const;
export type Safeguard = (typeof SAFEGUARDS)[number];

const name = alsoCalled(z.enum(SAFEGUARDS), { fencing: ["witness", "stonith"], storage: ["replica"] });

/** The schema of `needs.safeguards`. */
export const safeguards = block({
  required: z
    .boolean()
    .optional()
    .describe(
      "Whether stateful designs include and pay for their safeguards. Default: true, except with environment: none.",
    ),
  waive: z
    .array(name)
    .optional()
    .describe("Safeguards to go without; the plan names each risk. fencing includes the witness, storage the replica."),
}).describe("Fencing or a witness, storage or a replica, and a backup for stateful designs.");

export type SafeguardNeeds = z.output<typeof safeguards>;

/**
 * Checks whether `needs.safeguards` explicitly requires a safeguard. A scenario written by a plan is always explicit.
 */
export function requiresSafeguard(needs: SafeguardNeeds | undefined, safeguard: Safeguard): boolean {
  return needs?.required === true && !needs.waive?.includes(safeguard);
}
