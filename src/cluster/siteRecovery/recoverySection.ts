import { z } from "zod";
import type { FieldPathSegment, ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import type { DistributionNotation } from "../../input/distributions/notationSchema.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import {
  createQuantitySchema,
  dataRateSchema,
  dataSizeSchema,
  durationSchema,
  fractionSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { attachEnumValueSynonyms } from "../../input/document/synonyms.js";
import type { PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { parseStartRate } from "../../input/units/startRate.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exp } from "../../kernel/math/deterministicMath.js";
import { countNodesInDomain, type RawFailureDomain } from "../failureDomains/sitesSection.js";
import { addStartTime } from "../node/statedTimes.js";
import { type DataFields, readStatedTransfer, resolveRestoreTime } from "../restoreTime.js";
import { defineScenarioSection, type ScenarioSectionDefaultsContext } from "../scenarioSection.js";
import {
  SITE_RECOVERY_STEPS,
  type SiteRecoverySpec,
  type SiteRecoveryStepName,
  type SiteRecoveryStepSpec,
} from "./recoverySpec.js";
import {
  buildStartStep,
  isStandby,
  keepsReplica,
  listUsualSteps,
  RECOVERY_PLACES,
  RECOVERY_STRATEGIES,
  type RecoveryStrategy,
  STRATEGY_BY_SECOND_SITE,
} from "./recoveryStrategy.js";
import { REPLICA_KINDS } from "./replicaKind.js";
import { findTiebreakerSiteIndex, validateTiebreakerSite } from "./tiebreakerSite.js";

const step = strictObjectSchema({
  name: z.enum(SITE_RECOVERY_STEPS).describe("The type of step, which sets its default duration and success rate."),
  takes: distributionSchema
    .optional()
    .describe("How long the step takes, such as 15min. Default: depends on the step."),
  size: dataSizeSchema
    .optional()
    .describe(
      "Amount of data to restore or replay, such as 2TB. Give it instead of takes. A replay also needs rate. Default for a restore: the size of the data.",
    ),
  rate: dataRateSchema
    .optional()
    .describe(
      "Speed of the restore or replay, such as 200MB/s. A replay also needs size. Default for a restore: the rate of the backup.",
    ),
  success: fractionSchema
    .optional()
    .describe(
      "Probability that the step succeeds. If it fails, an operator completes it (see manual). Default: depends on the step.",
    ),
  rush: fractionSchema
    .optional()
    .describe(
      "Success rate of scaleUp during a zone or region outage, when other customers compete for the same capacity. Default: success if that is set, otherwise {recovery.steps.scaleUp.rush} ({recovery.pilot-light.scaleUp.rush} for pilot-light).",
    ),
});

const schema = strictObjectSchema({
  strategy: attachEnumValueSynonyms(z.enum(RECOVERY_STRATEGIES), {
    restore: ["backup", "backup and restore"],
    "warm-standby": ["warm"],
    "hot-standby": ["hot"],
  })
    .optional()
    .describe(
      "How the service comes back if its site is lost: from a backup (restore), or from a replica whose servers are off (pilot-light), scaled down (warm-standby) or all running (hot-standby). With none, no copy is elsewhere. Default: restore if there is a backup.",
    ),
  place: attachEnumValueSynonyms(z.enum(RECOVERY_PLACES), { "second-site": ["site", "own site", "dr site"] })
    .optional()
    .describe(
      "Where it comes back: at your own second-site, in a cloud (for a cluster in a cloud, another region), or on new-hardware that is bought after the loss. Default: a restore has no prepared place, and rents servers in a cloud unless needs.constraints.cloud is false. A replica is in a cloud for rented machines, and at a second-site for your own.",
    ),
  otherRegion: z
    .boolean()
    .optional()
    .describe(
      "If true, a cluster in a cloud comes back in another region even if its targets cover only the loss of a zone. By default it then comes back in another zone, which is lost with the region.",
    ),
  replica: attachEnumValueSynonyms(z.enum(REPLICA_KINDS), {
    database: ["db", "native"],
    vm: ["periodic"],
    disk: ["continuous", "block"],
  })
    .optional()
    .describe(
      "The kind of replica: the own replication of a database, periodic replication of each vm, or continuous replication of each disk. A standby that runs needs the first. Default: the cheapest that the system allows, and in a plan one that meets the RPO.",
    ),
  space: attachEnumValueSynonyms(z.enum(["rented", "owned"]), { owned: ["own"] })
    .optional()
    .describe(
      "Whether the space at a second site is rented by the server, or is a room that you already have (owned). Default: rented.",
    ),
  leadTime: distributionSchema
    .optional()
    .describe(
      "Time from the decision until new servers are ready, if no place is prepared. Default: {recovery.newCloud} to rent them in a cloud, {site.site.repair} to buy them, or {recovery.newRegion} to set up another cloud region.",
    ),
  detect: distributionSchema
    .optional()
    .describe("Time from the loss of the active site until it is detected. Default: {recovery.detect}."),
  declare: z
    .union([z.literal("automatic"), distributionSchema])
    .optional()
    .describe(
      "Time for an operator to declare a disaster and start the site failover, or automatic. Default: {recovery.declare}.",
    ),
  thirdSite: z
    .union([z.boolean(), z.string()])
    .optional()
    .describe(
      "A tiebreaker at a third site, which automatic failover requires. Give the name of its failure domain in sites:. With true, it is in the domain without nodes, or never fails if there is no such domain. Default: none.",
    ),
  declareByHand: distributionSchema
    .optional()
    .describe(
      "Time for an operator to declare a disaster when failover is automatic but the third site is down. Default: {recovery.declare}.",
    ),
  steps: z
    .array(step)
    .min(1)
    .max(20)
    .optional()
    .describe(
      "The steps of the site failover, in order. Default: scaleUp (if servers must be launched), redirect, verify. The replica of a managed database has promote before redirect, and no verify.",
    ),
  manual: distributionSchema
    .optional()
    .describe("Time for an operator to complete a step that failed. Default: {recovery.manual}."),
  startRate: createQuantitySchema(parseStartRate, "rate", "string", "1000/h")
    .optional()
    .describe("For a whole site, the rate at which VMs can be started. Default: {recovery.startRate}."),
  people: z
    .int()
    .min(1)
    .optional()
    .describe(
      "For a whole site, how many people work at any time, day and night. Each verifies one tier at a time, or one system after ransomware. Default: {recovery.people}.",
    ),
  tests: strictObjectSchema({
    every: durationSchema.describe("Time between disaster recovery tests, such as 90d."),
    halfLife: durationSchema
      .optional()
      .describe(
        "Time after a test at which the success rate of each step has halved. Default: {recovery.tests.halfLife}.",
      ),
  })
    .optional()
    .describe(
      "Disaster recovery tests. The success rate of each step decays between tests. Default: success rates do not decay.",
    ),
  failback: z
    .union([
      z.literal("never"),
      strictObjectSchema({
        after: distributionSchema
          .optional()
          .describe("Time from both sites being healthy until the failback. Default: {recovery.failback.after}."),
        takes: distributionSchema
          .optional()
          .describe("Downtime during the failback. Default: {recovery.failback.takes}."),
      }),
    ])
    .optional()
    .describe(
      "Failback to the primary site, which causes a further outage. Use never to stay at the second site. Default: the service fails back.",
    ),
  comeBack: distributionSchema
    .optional()
    .describe(
      "Time for the lost site to resume service when it returns while a failed step waits for an operator. If set, it also replaces detect, declare and steps when the second site fails while active. Default: {recovery.comeBack}.",
    ),
  lag: distributionSchema
    .optional()
    .describe(
      "Replication lag of the second site. Use replication: for more detail. Default: {recovery.lag} for a database, {recovery.diskLag} for disks and {hosts.replicaLag} for VMs.",
    ),
}).describe(
  "Disaster recovery at another site: the strategy and the place, detection, declaration, failover steps and failback. Optional.",
);

export type RawRecovery = z.output<typeof schema>;
type RawStep = z.output<typeof step>;

type Document = DataFields & {
  readonly recovery?: RawRecovery | undefined;
  readonly architecture?: string | undefined;
  readonly failover?: DistributionNotation | undefined;
  readonly startTime?: DistributionNotation | undefined;
  readonly standby?: unknown;
  readonly sites?: readonly RawFailureDomain[] | undefined;
};

type SpecFields = { readonly recovery?: SiteRecoverySpec | undefined };

/** The `recovery:` section of a scenario: how a second site takes over in multi-site designs. */
export const siteRecoverySection = defineScenarioSection({
  schema,
  reads: ["architecture", "sites"],
  spec: (document: Document, context): SiteRecoverySpec | undefined =>
    context.design.secondSite && resolveRecovery(document, context),
  findings(document: Document, { design, listDesigns }): ValidationFinding[] {
    const { recovery: raw, architecture, standby } = document;
    const names = listDesigns(({ secondSite }) => secondSite);
    if (design.secondSite && standby !== undefined) {
      const message = `cannot be set with ${architecture}; choose how the second site stands by with the architecture instead`;
      return [{ path: ["standby"], message, example: `architecture: ${names.join(", ")}`, at: "key" }];
    }
    if (raw === undefined) return [];
    // A plan or a comparison has designs both with and without a second site. A result warns if none uses the section.
    if (!design.secondSite && (raw.strategy ?? raw.place) === undefined) return [];
    return [
      ...checkStrategy(raw),
      ...checkReplica(raw, design.secondSite ? STRATEGY_BY_SECOND_SITE[design.secondSite] : raw.strategy),
      ...(raw.steps ?? []).flatMap((entry, i) => checkStep(entry, document.sites, ["recovery", "steps", i])),
      ...validateTiebreakerSite(document),
      ...checkTests(raw.tests),
    ];
  },
  warnings({ recovery }: SpecFields) {
    if (!recovery?.automatic || recovery.thirdSite) return [];
    const text =
      "automatic site failover relies on a tiebreaker at a third site, which is assumed to be always reachable and always right. To model its outages, set recovery.thirdSite to a failure domain";
    return [{ code: "automatic-between-sites", text }];
  },
  delays({ recovery }: SpecFields) {
    if (!recovery) return [];
    const { detect, declare, thirdSite, steps, manual, failback, comeBack } = recovery;
    const fails = steps.some(({ success, rush = 1 }) => success < 1 || rush < 1);
    const back = failback ? [failback.after, failback.takes] : [];
    const manualDeclare = thirdSite ? [thirdSite.declare] : [];
    return [
      detect,
      declare,
      ...manualDeclare,
      ...steps.map(({ takes }) => takes),
      ...(fails ? [manual] : []),
      ...back,
      comeBack,
    ];
  },
});

function checkStrategy({ strategy = "restore", place, declare }: RawRecovery): ValidationFinding[] {
  const reject = (key: string, message: string, suggestion?: string): ValidationFinding[] => [
    { path: ["recovery", key], message, suggestion },
  ];
  if (strategy === "none" && place !== undefined)
    return reject("place", "has no effect with strategy: none, which recovers nothing; remove it");
  if (keepsReplica(strategy) && place === "new-hardware")
    return reject("place", `cannot hold the replica of a ${strategy}, because nothing is prepared there`, "cloud");
  if (strategy === "restore" && place !== undefined && declare === "automatic")
    return reject("declare", "cannot be automatic for a restore; give the time that an operator needs", "45min");
  return [];
}

function checkReplica(
  { replica = "database" }: RawRecovery,
  strategy: RecoveryStrategy | undefined,
): ValidationFinding[] {
  const message = `cannot feed a ${strategy}, because no server can run on a copy of disks that is still written; use a pilot-light, or another kind`;
  return replica !== "database" && isStandby(strategy)
    ? [{ path: ["recovery", "replica"], message, suggestion: "database" }]
    : [];
}

function checkTests(tests: RawRecovery["tests"]): ValidationFinding[] {
  if (tests?.halfLife !== 0) return [];
  const message = "must be greater than 0";
  return [{ path: ["recovery", "tests", "halfLife"], message, example: "1y" }];
}

function checkStep(
  { name, takes, size, rate, rush }: RawStep,
  sites: Document["sites"],
  path: readonly FieldPathSegment[],
): ValidationFinding[] {
  const noRush = (message: string): ValidationFinding[] => [{ path: [...path, "rush"], message, at: "key" }];
  if (rush !== undefined && name !== "scaleUp") return noRush(`applies only to the scaleUp step, not to ${name}`);
  if (rush !== undefined && !isSharedWithOthers(sites))
    return noRush(
      "has no effect unless the primary site is a region or zone, whose other customers compete for capacity",
    );
  const reads = name === "restore" || name === "replay";
  const values = { size, rate };
  const stray = (["size", "rate"] as const).filter((key) => values[key] !== undefined && !reads);
  if (stray.length > 0)
    return stray.map((key) => ({
      path: [...path, key],
      message: `applies only to the restore and replay steps, not to ${name}`,
      at: "key",
    }));
  if (name === "replay" && (size === undefined) !== (rate === undefined)) {
    const [given, missing] = size === undefined ? ["rate", "size"] : ["size", "rate"];
    return [{ path: [...path, given!], message: `requires ${missing}`, at: "key" }];
  }
  if (rate === 0) return [{ path: [...path, "rate"], message: "must be greater than 0", example: "200MB/s" }];
  if (size === 0 && name === "restore")
    return [{ path: [...path, "size"], message: "must be greater than 0", example: "2TB" }];
  if (takes === undefined || (size ?? rate) === undefined) return [];
  return [
    {
      path: [...path, "takes"],
      message: "cannot be combined with size and rate, which determine the duration; remove either takes or those two",
      at: "key",
    },
  ];
}

function resolveRecovery(document: Document, context: ScenarioSectionDefaultsContext): SiteRecoverySpec {
  const { recovery: raw = {} } = document;
  const { defaults } = context;
  const third = findTiebreakerSiteIndex(document);
  const resolve = (field: "detect" | "manual" | "comeBack"): Distribution =>
    buildDistribution(raw[field] ?? defaults.law(`recovery.${field}`));
  const { declare, declareByHand } = raw;
  const manualDeclare = () => defaults.law("recovery.declare");
  return {
    detect: resolve("detect"),
    declare: declare === "automatic" ? buildDistribution("immediate") : buildDistribution(declare ?? manualDeclare()),
    automatic: declare === "automatic",
    thirdSite:
      third === undefined ? undefined : { domain: third, declare: buildDistribution(declareByHand ?? manualDeclare()) },
    steps: resolveSteps(document, context),
    manual: resolve("manual"),
    failback: resolveFailback(raw.failback, defaults),
    comeBack: resolve("comeBack"),
    isSymmetric: raw.comeBack === undefined,
    hasUsualSteps: raw.steps === undefined,
    ...(context.platformData?.isManaged && { isManaged: true }),
  };
}

function resolveSteps(document: Document, context: ScenarioSectionDefaultsContext): SiteRecoveryStepSpec[] {
  const { design, defaults, isRented } = context;
  const { recovery = {}, sites, architecture = "" } = document;
  const isManaged = context.platformData?.isManaged;
  const isAutomatic = recovery.declare === "automatic";
  const usualSteps = listUsualSteps(STRATEGY_BY_SECOND_SITE[design.secondSite!], { isAutomatic, isManaged }, defaults);
  const mayRush = sites ? isSharedWithOthers(sites) : isRented === true;
  const steps = resolveRecoverySteps(
    { ...recovery, steps: recovery.steps && withStatedFailover(recovery.steps, document) },
    { usualSteps, like: architecture, isManaged, mayRush, data: readStatedTransfer(document) },
    defaults,
  );
  const start = document.startTime === undefined ? undefined : buildDistribution(document.startTime);
  const last = steps.findLast(isFailoverStep);
  const stated = buildDistribution(document.failover ?? "immediate");
  if (last) return steps.map((one) => (one === last ? { ...one, takes: addStartTime(one.takes, { start }) } : one));
  // The usual steps get their last one when the design is built.
  const takes = addStartTime(stated, { start });
  return recovery.steps && takes.mean > 0 ? [...steps, buildStartStep(takes)] : steps;
}

const isFailoverStep = ({ name }: Pick<RawStep, "name">): boolean => name === "failover";

/** Gives the scenario's failover time to a failover step that has no time of its own. */
const withStatedFailover = (steps: readonly RawStep[], { failover }: Document): RawStep[] =>
  steps.map((one) => (isFailoverStep(one) ? { ...one, takes: one.takes ?? failover } : one));

/** What the defaults of recovery steps depend on. */
interface StepDefaults {
  /** The steps if the scenario lists none. */
  readonly usualSteps: readonly SiteRecoveryStepName[];
  /** The architecture or strategy whose presets take precedence over the general ones. */
  readonly like: string;
  /** True for a managed database, whose presets take precedence over those. */
  readonly isManaged: boolean | undefined;
  /** True if other tenants of the lost site compete for new servers. */
  readonly mayRush: boolean;
  /** The size of the data and the rate of a restore, as far as the scenario states them. */
  readonly data: ReturnType<typeof readStatedTransfer>;
}

/** Fills in the duration and the success rate of each step of a recovery. */
export function resolveRecoverySteps(
  { steps, tests }: RawRecovery,
  { usualSteps, like, isManaged, mayRush, data }: StepDefaults,
  defaults: PresetDefaultsTracker,
): SiteRecoveryStepSpec[] {
  const rawSteps: readonly RawStep[] = steps ?? usualSteps.map((name) => ({ name }));
  const isVerified = rawSteps.some(({ name }) => name === "verify");
  const readiness = tests === undefined ? 1 : meanReadiness(tests, defaults);
  const preset = (name: SiteRecoveryStepName, field: string) => {
    const groups = isManaged ? ["managed", like] : [like];
    const specific = groups.map((group) => `recovery.${group}.${name}.${field}`);
    return specific.find(defaults.isGiven) ?? specific.find(defaults.has) ?? `recovery.steps.${name}.${field}`;
  };
  return rawSteps.map(({ name, takes, size, rate, success, rush }): SiteRecoveryStepSpec => {
    const fieldPath = (field: string) => `recovery.steps.${name}.${field}`;
    const chance = (field: "success" | "rush") => defaults.fraction(fieldPath(field), preset(name, field));
    // The chance that the DR plan is flawed counts once: in the verification, or else in the promotion.
    const isCountedLater = name === "promote" && isVerified && !defaults.isGiven(fieldPath("success"));
    const works = success ?? (isCountedLater ? 1 : chance("success"));
    const rushSuccess = name === "scaleUp" && mayRush ? (rush ?? success ?? chance("rush")) : undefined;
    const time = { field: fieldPath("takes"), preset: preset(name, "takes") };
    const reads =
      name === "restore" && takes === undefined
        ? resolveRestoreTime(time, { size: size ?? data.size, rate: rate ?? data.rate }, defaults)
        : size === undefined || rate === undefined
          ? undefined
          : deterministic({ value: size / rate });
    return {
      name,
      takes: reads ?? buildDistribution(takes ?? defaults.law(time.field, time.preset)),
      success: readiness * works,
      ...(rushSuccess !== undefined && { rush: readiness * rushSuccess }),
    };
  });
}

/**
 * Returns whether the first site is a region or zone, whose many other tenants all compete for new servers when it is
 * lost.
 */
const isSharedWithOthers = (sites: Document["sites"]): boolean =>
  ["region", "zone"].includes(sites?.find((site) => countNodesInDomain(site) > 0)?.kind ?? "site");

/**
 * Returns the fraction of what worked at the last test that still works in a disaster at a random time between tests.
 * It is the mean of 2^(−age/halfLife) over ages from 0 to `every`: (1 − e^(−x))/x with x = ln 2 · every/halfLife.
 */
function meanReadiness(
  { every, halfLife }: NonNullable<RawRecovery["tests"]>,
  defaults: PresetDefaultsTracker,
): number {
  const half = halfLife ?? defaults.seconds("recovery.tests.halfLife");
  const x = (Math.LN2 * every) / half;
  return x < 1e-6 ? 1 : (1 - exp(-x)) / x;
}

/** Fills in the defaults of the return to the primary site; undefined if the service stays where it is. */
export function resolveFailback(
  raw: RawRecovery["failback"],
  defaults: PresetDefaultsTracker,
): SiteRecoverySpec["failback"] {
  if (raw === "never") return undefined;
  const resolve = (field: "after" | "takes") =>
    buildDistribution(raw?.[field] ?? defaults.law(`recovery.failback.${field}`));
  return { after: resolve("after"), takes: resolve("takes") };
}
