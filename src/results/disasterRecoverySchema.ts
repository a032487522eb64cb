import { z } from "zod";
import {
  LOST_PLACES,
  RECOVERY_PLACES,
  RECOVERY_STRATEGIES,
  SERVER_SOURCES,
} from "../cluster/siteRecovery/recoveryStrategy.js";
import { REPLICA_KINDS } from "../cluster/siteRecovery/replicaKind.js";
import { type InferReadonlySchemaType, numberSchema } from "../kernel/statistics/estimateSchemas.js";
import { meanStepsField } from "./arithmeticSchemas.js";

const newServersSchema = z.object({
  from: z
    .enum(SERVER_SOURCES)
    .exactOptional()
    .describe("A cloud, another region, or hardware that is bought. Absent if recovery.leadTime is stated."),
  isAssumed: z.boolean().exactOptional().describe("True if the time is a default."),
  meanTime: numberSchema.describe("Seconds from the decision until they are ready."),
});

/** The schema of `disasterRecovery`: what happens when a place is gone for good, with its data. */
export const disasterRecoverySchema = z
  .object({
    lostPlace: z.enum(LOST_PLACES),
    pricedLoss: z
      .object({ place: z.enum(LOST_PLACES), newServers: newServersSchema.exactOptional() })
      .exactOptional()
      .describe("The loss that the costs count, if it is that of a wider place than the targets cover."),
    strategy: z
      .enum([...RECOVERY_STRATEGIES, "stretched", "multi-site"])
      .describe("With none, the service does not come back. With the last two, the design's other sites carry on."),
    place: z
      .enum(RECOVERY_PLACES)
      .nullable()
      .describe("Where the service comes back; null for none. With new-hardware, no place is prepared."),
    newServers: newServersSchema
      .exactOptional()
      .describe("The servers that the service waits for if no place is prepared."),
    isLossRateStated: z.boolean().exactOptional().describe("True if the scenario says how often the place is lost."),
    isAutomatic: z.boolean().describe("True if no operator has to decide."),
    replica: z.enum(REPLICA_KINDS).exactOptional().describe("The kind of replica of a pilot light or a standby."),
    survivorsStop: z
      .boolean()
      .exactOptional()
      .describe("True if nodes at other places keep the data, but have no quorum or too little capacity."),
    assumesThirdSite: z.boolean().exactOptional().describe("True if a witness without a place is taken to survive."),
    slowLink: z
      .object({
        bitsPerSecond: numberSchema,
        averageBitsPerSecond: numberSchema,
        delay: numberSchema.nullable().describe("Seconds that it adds to dataLoss; null if the copy never catches up."),
      })
      .exactOptional()
      .describe("Present if the copy falls behind on the link of needs.data.link."),
    share: numberSchema.describe("The share of losses that recoveryTime and the lag of a replica cover."),
    recoveryTime: numberSchema.nullable().describe("Seconds until the service is back; null for none."),
    steps: meanStepsField,
    dataLoss: numberSchema.nullable().describe("Seconds of writes that are lost; null for none."),
    data: z
      .object({
        size: numberSchema.describe("Bytes, for all services of one cluster."),
        isSizeAssumed: z.boolean(),
        restoreRate: numberSchema.describe("Bytes per second, for each service."),
        isRateAssumed: z.boolean(),
      })
      .exactOptional()
      .describe("Absent if no data is recovered."),
    link: z
      .object({
        averageBitsPerSecond: numberSchema.describe("The writes, or the daily change, after data reduction."),
        bitsPerSecond: numberSchema,
        firstCopyTime: numberSchema.describe("Seconds to copy all data once, beside the writes."),
      })
      .exactOptional()
      .describe("The link to the place of recovery. Absent if no data is recovered."),
  })
  .meta({ id: "DisasterRecovery", description: "What happens when a place is gone for good, with its data." });

export interface DisasterRecovery extends InferReadonlySchemaType<typeof disasterRecoverySchema> {}

/** The key `siteLoss` of a cost, or `siteLossCost` of an option. */
export const siteLossCostField = numberSchema
  .exactOptional()
  .describe(
    "The expected annual cost of losing the site, at the rate of needs.siteLossEvery. It is part of total, but of no downtime. Present if downtime has a price, and the targets cover that loss or needs.countSiteLoss counts it.",
  );

/** Returns the place whose loss the costs beside a recovery count. */
export const getPricedPlace = ({ pricedLoss, lostPlace }: Pick<DisasterRecovery, "pricedLoss" | "lostPlace">) =>
  pricedLoss?.place ?? lostPlace;
