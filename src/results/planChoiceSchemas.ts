import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";
import { partsField } from "../metrics/messageSchemas.js";
import { candidateName } from "./candidateNameSchema.js";

/** The four choices, from the least protection to the most. */
export const HA_DR_CHOICES = ["neither", "dr", "ha", "both"] as const;
export type HaDrChoice = (typeof HA_DR_CHOICES)[number];

export const haDrChoiceSchema = z
  .enum(HA_DR_CHOICES)
  .describe("HA is a node that takes over by itself. DR is a second place, where the service outlives its site.");

export const choicesSchema = z
  .array(z.object({ choice: haDrChoiceSchema, id: stringSchema.describe("Its best design, which is among the rows.") }))
  .describe("Neither, DR, HA and both, except those that the constraints rule out. Absent for a training job.");

const nextStep = z
  .object({
    choice: haDrChoiceSchema,
    direction: z.enum(["above", "below"]),
    downtimeCostPerHour: numberSchema.describe("The price at which that choice wins, to within 2%."),
    text: stringSchema,
  })
  .describe("The next choice as the price of downtime rises or, if there is none, as it falls.");
export type NextStep = InferReadonlySchemaType<typeof nextStep>;

const siteLossTurn = z
  .object({
    yearsBetweenLosses: numberSchema
      .nullable()
      .describe("DR pays if losses are more frequent than this. Null if it pays without any."),
    text: stringSchema,
    parts: partsField,
  })
  .describe(
    "The rate of lost sites at which DR starts to pay. Absent if the targets need DR, or no rate makes it pay.",
  );
export type SiteLossTurn = InferReadonlySchemaType<typeof siteLossTurn>;

const priceRange = z.object({
  fromCostPerHour: numberSchema.describe(
    "The price of downtime at which the range starts. It ends where the next does.",
  ),
  choice: haDrChoiceSchema,
  design: candidateName.describe("The design that wins at the start of the range."),
  infrastructure: numberSchema,
  serverRecoveryTime: numberSchema.nullable().describe("Seconds; null if the service does not come back."),
  siteRecoveryTime: numberSchema.nullable().describe("Seconds; null if the service does not come back."),
  yearsBetweenLosses: numberSchema
    .exactOptional()
    .describe("The assumed rate of lost sites. Absent if none is counted."),
});
export type PriceRange = InferReadonlySchemaType<typeof priceRange>;

/** What could turn the choice between HA and DR. */
export const choiceTurnFields = {
  nextStep: nextStep.exactOptional(),
  siteLossTurn: siteLossTurn.exactOptional(),
  priceRanges: z
    .array(priceRange)
    .exactOptional()
    .describe("The choice for each range of prices. Present if the request has neither a target nor a price."),
};
