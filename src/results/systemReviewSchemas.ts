// The parts of the result of `hasim check` that describe a whole system.

import { z } from "zod";
import {
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { STACK_OBJECTIVE_NAMES, verdictSchema } from "../objectives/objectiveResultSchemas.js";
import { failureDomainResultSchema } from "./failureDomainResult.js";

const location = { file: stringSchema, line: numberSchema };
const evidence = { ...location, evidence: stringSchema.describe("What at that line shows it, such as DB_HOST.") };
const downtime = numberSchema.describe("Expected downtime in seconds per year.");
const fileWithReason = z.object({ file: stringSchema, reason: stringSchema });
const skippedFile = fileWithReason.extend({
  kind: z
    .enum(["sideFolder", "secondaryCompose", "ignoredValues", "unlistedIngress", "unrenderedChart"])
    .exactOptional()
    .describe("Identifies some of the reasons, for programs."),
});

export const repositorySummarySchema = z
  .object({
    roots: stringListSchema.describe("The folders that were read."),
    environment: z
      .object({ name: stringSchema, why: stringSchema, others: stringListSchema })
      .nullable()
      .describe("The environment that was read. Null if the files distinguish none."),
    developmentCompose: fileWithReason
      .optional()
      .describe("A Compose file that was evaluated although it may be for development, and what suggests that."),
    skipped: z.array(skippedFile).describe("Files that do not belong to this deployment."),
    unsupported: z.array(skippedFile).describe("Files that belong to it but are not read, each with what to do."),
    unreadable: z
      .array(
        z.object({ ...location, reason: stringSchema, kind: z.enum(["placeholder", "buildFailure"]).exactOptional() }),
      )
      .describe("Files and values that are invalid. The rest was read."),
  })
  .describe("An account of the files, if a folder was given.");

const basis = stringSchema
  .exactOptional()
  .describe("The kind of evidence, such as variable, settings, uncalled or, for a route, ingress or nodePort.");

export const downtimeRangeSchema = z
  .object({ low: downtime, high: downtime })
  .describe("The end-to-end downtime if users need none of the unconfirmed services, and if they need all.");

const serviceStatusSchema = z
  .enum(["needed", "optional", "unconfirmed"])
  .describe(
    "Whether users need it. Unconfirmed if only an address, a recorded call or a guess suggests so, or nothing.",
  );

const questionSchema = z.object({
  service: stringSchema.describe("The name under which `optional` in hasim.yaml answers whether users need it."),
  caller: stringSchema.nullable().describe("The needed service that calls it, if no other does."),
  downtimePerYear: downtime
    .nullable()
    .describe("What it, and what it may need, add to the low end of the range. Null if that cannot be estimated."),
  assumedAvailability: numberSchema
    .nullable()
    .describe("Set if the service is not modeled. It is assumed only to rank the question, and is not in the range."),
  isOutside: z.boolean().describe("Whether it is an outside provider, of which the files hold only the address."),
  isCounted: z.boolean().describe("Whether the files show a path to it, so that the single figures take it as needed."),
  ...evidence,
});

export const targetCheckSchema = z.object({
  objective: z.enum(STACK_OBJECTIVE_NAMES),
  service: stringSchema.nullable().describe("Null for a target of the whole system."),
  target: numberSchema.describe("The availability as a fraction, or the RTO or RPO in seconds."),
  result: numberSchema.describe("The availability, or the share of incidents in which the RTO or RPO is met."),
  required: numberSchema.describe("The lowest result that meets the target."),
  isMet: z.boolean().describe("False if it is missed or inconclusive."),
  verdict: verdictSchema.exactOptional(),
  reason: stringSchema.exactOptional().describe("Why it is not met, if `result` does not decide that."),
  questions: stringListSchema.exactOptional().describe("The services whose open questions keep it inconclusive."),
});

export const endToEndReviewSchema = z
  .object({
    downtimePerYear: downtime
      .nullable()
      .describe("Seconds per year for which any entry point is down. Null if it cannot be estimated."),
    downtimeRange: downtimeRangeSchema.exactOptional(),
    questions: z.array(questionSchema).describe("All open questions, the most downtime first."),
    whyNotEstimated: stringSchema.nullable(),
    costPerYear: numberSchema.nullable().describe("The estimated infrastructure cost of all modeled services."),
    staffCostPerYear: numberSchema.nullable().describe("The part of costPerYear that is staff time."),
    downtimeCostPerYear: numberSchema.nullable().describe("Null unless hasim.yaml gives a downtimeCost."),
    currency: stringSchema,
    targets: z.array(targetCheckSchema),
    down: stringListSchema.describe("The needed services that cannot work as the files describe them."),
    unknown: stringListSchema.describe(
      "The files, and the needed and unconfirmed services, that could not be evaluated. No target is then met.",
    ),
    unreadSettings: z
      .array(z.object({ service: stringSchema, key: stringSchema, ...location }))
      .describe("The settings of needed and unconfirmed services that may reduce their redundancy, and are not read."),
    hasOnlyStores: z.boolean().exactOptional().describe("Whether all entry points are stores without an application."),
    entryPoints: z.array(z.object({ name: stringSchema, ...evidence, basis, downtimePerYear: downtime.nullable() })),
    dependencies: z.array(
      z.object({
        from: stringSchema,
        to: stringSchema,
        kind: z
          .enum(["call", "proxy", "host"])
          .describe("Whether the service calls it, is reached by users through it, or is a container on it."),
        fallbacks: stringListSchema.describe("Services that take over while that one is down."),
        hard: z.boolean().describe("False if the caller keeps serving without it."),
        isAssumed: z.boolean().describe("Whether no file shows it, and it is inferred from the layout."),
        ...evidence,
        basis,
      }),
    ),
    backgroundWork: z
      .array(z.object({ name: stringSchema, ...location, uses: stringListSchema }))
      .describe("The workers and event-driven functions that no request needs. Their downtime is not included."),
    otherUses: z
      .array(z.object({ from: stringSchema, ...evidence }))
      .describe("What else the settings and permissions of needed services name. Its downtime is not included."),
    services: z.array(
      z.object({
        name: stringSchema,
        isNeeded: z
          .boolean()
          .describe("Whether a hard path leads to it. Only then does it count toward downtimePerYear."),
        status: serviceStatusSchema.exactOptional(),
        role: stringSchema.nullable().describe("What it is if it does not serve users, such as monitoring."),
        impactPerYear: downtime
          .exactOptional()
          .describe("The end-to-end downtime avoided if it never failed, as wouldSave of run."),
        ownDowntimePerYear: downtime
          .exactOptional()
          .describe("Its downtime with that of its zones and region, but without its dependencies, as own of run."),
      }),
    ),
    sharedCauses: z
      .array(z.object({ name: stringSchema, kind: failureDomainResultSchema.shape.kind, downtimePerYear: downtime }))
      .describe("The end-to-end downtime that each region, zone, site and pool of hosts causes."),
    pools: z.array(
      z.object({
        name: stringSchema,
        understood: stringSchema,
        assumedHosts: numberSchema.describe("The number of hosts if the files do not give it, or else 0."),
        ...location,
      }),
    ),
    clustersWithoutWorkloads: stringListSchema.describe(
      "The needed Kubernetes clusters of which no workload was read. Only their nodes count toward the downtime.",
    ),
    lacksDatabase: z
      .boolean()
      .describe("Whether the files show containers that users need, but no database. One elsewhere is not included."),
    gaps: z
      .array(z.object({ text: stringSchema, names: stringListSchema.describe("The names that end the text.") }))
      .describe("Signs that the system has more parts than were found, so that its downtime may be higher."),
    singlePoints: stringListSchema.describe(
      "The needed services that one failure takes down. Incomplete if unmodeled or gaps is not empty, a file was not read, or a needed service has the finding unknown-count.",
    ),
    unconfirmedSinglePoints: stringListSchema
      .exactOptional()
      .describe("The unconfirmed services that are single points of failure if users need them."),
    singlePointSites: stringListSchema
      .exactOptional()
      .describe("The regions, zones and other sites of which each takes the system down."),
    unmodeled: z
      .array(z.object({ name: stringSchema, understood: stringSchema, ...location }))
      .describe("Needed services that could not be modeled. Their downtime is not included."),
  })
  .describe("The system as its users see it, if it has several services or was read from a folder.");

export interface RepositoryReview extends InferReadonlySchemaType<typeof repositorySummarySchema> {}
export interface EndToEndReview extends InferReadonlySchemaType<typeof endToEndReviewSchema> {}
export interface DowntimeRange extends InferReadonlySchemaType<typeof downtimeRangeSchema> {}
export interface OpenQuestion extends InferReadonlySchemaType<typeof questionSchema> {}
export type ServiceStatus = z.output<typeof serviceStatusSchema>;
export type ReviewedTarget = EndToEndReview["targets"][number];
