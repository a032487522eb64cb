import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lawOf, lifeOf } from "../../input/distributions/law.js";
import { law, life } from "../../input/distributions/lawNotation.js";
import { block, share } from "../../input/document/fields.js";
import { type Ground, section } from "../section.js";
import type { Phase } from "../vocabulary.js";
import type { DisruptionClass } from "./disruptionClass.js";
import type { DisruptionSpec } from "./disruptionSpec.js";

/** The failures that a cluster of about 2,000 machines sees in its first year, as listed by Jeff Dean. */
const OF_FIRST_YEAR = [
  "overheating",
  "power",
  "rack-move",
  "rewiring",
  "rack",
  "wonky-rack",
  "network-maintenance",
  "router-reload",
  "router-failure",
  "dns",
] as const;
const KINDS = [
  ...(["release", "configuration", "certificate"] as const),
  ...OF_FIRST_YEAR,
  ...(["overload", "dependency", "network", "storage"] as const),
] as const;
/** The disruption class of each kind that is not tied to a location. All other kinds have the class "zone". */
const CLASSES: Readonly<Record<string, DisruptionClass>> = {
  release: "application",
  configuration: "application",
  certificate: "application",
  dns: "application",
  overload: "application",
  dependency: "application",
  storage: "node",
};
/** The phase that an outage counts as once it has been noticed. Default: manual recovery. */
const RECOVERY_PHASES: Readonly<Record<string, Phase>> = { overload: "overload", storage: "storage" };
const FIRST_YEAR = "first-year";
/** Kinds that are already modeled if `sites:` has failure domains of the given kind. */
const SORT_OF_DOMAIN: Readonly<Record<string, string>> = { overheating: "room", power: "power", rack: "rack" };

/** The ways to roll out a change other than to all nodes at once. */
const ROLLOUTS = ["canary", "blueGreen"] as const;
const ROLLED_OUT: readonly string[] = ["release", "configuration"];

const disruption = block({
  kind: z
    .enum([...KINDS, FIRST_YEAR])
    .describe(
      "What it is; decides how often and for how long unless told. first-year: all that strikes a new cluster of 2000 machines (Jeff Dean's list).",
    ),
  every: life.optional().describe("Time from one to the next. A bare duration is the mean of an exponential."),
  perNode: share
    .optional()
    .describe("It takes each working node with this probability, instead of stopping all of them."),
  found: law.optional().describe("Until somebody, or something, notices."),
  mended: law.optional().describe("From there to its being over: rolled back, renewed, or past by itself."),
  rollout: z
    .enum(ROLLOUTS)
    .optional()
    .describe("canary: a few nodes get it first. blueGreen: beside the old one, to which it is a switch back."),
  stops: share.optional().describe("Share of the bad ones that are stopped before they reach everybody."),
});

const schema = z
  .array(disruption)
  .min(1)
  .max(KINDS.length + 1)
  .describe(
    "What strikes many nodes at once: a bad release, a wrong configuration, names that do not resolve, a rack without power.",
  );

/** One entry of `disruptions:`. */
export type WrittenDisruption = z.output<typeof disruption>;
/** The fields of a raw failure domain that this section reads. */
export interface StruckDomain {
  readonly kind?: string | undefined;
  readonly fails?: unknown;
  readonly inside?: readonly StruckDomain[] | undefined;
}

type Document = {
  readonly disruptions?: readonly WrittenDisruption[] | undefined;
  readonly sites?: readonly StruckDomain[] | undefined;
};

type Whole = { readonly disruptions?: readonly DisruptionSpec[] | undefined };

/** The `disruptions:` section of a scenario. */
export const disruptions = section({
  schema,
  reads: ["sites"],
  spec: ({ disruptions: written, sites = [] }: Document, ground): readonly DisruptionSpec[] | undefined =>
    written
      ?.flatMap((one) => (one.kind === FIRST_YEAR ? firstYear(written, sites) : [one]))
      .map((one) => buildDisruption(one, ground)),
  findings({ disruptions: written = [] }: Document): Finding[] {
    const kinds = written.map(({ kind }) => kind);
    return written.flatMap(({ kind, ...own }, i): Finding[] => {
      if (kinds.indexOf(kind) !== i)
        return [{ path: ["disruptions", i, "kind"], message: `${kind} is there already; say how often in one place` }];
      const rolled = (["rollout", "stops"] as const).find((key) => own[key] !== undefined);
      if (rolled && !ROLLED_OUT.includes(kind)) {
        const message = `is for what is rolled out: ${ROLLED_OUT.join(", ")}; not for ${kind}`;
        return [{ path: ["disruptions", i, rolled], message, at: "key" }];
      }
      const field = kind === FIRST_YEAR ? Object.keys(own)[0] : undefined;
      if (field === undefined) return [];
      const message = `belongs to one kind, and ${FIRST_YEAR} has ${OF_FIRST_YEAR.length}; name that kind beside it`;
      return [{ path: ["disruptions", i, field], message, example: "{kind: power, every: 2y}", at: "key" }];
    });
  },
  delays: ({ disruptions: asked = [] }: Whole) => asked.flatMap(({ found, mended }) => [found, mended]),
  lives: ({ disruptions: asked = [] }: Whole) => asked.map(({ every }) => every),
  leavesOut: ({ disruptions: asked }: Whole) =>
    asked ? [] : ["what stops every node though each runs (a bad release, a certificate)"],
});

/** Returns the first-year kinds, except those that the scenario already describes. */
function firstYear(written: readonly WrittenDisruption[], sites: readonly StruckDomain[]): WrittenDisruption[] {
  const sorts = sortsThatFail(sites);
  return OF_FIRST_YEAR.filter(
    (kind) => !written.some((one) => one.kind === kind) && !sorts.includes(SORT_OF_DOMAIN[kind] ?? ""),
  ).map((kind) => ({ kind }));
}

const sortsThatFail = (sites: readonly StruckDomain[]): string[] =>
  sites.flatMap(({ kind = "site", fails, inside = [] }) => [
    ...(fails === false ? [] : [kind]),
    ...sortsThatFail(inside),
  ]);

/** Fills the fields that a disruption leaves out from the presets of its kind. */
export function buildDisruption(
  written: WrittenDisruption,
  { defaults, detection }: Pick<Ground, "defaults" | "detection">,
): DisruptionSpec {
  const { kind, every, perNode, found, mended, rollout, stops } = written;
  const preset = (field: string) => `disruption.${kind}.${field}`;
  const back = rollout === "blueGreen" ? "rollout.blueGreen.mended" : preset("mended");
  const has = (field: "found" | "perNode") => defaults.has(preset(field));
  const isDark = found === undefined && !has("found");
  return {
    origin: kind,
    disruption: CLASSES[kind] ?? "zone",
    every: lifeOf(every ?? defaults.life(preset("every"))),
    perNode: perNode ?? (has("perNode") ? defaults.share(preset("perNode")) : undefined),
    isDark,
    found: isDark ? detection(undefined) : lawOf(found ?? defaults.law(preset("found"))),
    mended: lawOf(mended ?? defaults.law(back)),
    stops: stops ?? (rollout && defaults.share(`rollout.${rollout}.stops`)),
    mending: RECOVERY_PHASES[kind] ?? "manualRecovery",
    losesData: false,
  };
}
