// Splits a request to plan a stack into its halves: the targets for a lost place, and the stack that local changes start from.

import { listDataThreats } from "../../cluster/disruption/dataThreatSections.js";
import type { DisruptionClass } from "../../cluster/disruption/disruptionClass.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import { isObject, maxBy, omitUndefined } from "../../kernel/collections.js";
import { explainNoStandbyReplica } from "../../objectives/dataLoss/lossModes.js";
import { objectivesSchema } from "../../objectives/objectivesSchema.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { asMappingOrEmpty, type RawScenarioFields } from "../../scenario/rawScenarioFields.js";
import { SHARED_LINK_KEYS } from "../../scenario/stack/stackSpec.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { listPlacesHolding } from "../../study/stack/stackSiteLoss.js";
import type { PlanRequest } from "../request/planRequest.js";
import { getServiceFields } from "../stack/applyStackPatches.js";
import { type ParsedStackPlanRequest, parseStackPlanRequest } from "../stack/stackPlanRequest.js";

/** Returns a request without the flags that a stack takes only for the recovery of its site. */
export const omitSiteWideFlags = (request: PlanRequest): PlanRequest => ({
  ...request,
  overrides: filterOverrides(
    request.overrides ?? {},
    (path) =>
      (request.overrides?.["needs.data.link"] !== undefined &&
        SHARED_LINK_KEYS.some((key) => path === `needs.data.${key}`)) ||
      !/^(?:recovery\.|ransomware\.(?:contain|rebuildFirstTier|check)\b|needs\.(?:data|backup)\.)/.test(path),
  ),
});

/** Returns the `recovery:` section that the flags of a request give. */
export function readRecoveryFlags({ fileName, catalog, overrides }: PlanRequest): RawScenarioFields {
  const flags = filterOverrides(overrides ?? {}, (path) => path.startsWith("recovery."));
  return asMappingOrEmpty(asMappingOrEmpty(parseAndNormalizeScenario("{}", fileName, catalog, flags).data).recovery);
}

/** The targets that each service states, by its name. */
export type StatedServiceTargets = ReadonlyMap<string, ReturnType<typeof objectivesSchema.parse>>;

export const readServiceTargets = (document: RawScenarioFields): StatedServiceTargets =>
  new Map(
    Object.entries(getServiceFields(document)).flatMap(([name, { objectives }]) =>
      objectives === undefined ? [] : [[name, objectivesSchema.parse(objectives)] as const],
    ),
  );

/** Returns the `ransomware:` of a stack. Each step that the whole site waits for is the slowest that any service states. */
export function readSiteRansomware(document: RawScenarioFields): RawScenarioFields {
  const sections = [document, ...Object.values(getServiceFields(document))].map((part) =>
    asMappingOrEmpty(part.ransomware),
  );
  const steps = ["contain", "rebuildFirstTier", "check"].flatMap((key) => {
    const stated = sections.map((section) => section[key]).filter((time) => time !== undefined);
    return stated.length > 0
      ? [[key, maxBy(stated, (time) => buildDistribution(distributionSchema.parse(time)).mean)]]
      : [];
  });
  return { ...sections[0], ...Object.fromEntries(steps) };
}

/** Returns an RTO or RPO without the class that is the target for the loss of a place. */
function omitLostPlace(objective: unknown, place: LostPlace): unknown {
  if (!isObject(objective)) return objective;
  const classes = asMappingOrEmpty(objective);
  // The class `zone` includes sites, so on its own it is the target for the site.
  const lost = place === "zone" || (place === "site" && classes.region === undefined) ? "zone" : "region";
  // A malformed target stays, to be reported.
  if (!objectivesSchema.safeParse({ rto: objective }).success) return objective;
  const { [lost]: _, ...rest } = classes;
  return Object.values(rest).some((time) => time !== "any") ? rest : undefined;
}

