import { z } from "zod";
import { type Filled, number, text } from "../kernel/statistics/schemas.js";

/** The schema of the `--json` output of `hasim nines`. */
export const ninesSchema = z.object({
  formatVersion: z.literal("1.0"),
  rows: z.array(
    z.object({
      availability: number.describe("Share of time up."),
      nines: number.nullable().describe("−log10(1 − availability)."),
      perYear: number.describe("Seconds down, as are perMonth and perDay."),
      perMonth: number,
      perDay: number,
      costPerYear: number.nullable().describe("Null without a downtime cost."),
      costPerMonth: number.nullable(),
    }),
  ),
  currency: text.nullable(),
});

/** The downtime, in seconds, and its cost for each of several availabilities. */
export interface NinesTable extends Omit<Filled<typeof ninesSchema>, "formatVersion"> {}
export type NinesRow = NinesTable["rows"][number];
