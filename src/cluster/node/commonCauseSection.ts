import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lifeOf } from "../../input/distributions/law.js";
import { law, life } from "../../input/distributions/lawNotation.js";
import { block, share } from "../../input/document/fields.js";
import type { Defaults } from "../../input/presets/defaults.js";
import type { Law } from "../../kernel/distributions/law.js";
import { section } from "../section.js";
import type { RepairSpec } from "./repairSpec.js";

/** A shock that takes down all working nodes at once, or some of them. */
export interface CommonCauseSpec extends RepairSpec {
  /** The time between shocks. */
  readonly every: Law;
  /**
   * The independent probability that a shock hits each working node. Defaults to 1. This is the binomial failure rate
   * model.
   */
  readonly perNode?: number | undefined;
  readonly detection: Law;
  readonly needsCrew: boolean;
}

const schema = block({
  beta: share
    .optional()
    .describe(
      "Share of the failures of each mode that befalls all nodes alike at once (beta factor); the rest come singly.",
    ),
  every: life.optional().describe("Time from one shock to the next. A bare duration is the mean of an exponential."),
  perNode: share.optional().describe("Probability with which a shock takes each working node; 100% unless told."),
  detection: law.optional().describe("From a shock to its nodes being declared lost."),
  repair: law.optional().describe("Repair of a node that a shock took."),
  crew: z.boolean().optional().describe("true: that repair waits for a crew."),
}).describe(
  "What takes several nodes at the same moment: a share of their failures (beta), shocks that come by themselves (every), or both.",
);

type Document = {
  readonly commonCause?: z.output<typeof schema> | undefined;
};

type Whole = {
  readonly nodes: number;
  readonly classes: readonly { readonly modes: readonly { readonly beta?: number | undefined }[] }[];
  readonly commonCause?: CommonCauseSpec | undefined;
  readonly disruptions?: readonly { readonly origin: string; readonly perNode?: number | undefined }[] | undefined;
  readonly corruption?: unknown;
  readonly sites?: readonly { readonly fails?: unknown }[] | undefined;
};

/** The unavailability below which a result without any common cause is not credible. */
export const FIVE_NINES = 1e-5;
/** The code of the warning about more than five nines without a common cause. */
export const NO_COMMON_CAUSE = "no-common-cause";
/**
 * Disruptions that people cause on all nodes. A brief DNS outage counts neither as one of these nor as a power failure.
 */
const BY_PEOPLE: readonly string[] = ["release", "configuration", "certificate"];

/** The `commonCause:` section of a scenario. */
export const commonCause = section({
  schema,
  spec({ commonCause: shock }: Document, ground): CommonCauseSpec | undefined {
    if (shock?.every === undefined) return undefined;
    const { defaults } = ground;
    const perNode = shock.perNode ?? defaults.share("commonCause.perNode", "operations.shockPerNode");
    return {
      every: lifeOf(shock.every),
      perNode: perNode < 1 ? perNode : shock.perNode,
      detection: ground.detection(shock.detection),
      ...ground.repair(shock.repair),
      needsCrew: shock.crew ?? defaults.flag("commonCause.crew", "operations.needsCrew"),
    };
  },
  findings({ commonCause: { every, beta: _, ...ofShocks } = {} }: Document): Finding[] {
    if (every !== undefined) return [];
    return Object.keys(ofShocks).map((field) => ({
      path: ["commonCause", field],
      message: "is about shocks; say how often they come",
      example: "every: 10y",
      at: "key",
    }));
  },
  warnings(spec: Whole, { unavailability }) {
    if (spec.nodes === 1 || unavailability > FIVE_NINES) return [];
    const missing = missingCause(spec);
    if (missing === undefined) return [];
    const text = `more than five nines without a common cause: ${missing}`;
    return [{ code: NO_COMMON_CAUSE, text }];
  },
  delays: ({ commonCause: shock }: Whole) => (shock ? [shock.detection, shock.repair] : []),
  lives: ({ commonCause: shock }: Whole) => (shock ? [shock.every] : []),
  leavesOut: (spec: Whole) =>
    spec.commonCause || sharesFailures(spec) || spec.disruptions?.some(({ perNode }) => perNode !== undefined)
      ? []
      : ["common cause (one event that takes every node)"],
});

/** Returns the beta factor for failure modes that do not specify their own. */
export function betaOf({ commonCause: written }: Document, defaults: Defaults): number {
  if (!written) return 0;
  if (written.beta !== undefined) return written.beta;
  return written.every === undefined ? defaults.share("commonCause.beta") : 0;
}

const sharesFailures = ({ classes }: Whole) => classes.some(({ modes }) => modes.some(({ beta = 0 }) => beta > 0));

/**
 * Describes the kind of common cause that the scenario lacks, if any. A shock or a beta factor covers all kinds.
 * Otherwise it needs both shared infrastructure and human error.
 */
function missingCause(spec: Whole): string | undefined {
  const { commonCause: shock, disruptions = [], sites = [], corruption } = spec;
  if (shock || sharesFailures(spec)) return undefined;
  const people = corruption !== undefined || disruptions.some(({ origin }) => BY_PEOPLE.includes(origin));
  const places =
    sites.some(({ fails }) => fails !== undefined) ||
    disruptions.some(({ origin, perNode }) => perNode !== undefined && !BY_PEOPLE.includes(origin));
  if (people && places) return undefined;
  if (people) return "power or cooling can take every node at once (commonCause:, sites:)";
  const who = places ? "a bad release or a person" : "power, a bad release or a person";
  return `${who} can take every node at once (commonCause:, disruptions:)`;
}
