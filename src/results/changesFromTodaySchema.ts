import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";

const part = z.object({
  key: stringSchema.describe("What kind of part it is, such as nodes, fencing or recovery."),
  count: numberSchema.exactOptional().describe("For nodes, how many are added or removed in all clusters."),
  text: stringSchema.describe("A noun phrase."),
});

export const changedSettingSchema = z.object({
  key: stringSchema.describe("Such as architecture, backupInterval or platform.settings.ttl."),
  label: stringSchema,
  before: stringSchema,
  after: stringSchema,
});

const figure = numberSchema.nullable().exactOptional();

const drawback = z.object({
  key: z.enum([
    "serverDataLoss",
    "siteDataLoss",
    "waivedSafeguard",
    "asyncFailover",
    "downtime",
    "serverRecoveryTime",
    "siteRecoveryTime",
    "toleratedFailures",
    "standbys",
    "repairTime",
    "falseFailovers",
    "writeLatency",
    "utilization",
    "cost",
  ]),
  before: figure.describe(
    "Seconds, a count, a fraction or money per year. Null if the service or its data never returns. Absent for a risk without a figure.",
  ),
  after: figure,
  text: stringSchema,
});

/** The schema of `recommendation.changesFromToday`. */
export const changesFromTodaySchema = z
  .object({
    added: z.array(part),
    removed: z.array(part),
    settings: z.array(changedSettingSchema).describe("What both designs have, with different values."),
    worse: z.array(drawback).describe("What gets worse, the loss of data first. Empty if todayUnfit is set."),
  })
  .describe("How it differs from the current setup. Absent if needs.today is not set, and before 0.7.0.");

export type ChangesFromToday = InferReadonlySchemaType<typeof changesFromTodaySchema>;
/** Something that only one of two designs has. */
export type ChangedPart = InferReadonlySchemaType<typeof part>;
export type ChangedSetting = InferReadonlySchemaType<typeof changedSettingSchema>;
/** One way in which a design is worse than the current setup. */
export type Drawback = InferReadonlySchemaType<typeof drawback>;
