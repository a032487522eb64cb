import { z } from "zod";
import { quoteValueForMessage } from "../diagnostics/inputProblem.js";
import { withIndefiniteArticle } from "../format/wordingHelpers.js";
import { parseDailyTimeRange } from "../units/dailyTimeRange.js";
import { parseDataRate, parseDataSize, parseMemorySize } from "../units/dataSize.js";
import { parseDistance } from "../units/distance.js";
import { parseDuration } from "../units/duration.js";
import { parseEventRate } from "../units/eventRate.js";
import { parseFraction, parseRatio } from "../units/fraction.js";
import { parseLossRate, parseMoney, parseMoneyRate, parseWage } from "../units/money.js";
import type { QuantityParseResult, QuantityParser } from "../units/quantityParser.js";
import { parseThroughput } from "../units/throughput.js";
import { parseAvailability, parseTimeFraction } from "../units/timeFraction.js";
import { parseYearlyGrowth } from "../units/yearlyGrowth.js";

const parsers = new WeakMap<object, QuantityParser>();

/** Finds the parser of a quantity field by the zod definition of its input schema. */
export const findQuantityParser = (definition: object): QuantityParser | undefined => parsers.get(definition);

/**
 * Creates the schema of a field that holds a quantity as text. Validation converts it to a number in base units.
 * @param type the type given in the published JSON Schema.
 */
export function createQuantitySchema<T>(
  parse: (text: string) => QuantityParseResult<T>,
  kind: string,
  type: string | string[],
  example: string,
) {
  const anything = z.unknown();
  parsers.set(anything._zod.def, parse);
  return anything
    .transform((input, context): T => {
      const issue = (message: string, params: Record<string, unknown>) => {
        context.issues.push({ code: "custom", input, message, params });
        return z.NEVER;
      };
      if (input === undefined) return issue("is missing", { missing: true });
      if (typeof input !== "string" && typeof input !== "number") {
        return issue(`${quoteValueForMessage(input)} is not ${withIndefiniteArticle(kind)} (such as ${example})`, {
          otherType: true,
          kind,
        });
      }
      // The number 1 is a program's ratio. `normalizeInputSpelling` has checked one that a person typed.
      const parsed = parse(input === 1 && parse("1").readings ? "1.0" : String(input));
      return "value" in parsed ? parsed.value : issue(parsed.message, { suggestion: parsed.suggestion, kind });
    })
    .meta({ type } as Record<string, unknown>);
}

export const durationSchema = createQuantitySchema(parseDuration, "duration", "string", "30s");
export const dailyTimeRangeSchema = createQuantitySchema(parseDailyTimeRange, "time range", "string", "08:00-20:00");
export const eventRateSchema = createQuantitySchema(parseEventRate, "rate", "string", "2/y");
export const fractionSchema = createQuantitySchema(parseFraction, "percentage", ["string", "number"], "99.95%");
export const availabilitySchema = createQuantitySchema(parseAvailability, "percentage", ["string", "number"], "99.95%");
export const ratioSchema = createQuantitySchema(parseRatio, "percentage", ["string", "number"], "50%");
export const timeFractionSchema = createQuantitySchema(
  parseTimeFraction,
  "time budget",
  ["string", "number"],
  "1h/month",
);
export const yearlyGrowthSchema = createQuantitySchema(
  parseYearlyGrowth,
  "annual growth rate",
  ["string", "number"],
  "25%",
);
export const throughputSchema = createQuantitySchema(parseThroughput, "request rate", "string", "1200/s");
export const moneySchema = createQuantitySchema(parseMoney, "amount of money", "string", "$5000");
export const moneyRateSchema = createQuantitySchema(
  parseMoneyRate,
  "amount of money per unit of time",
  "string",
  "$5000/min",
);
export const lossRateSchema = createQuantitySchema(
  parseLossRate,
  "amount of money per unit of time",
  "string",
  "$5000/min",
);
export const wageSchema = createQuantitySchema(parseWage, "amount of money per unit of time", "string", "$30/h");
export const dataSizeSchema = createQuantitySchema(parseDataSize, "data size", "string", "500GB");
export const memorySizeSchema = createQuantitySchema(parseMemorySize, "data size", "string", "512GB");
export const distanceSchema = createQuantitySchema(parseDistance, "distance", "string", "600km");
export const dataRateSchema = createQuantitySchema(parseDataRate, "data rate", "string", "100MB/s");
export const positiveDataSizeSchema = dataSizeSchema.refine((bytes) => bytes > 0, "must be greater than zero");
export const positiveDataRateSchema = dataRateSchema.refine((rate) => rate > 0, "must be greater than zero");

/** Schema of a number of repair crews. `unlimited` becomes +Infinity. */
export const repairCrewCountSchema = createQuantitySchema(
  (text): QuantityParseResult<number> => {
    if (text === "unlimited") return { value: Number.POSITIVE_INFINITY };
    if (/^[1-9]\d{0,5}(\.0+)?( crews?)?$/.test(text)) return { value: Number.parseInt(text, 10) };
    return { message: `${quoteValueForMessage(text)} is not a number of technicians (a whole number, or unlimited)` };
  },
  "number of technicians",
  ["integer", "string"],
  "1",
);

/**
 * Schema of an integer ≥ 1. The bound is inclusive for the published JSON Schema; `zodIssues.ts` rewords zod's
 * messages.
 */
export const positiveIntegerSchema = z.int().min(1);
export const positiveNumberSchema = z.number().positive();

/** Creates the schema of an object with exactly these keys. */
export function strictObjectSchema<S extends z.ZodRawShape>(shape: S) {
  return z.strictObject(shape, { error: createKnownKeysErrorMap(Object.keys(shape)) });
}

/**
 * Creates a zod error map that passes data for suggestions in the message: the known keys for an unknown key, or the
 * identifying key for a string given instead of a block.
 */
export const createKnownKeysErrorMap =
  (keys: readonly string[]) =>
  (issue: z.core.$ZodRawIssue): string | undefined => {
    if (issue.code === "unrecognized_keys") return keys.join(" ");
    return issue.code === "invalid_type" && typeof issue.input === "string" && isShorthandKey(keys[0]!)
      ? keys[0]
      : undefined;
  };

/** Whether a key identifies its block by itself, so that a bare string can be shorthand for the block. */
export const isShorthandKey = (key: string): boolean => key === "name" || key === "kind";

/** Defers building a schema until a document first needs it. All other schemas are built at every startup. */
export function lazySchema<Schema extends z.ZodType>(create: () => Schema): z.ZodLazy<Schema> {
  let schema: Schema | undefined;
  return z.lazy(() => (schema ??= create()));
}
