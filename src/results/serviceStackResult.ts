import { z } from "zod";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { METRIC_SCHEMAS, omitClusterOnlyMetrics } from "../metrics/metricRegistry.js";
import { failureTableSchema } from "../objectives/failures/failureTable.js";
import { objectiveRowSchema, rpoResultSchema, rtoResultSchema } from "../objectives/objectiveResultSchemas.js";
import { defaultCountsField } from "./assumptionSchemas.js";
import { failureDomainResultSchema } from "./failureDomainResult.js";
import { managedServiceResultSchema } from "./managedServiceResult.js";
import { poolResultSchema } from "./poolResultSchema.js";
import { runResultSchema } from "./runResult.js";

const runFields = runResultSchema.shape;

/** The outage metrics of a service. */
const outages = {
  availability: estimateSchema,
  unavailability: estimateSchema,
  downtimePerYear: estimateSchema,
  outagesPerYear: estimateSchema,
};

/** The description (`understood`) of the entry in `services` that stands for the outages of the environment. */
export const ENVIRONMENT_SERVICE_DESCRIPTION = "outages of all services at once";

const service = z.object({
  kind: z
    .enum(["cluster", "external", "group"])
    .describe(
      "cluster is a modeled cluster, external is a third-party service, and group only combines its dependencies.",
    ),
  pool: stringSchema.exactOptional().describe("The pool of hosts that runs the service. Its kind is then cluster."),
  managed: managedServiceResultSchema.exactOptional(),
  understood: stringSchema.describe("A plain-language summary of the input."),
  count: numberSchema
    .exactOptional()
    .describe("Number of copies, if more than one. wouldSave and cost are for all copies, everything else for one."),
  nodes: numberSchema,
  dataThreats: runFields.dataThreats,
  dependsOn: z
    .array(
      z.object({
        of: stringListSchema,
        need: numberSchema,
        hard: z.boolean(),
        failover: numberSchema.exactOptional().describe("Mean time to switch to the next service, in seconds."),
        failoverSuccess: numberSchema.exactOptional().describe("Share of those switches that succeed."),
        recoveryTime: numberSchema
          .exactOptional()
          .describe("Seconds that the service needs after the dependency is back."),
      }),
    )
    .describe(
      "Each dependency requires need of the services in of. If hard is false, the service is degraded without them instead of down.",
    ),
  solver: runFields.solver.nullable().describe("Its solver. Null unless the service is a cluster."),
  own: z.object(outages).nullable().describe("The service's own metrics, as if its dependencies never failed."),
  ...outages,
  ceiling: numberSchema
    .nullable()
    .describe("Its availability if only its dependencies could fail. Null if it has none."),
  wouldSave: numberSchema.describe(
    "Seconds of end-to-end downtime per year that would be saved if this service never failed on its own.",
  ),
  failureTable: failureTableSchema,
  rto: rtoResultSchema
    .exactOptional()
    .describe("Present if the service has its own RTO. It includes its dependencies."),
  rpo: rpoResultSchema.exactOptional().describe("Present if the service has its own RPO."),
  cost: z
    .object({
      infrastructure: numberSchema,
      lines: runFields.cost.shape.lines,
      outage: estimateSchema.nullable().describe("Null if the service has no downtimeCost of its own."),
    })
    .exactOptional()
    .describe("Annual costs. They are included in those of the stack."),
});

/** The keys of a service that say what it is and what it depends on. */
export const serviceStructureSchema = service.pick({
  kind: true,
  pool: true,
  managed: true,
  understood: true,
  count: true,
  nodes: true,
  dependsOn: true,
});

const {
  availability,
  nines,
  unavailability,
  downtimePerYear,
  downtimePerMonth,
  outagesPerYear,
  degraded,
  outageDuration,
  ...others
} = omitClusterOnlyMetrics(METRIC_SCHEMAS);

