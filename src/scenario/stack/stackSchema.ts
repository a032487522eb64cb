import { z } from "zod";
import { sitesSection } from "../../cluster/failureDomains/sitesSection.js";
import { distributionSchema, timeToFailureSchema } from "../../input/distributions/notationSchema.js";
import { nameSchema } from "../../input/document/nameSchema.js";
import {
  availabilitySchema,
  createQuantitySchema,
  durationSchema,
  fractionSchema,
  moneyRateSchema,
  positiveIntegerSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { parseMoneyRate } from "../../input/units/money.js";
import type { QuantityParseResult } from "../../input/units/quantityParser.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { objectivesSchema } from "../../objectives/objectivesSchema.js";
import { clusterSchemaFields } from "../clusterSchema.js";
import { platformSectionSchema } from "../platformSchema.js";
import { downtimeCostSchema } from "../prices/downtimeCostSchema.js";
import { poolSchema, poolWorkloadFields } from "./poolSchema.js";

export const MAX_STACK_SERVICES = 2_000;

export const formatTooManyServicesError = (count: number): string =>
  `has ${count} services, but the limit is ${MAX_STACK_SERVICES}; evaluate part of the stack separately, then add it as one service with the resulting availability`;

/** The keys that describe how traffic moves from a failed service to an interchangeable one. */
export const dependencyFailoverFields = {
  failover: distributionSchema
    .optional()
    .describe(
      "Time to switch from a failed service in anyOf to the next one, such as 15min. The services are used in the order listed. Default: immediate.",
    ),
  failoverSuccess: fractionSchema
    .optional()
    .describe(
      "Share of those switches that succeed, such as 90%. After a failed switch, the dependency is down until the failed service is back. Default: 100%.",
    ),
};

const dependency = z.union([
  nameSchema,
  strictObjectSchema({
    name: nameSchema.optional().describe("The name of the service that this one depends on."),
    anyOf: z
      .array(nameSchema)
      .min(2)
      .max(MAX_STACK_SERVICES)
      .optional()
      .describe("Interchangeable services, such as [east, west]. Use it instead of name."),
    need: positiveIntegerSchema.optional().describe("How many of the services in anyOf must be up. Default: 1."),
    hard: z
      .boolean()
      .optional()
      .describe(
        "If true, the service is down whenever this dependency is down. If false, it is only degraded. Default: true.",
      ),
    takesDown: fractionSchema
      .optional()
      .describe(
        "Probability that an outage of a soft dependency takes the service down anyway, for example through a retry storm. Requires hard: false. Default: 0%.",
      ),
    ...dependencyFailoverFields,
    recoveryTime: durationSchema
      .optional()
      .describe(
        "How long the service stays down after this dependency is back, such as 30min. Default: the service's recoveryTime.",
      ),
  }).refine(
    ({ name, anyOf }) => (name === undefined) !== (anyOf === undefined),
    "needs either name or anyOf, but not both",
  ),
]);

/** The keys that say what a service is for and how it relates to the others, whatever it runs on. */
const serviceRoleFields = {
  dependsOn: z
    .array(dependency)
    .max(MAX_STACK_SERVICES)
    .optional()
    .describe(
      "The services that this one depends on, such as [database, {name: cache, hard: false}, {anyOf: [east, west]}]. Default: none.",
    ),
  recoveryTime: durationSchema
    .optional()
    .describe(
      "How long the service stays down after a hard dependency is back, for example to restart or to reconcile data. Default: 0s.",
    ),
  count: positiveIntegerSchema
    .max(MAX_STACK_SERVICES)
    .optional()
    .describe(
      "Number of identical services that this entry stands for, such as 60. They fail independently. A dependency on them requires all of them unless it sets need. Default: 1.",
    ),
  runsTwice: z
    .boolean()
    .optional()
    .describe(
      "If true, a second copy can run at the place of recovery and keep its own data up to date, so a plan for a lost site may make it a running standby. Default: false.",
    ),
  objectives: objectivesSchema.optional(),
  downtimeCost: downtimeCostSchema.optional(),
};

/** The keys of a service that stay the same when its design is replaced. */
export const SERVICE_ROLE_KEYS = Object.keys(serviceRoleFields) as (keyof typeof serviceRoleFields)[];

/** Schema of one entry of `stack.services`. */
export const stackServiceSchema = strictObjectSchema({
  managed: z
    .string()
    .min(1)
    .max(60)
    .transform((name) =>
      name
        .trim()
        .toLowerCase()
        .replace(/[\s_]+/g, "-"),
    )
    .optional()
    .describe(
      "A managed cloud service, such as aws-rds-multi-az, azure-sql or gcp-cloud-storage. Use it instead of describing a cluster. hasim models managed lists them. Optional.",
    ),
  availability: availabilitySchema
    .optional()
    .describe(
      "The availability of an external service, such as 99.95%. Use it instead of describing a cluster. For a managed service, it replaces the estimate. Optional.",
    ),
  outage: timeToFailureSchema
    .optional()
    .describe(
      "Mean outage duration of an external service, such as 30min, or a distribution. Requires availability or managed. Default: {external.outage}.",
    ),
  isStorage: z
    .boolean()
    .optional()
    .describe(
      "If true, an external service is shared storage, such as an array, so an RTO for storage covers its outages. Requires availability. Default: false.",
    ),
  ...serviceRoleFields,
  price: moneyRateSchema
    .optional()
    .describe(
      "What the service costs, such as $12k/y. Default: hasim's estimate for a cluster or a managed service, and nothing for an external one.",
    ),
  in: z
    .union([z.array(z.string()).min(1).max(200), z.record(z.string(), positiveIntegerSchema)])
    .optional()
    .describe(
      "The failure domains from stack.sites that host the service. For a cluster, a list such as [a, b, c] spreads the nodes evenly, and {a: 2, b: 1} gives the count in each. An external service is down when all of its domains are. Optional.",
    ),
  ...poolWorkloadFields,
  ...clusterSchemaFields,
  platform: platformSectionSchema.optional(),
})
  .refine(
    ({ dependsOn = [], ...rest }) => dependsOn.length + Object.keys(rest).length > 0,
    "is empty; give it an architecture, an availability or dependsOn",
  )
  .describe(
    "One service of the stack. It is a cluster (with the same keys as a scenario), a managed service (with managed), an external service (with availability), a workload on shared hosts (with pool), or just a group of dependencies (with only dependsOn).",
  );

/** Parses an amount per unit of time that may be negative, such as `-$500/y`, into an amount per year. */
function parseAnnualAmount(text: string): QuantityParseResult<number> {
  const unsigned = text.trim().replace(/^[-−]/, "");
  const parsed = parseMoneyRate(unsigned);
  return "value" in parsed ? { value: (unsigned === text.trim() ? 1 : -1) * parsed.value.perSecond * YEAR } : parsed;
}

const annualAmount = createQuantitySchema(parseAnnualAmount, "amount of money per unit of time", "string", "$16k/y");

/** Schema of a scenario's `stack:`: services that depend on one another. */
export const stackSectionSchema = strictObjectSchema({
  services: z
    .record(nameSchema, stackServiceSchema)
    .describe(
      "The services by name, such as {web: {architecture: active-active, dependsOn: [dns]}, dns: {availability: 99.99%}}.",
    ),
  sites: sitesSection.schema
    .optional()
    .describe(
      "Failure domains that the services share, such as [{name: a}, {name: b}]. All nodes in a domain fail together. Each service lists its domains under in. Optional.",
    ),
  pools: z
    .record(nameSchema, poolSchema)
    .optional()
    .describe(
      "Pools of hosts that services share, by name, such as {vmware: {hosts: 8, memory: 512GB}}. Each service names its pool under pool. Optional.",
    ),
  otherCosts: z
    .record(z.string().min(1).max(200), annualAmount)
    .optional()
    .describe(
      "Costs that belong to no service or pool, by name, such as {support contract: $16k/y}. A minus sign makes one a discount. hasim plan --out lists the stated prices of upgrades and practices here. Optional.",
    ),
  usersSee: z
    .union([nameSchema, z.array(nameSchema).min(1)])
    .optional()
    .describe(
      "The user-facing service, or a list of services that must all be up. Default: the services that no other service depends on.",
    ),
  unmodeled: z
    .array(nameSchema)
    .max(MAX_STACK_SERVICES)
    .optional()
    .describe(
      "The names of services that users need but that this stack does not describe, such as [sso]. Results name them beside the availability, and a target that the rest meets is inconclusive. Optional.",
    ),
}).describe("Several services with dependencies between them, used instead of a single cluster. Optional.");

export type RawServiceStack = z.output<typeof stackSectionSchema>;
export type RawStackService = z.output<typeof stackServiceSchema>;
export type RawServiceDependency = z.output<typeof dependency>;
