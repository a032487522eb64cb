import { z } from "zod";
import type { Problem } from "../input/diagnostics/inputProblem.js";
import { numberSchema, stringListSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";
import { assessmentSchema } from "./assessmentSchema.js";
import {
  type ConfigReview,
  configReviewSchema,
  type RevisionComparison,
  revisionComparisonSchema,
} from "./configImportAndReviewSchemas.js";
import { CURRENT_RELEASE, releaseSchema } from "./formatVersions.js";
import { formatJson } from "./json.js";

/** The schema of the `--json` output of `hasim check`. */
export const checkCommandResultSchema = z.object({
  formatVersion: z.literal("1.0"),
  release: releaseSchema,
  problems: z
    .array(
      z.object({
        file: stringSchema,
        line: numberSchema.nullable().describe("Starts at 1. Null if the problem concerns the whole file."),
        column: numberSchema.nullable(),
        path: stringSchema.describe(
          "The path of the field, such as nodeClasses[0].count. Empty if the problem concerns the whole file.",
        ),
        value: z.unknown().describe("The invalid value. Null if it is missing or could be a password."),
        message: stringSchema,
        suggestion: stringSchema.nullable().describe("What to write instead."),
      }),
    )
    .describe("The input errors in all files, in source order. Empty if every file is valid."),
  assessment: assessmentSchema
    .optional()
    .describe("Of the system in the config files, if its downtime could be estimated."),
  review: configReviewSchema
    .optional()
    .describe("The review of the config files, if any were given and could be read."),
  moved: stringListSchema.optional().describe("The changes since the baseline that --diff names."),
  comparison: revisionComparisonSchema.optional().describe("The differences from the git revision that --base names."),
});

/** Formats problems as `check --json` prints them, with their keys in a fixed order. */
export function formatProblemsJson(
  problems: readonly Problem[],
  review?: ConfigReview,
  moved?: readonly string[],
  comparison?: RevisionComparison,
): string {
  const entries = problems.map(
    ({ file, line = null, column = null, path, value = null, message, suggestion = null }) => {
      return { file, line, column, path, value, message, suggestion };
    },
  );
  const release = review && CURRENT_RELEASE;
  return formatJson({
    formatVersion: "1.0",
    release,
    problems: entries,
    assessment: review?.assessment,
    review,
    moved,
    comparison,
  });
}
