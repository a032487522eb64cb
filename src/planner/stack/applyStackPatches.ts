import type { FailureDomainFields } from "../../cluster/failureDomains/sitesSection.js";
import { isDistributionBlock } from "../../input/distributions/notationSchema.js";
import { listEntries, omitUndefined, unique } from "../../kernel/collections.js";
import { getValueAtPath } from "../../scenario/commandLineOverrides.js";
import { replaceFailureModes } from "../../scenario/nodeShorthand.js";
import {
  isMapping,
  readBlock,
  type ScenarioFields,
  type SectionFields,
  type ServiceFields,
} from "../../scenario/scenarioFields.js";
import { listDependencyNames } from "../../scenario/stack/stackSpec.js";
import { expandServiceShorthand, listSiteNames, replaceDesign } from "./replaceDesign.js";
import type { FieldsByName, StackPatch } from "./stackChange.js";

type Services = Map<string, ServiceFields>;

/** Returns the services of a stack's scenario document. */
export const getServiceFields = (document: ScenarioFields): FieldsByName =>
  isMapping(document.stack?.services) ? document.stack.services : {};

/** Returns the shared sites of a stack's scenario document. Their durations are still text. */
export const getSiteFields = (document: ScenarioFields): readonly FailureDomainFields[] => document.stack?.sites ?? [];

/**
 * Applies patches to a stack's scenario document. The result does not depend on their order unless they conflict,
 * because each kind of edit is applied for all of them before the next: new designs, then changed keys, then fallbacks.
 * Services that no patch touches keep their identity.
 */
export function applyStackPatches(document: ScenarioFields, patches: readonly StackPatch[]): ScenarioFields {
  const stack = readBlock(document.stack);
  const services: Services = new Map(Object.entries(getServiceFields(document)));
  const named = [...getSiteFields(document), ...patches.flatMap(({ sites = [] }) => sites)];
  const sites = named.filter(({ name }, i) => named.findIndex((site) => site.name === name) === i);
  const entriesOf = (edit: "add" | "replace" | "change") =>
    patches.flatMap((patch) => Object.entries(patch[edit] ?? {}));
  for (const [name, fields] of entriesOf("add")) services.set(name, expandServiceShorthand(fields));
  for (const [name, fields] of entriesOf("replace"))
    services.set(name, replaceDesign(services.get(name) ?? {}, fields, sites));
  for (const [name, fields] of entriesOf("change")) services.set(name, changeService(services.get(name) ?? {}, fields));
  for (const { fallback, add = {} } of patches) if (fallback) addFallback(services, fallback, Object.keys(add));
  for (const { remove } of patches) if (remove) removeServices(services, remove);
  const pools = patches.reduce((merged, { pools }) => (pools ? mergeFields(merged, pools) : merged), stack.pools);
  const top = patches.reduce((merged, { scenario }) => (scenario ? mergeFields(merged, scenario) : merged), document);
  return {
    ...top,
    stack: omitUndefined<SectionFields<"stack">>({
      ...stack,
      sites: sites.length > 0 ? sites : undefined,
      pools,
      services: Object.fromEntries(services),
      usersSee: patches.some(changesDependencies) ? findEntryPoints(document, services) : stack.usersSee,
    }),
  };
}

/** Whether a patch changes which services exist or what they depend on. */
export const changesDependencies = ({ add, remove, fallback, change = {}, replace = {} }: StackPatch): boolean =>
  (add ?? remove ?? fallback) !== undefined ||
  [...Object.values(change), ...Object.values(replace)].some((fields) => "dependsOn" in fields || "count" in fields);

/** Whether two values of this key are merged key by key, rather than one replacing the other. */
export const isMergeableSection = (key: string, value: unknown): value is Readonly<Record<string, unknown>> =>
  isMapping(value) && !["in", "downtimeCost"].includes(key) && !isDistributionBlock(value);

function mergeFields<Block extends object>(base: Block | undefined, fields: Block): Block {
  const old = Object.fromEntries(listEntries(base));
  const merged = Object.entries(fields).map(([key, value]) => {
    // The settings of one platform mean nothing to another.
    const isOtherPlatform =
      key === "platform" && isMapping(value) && "name" in value && value.name !== getValueAtPath(old, [key, "name"]);
    const before = old[key];
    if (key === "practices") return [key, unique([before ?? [], value].flat())];
    const isMerged = isMergeableSection(key, value) && isMergeableSection(key, before) && !isOtherPlatform;
    return [key, isMerged ? mergeFields(before, value) : value];
  });
  return omitUndefined({ ...old, ...Object.fromEntries(merged) }) as Block;
}

