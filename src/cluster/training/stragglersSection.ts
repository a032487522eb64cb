import type { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution, buildLifetimeDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema, meanTimeSchema, timeToFailureSchema } from "../../input/distributions/notationSchema.js";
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
    "Time until a given node slows down, such as 90d. A plain duration is the mean of an exponential distribution.",
  ),
  speed: ratioSchema
    .optional()
    .describe("Speed of the whole job while it has a slow node. Default: {training.stragglers.speed}."),
  found: distributionSchema
    .optional()
    .describe("Time to identify the slow node and remove it. Default: {training.stragglers.found}."),
  mttr: meanTimeSchema
    .optional()
    .describe("Mean time to repair the slow node after it is removed. Default: the top-level mttr."),
}).describe(
  "Stragglers: nodes that slow down without failing and hold up the whole job. Only for architecture: training. Default: none.",
);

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
      repair: repair(raw.mttr).repair,
    };
  },
  findings({ stragglers: raw }: Document, { design, listDesigns }): ValidationFinding[] {
    if (raw === undefined || runsSingleJob(design)) return [];
    const message = `has no effect unless all nodes run a single job, as in the architecture ${listDesigns(runsSingleJob)[0]}; remove it`;
    return [{ path: ["stragglers"], message, at: "key" }];
  },
  delays: ({ stragglers: spec }: SpecFields) => (spec ? [spec.found, spec.repair] : []),
  lifetimes: ({ stragglers: spec }: SpecFields) => (spec ? [spec.every] : []),
});
