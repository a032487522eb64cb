import { z } from "zod";
import { estimate, type Filled, number, text, texts } from "../kernel/statistics/schemas.js";
import { FORMS, ofStack } from "../metrics/list.js";
import { resultSchema } from "./result.js";

const same = resultSchema.shape;

/** The outage metrics of a service. */
const outages = {
  availability: estimate,
  unavailability: estimate,
  downtimePerYear: estimate,
  outagesPerYear: estimate,
};

const service = z.object({
  kind: z.enum(["cluster", "external", "group"]).describe("external: run by others; group: only what it depends on."),
  understood: text.describe("What was understood, in words."),
  nodes: number,
  dependsOn: z
    .array(z.object({ of: texts, need: number, hard: z.boolean() }))
    .describe("So many of these services; not hard: it goes on with less without them."),
  method: same.method.nullable().describe("Of a cluster."),
  own: z.object(outages).nullable().describe("By itself, as if nothing it depends on ever failed."),
  ...outages,
  ceiling: number.nullable().describe("Its availability if it never failed by itself; null without dependencies."),
  wouldSave: number.describe("Seconds a year that users would be spared if it never failed by itself."),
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
} = ofStack(FORMS);

/** The schema of the `--json` output of `run` and `solve` for a stack. Keys are printed in this order. */
export const stackSchema = z
  .object({
    formatVersion: same.formatVersion,
    scenario: same.scenario,
    understood: same.understood,
    nodes: same.nodes,
    seed: same.seed,
    method: z
      .enum(["exact", "combined", "crude", "accelerated"])
      .describe("combined: some services are simulated, and all put together exactly; crude, accelerated: all in one."),
    replications: number.describe("Of the whole, in which single outages were seen."),
    simulatedYears: number,
    // All registered metrics, in the order in which they were first released.
    availability,
    nines,
    unavailability,
    downtimePerYear,
    downtimePerMonth,
    outagesPerYear,
    meanOutage: estimate.nullable().describe("Mean length of an outage, in seconds."),
    degraded,
    outageDuration,
    ...others,
    yearlyDowntime: same.yearlyDowntime,
    rto: same.rto,
    objectives: same.objectives,
    ceiling: number
      .nullable()
      .describe("Availability if every cluster of one's own never failed; null where others run nothing."),
    singlePoints: z
      .array(z.union([z.object({ service: text, faults: texts }), z.object({ site: text, services: texts })]))
      .describe(
        "What alone takes down what users see: a service, with the faults and sites that do so where it is a cluster; or a site, with the services that it takes at once.",
      ),
    seen: texts.describe("The services that users see."),
    services: z.record(text, service),
    cost: z
      .object({
        infrastructure: number,
        outage: estimate.nullable(),
        credits: estimate.nullable().describe("What customers are paid back; null where nothing is promised."),
        currency: text,
      })
      .describe("A year."),
    warnings: same.warnings,
    notModelled: same.notModelled,
    notes: same.notes,
    assumptions: z.array(same.assumptions.element.extend({ services: texts })),
    forecast: same.forecast,
    slo: same.slo,
    history: same.history,
  })
  .describe(
    "Services that depend on one another, figures end to end: times in seconds, rates a year of 8 766 h, shares of one.",
  );

/** The result of `run` and `solve` for a stack. `hasim schema stack` documents each key. */
export interface StackResult extends Filled<typeof stackSchema> {}
export type SinglePoint = StackResult["singlePoints"][number];
export interface ServiceResult extends Filled<typeof service> {}
export type Outages = NonNullable<ServiceResult["own"]>;
