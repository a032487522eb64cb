import { z } from "zod";
import { endless, type Filled, number, text } from "../kernel/statistics/schemas.js";

const word = z.union([number, text]);
const end = endless.exactOptional();

const check = z.object({
  figure: text.describe("Its path in --json of run."),
  reading: z.enum(["exact", "simulated"]),
  expected: word,
  got: word.nullable(),
  low: end,
  high: end,
  verdict: z.enum(["pass", "miss", "skipped"]),
  why: text,
});

/** The schema of the `--json` output of `hasim verify`. */
export const verifySchema = z.object({
  formatVersion: z.literal("1.0"),
  files: z.array(
    z.object({
      file: text,
      checks: z.array(check).describe("One for each expectation and reading."),
    }),
  ),
});

/** The comparison of one expected metric with the result of one solver. */
export interface Check extends Filled<typeof check> {}
