import { z } from "zod";
import { addOlderKeysToJsonSchema } from "../input/document/keyAliases.js";
import { durationSchema, positiveIntegerSchema, strictObjectSchema } from "../input/document/quantityFieldSchemas.js";
import { objectivesSchema } from "../objectives/objectivesSchema.js";
import { clusterSchemaFields } from "./clusterSchema.js";
import { defaultsSectionSchema } from "./defaultsSection.js";
import { drillSectionSchema } from "./drill/drillSection.js";
import { chaosExperimentSchema } from "./drill/experimentSchema.js";
import { hostingEnvironmentSchemaFields } from "./environment/environmentSchema.js";
import { platformSectionSchema } from "./platformSchema.js";
import { downtimeCostSchema } from "./prices/downtimeCostSchema.js";
import { metricExpectationSchema } from "./prices/expectedMetricSchema.js";
import { planRequirementsSchema } from "./prices/planRequirementsSchema.js";
import { pricesSchema } from "./prices/pricesSchema.js";
import { slaCreditSchema } from "./prices/slaCredit.js";
import { drillQuestionSchema, QUESTION_FIELDS } from "./question/questionSchema.js";
import { SURVIVE_JSON_FORMS } from "./siteLoss/surviveShorthand.js";
import { sloSchema } from "./sloSection.js";
import { stackSectionSchema } from "./stack/stackSchema.js";

/** With their spares, this many GPUs stay within the limit on nodes. */
export const MAX_GPUS = 131_072;

export const scenarioSchema = strictObjectSchema({
  $schema: z
    .string()
    .optional()
    .describe("Path or URL of this JSON Schema, for completion in editors. hasim ignores it."),
  title: z.string().optional().describe("A one-line title for results and reports. Default: the file name."),
  description: z.string().optional().describe("Free text about the scenario and its expected result. Optional."),
  ...clusterSchemaFields,
  gpus: positiveIntegerSchema
    .max(MAX_GPUS)
    .optional()
    .describe(
      "Number of GPUs of a training job, such as 1024. It implies the architecture training, servers with eight GPUs and their failures and prices, and the number of spares that gives the most training time per server. With a demand, it is the size of an inference pool instead. Optional.",
    ),
  safeguards: z
    .boolean()
    .optional()
    .describe(
      "If true, each stateful design gets the quorum, witness, fencing, storage and backup that a plan would give it, and pays for them. Stated values are kept, and needs.safeguards.waive leaves some out. Default: false.",
    ),
  ...hostingEnvironmentSchemaFields,
  horizon: durationSchema
    .optional()
    .describe("The simulated period, which is the length of one run. Default: {operations.horizon}."),
  warmup: durationSchema
    .optional()
    .describe(
      "A warm-up period at the start of each run, such as 30d, that long-run results exclude. Default: chosen from the model's failure and repair times.",
    ),
  seed: z
    .union([z.string(), z.number()])
    .optional()
    .describe("The random seed, as any text or number. The same seed gives the same results. Default: 1."),
  objectives: objectivesSchema.optional(),
  slo: sloSchema.optional(),
  downtimeCost: downtimeCostSchema.optional(),
  slaCredit: slaCreditSchema.optional(),
  prices: pricesSchema
    .optional()
    .describe(
      "The price list, own-hardware or cloud. To change some prices, write {like: own-hardware, server: $9000, dataStorage: $0.1/GB-month}. To use another currency, add the value of one dollar, such as exchange: €0.92. To price your own instance sizes, add them by name, such as m5.xlarge: $0.12/h, or set perCore and perGB. Default: the list that the repair contract or environment implies, or else {operations.prices}.",
    ),
  defaults: defaultsSectionSchema.optional(),
  needs: planRequirementsSchema.optional(),
  platform: platformSectionSchema.optional(),
  drill: drillSectionSchema.optional(),
  experiment: chaosExperimentSchema.optional(),
  stack: stackSectionSchema.optional(),
  expect: z
    .array(metricExpectationSchema)
    .optional()
    .describe("Expected results that hasim verify checks, such as [{figure: availability, value: 99.99%}]. Optional."),
}).describe("A hasim scenario describes a system, how it fails and recovers, and the targets that it must meet.");

/** A scenario as the schema returns it: units are resolved, but defaults are not yet filled in. */
export type RawScenario = z.output<typeof scenarioSchema>;

const toJsonSchema = (schema: z.ZodType): object => z.toJSONSchema(schema, { io: "input", target: "draft-2020-12" });

/** Builds the JSON Schema (2020-12) of a scenario whose keys are normalized. */
export const buildNormalizedScenarioJsonSchema = (): object => toJsonSchema(scenarioSchema);

/** Builds the published JSON Schema of a scenario file, for editors and other tools. */
export function buildScenarioJsonSchema(): object {
  const { sites, drill } = scenarioSchema.shape;
  const withQuestion = scenarioSchema.extend({
    sites: z
      .union([sites.unwrap(), positiveIntegerSchema.describe("Spreads the nodes evenly over this many data centers.")])
      .optional()
      .describe(sites.description ?? sites.unwrap().description!),
    drill: z.union([drill.unwrap(), drillQuestionSchema]).optional().describe(drill.unwrap().description!),
    ...QUESTION_FIELDS,
  });
  const schema = toJsonSchema(withQuestion.describe(scenarioSchema.description!)) as {
    properties: { needs: { properties: { survive: object } } };
  };
  const { description } = planRequirementsSchema.shape.survive;
  schema.properties.needs.properties.survive = { description, anyOf: SURVIVE_JSON_FORMS };
  return { title: "hasim scenario", ...addOlderKeysToJsonSchema(schema) };
}
