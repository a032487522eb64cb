import { z } from "zod";
import {
  type InferReadonlySchemaType,
  numberSchema,
  possiblyInfiniteNumberSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";

const scalar = z.union([numberSchema, stringSchema]);
const bound = possiblyInfiniteNumberSchema.exactOptional();

const check = z.object({
  figure: stringSchema.describe("Its path in --json of run."),
  reading: z.enum(["exact", "simulated"]),
  expected: scalar,
  got: scalar.nullable(),
  low: bound,
  high: bound,
  verdict: z.enum(["pass", "miss", "skipped"]),
  why: stringSchema,
});

/** The schema of the `--json` output of `hasim verify`. */
export const verifyCommandResultSchema = z.object({
  formatVersion: z.literal("1.0"),
  files: z.array(
    z.object({
      file: stringSchema,
      checks: z.array(check).describe("One for each expectation and reading."),
    }),
  ),
});

/** The comparison of one expected metric with the result of one solver. */
export interface ExpectedMetricCheck extends InferReadonlySchemaType<typeof check> {}
