import { z } from "zod";
import { omitUndefined } from "../../kernel/collections.js";
import { quoteValueForMessage } from "../diagnostics/inputProblem.js";
import {
  createQuantitySchema,
  durationSchema,
  eventRateSchema,
  positiveIntegerSchema,
  positiveNumberSchema,
  strictObjectSchema,
} from "../document/quantityFieldSchemas.js";
import { parseDuration } from "../units/duration.js";
import { parseEventRate } from "../units/eventRate.js";
import { type QuantityParseResult, stripLeadingComparator } from "../units/quantityParser.js";

/**
 * A distribution as written in a scenario, with units resolved to seconds: a bare duration, `immediate`, or one family
 * with its parameters.
 */
export type DistributionNotation = number | "immediate" | DistributionFamilyNotation;

export interface DistributionFamilyNotation {
  exponential?: number | { mean?: number | undefined; rate?: number | undefined } | undefined;
  deterministic?: number | undefined;
  uniform?: number[] | undefined;
  lognormal?:
    | {
        mean?: number | undefined;
        sigma?: number | undefined;
        cv?: number | undefined;
        p50?: number | undefined;
        p95?: number | undefined;
      }
    | undefined;
  weibull?: { mean: number; shape: number } | undefined;
  gamma?: { mean: number; shape: number } | undefined;
  erlang?: { mean: number; stages: number } | undefined;
  hyperexponential?:
    | { mean?: number | undefined; cv?: number | undefined; branches?: { weight: number; mean: number }[] | undefined }
    | undefined;
  empirical?: number[] | undefined;
  mixture?: { weight: number; law: DistributionNotation }[] | undefined;
  shifted?: { by: number; law: DistributionNotation } | undefined;
  heartbeat?: { every: number; misses: number } | undefined;
}

/**
 * Parses `30s` or `immediate`. A rate is rejected, with a suggestion to write an exponential distribution of that rate.
 */
