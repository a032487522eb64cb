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
import { readTargetsByClass } from "../../objectives/rtoRpoTargets.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import {
  isMapping,
  readBlock,
  type ScenarioFields,
  type SectionFields,
  type ServiceFields,
  toScenarioFields,
} from "../../scenario/scenarioFields.js";
import { SHARED_LINK_KEYS } from "../../scenario/stack/stackSpec.js";
import { hasBackup } from "../../study/siteLoss/planRecovery.js";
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
export function readRecoveryFlags({ fileName, catalog, overrides }: PlanRequest): SectionFields<"recovery"> {
  const flags = filterOverrides(overrides ?? {}, (path) => path.startsWith("recovery."));
  return readBlock(toScenarioFields(parseAndNormalizeScenario("{}", fileName, catalog, flags).data).recovery);
}

/** The targets that each service states, by its name. */
export type StatedServiceTargets = ReadonlyMap<string, ReturnType<typeof objectivesSchema.parse>>;

export const readServiceTargets = (document: ScenarioFields): StatedServiceTargets =>
  new Map(
    Object.entries(getServiceFields(document)).flatMap(([name, { objectives }]) =>
      objectives === undefined ? [] : [[name, objectivesSchema.parse(objectives)] as const],
    ),
  );

/** Returns the `ransomware:` of a stack. Each step that the whole site waits for is the slowest that any service states. */
export function readSiteRansomware(document: ScenarioFields): SectionFields<"ransomware"> {
  const sections = [document, ...Object.values(getServiceFields(document))].map((part) => readBlock(part.ransomware));
  const steps = (["contain", "rebuildFirstTier", "check"] as const).flatMap((key) => {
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
  const classes = readTargetsByClass(objective);
  // The class `zone` includes sites, so on its own it is the target for the site.
  const lost = place === "zone" || (place === "site" && classes.region === undefined) ? "zone" : "region";
  // A malformed target stays, to be reported.
  if (!objectivesSchema.safeParse({ rto: objective }).success) return objective;
  const { [lost]: _, ...rest } = classes;
  return Object.values(rest).some((time) => time !== "any") ? rest : undefined;
}

/** A part of a scenario that can have targets: its top level, its `needs:` or a service. */
type PartWithTargets = Pick<ScenarioFields, "objectives" | "corruption" | "silentCorruption">;

/** Returns a part of a scenario without the targets that a recovery from ransomware answers. */
function omitRansomwareTargets<Part extends PartWithTargets>(part: Part): Part {
  if (!objectivesSchema.safeParse(part.objectives).success || (part.corruption ?? part.silentCorruption)) return part;
  const stated = readBlock(part.objectives);
  const [rto, rpo] = [stated.rto, stated.rpo].map((objective) => {
    const { corruption, ...rest } = readTargetsByClass(objective);
    return corruption === undefined ? objective : Object.keys(rest)[0] && rest;
  });
  return withObjectives(part, { ...stated, rto, rpo });
}

/** Returns a part of a scenario with other targets, or without its `objectives:` if there are none. */
function withObjectives<Part extends PartWithTargets>(part: Part, given: SectionFields<"objectives">): Part {
  const objectives = omitUndefined(given);
  return omitUndefined({ ...part, objectives: Object.keys(objectives).length > 0 ? objectives : undefined }) as Part;
}

/**
 * Returns a part of a scenario with the targets that local changes have to meet.
 * @param classes those to which a single RTO applies. Default: all.
 */
function withLocalTargets<Part extends PartWithTargets>(
  part: Part,
  place: LostPlace,
  classes: readonly DisruptionClass[] | undefined,
): Part {
  if (!isMapping(part.objectives)) return part;
  const stated = readBlock(part.objectives);
  const [rto, rpo] = [stated.rto, stated.rpo].map((objective) => omitLostPlace(objective, place));
  const { default: plain, ...overrides } = isObject(rto) ? readTargetsByClass(rto) : { default: rto };
  return withObjectives(part, {
    ...stated,
    rto:
      classes && plain !== undefined ? { ...Object.fromEntries(classes.map((of) => [of, plain])), ...overrides } : rto,
    rpo,
  });
}

/** Drops a service's `compliance` if all its targets have gone to the recovery. */
function omitIdleCompliance(service: ServiceFields, stated: ServiceFields): ServiceFields {
  const hasTarget = ({ objectives }: ServiceFields): boolean =>
    ["rto", "rpo"].some((key) => key in readBlock(objectives));
  return hasTarget(stated) && !hasTarget(service)
    ? withObjectives(service, { ...readBlock(service.objectives), compliance: undefined })
    : service;
}

/** Replaces each service of a scenario, unless the scenario is malformed there. */
function mapServices(
  document: ScenarioFields,
  change: (service: ServiceFields, name: string) => ServiceFields,
): ScenarioFields {
  const stack = readBlock(document.stack);
  if (!isObject(stack.services) || Array.isArray(stack.services)) return document;
  const services = Object.entries(stack.services).map(([name, service]) => [
    name,
    isObject(service) ? change(service, name) : service,
  ]);
  return { ...document, stack: { ...stack, services: Object.fromEntries(services) } };
}

/**
 * Gives a stateful cluster the size, the backups and the restore rate that the recovery of its site counts on.
 * @param inherited the `backup:` of the whole stack.
 * @param isLost true if it is lost with the site, so that the recovery pays for its backup.
 */
function withSiteWideData(
  service: ServiceFields,
  inherited: ScenarioFields["backup"],
  flags: ScenarioOverrides,
  isLost: boolean,
): ServiceFields {
  const { backup = inherited, dataSize = flags["needs.data.size"] } = service;
  const own = readBlock(backup);
  const [every, takes, logs] = ["every", "takes", "logs"].map((key) => flags[`needs.backup.${key}`]);
  const rate = flags["needs.data.restoreRate"];
  const transfer = isMapping(own.restore) ? own.restore : {};
  const isTransfer = Object.keys(transfer).some((key) => key === "size" || key === "rate");
  const restore = rate !== undefined && (own.restore === undefined || isTransfer) ? { ...transfer, rate } : undefined;
  const dailyChange = own.dailyChange === undefined ? flags["needs.data.dailyChange"] : undefined;
  const changes = omitUndefined<SectionFields<"backup">>({ every, takes, logs, restore, dailyChange });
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
  const selectTargets = (document: ScenarioFields, classes?: readonly DisruptionClass[]): ScenarioFields => {
    const { surviveRansomware, ...stated } = readBlock(document.needs);
    const select = <Part extends PartWithTargets>(part: Part) =>
      withLocalTargets(surviveRansomware ? omitRansomwareTargets(part) : part, place, classes);
    const needs = omitUndefined<SectionFields<"needs">>({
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
  const needs = readBlock(parsed.asked.needs);
  const asked = needs.surviveRansomware ? parsed.asked : { ...parsed.asked, needs: { ...needs, survive: place } };
  // The recovery reports a malformed flag by its own name.
  return {
    ...("problems" in completed ? parsed : completed),
    asked,
    hasRecovery: true,
    addedBackups: today.stack.members.flatMap(({ name }, s) =>
      stateful.get(name) && !hasBackup(today.clusters[s]!) ? name : [],
    ),
    ...(unprotected && "today" in unprotected && { unprotected: unprotected.today }),
  };
}
