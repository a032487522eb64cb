import type { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution, buildLifetimeDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema, timeToFailureSchema } from "../../input/distributions/notationSchema.js";
import { ratioSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { runsSingleJob } from "../architectureTraits.js";
import { defineScenarioSection } from "../scenarioSection.js";

/** Nodes that keep working more slowly, and hold up all the others. */
export interface StragglersSpec {
  /** The time until a node slows down. */
  readonly every: Distribution;
  /** The speed of the whole job meanwhile, as a fraction of normal. */
  readonly speed: number;
  /** The time until the node is found and removed, and from then until it works normally. */
  readonly found: Distribution;
  readonly repair: Distribution;
}

const schema = strictObjectSchema({
  every: timeToFailureSchema.describe(
    "Time of one node until it slows down. A bare duration is the mean of an exponential.",
  ),
  speed: ratioSchema.optional().describe("How fast the whole job is with a slow node in it."),
  found: distributionSchema
    .optional()
    .describe("Until somebody, or something, finds out which node it is, and takes it out."),
  repair: distributionSchema.optional().describe("From there until it works as it should."),
}).describe("architecture training: nodes that slow down without failing, so that all the others wait for them.");

type Document = { readonly stragglers?: z.output<typeof schema> | undefined };

type SpecFields = { readonly stragglers?: StragglersSpec | undefined };

/** The `stragglers:` section of a scenario. */
export const stragglersSection = defineScenarioSection({
  schema,
  reads: ["architecture"],
  spec({ stragglers: raw }: Document, { defaults, repair }): StragglersSpec | undefined {
    if (raw === undefined) return undefined;
    return {
      every: buildLifetimeDistribution(raw.every),
      speed: raw.speed ?? defaults.fraction("stragglers.speed", "training.stragglers.speed"),
      found: buildDistribution(raw.found ?? defaults.law("stragglers.found", "training.stragglers.found")),
      repair: repair(raw.repair).repair,
    };
  },
  findings({ stragglers: raw }: Document, { design, listDesigns }): ValidationFinding[] {
    if (raw === undefined || runsSingleJob(design)) return [];
    const message = "means nothing where nodes do not wait for one another";
    return [{ path: ["stragglers"], message, suggestion: `architecture: ${listDesigns(runsSingleJob)[0]}`, at: "key" }];
  },
  delays: ({ stragglers: spec }: SpecFields) => (spec ? [spec.found, spec.repair] : []),
  lifetimes: ({ stragglers: spec }: SpecFields) => (spec ? [spec.every] : []),
});
