import { z } from "zod";
import {
  dataRateSchema,
  dataSizeSchema,
  durationSchema,
  fractionSchema,
  moneyRateSchema,
  positiveIntegerSchema,
  strictObjectSchema,
  throughputSchema,
  yearlyGrowthSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { attachEnumValueSynonyms } from "../../input/document/synonyms.js";
import { costBudgetObjective } from "../../objectives/costBudget.js";
import { p99LatencyObjective } from "../../objectives/latencyP99.js";
import { objectivesSchema } from "../../objectives/objectivesSchema.js";
import { PLATFORM_ALIASES, PLATFORM_REGISTRY, type PlatformName } from "../../platforms/registry.js";
import { dataSafeguardNeedsSchema } from "./dataSafeguardsSchema.js";
import { downtimeCostSchema } from "./downtimeCostSchema.js";
import { pricesSchema } from "./pricesSchema.js";
import { siteRequirementsSchema } from "./siteRequirementsSchema.js";
import { slaCreditSchema } from "./slaCredit.js";

export const PLATFORM_NAMES = Object.keys(PLATFORM_REGISTRY) as [PlatformName, ...PlatformName[]];

const factor = z.number().min(1).max(1000);

const service = strictObjectSchema({
  name: z.string().min(1).optional().describe("What people call it."),
  kind: z
    .enum(["stateless", "stateful", "batch", "training"])
    .optional()
    .describe("Whether it keeps data; stateful unless told."),
  demand: throughputSchema.optional().describe("Requests or work asked of it: 4000/s."),
  capacityPerNode: throughputSchema.optional().describe("Requests or work one node can carry: 1500/s."),
  minimum: fractionSchema
    .optional()
    .describe(
      "Share of the demand below which it is down, and up to which it is degraded; all of it unless told: 80%.",
    ),
  growth: yearlyGrowthSchema
    .optional()
    .describe("How much more is asked each year: 25%. A plan is for the end of its horizon."),
  season: factor.optional().describe("The busiest month or week, as times the demand; 1 unless told: 1.4."),
  peak: factor.optional().describe("The busiest hour of a day, as times the demand; 1 unless told: 2."),
  latencyP99: p99LatencyObjective.field,
  count: positiveIntegerSchema.optional().describe("So many alike; 1 unless told."),
});

const today = strictObjectSchema({
  architecture: z.string().describe("Its design: active-passive."),
  nodes: positiveIntegerSchema
    .max(10_000)
    .optional()
    .describe("All its nodes, spares included; as many as the design usually has unless told."),
  repairContract: z.string().optional().describe("Its repair contract; the one of the scenario unless told."),
  settings: z
    .string()
    .optional()
    .describe("What else a plan tells it by, in the plan's words: a witness; in 2 regions, synchronous copy."),
}).describe("What there is now: a plan says whether that does, and what is the least to change.");

/** Schema of `needs:`, the requirements for a plan. */
export const planRequirementsSchema = strictObjectSchema({
  services: z.array(service).min(1).optional().describe("What has to run; one service unless told."),
  thorough: z
    .boolean()
    .optional()
    .describe(
      "true: what is too close to tell is simulated sixteen times as long, and no candidate is left out for its price.",
    ),
  objectives: objectivesSchema.optional(),
  downtimeCost: downtimeCostSchema.optional(),
  slaCredit: slaCreditSchema.optional(),
  dataLossCost: moneyRateSchema.optional().describe("What losing data costs, per time of data lost: $100/min."),
  budget: costBudgetObjective.field,
  prices: z
    .array(pricesSchema)
    .min(1)
    .optional()
    .describe(
      "Price lists to choose from, such as servers of one's own or rented ones: [own-hardware, {like: cloud, instance: $8000/y}]; that of the scenario unless told.",
    ),
  horizon: durationSchema.optional().describe("Time over which the plan is judged."),
  data: strictObjectSchema({
    size: dataSizeSchema.optional(),
    writeRate: dataRateSchema.optional(),
    restoreRate: dataRateSchema.optional(),
  })
    .optional()
    .describe("How much data there is and how fast it moves: 2TB, 100MB/s."),
  backup: strictObjectSchema({ every: durationSchema.optional(), takes: durationSchema.optional() })
    .optional()
    .describe("From the start of one backup to the next, and how long one takes."),
  sites: siteRequirementsSchema.optional(),
  safeguards: dataSafeguardNeedsSchema.optional(),
  constraints: strictObjectSchema({
    maxNodes: positiveIntegerSchema.max(10_000).optional().describe("Most nodes to consider."),
    repairContracts: z.array(z.string()).min(1).optional().describe("Repair contracts to consider."),
    architectures: z.array(z.string()).min(1).optional().describe("Architectures to consider."),
    platforms: z
      .array(attachEnumValueSynonyms(z.enum(PLATFORM_NAMES), PLATFORM_ALIASES))
      .min(1)
      .optional()
      .describe("Cluster software to consider: designs that fail over then run on one of these, with its timeouts."),
    cloud: z.boolean().optional().describe("false: nothing that is rented by the hour or run by a provider."),
    settings: z
      .boolean()
      .optional()
      .describe("false: how often backups are made, drills, timeouts and who declares a loss stay as they are."),
    newPractices: z
      .boolean()
      .optional()
      .describe(
        "false: the team keeps working as changes: and practices: say; no canary, on-call or the like is recommended.",
      ),
    automaticSiteFailover: z
      .boolean()
      .optional()
      .describe("false: a person declares that a site is lost before another one takes over."),
  })
    .optional()
    .describe("What a plan may use."),
  today: today.optional(),
}).describe("What a plan is asked for: hasim plan.");

export type PlanRequirementsSection = z.output<typeof planRequirementsSchema>;