/** Returns a part of a scenario without the targets that a recovery from ransomware answers. */
function omitRansomwareTargets(part: RawScenarioFields): RawScenarioFields {
  if (!objectivesSchema.safeParse(part.objectives).success || (part.corruption ?? part.silentCorruption)) return part;
  const stated = asMappingOrEmpty(part.objectives);
  const [rto, rpo] = [stated.rto, stated.rpo].map((objective) => {
    const { corruption, ...rest } = asMappingOrEmpty(objective);
    return corruption === undefined ? objective : Object.keys(rest)[0] && rest;
  });
  return withObjectives(part, { ...stated, rto, rpo });
}

/** Returns a part of a scenario with other targets, or without its `objectives:` if there are none. */
function withObjectives(part: RawScenarioFields, given: RawScenarioFields): RawScenarioFields {
  const objectives = omitUndefined(given);
  return omitUndefined({ ...part, objectives: Object.keys(objectives).length > 0 ? objectives : undefined });
}

/**
 * Returns a part of a scenario with the targets that local changes have to meet.
 * @param classes those to which a single RTO applies. Default: all.
 */
function withLocalTargets(
  part: RawScenarioFields,
  place: LostPlace,
  classes: readonly DisruptionClass[] | undefined,
): RawScenarioFields {
  if (!isObject(part.objectives) || Array.isArray(part.objectives)) return part;
  const stated = asMappingOrEmpty(part.objectives);
  const [rto, rpo] = [stated.rto, stated.rpo].map((objective) => omitLostPlace(objective, place));
  const { default: plain, ...overrides } = isObject(rto) ? asMappingOrEmpty(rto) : { default: rto };
  return withObjectives(part, {
    ...stated,
    rto:
      classes && plain !== undefined ? { ...Object.fromEntries(classes.map((of) => [of, plain])), ...overrides } : rto,
    rpo,
  });
}

/** Drops a service's `compliance` if all its targets have gone to the recovery. */
function omitIdleCompliance(service: RawScenarioFields, stated: RawScenarioFields): RawScenarioFields {
  const hasTarget = ({ objectives }: RawScenarioFields): boolean =>
    ["rto", "rpo"].some((key) => key in asMappingOrEmpty(objectives));
  return hasTarget(stated) && !hasTarget(service)
    ? withObjectives(service, { ...asMappingOrEmpty(service.objectives), compliance: undefined })
    : service;
}

/** Replaces each service of a scenario, unless the scenario is malformed there. */
function mapServices(
  document: RawScenarioFields,
  change: (service: RawScenarioFields, name: string) => RawScenarioFields,
): RawScenarioFields {
  const stack = asMappingOrEmpty(document.stack);
  if (!isObject(stack.services) || Array.isArray(stack.services)) return document;
  const services = Object.entries(stack.services).map(([name, service]) => [
    name,
    isObject(service) ? change(service as RawScenarioFields, name) : service,
  ]);
  return { ...document, stack: { ...stack, services: Object.fromEntries(services) } };
}

/**
 * Gives a stateful cluster the size, the backups and the restore rate that the recovery of its site counts on.
 * @param inherited the `backup:` of the whole stack.
 * @param isLost true if it is lost with the site, so that the recovery pays for its backup.
 */
function withSiteWideData(
  service: RawScenarioFields,
  inherited: unknown,
  flags: ScenarioOverrides,
  isLost: boolean,
): RawScenarioFields {
  const { backup = inherited, dataSize = flags["needs.data.size"] } = service;
  const own = asMappingOrEmpty(backup);
  const [every, takes, logs] = ["every", "takes", "logs"].map((key) => flags[`needs.backup.${key}`]);
  const rate = flags["needs.data.restoreRate"];
  const isTransfer = Object.keys(asMappingOrEmpty(own.restore)).some((key) => key === "size" || key === "rate");
  const restore =
    rate !== undefined && (own.restore === undefined || isTransfer)
      ? { ...asMappingOrEmpty(own.restore), rate }
      : undefined;
  const dailyChange = own.dailyChange === undefined ? flags["needs.data.dailyChange"] : undefined;
  const changes = omitUndefined({ every, takes, logs, restore, dailyChange });
  const isChanged = backup === undefined ? isLost : Object.keys(changes).length > 0;
  return omitUndefined({ ...service, dataSize, ...(isChanged && { backup: { ...own, ...changes } }) });
}

