import { z } from "zod";
import type { Estimate, Quantiles } from "../kernel/statistics/estimates.js";

export const number = z.number();
export const text = z.string();
export const texts = z.array(text);

/** A number that may be without end. JSON has no word for that, and null in its place. */
export const endless = number.nullable() as unknown as z.ZodType<number>;

/** What a form holds, as programs have it: nobody changes an answer. */
export type Filled<Form extends z.ZodType> = Lasting<z.output<Form>>;
type Lasting<Value> = Value extends Estimate
  ? Estimate
  : Value extends Quantiles
    ? Quantiles
    : Value extends readonly (infer One)[]
      ? readonly Lasting<One>[]
      : Value extends object
        ? { readonly [Key in keyof Value]: Lasting<Value[Key]> }
        : Value;

/** An estimate with its interval. */
export const estimate = z
  .object({
    mean: number.nullable().describe("Null when nothing was seen, or nothing is known."),
    low: endless,
    high: endless.describe("Null where there is no bound."),
    level: number.describe("Confidence of [low, high]; 1 for exact figures, whose low, high and mean are equal."),
  })
  .meta({ id: "Estimate", description: "An estimate with its interval." });

export const estimates = z.record(z.string(), estimate);

/** A distribution of durations. */
export const quantiles = z
  .object({ mean: estimate, p5: estimate, p50: estimate, p95: estimate, p99: estimate, max: number, count: number })
  .meta({ id: "Quantiles", description: "A distribution of durations, in seconds." });
/** The same where none may have been seen. */
export const spread = quantiles.nullable();

/** How single years turn out, averaged over the services. */
export const yearlyDowntime = z.object({
  without: estimate.describe("Probability of a year without downtime."),
  within: z
    .array(z.object({ availability: number, seconds: number, probability: estimate }))
    .describe("Probability that a year has no more than so many seconds of downtime."),
  quantiles: z.object({ p50: estimate, p95: estimate, p99: estimate }).nullable().describe("Seconds."),
});

/** What a solved chain says of its downtime: what moves it, what it hangs on, what takes the service down. */
export const insight = z.object({
  sensitivity: z
    .array(z.object({ parameter: z.string(), elasticity: number }))
    .describe("Per cent of unavailability for one per cent of a mean or a probability; largest first."),
  importance: z.array(
    z.object({
      component: z.string(),
      fault: z.string().nullable().describe("The way it fails; null for any."),
      count: number,
      failed: number.describe("Share of the time that one of them has failed."),
      birnbaum: number.describe("P(down | it has failed) − P(down | it works)."),
    }),
  ),
  cutSets: z
    .array(
      z.object({
        faults: texts,
        outage: z.enum(["lasting", "gap"]).describe("gap: only until detection and takeover are over."),
      }),
    )
    .describe(
      "Single faults that can take the service down, and pairs that do so lastingly though neither does alone.",
    ),
});

export type YearlyDowntime = Filled<typeof yearlyDowntime>;
export type Insight = Filled<typeof insight>;

/** How an answer was found. */
export const howFound = z.object({
  method: z.enum(["crude", "exact", "accelerated"]),
  replications: number.describe("Of an exact answer: those that single outages were seen in, if any."),
  simulatedYears: number,
  cut: z.boolean().describe("True when the interval of unavailability is wider than the precision asked."),
  effectiveSampleSize: number
    .nullable()
    .describe("How many equal outages would tell as much about the downtime; null for exact answers."),
  notes: texts,
  warnings: z.array(z.object({ code: text, text: text })),
});
