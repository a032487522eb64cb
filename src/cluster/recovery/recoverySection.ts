import { z } from "zod";
import type { Finding, PathPart } from "../../input/diagnostics/problem.js";
import { lawOf } from "../../input/distributions/law.js";
import { law } from "../../input/distributions/lawNotation.js";
import { block, data, dataRate, duration, share } from "../../input/document/fields.js";
import type { Defaults } from "../../input/presets/defaults.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Law } from "../../kernel/distributions/law.js";
import { exp } from "../../kernel/math/maths.js";
import { type Ground, section } from "../section.js";
import { nodesIn, type WrittenDomain } from "../site/sitesSection.js";
import { launches } from "../traits.js";
import { type RecoverySpec, STEPS, type StepName, type StepSpec } from "./recoverySpec.js";
import { thirdDomain, voteFindings } from "./thirdSite.js";

const step = block({
  name: z.enum(STEPS).describe("What is done."),
  takes: law.optional().describe("How long it takes."),
  size: data.optional().describe("restore, replay: how much data is read, instead of takes."),
  rate: dataRate.optional().describe("restore, replay: how fast."),
  success: share.optional().describe("Probability that it works by itself; else a person finishes it (manual)."),
  rush: share
    .optional()
    .describe(
      "scaleUp: the same while the lost site's region or zone is down, and all who were there scale up elsewhere; success where only that is told.",
    ),
});

const schema = block({
  detect: law.optional().describe("From the loss of the serving site to its being noticed."),
  declare: z
    .union([z.literal("automatic"), law])
    .optional()
    .describe("A person decides that the other site takes over, and how long that takes; or automatic."),
  thirdSite: z
    .union([z.boolean(), z.string()])
    .optional()
    .describe(
      "A third place with a vote, which both sites reach, says which of them is lost: the failure domain (sites:) that it is in; true: the one without nodes or, where there is none, a place that is always there.",
    ),
  declareByHand: law
    .optional()
    .describe("automatic, and the third place is down: until a person declares; as declare unless told."),
  steps: z.array(step).min(1).max(20).optional().describe("What is done then, one after another."),
  manual: law.optional().describe("A person finishes a step that did not work."),
  tests: block({
    every: duration.describe("From one test of the recovery to the next."),
    halfLife: duration.optional().describe("Untested for so long, half of what worked at a test still does."),
  })
    .optional()
    .describe("Recoveries are tested: what worked at a test works less and less surely afterwards."),
  failback: z
    .union([
      z.literal("never"),
      block({
        after: law.optional().describe("From both sites working to the move back."),
        takes: law.optional().describe("How long the service is down for it."),
      }),
    ])
    .optional()
    .describe("The service moves back to the first site, which is an outage of its own."),
  comeBack: law
    .optional()
    .describe(
      "Time for the lost site to resume service when it returns while a failed step waits for an operator. If specified, it also replaces detect, declare and steps when the second site is lost while serving.",
    ),
  lag: law.optional().describe("How old the other site's copy of the data is at any moment; replication: says more."),
}).describe("How a service is recovered at another site: detect, declare, the steps, and the way back.");

type Written = z.output<typeof schema>;
type WrittenStep = z.output<typeof step>;

type Document = {
  readonly recovery?: Written | undefined;
  readonly architecture?: string | undefined;
  readonly standby?: unknown;
  readonly sites?: readonly WrittenDomain[] | undefined;
  readonly needs?: unknown;
};

type Whole = { readonly recovery?: RecoverySpec | undefined };

/** The `recovery:` section of a scenario: how a second site takes over in multi-site designs. */
export const recovery = section({
  schema,
  reads: ["architecture", "sites"],
  spec: (document: Document, ground): RecoverySpec | undefined =>
    ground.design.secondSite && recoveryOf(document, ground),
  findings(document: Document, { design, designsThat }): Finding[] {
    const { recovery: written, architecture, standby } = document;
    const names = designsThat(({ secondSite }) => secondSite);
    if (design.secondSite && standby !== undefined) {
      const message = `is what ${architecture} says itself: how the nodes of the second site wait`;
      return [{ path: ["standby"], message, example: `architecture: ${names.join(", ")}`, at: "key" }];
    }
    if (written === undefined) return [];
    // A plan tries designs both with and without a second site.
    if (!design.secondSite && document.needs !== undefined) return [];
    if (!design.secondSite) {
      const message = "means nothing where no site takes over from another";
      return [{ path: ["recovery"], message, example: `architecture: ${names[1]}`, at: "key" }];
    }
    return [
      ...(written.steps ?? []).flatMap((one, i) => stepFindings(one, document.sites, ["recovery", "steps", i])),
      ...voteFindings(document),
      ...testFindings(written.tests),
    ];
  },
  warnings({ recovery }: Whole) {
    if (!recovery?.automatic || recovery.thirdSite) return [];
    const text =
      "the takeover between sites is automatic: its third site is taken to be reached by both, and never to be wrong";
    return [{ code: "automatic-between-sites", text }];
  },
  delays({ recovery }: Whole) {
    if (!recovery) return [];
    const { detect, declare, thirdSite, steps, manual, failback, comeBack } = recovery;
    const fails = steps.some(({ success, rush = 1 }) => success < 1 || rush < 1);
    const back = failback ? [failback.after, failback.takes] : [];
    const byHand = thirdSite ? [thirdSite.declare] : [];
    return [
      detect,
      declare,
      ...byHand,
      ...steps.map(({ takes }) => takes),
      ...(fails ? [manual] : []),
      ...back,
      comeBack,
    ];
  },
});

