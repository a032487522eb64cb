import { z } from "zod";
import { block, duration } from "../input/document/fields.js";
import { objectives } from "../objectives/asked.js";
import { clusterFields } from "./clusterFields.js";
import { drill } from "./drill/drill.js";
import { experiment } from "./drill/experimentSchema.js";
import { environmentFields } from "./environment/environmentSchema.js";
import { platform } from "./platform.js";
import { downtimeCost } from "./prices/downtimeCost.js";
import { expectation } from "./prices/expectation.js";
import { needs } from "./prices/needsSchema.js";
import { prices } from "./prices/pricesSchema.js";
import { slaCredit } from "./prices/slaCredit.js";
import { sloSchema } from "./slo.js";
import { stack } from "./stack/stackSchema.js";

export const scenarioSchema = block({
  $schema: z.string().optional().describe("For editors."),
  title: z.string().optional().describe("What is asked, in one line."),
  description: z.string().optional().describe("What the scenario teaches and what to expect."),
  ...clusterFields,
  ...environmentFields,
  horizon: duration.optional().describe("The mission, and the length of one replication."),
  warmup: duration.optional().describe("Time at the start that long-run figures leave out."),
  seed: z.union([z.string(), z.number()]).optional().describe("Any text; the same seed gives the same figures."),
  objectives: objectives.optional(),
  slo: sloSchema.optional(),
  downtimeCost: downtimeCost.optional(),
  slaCredit: slaCredit.optional(),
  prices: prices
    .optional()
    .describe(
      "A price list by name, or {like: name, server: $9000} to change some prices, those of data by its amount (dataStorage: $0.1/GB-month); exchange: €0.92 converts each dollar.",
    ),
  needs: needs.optional(),
  platform: platform.optional(),
  drill: drill.optional(),
  experiment: experiment.optional(),
  stack: stack.optional(),
  expect: z.array(expectation).optional().describe("Figures the program must reproduce: hasim verify."),
}).describe("A question to hasim: a cluster, how it fails and is repaired, and what is asked of it.");

/** A scenario as the schema returns it: units are resolved, but defaults are not yet filled in. */
export type Written = z.output<typeof scenarioSchema>;

/** Builds the published JSON Schema (2020-12) of a scenario file, for editors and other tools. */
export function scenarioJsonSchema(): object {
  return {
    title: "hasim scenario",
    ...z.toJSONSchema(scenarioSchema, { io: "input", target: "draft-2020-12" }),
  };
}