/**
 * Lists the classes of disruption that a single RTO leaves to local changes, if it must leave out any. The recovery also ends
 * the outages of the sites and zones that a stack describes.
 */
function listLocalClasses({ stack, clusters }: ServiceStackWithDesigns): DisruptionClass[] | undefined {
  const specs = clusters.flatMap((cluster) => cluster?.scenario.spec ?? []);
  if (![stack, ...specs].some(({ sites = [] }) => sites.some(({ fails }) => fails))) return undefined;
  const mayCorrupt = specs.some((spec) => spec.corruption !== undefined || listDataThreats(spec).length > 0);
  return ["application", "node", ...(mayCorrupt ? (["corruption"] as const) : [])];
}

/**
 * Parses the half of a request that local changes answer.
 * @param place the place whose loss a recovery covers.
 * @param measuredRate the bytes per second of timed restores.
 */
export function parseLocalRequest(
  request: PlanRequest,
  place: LostPlace,
  measuredRate?: number,
): ParsedStackPlanRequest | InvalidInputResult {
  const selectTargets = (document: RawScenarioFields, classes?: readonly DisruptionClass[]): RawScenarioFields => {
    const { surviveRansomware, ...stated } = asMappingOrEmpty(document.needs);
    const select = (part: RawScenarioFields) =>
      withLocalTargets(surviveRansomware ? omitRansomwareTargets(part) : part, place, classes);
    const needs = omitUndefined({
      ...select(stated),
      survive: "none",
      ...(surviveRansomware === true && { immutableCopy: undefined }),
    });
    return mapServices({ ...select(document), needs }, (service) => omitIdleCompliance(select(service), service));
  };
  const parsed = parseStackPlanRequest(omitSiteWideFlags(request), selectTargets, place);
  if ("problems" in parsed) return parsed;
  const { today } = parsed;
  const stateful = new Map(
    today.stack.members.flatMap(({ name }, member) =>
      today.clusters[member]?.scenario.state === "stateful"
        ? [[name, listPlacesHolding(today, member, place).length > 0] as const]
        : [],
    ),
  );
  const flags = {
    ...request.overrides,
    ...(measuredRate && { "needs.data.restoreRate": `${Math.round(measuredRate)}B/s` }),
  };
  const complete = (addsBackups: boolean) =>
    parseStackPlanRequest(
      parsed.request,
      (document) =>
        mapServices(selectTargets(document, listLocalClasses(today)), (service, name) => {
          const isLost = stateful.get(name);
          return isLost !== undefined
            ? withSiteWideData(service, document.backup, flags, isLost && addsBackups)
            : service;
        }),
      place,
    );
  const completed = complete(true);
  const statesBackups = Object.keys(flags).some((key) => key.startsWith("needs.backup."));
  const lacksCopy = today.clusters.some((cluster) => cluster && explainNoStandbyReplica(cluster)?.hasBackup === false);
  const unprotected = lacksCopy && !statesBackups ? complete(false) : undefined;
  const needs = asMappingOrEmpty(parsed.asked.needs);
  const asked = needs.surviveRansomware ? parsed.asked : { ...parsed.asked, needs: { ...needs, survive: place } };
  // The recovery reports a malformed flag by its own name.
  return {
    ...("problems" in completed ? parsed : completed),
    asked,
    hasRecovery: true,
    ...(unprotected && "today" in unprotected && { unprotected: unprotected.today }),
  };
}
