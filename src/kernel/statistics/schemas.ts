// The building blocks of result schemas, and the type that follows from a schema.

import { z } from "zod";
import type { Estimate, Quantiles } from "./estimates.js";

export const number = z.number();
export const text = z.string();
export const texts = z.array(text);

/** A number that may be infinite. JSON cannot represent infinity, so it has null instead. */
export const endless = number.nullable() as unknown as z.ZodType<number>;

/** The type that a result schema describes, made deeply read-only because results are never modified. */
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

/** An estimate with its confidence interval. */
export const estimate = z
  .object({
    mean: number.nullable().describe("Null when nothing was seen, or nothing is known."),
    low: endless,
    high: endless.describe("Null where there is no bound."),
    level: number.describe("Confidence of [low, high]; 1 for exact figures, whose low, high and mean are equal."),
  })
  .meta({ id: "Estimate", description: "An estimate with its interval." });

export const estimates = z.record(z.string(), estimate);

/** Summary statistics of a distribution of durations. */
export const quantiles = z
  .object({ mean: estimate, p5: estimate, p50: estimate, p95: estimate, p99: estimate, max: number, count: number })
  .meta({ id: "Quantiles", description: "A distribution of durations, in seconds." });
/** Summary statistics of durations, or null if none were observed. */
export const spread = quantiles.nullable();
