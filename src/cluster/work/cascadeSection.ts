import { z } from "zod";
import { block } from "../../input/document/fields.js";
import { section } from "../section.js";
import { spansSites } from "../traits.js";

/** How much more often nodes fail when they carry the load of others. */
export interface CascadeSpec {
  /** A node with x times its normal load fails x^power times as often; at least 0. */
  readonly power: number;
}

const schema = block({
  power: z
    .number()
    .min(0)
    .max(10)
    .optional()
    .describe("A node that carries twice its usual load fails 2^power times as often; 0: as often as before."),
}).describe("Cascading overload: after a loss the survivors carry more, and fail more often.");

type Document = { readonly cascade?: z.output<typeof schema> | undefined };

type Whole = { readonly cascade?: CascadeSpec | undefined };

/** The `cascade:` section of a scenario. */
export const cascade = section({
  schema,
  spec: ({ cascade: written }: Document, { defaults }): CascadeSpec | undefined =>
    written && { power: written.power ?? defaults.count("cascade.power") },
  warnings({ cascade: asked }: Whole, { architecture, design, designsThat }) {
    if (!asked || design.sharesLoad || spansSites(design)) return [];
    const text = `cascade: changes nothing in ${architecture}, where no node takes on work beside its own; nodes share it in ${designsThat(({ sharesLoad }) => sharesLoad).join(", ")}`;
    return [{ code: "cascade-without-shared-load", text }];
  },
});