function parseBareDistribution(text: string): QuantityParseResult<number | "immediate"> {
  if (/^\s*immediate\s*$/i.test(text)) return { value: "immediate" };
  const time = parseDuration(text);
  const frequency = "value" in time ? time : parseEventRate(text);
  if (frequency === time || !("value" in frequency)) return time;
  const message = `${quoteValueForMessage(text)} says how often, not how long`;
  return { message, suggestion: /[,:#{}[\]]/.test(text) ? undefined : `{exponential: {rate: ${text.trim()}}}` };
}

/** Parses a mean time to failure (`30y`) or a failure rate (`2.9%/y`) into the mean, in seconds. */
function parseBareLifetime(raw: string): QuantityParseResult<number> {
  // Datasheets give an MTBF as a lower bound.
  const text = stripLeadingComparator(raw, "lower");
  const frequency = parseEventRate(text);
  return "value" in frequency && frequency.value > 0 ? { value: 1 / frequency.value } : parseDuration(text);
}

const bareDistribution = createQuantitySchema(parseBareDistribution, "duration or law", "string", "30s");
const bareLifetime = createQuantitySchema(parseBareLifetime, "duration or law", "string", "30y");

/** A shape parameter. Values outside these bounds describe no real failure process. */
const shape = z.number().min(0.05).max(100);
/** Schema of a duration greater than zero, such as the mean of a distribution. */
export const positiveDurationSchema = durationSchema.refine((seconds) => seconds > 0, "must be longer than nothing");
const nested: z.ZodType<DistributionNotation> = z.lazy(() => distributionSchema);

const distributionBlock = strictObjectSchema({
  exponential: z
    .union([
      positiveDurationSchema,
      strictObjectSchema({
        mean: positiveDurationSchema.optional(),
        rate: eventRateSchema.refine((perSecond) => perSecond > 0, "must be more than 0").optional(),
      }).refine(
        ({ mean, rate }) => (mean === undefined) !== (rate === undefined),
        "needs a mean or a rate, one of them",
      ),
    ])
    .describe("Memoryless: a mean (8h) or a rate (0.125/h)."),
  deterministic: durationSchema.describe("Exactly this long."),
  uniform: z
    .array(durationSchema)
    .length(2, "needs two durations, from and to")
    .refine(([from, to]) => from <= to, "goes from the shorter to the longer duration")
    .describe("Anything between two durations alike."),
  lognormal: strictObjectSchema({
    mean: positiveDurationSchema.optional(),
    sigma: positiveNumberSchema.max(5).optional(),
    cv: positiveNumberSchema.max(1000).optional(),
    p50: positiveDurationSchema.optional(),
    p95: positiveDurationSchema.optional(),
  })
    .refine(
      (spec) => ["mean sigma", "cv mean", "p50 p95"].includes(listPresentKeys(spec)),
      "needs mean and sigma, mean and cv, or p50 and p95",
    )
    .refine(({ p50, p95 }) => p50 === undefined || p95 === undefined || p50 < p95, "p50 must be less than p95")
    .describe("Human and repair times: mean with sigma (of the logarithm) or cv, or the 50 % and 95 % quantiles."),
  weibull: strictObjectSchema({ mean: positiveDurationSchema, shape }).describe(
    "Shape below 1: early failures; above 1: wear-out.",
  ),
  gamma: strictObjectSchema({ mean: positiveDurationSchema, shape }).describe(
    "A sum of memoryless stages; the shape may be a fraction.",
  ),
  erlang: strictObjectSchema({ mean: positiveDurationSchema, stages: positiveIntegerSchema.max(10_000) }).describe(
    "A whole number of memoryless stages.",
  ),
  hyperexponential: strictObjectSchema({
    mean: positiveDurationSchema.optional(),
    cv: z.number().min(1).max(1000).optional(),
    branches: z
      .array(strictObjectSchema({ weight: positiveNumberSchema, mean: positiveDurationSchema }))
      .min(1)
      .optional(),
  })
    .refine((spec) => ["cv mean", "branches"].includes(listPresentKeys(spec)), "needs mean and cv, or branches")
    .describe("Mostly short, sometimes long: mean with cv ≥ 1, or weighted exponential branches."),
  empirical: z.array(durationSchema).min(1).describe("One of the durations measured, each as likely."),
  mixture: z
    .array(strictObjectSchema({ weight: positiveNumberSchema, law: nested }))
    .min(1)
    .describe("One of several laws, by weight."),
  shifted: strictObjectSchema({ by: durationSchema, law: nested }).describe("A fixed time, then a law."),
  heartbeat: strictObjectSchema({ every: positiveDurationSchema, misses: positiveIntegerSchema }).describe(
    "Dead after so many missed beats, counted from the last one seen.",
  ),
})
  .partial()
  .refine(
    (spec) => listPresentKeys(spec).split(" ").length === 1 && listPresentKeys(spec) !== "",
    "is one law: exactly one key, such as {exponential: 8h}",
  )
  .meta({ id: "lawKind", minProperties: 1, maxProperties: 1 });

/**
 * A distribution block that is not always zero. A fault that recurred immediately would stop simulated time from
 * advancing.
 */
const positiveBlock = distributionBlock.refine(
  ({ deterministic, uniform, empirical }) =>
    deterministic !== 0 && uniform?.[1] !== 0 && !empirical?.every((seconds) => seconds === 0),
  "must be longer than nothing",
);

/** Schema of the distribution of a duration. A bare duration is deterministic. */
export const distributionSchema: z.ZodType<DistributionNotation> = z
  .union([bareDistribution, distributionBlock])
  .meta({ id: "law", description: "How long something lasts: 30s means exactly that; or a law, {exponential: 8h}." });

/** Schema of the distribution of a duration that is not always zero. A bare duration is deterministic. */
export const positiveDistributionSchema: z.ZodType<DistributionNotation> = z
  .union([
    bareDistribution.refine((value) => typeof value === "number" && value > 0, "must be longer than nothing"),
    positiveBlock,
  ])
  .meta({ id: "lasting", description: "How long something lasts, more than nothing: 30d means exactly that." });

/**
 * Schema of a time to failure or a time between shocks. Here alone a bare duration is the mean of an exponential
 * distribution, because no server fails after exactly 30 years.
 */
export const timeToFailureSchema: z.ZodType<DistributionNotation> = z
  .union([bareLifetime.refine((seconds) => seconds > 0, "must be longer than nothing"), positiveBlock])
  .meta({
    id: "life",
    description:
      "Time until it fails. Here a bare duration (30y) is the mean of an exponential life, and so is a rate (2.9%/y).",
  });

/** Returns the keys that have a value, sorted and joined by spaces. */
function listPresentKeys(spec: object): string {
  return Object.keys(omitUndefined(spec)).sort().join(" ");
}
