import { z } from "zod";
import { immutableCopyFields } from "../../cluster/repair/backupRetention.js";
import { nameSchema } from "../../input/document/nameSchema.js";
import {
  dataRateSchema,
  durationSchema,
  fractionSchema,
  positiveDataRateSchema,
  positiveDataSizeSchema,
  positiveIntegerSchema,
  strictObjectSchema,
  throughputSchema,
  yearlyGrowthSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { attachEnumValueSynonyms } from "../../input/document/synonyms.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { costBudgetObjective } from "../../objectives/costBudget.js";
import { p99LatencyObjective } from "../../objectives/latencyP99.js";
import { objectivesSchema } from "../../objectives/objectivesSchema.js";
import { DISTINCT_PRODUCTS, findProduct } from "../../platforms/products.js";
import { PLATFORM_ALIASES, PLATFORM_REGISTRY, type PlatformName } from "../../platforms/registry.js";
import { maxUtilizationSchema } from "../maxUtilizationSchema.js";
import { survivedPlaceSchema } from "../siteLoss/surviveShorthand.js";
import { upgradesSchema } from "../stack/upgradeSchema.js";
import { dataCostFields } from "./dataCostFields.js";
import { dataSafeguardNeedsSchema } from "./dataSafeguardsSchema.js";
import { downtimeCostSchema } from "./downtimeCostSchema.js";
import { pricesSchema } from "./pricesSchema.js";
import { siteRequirementsSchema } from "./siteRequirementsSchema.js";
import { slaCreditSchema } from "./slaCredit.js";

export const PLATFORM_NAMES = Object.keys(PLATFORM_REGISTRY) as [PlatformName, ...PlatformName[]];

const factor = z.number().min(1).max(1000);

const service = strictObjectSchema({
  name: z.string().min(1).optional().describe("The name of the service, such as checkout. Optional."),
  kind: z
    .enum(["stateless", "stateful", "batch", "training"])
    .optional()
    .describe("The kind of workload. Default: stateful."),
  demand: throughputSchema.optional().describe("The load on the service, such as 4000/s. Optional."),
  capacityPerNode: throughputSchema.optional().describe("The load that one node can handle, such as 1500/s. Optional."),
  minimum: fractionSchema
    .optional()
    .describe(
      "The service counts as down when it can handle less than this percentage of the load, such as 80%. Between this and 100% it is degraded. Default: 100%.",
    ),
  maxUtilization: maxUtilizationSchema,
  growth: yearlyGrowthSchema
    .optional()
    .describe(
      "Annual growth of the load, such as 25%. The plan is sized for the highest load within needs.horizon. Default: 0%.",
    ),
  season: factor
    .optional()
    .describe("Load in the busiest month or week as a multiple of demand, such as 1.4. Default: 1."),
  peak: factor
    .optional()
    .describe("Load in the busiest hour of the day as a multiple of demand, such as 2. Default: 1."),
  latencyP99: p99LatencyObjective.field,
  count: positiveIntegerSchema.optional().describe("Number of identical services. Default: 1."),
});

const today = strictObjectSchema({
  architecture: z.string().describe("The current architecture, such as active-passive."),
  nodes: positiveIntegerSchema
    .max(10_000)
    .optional()
    .describe("The current number of nodes, including spares. Default: the architecture's default."),
  repairContract: z
    .string()
    .optional()
    .describe("The current repair contract, such as four-hour. Default: the scenario's contract."),
  settings: z
    .string()
    .optional()
    .describe(
      'Other features of the current deployment, worded as in the name of a plan\'s option, such as "a witness" or "in 2 regions, synchronous copy". Optional.',
    ),
}).describe(
  "Your current deployment, such as {architecture: active-passive, nodes: 2}. The plan says whether it meets the requirements and, if not, finds the smallest change that does. Optional.",
);

/** Schema of `needs:`, the requirements for a plan. */
export const planRequirementsSchema = strictObjectSchema({
  services: z
    .array(service)
    .min(1)
    .optional()
    .describe(
      "The services to plan for, such as [{kind: stateless, demand: 4000/s, capacityPerNode: 1500/s}]. Default: one service.",
    ),
  thorough: z
    .boolean()
    .optional()
    .describe(
      "If true, a simulation checks the recommendation, simulations are 16 times as long, and no option is skipped because of its price. Default: false.",
    ),
  objectives: objectivesSchema.optional(),
  survive: survivedPlaceSchema
    .optional()
    .describe(
      "The RTO and RPO must also hold when this place is gone for good, with its data. It also takes ransomware, alone or with one place, such as [site, ransomware]. Default: in a plan, what sites.max above 1 or a target for a zone or region implies; otherwise none.",
    ),
  surviveRansomware: z
    .boolean()
    .optional()
    .describe("If true, the targets must also hold after ransomware. Default: true if survive lists ransomware."),
  countSiteLoss: z
    .boolean()
    .optional()
    .describe(
      "If true, the total cost includes the expected loss of the site, or of the region in a cloud, although the RTO and RPO do not cover it. Default: true for one cluster, unless the scope is cluster, survive is none, or sites lists a site.",
    ),
  siteLossEvery: durationSchema
    .refine((seconds) => seconds >= YEAR, "must be at least 1y; it is the time between losses for good, such as 200y")
    .optional()
    .describe(
      "Mean time between losses of the site for good, or of the region in a cloud, such as 200y. Default: {site.site.life} for a site, and {recovery.regionLossEvery} for a region.",
    ),
  downtimeCost: downtimeCostSchema.optional(),
  slaCredit: slaCreditSchema.optional(),
  dataLossCost: dataCostFields.dataLossCost,
  dataValue: dataCostFields.dataValue,
  budget: costBudgetObjective.field,
  prices: z
    .array(pricesSchema)
    .min(1)
    .optional()
    .describe(
      "Price lists to compare, such as [own-hardware, {like: cloud, instance: $8000/y}]. Default: the scenario's price list.",
    ),
  horizon: durationSchema
    .optional()
    .describe(
      "The planning period, such as 3y. Default: the top-level horizon, or else {hosts.horizon} for a growing load.",
    ),
  data: strictObjectSchema({
    size: positiveDataSizeSchema
      .optional()
      .describe("The size of the data, such as 2TB. Default: the top-level dataSize."),
    writeRate: dataRateSchema
      .optional()
      .describe("The average rate of writes, which go to other sites and into shipped logs, such as 5MB/s. Optional."),
    dailyChange: fractionSchema
      .optional()
      .describe(
        "The share of the data that changes each day. Without writeRate, it sizes the link to the place of recovery, and the shipped logs. It also sizes the retained backups. Default: backup.dailyChange, or else {recovery.dailyChange}.",
      ),
    writePeak: factor
      .optional()
      .describe(
        "The highest rate of writes as a multiple of the average, such as 3 if they all come in 8 hours, or 1 if they are steady. Default: that of the load's pattern or peak, or else {recovery.writePeak}.",
      ),
    link: positiveDataRateSchema
      .optional()
      .describe(
        "The speed of the link that you have to the other site, such as 1Gbit/s. It is not billed, and writes that exceed it wait. Default: a link that carries the peak is bought.",
      ),
    reduction: fractionSchema
      .refine((share) => share < 1, "must be below 100%; 85% means that 15% of the data is sent")
      .optional()
      .describe(
        "The share by which compression and deduplication shrink the data on the link to another site. With 85%, 15% is sent. Default: 0%.",
      ),
    restoreRate: positiveDataRateSchema
      .optional()
      .describe(
        "The speed of a restore from backup, such as 100MB/s. A restore then takes the size over this rate. Default: {backup.restoreRate}.",
      ),
  })
    .optional()
    .describe("The size of the data and its transfer rates, such as {size: 2TB, restoreRate: 100MB/s}. Optional."),
  backup: strictObjectSchema({
    every: durationSchema
      .optional()
      .describe("Time from the start of one backup to the start of the next. Default: {backup.every}."),
    takes: durationSchema.optional().describe("How long one backup takes. Default: {backup.takes}."),
  })
    .optional()
    .describe("The backup schedule, such as {every: 24h, takes: 2h}. Optional."),
  immutableCopy: strictObjectSchema({
    ...immutableCopyFields,
    retention: immutableCopyFields.retention.describe(
      "How long each immutable copy is kept. Default: chosen by the plan, or {backup.immutable.retention} if price is set.",
    ),
  })
    .optional()
    .describe(
      "The immutable backup copy that the plan may buy against ransomware, such as {price: $12k/y, retention: 90d}. Default: one at list prices.",
    ),
  sites: siteRequirementsSchema.optional(),
  safeguards: dataSafeguardNeedsSchema.optional(),
  constraints: strictObjectSchema({
    maxNodes: positiveIntegerSchema
      .max(10_000)
      .optional()
      .describe("The maximum number of nodes, such as 6. Default: no limit."),
    repairContracts: z
      .array(z.string())
      .min(1)
      .optional()
      .describe("Consider only these repair contracts, such as [four-hour]. Optional."),
    architectures: z
      .array(z.string())
      .min(1)
      .optional()
      .describe("Consider only these architectures, such as [single, active-passive]. Optional."),
    platforms: z
      .array(
        attachEnumValueSynonyms(
          z.enum([...PLATFORM_NAMES, ...DISTINCT_PRODUCTS.map(({ name }) => name)]),
          PLATFORM_ALIASES,
        ).transform((name) => findProduct(name)!.platforms[0]),
      )
      .min(1)
      .optional()
      .describe(
        "Platforms to consider, such as [patroni, repmgr]. Options with failover then use one of them, with its timeouts. Optional.",
      ),
    cloud: z
      .boolean()
      .optional()
      .describe(
        "If false, the plan uses no cloud instances or managed services, and a lost site without a prepared place waits for new hardware. Default: true.",
      ),
    settings: z
      .boolean()
      .optional()
      .describe(
        "If false, the plan does not change the backup frequency, drills, timeouts or whether site failover is automatic. Default: true.",
      ),
    newPractices: z
      .boolean()
      .optional()
      .describe(
        "If false, the plan recommends no new practices, such as canary releases or on-call, beyond those in changes and practices. Default: true.",
      ),
    automaticSiteFailover: z
      .boolean()
      .optional()
      .describe(
        "If false, an operator must declare a site lost before another site takes over. If true, a plan may also choose an automatic failover that loses writes, or that starts a pilot light. Default: a standby site may take over by itself, and may lose only the writes that an RPO allows.",
      ),
    keep: z
      .union([z.literal("all"), z.array(nameSchema).min(1)])
      .optional()
      .describe(
        "In a stack, the services and pools for which the plan proposes no changes of its own, such as [database]. With all, it considers only needs.upgrades. Default: none.",
      ),
    downgrades: z
      .boolean()
      .optional()
      .describe(
        "If true, the plan for a stack may also save money by making a service less available. Default: false.",
      ),
  })
    .optional()
    .describe("Limits on what the plan may recommend, such as {maxNodes: 6, cloud: false}. Optional."),
  today: today.optional(),
  upgrades: upgradesSchema.optional(),
}).describe("The requirements for hasim plan, such as {objectives: {availability: 99.95%, rto: 15min}}. Optional.");

/** The keys of `needs:` that a simulation reads too, for the data, its safeguards and the loss of a site. */
const SIMULATED_NEEDS: readonly string[] = [
  "constraints.cloud",
  "countSiteLoss",
  "data",
  "dataLossCost",
  "dataValue",
  "safeguards",
  "siteLossEvery",
  "survive",
  "surviveRansomware",
];

/** Checks whether a dotted path is that of such a key, or lies inside one. */
export const isSimulatedNeed = (path: string): boolean =>
  SIMULATED_NEEDS.some((key) => `${path}.`.startsWith(`needs.${key}.`));

export type PlanRequirementsSection = z.output<typeof planRequirementsSchema>;
