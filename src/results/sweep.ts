import { z } from "zod";
import { type Filled, text } from "../kernel/statistics/schemas.js";
import { resultSchema } from "./result.js";

/** The schema of the `--json` output of `hasim sweep`. */
export const sweepSchema = z.object({
  formatVersion: z.literal("1.0"),
  vary: z.array(z.object({ name: text, values: z.array(text).describe("As they were written.") })),
  points: z
    .array(
      z.object({
        at: z.record(text, text).describe("One value of each that is varied, by name."),
        result: resultSchema.nullable().describe("Null where no such cluster can be."),
        why: text.nullable().describe("Why it cannot; null where it can."),
      }),
    )
    .describe("Every combination, the last that is varied changing fastest."),
});

/** The result of `hasim sweep`. `hasim schema sweep` documents each key. */
export interface Sweep extends Omit<Filled<typeof sweepSchema>, "formatVersion"> {}
/** A swept parameter: its name and its values, both as the user wrote them. */
export type Varied = Sweep["vary"][number];
export type SweepPoint = Sweep["points"][number];
/** The value of each swept parameter at one point, by name. */
export type Place = SweepPoint["at"];
