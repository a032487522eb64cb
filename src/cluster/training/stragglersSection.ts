import type { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lawOf, lifeOf } from "../../input/distributions/law.js";
import { law, life } from "../../input/distributions/lawNotation.js";
import { block, ratio } from "../../input/document/fields.js";
import type { Law } from "../../kernel/distributions/law.js";
import { section } from "../section.js";
import { doesOneJob } from "../traits.js";

/** Nodes that keep working more slowly, and hold up all the others. */
export interface StragglersSpec {
  /** The time until a node slows down. */
  readonly every: Law;
  /** The speed of the whole job meanwhile, as a fraction of normal. */
  readonly speed: number;
  /** The time until the node is found and removed, and from then until it works normally. */
  readonly found: Law;
  readonly repair: Law;
}

const schema = block({
  every: life.describe("Time of one node until it slows down. A bare duration is the mean of an exponential."),
  speed: ratio.optional().describe("How fast the whole job is with a slow node in it."),
  found: law.optional().describe("Until somebody, or something, finds out which node it is, and takes it out."),
  repair: law.optional().describe("From there until it works as it should."),
}).describe("architecture training: nodes that slow down without failing, so that all the others wait for them.");

type Document = { readonly stragglers?: z.output<typeof schema> | undefined };

type Whole = { readonly stragglers?: StragglersSpec | undefined };

/** The `stragglers:` section of a scenario. */
export const stragglers = section({
  schema,
  reads: ["architecture"],
  spec({ stragglers: written }: Document, { defaults, repair }): StragglersSpec | undefined {
    if (written === undefined) return undefined;
    return {
      every: lifeOf(written.every),
      speed: written.speed ?? defaults.share("stragglers.speed", "training.stragglers.speed"),
      found: lawOf(written.found ?? defaults.law("stragglers.found", "training.stragglers.found")),
      repair: repair(written.repair).repair,
    };
  },
  findings({ stragglers: written }: Document, { design, designsThat }): Finding[] {
    if (written === undefined || doesOneJob(design)) return [];
    const message = "means nothing where nodes do not wait for one another";
    return [{ path: ["stragglers"], message, suggestion: `architecture: ${designsThat(doesOneJob)[0]}`, at: "key" }];
  },
  delays: ({ stragglers: asked }: Whole) => (asked ? [asked.found, asked.repair] : []),
  lives: ({ stragglers: asked }: Whole) => (asked ? [asked.every] : []),
});
