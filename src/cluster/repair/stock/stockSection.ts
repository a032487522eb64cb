import { z } from "zod";
import { lawOf } from "../../../input/distributions/law.js";
import { lasting } from "../../../input/distributions/lawNotation.js";
import { block } from "../../../input/document/fields.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { section } from "../../section.js";
import { type CrewWork, needlessFor } from "../crewWork.js";

/** A stock of spare parts. */
export interface StockSpec {
  /** The number of parts in stock when nothing has failed. */
  readonly parts: number;
  /** The lead time from ordering a part to its arrival. */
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

/** The fields of a specification that show whether nodes have redundant components. */
interface Redundant {
  readonly classes: readonly { readonly modes: readonly { readonly parts: { count: number; need: number } }[] }[];
}

const SWAPS =
  "what the replacement of a redundant part waits for: crews, their working hours, a part on the shelf (parts.swap is all it takes)";

/** The `spareParts:` section of a scenario. */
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