function testFindings(tests: Written["tests"]): Finding[] {
  if (tests?.halfLife !== 0) return [];
  const message = "0 would have nothing work the moment after its test";
  return [{ path: ["recovery", "tests", "halfLife"], message, example: "1y" }];
}

function stepFindings(
  { name, takes, size, rate, rush }: WrittenStep,
  sites: Document["sites"],
  path: readonly PathPart[],
): Finding[] {
  const noRush = (message: string): Finding[] => [{ path: [...path, "rush"], message, at: "key" }];
  if (rush !== undefined && name !== "scaleUp") return noRush(`is not of ${name}, which takes no new servers`);
  if (rush !== undefined && !hasNeighbours(sites))
    return noRush("means nothing where the first site is no region or zone: nobody else is lost with it");
  const reads = name === "restore" || name === "replay";
  const by = { size, rate };
  const stray = (["size", "rate"] as const).filter((key) => by[key] !== undefined && !reads);
  if (stray.length > 0)
    return stray.map((key) => ({ path: [...path, key], message: `is not of ${name}, which reads no data`, at: "key" }));
  if ((size === undefined) !== (rate === undefined)) {
    const [given, missing] = size === undefined ? ["rate", "size"] : ["size", "rate"];
    return [{ path: [...path, given!], message: `needs ${missing} beside it`, at: "key" }];
  }
  if (rate === 0) return [{ path: [...path, "rate"], message: "would never end", example: "200MB/s" }];
  if (takes === undefined || size === undefined) return [];
  return [{ path: [...path, "takes"], message: "stands beside size and rate, which say it; keep one", at: "key" }];
}

function recoveryOf(document: Document, ground: Ground): RecoverySpec {
  const { recovery: written = {} } = document;
  const { defaults } = ground;
  const third = thirdDomain(document);
  const timed = (field: "detect" | "manual" | "comeBack"): Law =>
    lawOf(written[field] ?? defaults.law(`recovery.${field}`));
  const { declare, declareByHand } = written;
  const byPeople = () => defaults.law("recovery.declare");
  return {
    detect: timed("detect"),
    declare: declare === "automatic" ? lawOf("immediate") : lawOf(declare ?? byPeople()),
    automatic: declare === "automatic",
    thirdSite: third === undefined ? undefined : { domain: third, declare: lawOf(declareByHand ?? byPeople()) },
    steps: stepsOf(document, ground),
    manual: timed("manual"),
    failback: failbackOf(written.failback, defaults),
    comeBack: timed("comeBack"),
    isSymmetric: written.comeBack === undefined,
  };
}

function stepsOf({ recovery, sites, architecture }: Document, { design, defaults }: Ground): StepSpec[] {
  const { steps, tests } = recovery ?? {};
  // Servers that are already running need not be started. Anything that a design has no step for takes no time.
  const usual: readonly StepName[] = [...(launches(design) ? (["scaleUp"] as const) : []), "redirect", "verify"];
  const asked: readonly WrittenStep[] = steps ?? usual.map((name) => ({ name }));
  const kept = tests === undefined ? 1 : keptBetweenTests(tests, defaults);
  const preset = (name: StepName, field: string) => {
    const own = `recovery.${architecture}.${name}.${field}`;
    return defaults.has(own) ? own : `recovery.steps.${name}.${field}`;
  };
  return asked.map(({ name, takes, size, rate, success, rush }): StepSpec => {
    const what = (field: string) => `recovery.steps.${name}.${field}`;
    const chance = (field: "success" | "rush") => defaults.share(what(field), preset(name, field));
    const works = success ?? chance("success");
    const crowded = name === "scaleUp" && hasNeighbours(sites) ? (rush ?? success ?? chance("rush")) : undefined;
    const reads = size === undefined || rate === undefined ? undefined : deterministic({ value: size / rate });
    return {
      name,
      takes: reads ?? lawOf(takes ?? defaults.law(what("takes"), preset(name, "takes"))),
      success: kept * works,
      ...(crowded !== undefined && { rush: kept * crowded }),
    };
  });
}

/**
 * Returns whether the first site is a region or zone, whose many other tenants all compete for new servers when it is
 * lost.
 */
const hasNeighbours = (sites: Document["sites"]): boolean =>
  ["region", "zone"].includes(sites?.find((site) => nodesIn(site) > 0)?.kind ?? "site");

/**
 * Returns the fraction of what worked at the last test that still works in a disaster at a random time between tests.
 * It is the mean of 2^(−age/halfLife) over ages from 0 to `every`: (1 − e^(−x))/x with x = ln 2 · every/halfLife.
 */
function keptBetweenTests({ every, halfLife }: NonNullable<Written["tests"]>, defaults: Defaults): number {
  const half = halfLife ?? defaults.seconds("recovery.tests.halfLife");
  const x = (Math.LN2 * every) / half;
  return x < 1e-6 ? 1 : (1 - exp(-x)) / x;
}

function failbackOf(written: Written["failback"], defaults: Defaults): RecoverySpec["failback"] {
  if (written === "never") return undefined;
  const timed = (field: "after" | "takes") => lawOf(written?.[field] ?? defaults.law(`recovery.failback.${field}`));
  return { after: timed("after"), takes: timed("takes") };
}