function changeService(old: ServiceFields, fields: ServiceFields): ServiceFields {
  const mtbf = fields.mtbf ?? fields.node?.mtbf;
  // A new number of nodes is spread over the same sites.
  const placement = "nodes" in fields && { in: listSiteNames(old.in) };
  const base: ServiceFields = { ...(mtbf === undefined ? old : replaceFailureModes(old, mtbf)), ...placement };
  return mergeFields(base, expandServiceShorthand(fields));
}

/**
 * Turns a service into a group of itself and its fallback. The group keeps the name, so the dependents, targets and
 * downtime cost of the service now apply to the pair.
 * @param added the services that come with the fallback. Their dependencies on the service mean the original.
 */
function addFallback(
  services: Services,
  fallback: NonNullable<StackPatch["fallback"]>,
  added: readonly string[],
): void {
  const { for: name, to, ...failover } = fallback;
  const { objectives, downtimeCost, ...original } = services.get(name) ?? {};
  let primary = `${name} (primary)`;
  for (let n = 2; services.has(primary); n++) primary = `${name} (primary ${n})`;
  for (const other of added) editDependencies(services, other, (target) => (target === name ? primary : target));
  services.set(name, omitUndefined({ dependsOn: [{ anyOf: [primary, to], ...failover }], objectives, downtimeCost }));
  services.set(primary, original);
}

function removeServices(services: Services, names: readonly string[]): void {
  for (const name of names) services.delete(name);
  for (const name of services.keys())
    editDependencies(services, name, (target) => (names.includes(target) ? undefined : target));
}

type DependencyFields = NonNullable<ServiceFields["dependsOn"]>[number];

const getDependencies = (service: ServiceFields | undefined): readonly DependencyFields[] => service?.dependsOn ?? [];

/** Renames the services that one depends on, dropping those for which `rename` returns undefined. */
function editDependencies(services: Services, name: string, rename: (target: string) => string | undefined): void {
  const service = services.get(name)!;
  const before = getDependencies(service);
  if (before.flatMap(listDependencyNames).every((target) => rename(target) === target)) return;
  const dependsOn = before.flatMap((dependency): DependencyFields[] => {
    const targets = listDependencyNames(dependency).flatMap((target) => rename(target) ?? []);
    if (typeof dependency === "string" || targets.length === 0) return targets;
    if (targets.length > 1) return [{ ...dependency, anyOf: targets }];
    const { anyOf, failover: _, failoverSuccess: __, ...single } = dependency;
    return [{ ...(anyOf ? single : dependency), name: targets[0] }];
  });
  const { recoveryTime: _, ...independent } = service;
  services.set(
    name,
    dependsOn.length > 0 ? { ...service, dependsOn } : omitUndefined({ ...independent, dependsOn: undefined }),
  );
}

/**
 * Finds the value of `usersSee` after the dependencies have changed. A new service in front of a user-facing one takes
 * its place, and a service that has merely lost its dependents does not become user-facing.
 */
function findEntryPoints(document: ScenarioFields, services: Services): readonly string[] | undefined {
  const before: Services = new Map(Object.entries(getServiceFields(document)));
  const { usersSee } = readBlock(document.stack);
  const roots = listRoots(services);
  const fronts = roots.filter((name) => !before.has(name));
  const behind = new Set(fronts);
  for (const name of behind)
    for (const target of getDependencies(services.get(name)).flatMap(listDependencyNames)) behind.add(target);
  const seen = usersSee === undefined ? listRoots(before).filter((name) => roots.includes(name)) : [usersSee].flat();
  const entryPoints = unique([...seen.filter((name) => services.has(name) && !behind.has(name)), ...fronts]);
  const isDefault = usersSee === undefined && entryPoints.length === roots.length;
  return isDefault || entryPoints.length === 0 ? undefined : entryPoints;
}

/** Lists the services that no other service depends on. */
function listRoots(services: Services): string[] {
  const needed = new Set([...services.values()].flatMap(getDependencies).flatMap(listDependencyNames));
  return [...services.keys()].filter((name) => !needed.has(name));
}
