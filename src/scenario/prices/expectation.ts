import { z } from "zod";
import { quote } from "../../input/diagnostics/problem.js";
import { block, quantity } from "../../input/document/fields.js";
import { parseDuration } from "../../input/units/duration.js";
import { parseMoney, parseMoneyRate } from "../../input/units/money.js";
import { firstOf, hasBound, type Parsed } from "../../input/units/quantity.js";
import { parseRate } from "../../input/units/rate.js";
import { parseShare } from "../../input/units/share.js";
import { YEAR } from "../../input/units/time.js";

/**
 * Parses an expected value into the unit that metrics are printed in. A duration becomes seconds, a rate (`1.96e-5/h`)
 * events per year, money an amount, a money rate an amount per year, and a share a fraction. A bare number is
 * unchanged.
 */
export function parseFigure(text: string): Parsed<number> {
  if (/^[+-]?[\d.]+([eE][+-]?\d+)?$/.test(text) && Number.isFinite(Number(text))) return { value: Number(text) };
  if (hasBound(text)) return { message: `${quote(text)} is a bound, not a figure; write between: [1.1s, 1.4s]` };
  return firstOf(text, [
    parseShare,
    as(parseRate, (perSecond) => perSecond * YEAR),
    as(parseMoney, ({ amount }) => amount),
    as(parseMoneyRate, ({ perSecond }) => perSecond * YEAR),
    parseDuration,
  ]);
}

const as =
  <T>(read: (text: string) => Parsed<T>, figure: (value: T) => number) =>
  (text: string): Parsed<number> => {
    const found = read(text);
    return "value" in found ? { value: figure(found.value) } : found;
  };

/** One bound of a range; `unlimited` is +Infinity. */
const end = quantity(
  (text): Parsed<number> => (text === "unlimited" ? { value: Number.POSITIVE_INFINITY } : parseFigure(text)),
  "figure",
  ["string", "number"],
  "1.4s",
);

const figureValue = quantity(parseFigure, "figure", ["string", "number"], "276.26s");

/** Schema of one entry of `expect:`. */
export const expectation = block({
  figure: z.string().min(1).describe("The figure's path in --json: mission.downtime."),
  value: figureValue
    .optional()
    .describe("A duration (seconds), a rate per time (a year), a share, money, or a bare number."),
  equals: z.string().optional().describe("For a figure that is a word."),
  between: z
    .array(end)
    .length(2, "needs two figures, the least and the greatest")
    .refine(([low, high]) => low <= high && low < Number.POSITIVE_INFINITY, "goes from the least to the greatest")
    .optional()
    .describe("A figure or an estimate's mean must lie here: [1.1s, 1.4s]; [1.1s, unlimited] has no upper end."),
  within: z
    .union([
      z.number().positive(),
      block({ relative: z.number().positive().optional(), absolute: figureValue.optional() }),
    ])
    .optional()
    .describe("A relative difference (1e-9), or {relative, absolute}; either suffices."),
  source: z.string().optional().describe("Where the value comes from."),
}).refine(
  ({ value, equals, between }) => [value, equals, between].filter((is) => is !== undefined).length === 1,
  "needs a value, equals or between, one of them",
);

export type WrittenExpectation = z.output<typeof expectation>;

/** A metric value that the program must reproduce, in the unit that metrics are printed in. */
export interface Expectation {
  readonly figure: string;
  readonly value?: number | undefined;
  readonly equals?: string | undefined;
  /** The lower and upper bound; the upper one may be +Infinity. */
  readonly between?: readonly [low: number, high: number] | undefined;
  readonly within?: { readonly relative?: number | undefined; readonly absolute?: number | undefined } | undefined;
  readonly source?: string | undefined;
}

export function expectationOf({ within, between, ...rest }: WrittenExpectation): Expectation {
  return {
    ...rest,
    ...(between && { between: [between[0], between[1]] }),
    within: typeof within === "number" ? { relative: within } : within,
  };
}
