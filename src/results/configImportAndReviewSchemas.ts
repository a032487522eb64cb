import { z } from "zod";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";

const location = { file: stringSchema, line: numberSchema };

export const FINDING_SEVERITIES = ["error", "warning", "note"] as const;

const service = z.object({
  name: stringSchema,
  understood: stringSchema.describe("What was understood, in words."),
  ...location,
  values: z.record(stringSchema, z.unknown()).describe("What it is in a scenario, by the paths of the fields."),
  assumed: stringListSchema.describe("What its files cannot know."),
});

/** What was imported from the config files of other programs. */
const importSummary = z.object({
  files: z.array(z.object({ file: stringSchema, format: stringSchema })),
  services: z.array(service),
  leftOut: z
    .array(z.object({ ...location, text: stringSchema }))
    .describe("What bears on availability and is in no figure."),
});

/** The schema of the `--json` output of `hasim import`. */
export const importResultSchema = z.object({
  formatVersion: z.literal("1.0"),
  ...importSummary.shape,
  scenario: stringSchema.describe("In YAML, each value with the line that it came from."),
});

const finding = z.object({
  code: stringSchema,
  severity: z.enum(FINDING_SEVERITIES),
  service: stringSchema,
  ...location,
  text: stringSchema,
  change: stringSchema.describe("The line to write, or what to do."),
  effect: z
    .object({
      of: z
        .enum(["downtime", "failover", "splitBrains"])
        .describe("Seconds a year; seconds until the clients are back, in the mean; times a year."),
      now: estimateSchema.describe("Of a failover that may never end, the mean is null."),
      mended: estimateSchema.nullable().describe("After the change; null where that moves nothing."),
    })
    .nullable()
    .describe("Computed for the service by itself; null where no model tells it."),
});

/** The schema of what `hasim check` reports on the config files of other programs. */
export const configReviewSchema = importSummary.extend({
  services: z.array(
    service.extend({
      downtimePerYear: estimateSchema.nullable().describe("Seconds, of the service by itself."),
      failover: estimateSchema
        .nullable()
        .describe("Seconds from a lost host until the clients are back; null without a platform."),
    }),
  ),
  findings: z.array(finding).describe("The gravest first."),
});

export interface ConfigImportSummary extends InferReadonlySchemaType<typeof importSummary> {}
/** The result of `hasim import`: a cluster's config files as a scenario. */
export interface ImportResult extends Omit<InferReadonlySchemaType<typeof importResultSchema>, "formatVersion"> {}
/** An expert review of a cluster's config files. `hasim schema check` documents each key. */
export interface ConfigReview extends InferReadonlySchemaType<typeof configReviewSchema> {}
export type ConfigReviewFinding = ConfigReview["findings"][number];
