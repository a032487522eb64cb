import { z } from "zod";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import {
  dataRateSchema,
  dataSizeSchema,
  distanceSchema,
  durationSchema,
  fractionSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { replicationLinkSchema } from "./replicationLink.js";

const MODES = ["sync", "semi-sync", "async", "drbd-a", "drbd-b", "drbd-c"] as const;

/** Returns whether a replication mode is asynchronous, so that the replica lags. */
export const isAsyncReplication = (mode: (typeof MODES)[number]): boolean => mode === "async" || mode === "drbd-a";

/**
 * Returns whether a mode promotes a standby that was down while writes continued. Patroni does not promote one that may
 * lack writes (synchronous_mode) or lags by more than maximum_lag_on_failover (docs/replication_modes.rst), and DRBD
 * waits for its peer. A MySQL source that continues alone does not tell anyone.
 */
export const modePromotesStaleStandby = (mode: (typeof MODES)[number]): boolean => mode === "semi-sync";

/** The schema of `replication:`. */
export const dataReplicationSchema = strictObjectSchema({
  mode: z
    .enum(MODES)
    .describe(
      "When a write counts: once the standby has it (sync, semi-sync, drbd-b, drbd-c), or before (async, drbd-a). While it is away writes go on without " +
        "it; if the server is lost then, semi-sync promotes the standby as it is, and the others wait for who has everything.",
    ),
  lag: distributionSchema.optional().describe("async: how old the copy is at any moment."),
  writes: dataRateSchema.optional().describe("async: how much is written, instead of lag; with link and burst."),
  link: dataRateSchema.optional().describe("async: how much the line to the standby carries."),
  burst: dataSizeSchema.optional().describe("async: how much is written at a time, on average."),
  loss: fractionSchema
    .optional()
    .describe("async: share of packets that the line loses; with distance, it bounds what one connection carries."),
  maxLag: durationSchema.optional().describe("async: a copy older than that is not promoted but by a person."),
  distance: distanceSchema
    .optional()
    .describe(
      "How far the copy is away: fibre, 5 µs/km, 1.4 times as long as the way. sync: each write waits there and back.",
    ),
  writeWithin: durationSchema
    .optional()
    .describe("sync: how long a write may wait for the copy; warned of where it is too far."),
  stall: distributionSchema
    .optional()
    .describe("sync: the last standby is lost, or the line to it; until writes go on without it."),
  line: replicationLinkSchema.optional(),
}).describe(
  "The standby, or each site, has a copy of the data of its own: when it has what was written, and what waits for it.",
);

export type RawDataReplication = z.output<typeof dataReplicationSchema>;
