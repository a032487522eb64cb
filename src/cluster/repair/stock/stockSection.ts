import { z } from "zod";
import { lawOf } from "../../../input/distributions/law.js";
import { lasting } from "../../../input/distributions/lawNotation.js";
import { block } from "../../../input/document/fields.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { section } from "../../section.js";
import { type CrewWork, needlessFor } from "../crewWork.js";

/** Spare parts on a shelf. */
export interface StockSpec {
  /** How many there are when nothing is broken. */
  readonly parts: number;
  /** From the order of one to its being there. */
  readonly reorder: Law;
}

const schema = block({
  stock: z.int().min(0).max(100).optional().describe("Parts on the shelf when nothing is broken; 1 unless told."),
  reorder: lasting
    .optional()
    .describe("From the order of a part to its being there; one is ordered for each that is needed."),
}).describe("Spare parts: a repair by a crew takes one, and waits when there is none.");

type Document = { readonly spareParts?: z.output<typeof schema> | undefined };
type Whole = { readonly spareParts?: StockSpec | undefined };

/** Of a specification, what nodes have several of. */
interface Redundant {
  readonly classes: readonly { readonly modes: readonly { readonly parts: { count: number; need: number } }[] }[];
}

const SWAPS =
  "what the replacement of a redundant part waits for: crews, their working hours, a part on the shelf (parts.swap is all it takes)";

/** `spareParts:` of a scenario. */
export const spareParts = section({
  schema,
  spec({ spareParts: written }: Document, { defaults }): StockSpec | undefined {
    return (
      written && {
        parts: written.stock ?? defaults.count("spareParts.stock"),
        reorder: lawOf(written.reorder ?? defaults.law("spareParts.reorder")),
      }
    );
  },
  warnings: (spec: Whole & CrewWork) => (spec.spareParts ? needlessFor(spec, "spare parts") : []),
  delays: ({ spareParts: asked }: Whole) => (asked ? [asked.reorder] : []),
  leavesOut: ({ spareParts: asked, classes }: Whole & Redundant) => [
    ...(asked ? [] : ["spare parts that have run out"]),
    ...(classes.some(({ modes }) => modes.some(({ parts }) => parts.count > parts.need)) ? [SWAPS] : []),
  ],
});
