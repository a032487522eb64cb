import { z } from "zod";
import { quote } from "../diagnostics/problem.js";
import { parseData, parseDataRate } from "../units/data.js";
import { parseDayHours } from "../units/dayHours.js";
import { parseDistance } from "../units/distance.js";
import { parseDuration } from "../units/duration.js";
import { parseGrowth } from "../units/growth.js";
import { parseMoney, parseMoneyRate, parseWage } from "../units/money.js";
import { type Parsed, resolveAmbiguity } from "../units/quantity.js";
import { parseRate } from "../units/rate.js";
import { parseRatio, parseShare } from "../units/share.js";
import { parseAvailability, parseTimeShare } from "../units/timeShare.js";
import { parseWorkRate } from "../units/work.js";

/** Parses the text of one kind of quantity. */
export type QuantityParser = (text: string) => Parsed<unknown>;

const parsers = new WeakMap<object, QuantityParser>();

/** Finds the parser of a quantity field by the zod definition of its input schema. */
export const findParser = (definition: object): QuantityParser | undefined => parsers.get(definition);

/**
 * Creates the schema of a field that holds a quantity as text. Validation converts it to a number in base units.
 * @param type the type given in the published JSON Schema.
 */
export function quantity<T>(
  parse: (text: string) => Parsed<T>,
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
        return issue(`${quote(input)} is not a ${kind} (such as ${example})`, { otherType: true, kind });
      }
      const parsed = resolveAmbiguity(parse, String(input));
      return "value" in parsed ? parsed.value : issue(parsed.message, { suggestion: parsed.suggestion, kind });
    })
    .meta({ type } as Record<string, unknown>);
}

export const duration = quantity(parseDuration, "duration", "string", "30s");
export const dayHours = quantity(parseDayHours, "span of hours", "string", "08:00-20:00");
export const rate = quantity(parseRate, "rate", "string", "2/y");
export const share = quantity(parseShare, "share", ["string", "number"], "99.95%");
export const availabilityShare = quantity(parseAvailability, "share", ["string", "number"], "99.95%");
export const ratio = quantity(parseRatio, "share", ["string", "number"], "50%");
export const timeShare = quantity(parseTimeShare, "share of time", ["string", "number"], "1h/month");
export const growth = quantity(parseGrowth, "growth", ["string", "number"], "25%");
export const workRate = quantity(parseWorkRate, "rate of work", "string", "1200/s");
export const money = quantity(parseMoney, "sum of money", "string", "$5000");
export const moneyRate = quantity(parseMoneyRate, "sum of money per time", "string", "$5000/min");
export const wage = quantity(parseWage, "sum of money per time", "string", "$30/h");
export const data = quantity(parseData, "amount of data", "string", "500GB");
export const distance = quantity(parseDistance, "distance", "string", "600km");
export const dataRate = quantity(parseDataRate, "flow of data", "string", "100MB/s");

/** Schema of a number of repair crews. `unlimited` becomes +Infinity. */
export const crews = quantity(
  (text): Parsed<number> => {
    if (text === "unlimited") return { value: Number.POSITIVE_INFINITY };
    if (/^[1-9]\d{0,5}(\.0+)?( crews?)?$/.test(text)) return { value: Number.parseInt(text, 10) };
    return { message: `${quote(text)} is not a number of crews (a whole number, or unlimited)` };
  },
  "number of crews",
  ["integer", "string"],
  "1",
);

/**
 * Schema of an integer ≥ 1. The bound is inclusive for the published JSON Schema; `zodIssues.ts` rewords zod's
 * messages.
 */
export const count = z.int().min(1);
export const positive = z.number().positive();

/** Creates the schema of an object with exactly these keys. */
export function block<S extends z.ZodRawShape>(shape: S) {
  return z.strictObject(shape, { error: knowing(Object.keys(shape)) });
}

/**
 * Creates a zod error map that passes data for suggestions in the message: the known keys for an unknown key, or the
 * identifying key for a string given instead of a block.
 */
export const knowing =
  (keys: readonly string[]) =>
  (issue: z.core.$ZodRawIssue): string | undefined => {
    if (issue.code === "unrecognized_keys") return keys.join(" ");
    return issue.code === "invalid_type" && typeof issue.input === "string" && isName(keys[0]!) ? keys[0] : undefined;
  };

/** Whether a key identifies its block by itself, so that a bare string can be shorthand for the block. */
export const isName = (key: string): boolean => key === "name" || key === "kind";

/** Defers building a schema until a document first needs it. All other schemas are built at every startup. */
export function whenMet<Schema extends z.ZodType>(make: () => Schema): z.ZodLazy<Schema> {
  let made: Schema | undefined;
  return z.lazy(() => (made ??= make()));
}
