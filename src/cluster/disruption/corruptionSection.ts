import type { z } from "zod";
import { buildDistribution, buildLifetimeDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema, timeToFailureSchema } from "../../input/distributions/notationSchema.js";
import { strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { defineScenarioSection } from "../scenarioSection.js";
import type { DisruptionSpec } from "./serviceWideDisruptionSpec.js";

const schema = strictObjectSchema({
  every: timeToFailureSchema
    .optional()
    .describe("Time from one to the next. A bare duration is the mean of an exponential."),
  found: distributionSchema
    .optional()
    .describe("Until somebody notices; the service is spoilt meanwhile, and counts as down."),
  restore: distributionSchema.optional().describe("From there to the last clean backup being back."),
}).describe(
  "A deletion or a bad release spoils the data in every replica at once: the recovery point is the backup's.",
);

type Document = { readonly corruption?: z.output<typeof schema> | undefined };

type SpecFields = { readonly corruption?: DisruptionSpec | undefined };

/** The `corruption:` section of a scenario. */
export const corruptionSection = defineScenarioSection({
  schema,
  spec({ corruption: raw }: Document, { defaults }): DisruptionSpec | undefined {
    if (raw === undefined) return undefined;
    const preset = (field: string) => `corruption.${field}`;
    const resolve = (field: "found" | "restore") => buildDistribution(raw[field] ?? defaults.law(preset(field)));
    return {
      origin: "corruption",
      disruption: "corruption",
      every: buildLifetimeDistribution(raw.every ?? defaults.life(preset("every"))),
      found: resolve("found"),
      mended: resolve("restore"),
      mending: "storage",
      losesData: true,
    };
  },
  delays: ({ corruption: spec }: SpecFields) => (spec ? [spec.found, spec.mended] : []),
  lifetimes: ({ corruption: spec }: SpecFields) => (spec ? [spec.every] : []),
});
