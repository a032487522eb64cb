import { z } from "zod";
import type { Problem } from "../input/diagnostics/problem.js";
import { number, text, texts } from "../kernel/statistics/schemas.js";
import { jsonText } from "./json.js";
import { type Review, reviewSchema } from "./review.js";

/** The schema of the `--json` output of `hasim check`. */
export const problemsSchema = z.object({
  formatVersion: z.literal("1.0"),
  problems: z
    .array(
      z.object({
        file: text,
        line: number.nullable().describe("From 1; null for a file as a whole."),
        column: number.nullable(),
        path: text.describe('Of the field, such as nodeClasses[0].count; "" for a file as a whole.'),
        value: z.unknown().describe("What stands there; null where nothing does, or it may be a password."),
        message: text,
        suggestion: text.nullable().describe("What to write instead."),
      }),
    )
    .describe("Of all files, in the order of the text; none: every file is sound."),
  review: reviewSchema.optional().describe("Of the files of other programs, where some were given and could be read."),
  moved: texts.optional().describe("What is different from the review that --diff names."),
});

/** Formats problems as `check --json` prints them, with their keys in a fixed order. */
export function problemsJson(problems: readonly Problem[], review?: Review, moved?: readonly string[]): string {
  const plain = problems.map(({ file, line = null, column = null, path, value = null, message, suggestion = null }) => {
    return { file, line, column, path, value, message, suggestion };
  });
  return jsonText({ formatVersion: "1.0", problems: plain, review, moved });
}
