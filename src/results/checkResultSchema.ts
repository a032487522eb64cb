import { z } from "zod";
import type { Problem } from "../input/diagnostics/inputProblem.js";
import { numberSchema, stringListSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";
import { type ConfigReview, configReviewSchema } from "./configImportAndReviewSchemas.js";
import { formatJson } from "./json.js";

/** The schema of the `--json` output of `hasim check`. */
export const checkCommandResultSchema = z.object({
  formatVersion: z.literal("1.0"),
  problems: z
    .array(
      z.object({
        file: stringSchema,
        line: numberSchema.nullable().describe("From 1; null for a file as a whole."),
        column: numberSchema.nullable(),
        path: stringSchema.describe('Of the field, such as nodeClasses[0].count; "" for a file as a whole.'),
        value: z.unknown().describe("What stands there; null where nothing does, or it may be a password."),
        message: stringSchema,
        suggestion: stringSchema.nullable().describe("What to write instead."),
      }),
    )
    .describe("Of all files, in the order of the text; none: every file is sound."),
  review: configReviewSchema
    .optional()
    .describe("Of the files of other programs, where some were given and could be read."),
  moved: stringListSchema.optional().describe("What is different from the review that --diff names."),
});

/** Formats problems as `check --json` prints them, with their keys in a fixed order. */
export function formatProblemsJson(
  problems: readonly Problem[],
  review?: ConfigReview,
  moved?: readonly string[],
): string {
  const entries = problems.map(
    ({ file, line = null, column = null, path, value = null, message, suggestion = null }) => {
      return { file, line, column, path, value, message, suggestion };
    },
  );
  return formatJson({ formatVersion: "1.0", problems: entries, review, moved });
}
