import type { z } from "zod";
import { lawOf } from "../../input/distributions/law.js";
import { law } from "../../input/distributions/lawNotation.js";
import { block, share } from "../../input/document/fields.js";
import type { Law } from "../../kernel/distributions/law.js";
import { section } from "../section.js";

/** Mistakes made by the technicians who repair nodes. */
export interface OperatorSpec {
  /** The probability, per crew repair, that a working node is taken down by mistake. */
  readonly error: number;
  readonly detection: Law;
  readonly repair: Law;
}

const schema = block({
  error: share
    .optional()
    .describe("Probability, each repair by a crew, that another node, which works, is taken down."),
  detection: law.optional().describe("Until the cluster finds that node lost; detection unless told."),
  repair: law
    .optional()
    .describe("Until it runs again; whoever took it down puts it back, without waiting for a crew."),
}).describe("Mistakes of those who mend: the wrong machine, part or cable pulled.");

type Document = { readonly operator?: z.output<typeof schema> | undefined };

type Whole = { readonly operator?: OperatorSpec | undefined };

/** The `operator:` section of a scenario. */
export const operator = section({
  schema,
  spec({ operator: written }: Document, { defaults, detection }): OperatorSpec | undefined {
    return (
      written && {
        error: written.error ?? defaults.share("operator.error"),
        detection: detection(written.detection),
        repair: lawOf(written.repair ?? defaults.law("operator.repair")),
      }
    );
  },
  delays: ({ operator: asked }: Whole) => (asked ? [asked.detection, asked.repair] : []),
  leavesOut: ({ operator: asked }: Whole) => (asked ? [] : ["operator error"]),
});
