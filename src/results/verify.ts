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

/** The answer of `verify`, as `--json` prints it. */
export const verifySchema = z.object({
  formatVersion: z.literal("1.0"),
  files: z.array(
    z.object({
      file: text,
      checks: z.array(check).describe("One for each expectation and reading."),
    }),
  ),
});

/** One expected figure held against one reading. */
export interface Check extends Filled<typeof check> {}
