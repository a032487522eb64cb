import { z } from "zod";
import { lawOf } from "../../input/distributions/law.js";
import { law } from "../../input/distributions/lawNotation.js";
import { block, ratio, share } from "../../input/document/fields.js";
import type { Law } from "../../kernel/distributions/law.js";
import { section } from "../section.js";

/** How idle spares fail, and how their undetected failures are found. */
export interface StandbySpec {
  /** The failure rate of an idle spare relative to an active node: 1 for hot, 0 for cold. */
  readonly factor: number;
  /** The probability that an idle spare's failure stays undetected until a test or a takeover finds it, in [0, 1]. */
  readonly latent: number;
  /** The time from a spare's undetected failure to the test that finds it. */
  readonly test: Law;
}

const schema = z
  .union([
    z.enum(["hot", "warm", "cold"]),
    block({
      factor: ratio.optional().describe("Failure rate of an idle spare relative to an active node: hot 1, cold 0."),
      latent: share.optional().describe("Share of a spare's failures that stay unseen until a test or a takeover."),
      test: law.optional().describe("From an unseen failure to the test that finds it."),
    }),
  ])
  .describe("How idle spares wait and fail.");

type Document = {
  readonly standby?: z.output<typeof schema> | undefined;
};

type Whole = { readonly standby: StandbySpec };

/** The `standby:` section of a scenario, given as a keyword or a block. */
export const standby = section({
  schema,
  spec({ standby: written }: Document, { defaults }): StandbySpec {
    const given = typeof written === "object" ? written : {};
    const kind = () => (typeof written === "string" ? written : defaults.word("standby", "standby.kind"));
    const latent = given.latent ?? defaults.share("standby.latent");
    const test = given.test ?? (latent > 0 ? defaults.law("standby.test") : "immediate");
    return {
      factor: given.factor ?? defaults.share("standby.factor", `standby.${kind()}.factor`),
      latent,
      test: lawOf(test),
    };
  },
  delays: ({ standby: { latent, test } }: Whole) => (latent > 0 ? [test] : []),
});
