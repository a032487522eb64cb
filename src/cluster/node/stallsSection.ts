import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lawOf, lifeOf } from "../../input/distributions/law.js";
import { lasting, law, life } from "../../input/distributions/lawNotation.js";
import { block } from "../../input/document/fields.js";
import type { Law } from "../../kernel/distributions/law.js";
import { section } from "../section.js";

const KINDS = ["freeze", "partition", "linkDown", "diskSlow"] as const;

/** Short transient faults of each node, which end by themselves. */
export interface StallsSpec {
  /** The mean time between stalls of one node, in seconds. */
  readonly every: number;
  readonly lasts: Law;
  readonly kind: (typeof KINDS)[number];
  /** The time from the end of a stall until a node that was replaced can serve again. */
  readonly rejoin: Law;
  /** The time until a silent node is declared down. Undefined if a platform determines it. */
  readonly detection: Law | undefined;
}

const schema = block({
  every: life.describe("Mean time between two stalls of one node, or their rate: 7d."),
  lasts: lasting.describe("How long one lasts: 5s, or a law."),
  kind: z.enum(KINDS).optional().describe("What it is to a platform; freeze unless told."),
  rejoin: law.optional().describe("From its end until a node that was replaced meanwhile can serve again."),
}).describe("Short faults that pass by themselves; one that outlasts the timeout costs a failover.");

type Document = { readonly stalls?: z.output<typeof schema> | undefined; readonly platform?: unknown };

/** The `stalls:` section of a scenario. */
export const stalls = section({
  schema,
  spec: ({ stalls: written, platform }: Document, { defaults, detection }): StallsSpec | undefined =>
    written && {
      every: lifeOf(written.every).mean,
      lasts: lawOf(written.lasts),
      kind: written.kind ?? "freeze",
      rejoin: lawOf(written.rejoin ?? defaults.law("stalls.rejoin")),
      detection: platform ? undefined : detection(undefined),
    },
  findings({ stalls: written }: Document): Finding[] {
    if (!written) return [];
    const every = lifeOf(written.every);
    if (every.kind !== "exponential")
      return [
        { path: ["stalls", "every"], message: "is a mean time or a rate, as stalls come at random", example: "7d" },
      ];
    if (lawOf(written.lasts).mean < every.mean) return [];
    return [{ path: ["stalls", "lasts"], message: "must be shorter than the time between two stalls", example: "5s" }];
  },
});