/** The schema of the `--json` output of `run` and `solve` for a stack. Keys are printed in this order. */
export const stackResultSchema = z
  .object({
    formatVersion: runFields.formatVersion,
    scenario: runFields.scenario,
    understood: runFields.understood,
    nodes: runFields.nodes,
    seed: runFields.seed,
    solver: z
      .enum([...runFields.solver.options, "combined"])
      .describe(
        "markov: every service is solved. combined: some services are simulated, and the results are combined analytically. monte-carlo and rare-event: the whole stack is simulated as one model.",
      ),
    replications: numberSchema.describe(
      "Number of simulation runs of the whole stack, in which individual outages were observed.",
    ),
    simulatedYears: numberSchema,
    // All registered metrics, in the order in which they were first released.
    availability,
    nines,
    unavailability,
    downtimePerYear,
    downtimePerMonth,
    outagesPerYear,
    meanOutage: estimateSchema.nullable().describe("Mean length of an outage, in seconds."),
    degraded,
    outageDuration,
    ...others,
    yearlyDowntime: runFields.yearlyDowntime,
    rto: runFields.rto,
    objectives: z
      .array(
        objectiveRowSchema.extend({
          service: stringSchema
            .exactOptional()
            .describe("The service whose target this is. Absent for the whole stack."),
        }),
      )
      .describe("The targets of the stack, followed by those of its services."),
    failureTable: failureTableSchema,
    ceiling: numberSchema
      .nullable()
      .describe("Availability if your own clusters never failed. Null if there are no external services."),
    unmodeled: stringListSchema
      .optional()
      .describe(
        "Services that users need but that are not modeled. No figure includes them. Absent if there are none.",
      ),
    singlePoints: z
      .array(
        z.union([
          z.object({ service: stringSchema, faults: stringListSchema }),
          z.object({ site: stringSchema, services: stringListSchema }),
        ]),
      )
      .describe(
        "Single points of failure for the user-facing services. Each is a service (for a cluster, with the faults and sites that take it down), or a site with the services that it takes down.",
      ),
    seen: stringListSchema.describe("The user-facing services."),
    services: z.record(stringSchema, service),
    pools: z
      .record(stringSchema, poolResultSchema)
      .exactOptional()
      .describe("The pools of shared hosts, if there are any."),
    failureDomains: z
      .array(failureDomainResultSchema)
      .exactOptional()
      .describe("The sites and pools that services run in, if there are any."),
    cost: z
      .object({
        infrastructure: numberSchema,
        outage: estimateSchema.nullable().describe("The downtime cost of the stack plus those of its services."),
        dataLoss: runFields.cost.shape.dataLoss,
        isDataPriceAssumed: runFields.cost.shape.isDataPriceAssumed,
        credits: estimateSchema
          .nullable()
          .describe("Annual SLA credits paid to customers. Null if no SLA credits are defined."),
        currency: stringSchema,
      })
      .describe("Annual costs."),
    warnings: runFields.warnings,
    notModelled: runFields.notModelled,
    approximation: runFields.approximation,
    notes: runFields.notes,
    assumptions: z.array(runFields.assumptions.element.extend({ services: stringListSchema })),
    defaultCounts: defaultCountsField,
    assessment: runFields.assessment,
    forecast: runFields.forecast,
    slo: runFields.slo,
    history: runFields.history,
  })
  .describe(
    "End-to-end results of a stack of dependent services. Times are in seconds, rates are per year of 8,766 hours, and shares are fractions from 0 to 1.",
  );

/** The result of `run` and `solve` for a stack. `hasim schema stack` documents each key. */
export interface StackResult extends InferReadonlySchemaType<typeof stackResultSchema> {}
export type SinglePointOfFailure = StackResult["singlePoints"][number];
export interface StackServiceResult extends InferReadonlySchemaType<typeof service> {}
export type StackServiceStructure = InferReadonlySchemaType<typeof serviceStructureSchema>;
export type ServiceOutageMetrics = NonNullable<StackServiceResult["own"]>;
