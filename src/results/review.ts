import { z } from "zod";
import { estimate, type Filled, number, text, texts } from "../kernel/statistics/schemas.js";

const place = { file: text, line: number };

export const SEVERITIES = ["error", "warning", "note"] as const;

const service = z.object({
  name: text,
  understood: text.describe("What was understood, in words."),
  ...place,
  values: z.record(text, z.unknown()).describe("What it is in a scenario, by the paths of the fields."),
  assumed: texts.describe("What its files cannot know."),
});

/** What was imported from the config files of other programs. */
const read = z.object({
  files: z.array(z.object({ file: text, format: text })),
  services: z.array(service),
  leftOut: z.array(z.object({ ...place, text })).describe("What bears on availability and is in no figure."),
});

/** The schema of the `--json` output of `hasim import`. */
export const importSchema = z.object({
  formatVersion: z.literal("1.0"),
  ...read.shape,
  scenario: text.describe("In YAML, each value with the line that it came from."),
});

const finding = z.object({
  code: text,
  severity: z.enum(SEVERITIES),
  service: text,
  ...place,
  text,
  change: text.describe("The line to write, or what to do."),
  effect: z
    .object({
      of: z
        .enum(["downtime", "failover", "splitBrains"])
        .describe("Seconds a year; seconds until the clients are back, in the mean; times a year."),
      now: estimate.describe("Of a failover that may never end, the mean is null."),
      mended: estimate.nullable().describe("After the change; null where that moves nothing."),
    })
    .nullable()
    .describe("Computed for the service by itself; null where no model tells it."),
});

/** The schema of what `hasim check` reports on the config files of other programs. */
export const reviewSchema = read.extend({
  services: z.array(
    service.extend({
      downtimePerYear: estimate.nullable().describe("Seconds, of the service by itself."),
      failover: estimate
        .nullable()
        .describe("Seconds from a lost host until the clients are back; null without a platform."),
    }),
  ),
  findings: z.array(finding).describe("The gravest first."),
});

export interface Read extends Filled<typeof read> {}
/** The result of `hasim import`: a cluster's config files as a scenario. */
export interface Imported extends Omit<Filled<typeof importSchema>, "formatVersion"> {}
/** An expert review of a cluster's config files. `hasim schema check` documents each key. */
export interface Review extends Filled<typeof reviewSchema> {}
export type Reviewed = Review["findings"][number];
