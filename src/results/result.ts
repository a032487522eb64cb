import { z } from "zod";
import { estimate, type Filled, number, quantiles, text, texts } from "../kernel/statistics/schemas.js";
import { howFound, insight, yearlyDowntime } from "../metrics/forms.js";
import { FORMS } from "../metrics/list.js";
import { objectiveRow, rpo, rto } from "../objectives/results.js";
import { againstHistory } from "./fit.js";
import { forecast } from "./forecast.js";
import { sloResultSchema } from "./slo.js";

export type { Estimate, Quantiles } from "../kernel/statistics/estimates.js";
export type { Method } from "../metrics/figures.js";
export type { Insight, YearlyDowntime } from "../metrics/forms.js";

/** Settings that a platform adjusts instead of using them as given. */
const settingChanges = z
  .array(
    z.object({
      name: text.describe("Dotted: ring.token."),
      given: number.describe("Or its default; seconds or a plain number."),
      used: number,
      unit: z.enum(["s", ""]),
      why: text,
      source: text,
    }),
  )
  .describe("Settings that the platform does not use as they were given.");

const cost = z.object({
  infrastructure: number,
  outage: estimate.nullable(),
  credits: estimate.nullable().describe("What customers are paid back for it; null where nothing is promised."),
  total: estimate.nullable(),
  total95: estimate.nullable().describe("A year of which one in twenty is worse."),
  shortfall95: estimate.nullable().describe("Mean of the worst twentieth of years."),
  perMinuteDown: number.nullable().describe("What a minute with all services down costs; null when nobody says."),
  laterPerMinute: z
    .array(z.object({ after: number, costs: number }))
    .describe("The same once an outage has lasted so many seconds, where it then costs more."),
  currency: text,
  lines: z.array(z.object({ what: text, perYear: number, source: text, grade: text })),
});

const layout = z.object({
  nodes: number,
  places: z
    .array(
      z.object({
        name: text,
        kind: text,
        first: number.describe("Its first node, from 1."),
        last: number.describe("Its last one; less where it has none."),
        within: text.nullable().describe("The place that it lies in."),
      }),
    )
    .describe("Failure domains and racks, those around others first."),
  links: z.array(z.object({ from: text, to: text, lines: number })),
});

const kept = z.object({ every: number, kept: number });
const checkpoints = z
  .object({ asked: kept.nullable(), best: kept, curve: z.array(kept) })
  .describe("By the seconds of work between checkpoints: the share of the running time that is kept as work.");

const { splitBrain, figures, ...first } = FORMS;
const { method, notes, warnings, ...seen } = howFound.shape;

/** The schema of the `--json` output of `hasim run` and `hasim solve`. Keys are printed in this order. */
export const resultSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    scenario: text,
    architecture: text,
    nodes: number,
    understood: text.describe("What was understood, in words."),
    seed: text,
    method,
    choice: z.object({
      asked: z.enum(["auto", "crude", "exact", "accelerated"]),
      why: text,
      fellBack: z.boolean().describe("True where it stands in for an accelerated run whose guards did not hold."),
      length: number
        .optional()
        .describe("Seconds that each replication was seen, where few could have been made as long as the mission."),
    }),
    ...seen,
    ...first,
    rto: rto.nullable(),
    rpo: rpo.nullable(),
    promise: z
      .object({ rto95: number.nullable(), rto99: number.nullable() })
      .describe("Seconds within which 95 % and 99 % of outages end."),
    objectives: z.array(objectiveRow),
    warnings,
    splitBrain,
    figures,
    notes,
    assumptions: z.array(
      z.object({ what: text, value: text, grade: z.enum(["measured", "vendor", "assumed"]), source: text }),
    ),
    settingChanges,
    notModelled: texts,
    yearlyDowntime: yearlyDowntime.nullable().describe("Downtime of a single year, averaged over the services."),
    insight: insight.nullable().describe("Of the solved chain; null where none was solved."),
    layout: layout.nullable().describe("Where the nodes stand; null where the scenario says nothing of it."),
    siteFailover: z
      .array(z.object({ step: text, done: quantiles.describe("Seconds from the loss, earlier steps included.") }))
      .nullable()
      .describe(
        "When each step is done after the loss of the serving site; null where no site takes over from another.",
      ),
    checkpoints: checkpoints.nullable().describe("Of a job that saves its work."),
    inputUncertainty: z
      .object({ low: number, high: number })
      .nullable()
      .describe("Unavailability at the presets' low and high values."),
    defaultsThatMatter: z
      .array(
        z.object({
          what: text,
          value: text,
          worst: text.describe("The unfavourable end of its range."),
          factor: number.describe("Downtime of a service there over what it is now; more than 1."),
        }),
      )
      .describe("Defaults in use, by how far they move the downtime; most first."),
    cost,
    forecast: forecast.exactOptional().describe("Absent with environment: none."),
    slo: sloResultSchema.exactOptional(),
    history: againstHistory.exactOptional(),
  })
  .describe("Times in seconds, rates per year of 8 766 h, shares of one.");

/** The result of `run` and `solve`, and each entry of `compare`. `hasim schema result` documents each key. */
export interface Result extends Filled<typeof resultSchema> {}
export type Assumption = Result["assumptions"][number];
export interface Cost extends Filled<typeof cost> {}
/** The placement of the nodes in failure domains, and the links between these. */
export interface Layout extends Filled<typeof layout> {}
export type Place = Layout["places"][number];
/** One step of a failover to another site, with its completion time. */
export type StepDone = NonNullable<Result["siteFailover"]>[number];
export interface CheckpointCurve extends Filled<typeof checkpoints> {}
export type DefaultThatMatters = Result["defaultsThatMatter"][number];
