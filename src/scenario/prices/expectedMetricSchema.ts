import { z } from "zod";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { createQuantitySchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { parseDuration } from "../../input/units/duration.js";
import { parseEventRate } from "../../input/units/eventRate.js";
import { parseFraction } from "../../input/units/fraction.js";
import { parseMoney, parseMoneyRate } from "../../input/units/money.js";
import {
  parseWithFirstSuccessfulParser,
  type QuantityParseResult,
  startsWithComparator,
} from "../../input/units/quantityParser.js";
import { YEAR } from "../../input/units/timeConstants.js";

/**
 * Parses an expected value into the unit that metrics are printed in. A duration becomes seconds, a rate (`1.96e-5/h`)
 * events per year, money an amount, a money rate an amount per year, and a share a fraction. A bare number is
 * unchanged.
 */
export function parseExpectedMetricValue(text: string): QuantityParseResult<number> {
  if (/^[+-]?[\d.]+([eE][+-]?\d+)?$/.test(text) && Number.isFinite(Number(text))) return { value: Number(text) };
  if (startsWithComparator(text))
    return {
      message: `${quoteValueForMessage(text)} is a bound, not a value; for a range, write between: [1.1s, 1.4s]`,
    };
  return parseWithFirstSuccessfulParser(text, [
    parseFraction,
    mapParser(parseEventRate, (perSecond) => perSecond * YEAR),
    mapParser(parseMoney, ({ amount }) => amount),
    mapParser(parseMoneyRate, ({ perSecond }) => perSecond * YEAR),
    parseDuration,
  ]);
}

const mapParser =
  <T>(parse: (text: string) => QuantityParseResult<T>, convert: (value: T) => number) =>
  (text: string): QuantityParseResult<number> => {
    const parsed = parse(text);
    return "value" in parsed ? { value: convert(parsed.value) } : parsed;
  };

/** One bound of a range; `unlimited` is +Infinity. */
const rangeBound = createQuantitySchema(
  (text): QuantityParseResult<number> =>
    text === "unlimited" ? { value: Number.POSITIVE_INFINITY } : parseExpectedMetricValue(text),
  "value",
  ["string", "number"],
  "1.4s",
);

const expectedValue = createQuantitySchema(parseExpectedMetricValue, "value", ["string", "number"], "276.26s");

/** Schema of one entry of `expect:`. */
export const metricExpectationSchema = strictObjectSchema({
  figure: z.string().min(1).describe("The path of the result in the JSON output, such as mission.downtime."),
  value: expectedValue
    .optional()
    .describe(
      "The expected value, as a duration, rate, percentage, amount of money or plain number. Durations are compared in seconds, and rates per year.",
    ),
  equals: z.string().optional().describe("The expected text, for a result that is not a number, such as met."),
  between: z
    .array(rangeBound)
    .length(2, "needs two values, the minimum and the maximum")
    .refine(([low, high]) => low <= high && low < Number.POSITIVE_INFINITY, "must list the minimum first")
    .optional()
    .describe(
      "The range that the result, or the mean of an estimate, must be in, such as [1.1s, 1.4s] or [1.1s, unlimited].",
    ),
  within: z
    .union([
      z.number().positive(),
      strictObjectSchema({
        relative: z.number().positive().optional().describe("Relative tolerance, such as 1e-9."),
        absolute: expectedValue.optional().describe("Absolute tolerance, such as 0.5s."),
      }),
    ])
    .optional()
    .describe(
      "The tolerance, as a relative difference such as 1e-9, or as {relative: 1e-6, absolute: 0.5s}. Meeting either one is enough. Optional.",
    ),
  source: z
    .string()
    .optional()
    .describe("Where the expected value comes from, such as a formula or a paper. Optional."),
}).refine(
  ({ value, equals, between }) => [value, equals, between].filter((field) => field !== undefined).length === 1,
  "needs exactly one of value, equals and between",
);

export type RawMetricExpectation = z.output<typeof metricExpectationSchema>;

/** A metric value that the program must reproduce, in the unit that metrics are printed in. */
export interface MetricExpectation {
  readonly figure: string;
  readonly value?: number | undefined;
  readonly equals?: string | undefined;
  /** The lower and upper bound; the upper one may be +Infinity. */
  readonly between?: readonly [low: number, high: number] | undefined;
  readonly within?: { readonly relative?: number | undefined; readonly absolute?: number | undefined } | undefined;
  readonly source?: string | undefined;
}

export function resolveMetricExpectation({ within, between, ...rest }: RawMetricExpectation): MetricExpectation {
  return {
    ...rest,
    // Scenarios from before 0.9.0 have another word for this verdict.
    ...(rest.equals === "undecided" && { equals: "inconclusive" }),
    ...(between && { between: [between[0], between[1]] }),
    within: typeof within === "number" ? { relative: within } : within,
  };
}
