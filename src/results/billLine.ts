// The keys that every line of a bill has.

import { z } from "zod";
import { YEAR } from "../input/units/timeConstants.js";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";

export const billLineSchema = z.object({
  item: stringSchema.describe("Its key in the price list, or the name of what has a stated price."),
  kind: z
    .enum(["hardware", "licenses", "support", "power", "staff", "other"])
    .describe("hardware, licenses, support, power, staff or other."),
  quantity: numberSchema.describe("How many. Negative if a change makes do with fewer."),
  unitPrice: numberSchema.describe("What one costs: once if it is bought, and otherwise for a year."),
  costPerYear: numberSchema.describe("What all of them cost a year. A purchase is spread over its lifetime."),
});

export interface BillLine extends InferReadonlySchemaType<typeof billLineSchema> {}

/** The kinds of the items of a price list. Any other is hardware if it is bought. */
const KINDS: readonly (readonly [item: RegExp, kind: BillLine["kind"]])[] = [
  [/licen[cs]e/i, "licenses"],
  [/^repair contract|^hardwareSupport/, "support"],
  [/^power/, "power"],
  [/^staffHour|Upkeep$|^siteFailoverTests/, "staff"],
];

export const classifyItem = (item: string, isBought: boolean): BillLine["kind"] =>
  KINDS.find(([pattern]) => pattern.test(item))?.[1] ?? (isBought ? "hardware" : "other");

/**
 * Makes the line of an item, with any further keys.
 * @param line its `every` is the seconds until the price is due again, which is one year for a running cost.
 */
export const completeBillLine = <Line extends Omit<BillLine, "kind" | "costPerYear"> & { readonly every: number }>(
  line: Line,
): Line & BillLine => ({
  ...line,
  kind: classifyItem(line.item, line.every !== YEAR),
  costPerYear: (line.quantity * line.unitPrice * YEAR) / line.every,
});

/** Makes the line of an item of which only the sums are known: `price` is paid once, or is null for a running cost. */
export const completeSummedLine = <
  Line extends Omit<BillLine, "kind" | "unitPrice"> & { readonly price: number | null },
>(
  line: Line,
): Line & BillLine => ({
  ...line,
  kind: classifyItem(line.item, line.price !== null),
  unitPrice: line.quantity && (line.price ?? line.costPerYear) / line.quantity,
});
