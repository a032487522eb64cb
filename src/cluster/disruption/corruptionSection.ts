import type { z } from "zod";
import { lawOf, lifeOf } from "../../input/distributions/law.js";
import { law, life } from "../../input/distributions/lawNotation.js";
import { block } from "../../input/document/fields.js";
import { section } from "../section.js";
import type { DisruptionSpec } from "./disruptionSpec.js";

const schema = block({
  every: life.optional().describe("Time from one to the next. A bare duration is the mean of an exponential."),
  found: law.optional().describe("Until somebody notices; the service is spoilt meanwhile, and counts as down."),
  restore: law.optional().describe("From there to the last clean backup being back."),
}).describe(
  "A deletion or a bad release spoils the data in every replica at once: the recovery point is the backup's.",
);

type Document = { readonly corruption?: z.output<typeof schema> | undefined };

type Whole = { readonly corruption?: DisruptionSpec | undefined };

/** The `corruption:` section of a scenario. */
export const corruption = section({
  schema,
  spec({ corruption: written }: Document, { defaults }): DisruptionSpec | undefined {
    if (written === undefined) return undefined;
    const preset = (field: string) => `corruption.${field}`;
    const timed = (field: "found" | "restore") => lawOf(written[field] ?? defaults.law(preset(field)));
    return {
      origin: "corruption",
      disruption: "corruption",
      every: lifeOf(written.every ?? defaults.life(preset("every"))),
      found: timed("found"),
      mended: timed("restore"),
      mending: "storage",
      losesData: true,
    };
  },
  delays: ({ corruption: asked }: Whole) => (asked ? [asked.found, asked.mended] : []),
  lives: ({ corruption: asked }: Whole) => (asked ? [asked.every] : []),
});
