import { z } from "zod";
import { omitUndefined } from "../../kernel/collections.js";
import { quote } from "../diagnostics/problem.js";
import { block, count, duration, positive, quantity, rate } from "../document/fields.js";
import { parseDuration } from "../units/duration.js";
import { type Parsed, stripBound } from "../units/quantity.js";
import { parseRate } from "../units/rate.js";

/**
 * A distribution as written in a scenario, with units resolved to seconds: a bare duration, `immediate`, or one family
 * with its parameters.
 */
export type LawNotation = number | "immediate" | LawBlock;

export interface LawBlock {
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
  mixture?: { weight: number; law: LawNotation }[] | undefined;
  shifted?: { by: number; law: LawNotation } | undefined;
  heartbeat?: { every: number; misses: number } | undefined;
}

/**
 * Parses `30s` or `immediate`. A rate is rejected, with a suggestion to write an exponential distribution of that rate.
 */
function parseBareLaw(text: string): Parsed<number | "immediate"> {
  if (/^\s*immediate\s*$/i.test(text)) return { value: "immediate" };
  const time = parseDuration(text);
  const often = "value" in time ? time : parseRate(text);
  if (often === time || !("value" in often)) return time;
  const message = `${quote(text)} says how often, not how long`;
  return { message, suggestion: /[,:#{}[\]]/.test(text) ? undefined : `{exponential: {rate: ${text.trim()}}}` };
}

/** Parses a mean time to failure (`30y`) or a failure rate (`2.9%/y`) into the mean, in seconds. */
function parseBareLife(written: string): Parsed<number> {
  // Datasheets give an MTBF as a lower bound.
  const text = stripBound(written, "lower");
  const often = parseRate(text);
  return "value" in often && often.value > 0 ? { value: 1 / often.value } : parseDuration(text);
}

const bareLaw = quantity(parseBareLaw, "duration or law", "string", "30s");
const bareLife = quantity(parseBareLife, "duration or law", "string", "30y");

/** A shape parameter. Values outside these bounds describe no real failure process. */
const shape = z.number().min(0.05).max(100);
/** Schema of a duration greater than zero, such as the mean of a distribution. */
export const span = duration.refine((seconds) => seconds > 0, "must be longer than nothing");
const inner: z.ZodType<LawNotation> = z.lazy(() => law);

const lawBlock = block({
  exponential: z
    .union([
      span,
      block({
        mean: span.optional(),
        rate: rate.refine((perSecond) => perSecond > 0, "must be more than 0").optional(),
      }).refine(
        ({ mean, rate }) => (mean === undefined) !== (rate === undefined),
        "needs a mean or a rate, one of them",
      ),
    ])
    .describe("Memoryless: a mean (8h) or a rate (0.125/h)."),
  deterministic: duration.describe("Exactly this long."),
  uniform: z
    .array(duration)
    .length(2, "needs two durations, from and to")
    .refine(([from, to]) => from <= to, "goes from the shorter to the longer duration")
    .describe("Anything between two durations alike."),
  lognormal: block({
    mean: span.optional(),
    sigma: positive.max(5).optional(),
    cv: positive.max(1000).optional(),
    p50: span.optional(),
    p95: span.optional(),
  })
    .refine(
      (of) => ["mean sigma", "cv mean", "p50 p95"].includes(given(of)),
      "needs mean and sigma, mean and cv, or p50 and p95",
    )
    .refine(({ p50, p95 }) => p50 === undefined || p95 === undefined || p50 < p95, "p50 must be less than p95")
    .describe("Human and repair times: mean with sigma (of the logarithm) or cv, or the 50 % and 95 % quantiles."),
  weibull: block({ mean: span, shape }).describe("Shape below 1: early failures; above 1: wear-out."),
  gamma: block({ mean: span, shape }).describe("A sum of memoryless stages; the shape may be a fraction."),
  erlang: block({ mean: span, stages: count.max(10_000) }).describe("A whole number of memoryless stages."),
  hyperexponential: block({
    mean: span.optional(),
    cv: z.number().min(1).max(1000).optional(),
    branches: z
      .array(block({ weight: positive, mean: span }))
      .min(1)
      .optional(),
  })
    .refine((of) => ["cv mean", "branches"].includes(given(of)), "needs mean and cv, or branches")
    .describe("Mostly short, sometimes long: mean with cv ≥ 1, or weighted exponential branches."),
  empirical: z.array(duration).min(1).describe("One of the durations measured, each as likely."),
  mixture: z
    .array(block({ weight: positive, law: inner }))
    .min(1)
    .describe("One of several laws, by weight."),
  shifted: block({ by: duration, law: inner }).describe("A fixed time, then a law."),
  heartbeat: block({ every: span, misses: count }).describe(
    "Dead after so many missed beats, counted from the last one seen.",
  ),
})
  .partial()
  .refine(
    (of) => given(of).split(" ").length === 1 && given(of) !== "",
    "is one law: exactly one key, such as {exponential: 8h}",
  )
  .meta({ id: "lawKind", minProperties: 1, maxProperties: 1 });

/**
 * A distribution block that is not always zero. A fault that recurred immediately would stop simulated time from
 * advancing.
 */
const lastingBlock = lawBlock.refine(
  ({ deterministic, uniform, empirical }) =>
    deterministic !== 0 && uniform?.[1] !== 0 && !empirical?.every((seconds) => seconds === 0),
  "must be longer than nothing",
);

/** Schema of the distribution of a duration. A bare duration is deterministic. */
export const law: z.ZodType<LawNotation> = z
  .union([bareLaw, lawBlock])
  .meta({ id: "law", description: "How long something lasts: 30s means exactly that; or a law, {exponential: 8h}." });

/** Schema of the distribution of a duration that is not always zero. A bare duration is deterministic. */
export const lasting: z.ZodType<LawNotation> = z
  .union([bareLaw.refine((is) => typeof is === "number" && is > 0, "must be longer than nothing"), lastingBlock])
  .meta({ id: "lasting", description: "How long something lasts, more than nothing: 30d means exactly that." });

/**
 * Schema of a time to failure or a time between shocks. Here alone a bare duration is the mean of an exponential
 * distribution, because no server fails after exactly 30 years.
 */
export const life: z.ZodType<LawNotation> = z
  .union([bareLife.refine((seconds) => seconds > 0, "must be longer than nothing"), lastingBlock])
  .meta({
    id: "life",
    description:
      "Time until it fails. Here a bare duration (30y) is the mean of an exponential life, and so is a rate (2.9%/y).",
  });

/** Returns the keys that have a value, sorted and joined by spaces. */
function given(of: object): string {
  return Object.keys(omitUndefined(of)).sort().join(" ");
}
