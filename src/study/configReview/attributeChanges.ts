import type { ImportedEntryPoint } from "../../importers/graph/entryPoints.js";
import { listImportedPools } from "../../importers/pooledServices.js";
import type { ImportedDependency, ImportedPool, ImportedService } from "../../importers/shared/importedService.js";
import {
  getStackFields,
  importedValueToScenarioNotation,
  listImportedServiceFields,
  summarizeImportedService,
} from "../../importers/toScenario.js";
import type { SourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import type { RevisionComparison } from "../../results/configImportAndReviewSchemas.js";
import type { EstimatedSystem, SystemEstimator } from "./systemEstimator.js";

/** One difference between two versions of a system. */
interface SystemChange {
  readonly subject: string;
  readonly text: string;
  readonly at: SourceLocation;
  /** Set if `at` is a line of the older version. */
  readonly isRemoval?: boolean;
  apply(system: EstimatedSystem): EstimatedSystem;
}

/** Each change takes one more estimate of the system. The changes beyond this number share one. */
const MAX_ESTIMATED_CHANGES = 12;

/**
 * Lists the differences between two versions of a system, each with its line and its effect. They are applied one after
 * another, so their effects add up to the total.
 */
export function attributeChanges(
  before: EstimatedSystem,
  after: EstimatedSystem,
  estimateSystem: SystemEstimator,
): RevisionComparison["changes"] {
  const changes = listChanges(before, after);
  const measure = (system: EstimatedSystem) => {
    if (system.services.length === 0) return { downtime: 0, costPerYear: 0 };
    const estimate = estimateSystem(system);
    return "failure" in estimate ? undefined : estimate;
  };
  let system = { ...before, scenarioFields: after.scenarioFields };
  let last = changes.length > 0 ? measure(before) : undefined;
  return changes.map(({ subject, text, at, isRemoval = false, apply }, i) => {
    system = apply(system);
    const isLast = i === changes.length - 1;
    const isMeasured = i < MAX_ESTIMATED_CHANGES;
    const now = isMeasured ? measure(isLast ? after : system) : undefined;
    const previous = last;
    // If a step cannot be estimated, the next one is not blamed for it.
    last = now;
    const isKnown = now !== undefined && previous !== undefined;
    return {
      subject,
      text,
      ...at,
      isRemoval,
      downtimePerYear: isKnown ? (now.downtime ?? 0) - (previous.downtime ?? 0) : null,
      costPerYear: isKnown ? now.costPerYear - previous.costPerYear : null,
    };
  });
}

const indexByName = <T extends { readonly name: string }>(items: readonly T[]): Map<string, T> =>
  new Map(items.map((item) => [item.name, item]));

const listAll = ({ services, unmodeled }: EstimatedSystem): ImportedService[] => [...services, ...unmodeled];

/** Lists the changes in an order in which each step leaves a valid system: additions first, removals last. */
function listChanges(before: EstimatedSystem, after: EstimatedSystem): SystemChange[] {
  const [old, now] = [indexByName(listAll(before)), indexByName(listAll(after))];
  const oldPools = indexByName(listImportedPools(before.services));
  const [oldEntries, entries] = [indexByName(before.entryPoints), indexByName(after.entryPoints)];
  const withEntry = (name: string, entry: ImportedEntryPoint | undefined) => (system: EstimatedSystem) => ({
    ...system,
    entryPoints: flattenAndDropFalsy(
      system.entryPoints.filter((other) => other.name !== name),
      entry,
    ),
  });
  const added = [...now.values()]
    .filter(({ name }) => !old.has(name))
    .map((service): SystemChange => {
      const { name, at } = service;
      const apply = (system: EstimatedSystem) => withEntry(name, entries.get(name))(withService(system, name, service));
      return { subject: name, text: `added: ${summarizeImportedService(service)}`, at, apply };
    });
  const modified = [...now.values()].flatMap((service): SystemChange[] => {
    const { name } = service;
    const difference = old.has(name) && describeServiceChange(old.get(name)!, service);
    return difference ? [{ subject: name, ...difference, apply: (system) => withService(system, name, service) }] : [];
  });
  const pools = listImportedPools(after.services).flatMap((pool): SystemChange[] => {
    const previous = oldPools.get(pool.name);
    if (!previous || describeValues(previous) === describeValues(pool)) return [];
    const text = previous.summary === pool.summary ? "changed" : `${previous.summary} → ${pool.summary}`;
    const at = listChangedFields(previous, pool).find(({ at }) => at)?.at ?? pool.at;
    return [{ subject: pool.name, text, at, apply: (system) => withPool(system, pool) }];
  });
  const moved = [...now.keys()]
    .filter((name) => old.has(name) && oldEntries.has(name) !== entries.has(name))
    .map((name): SystemChange => {
      const entry = entries.get(name);
      const { at } = entry ?? oldEntries.get(name)!;
      const text = entry ? "now an entry point" : "no longer an entry point";
      return { subject: name, text, at, isRemoval: !entry, apply: withEntry(name, entry) };
    });
  const removed = [...old.values()]
    .filter(({ name }) => !now.has(name))
    .map(({ name, at }): SystemChange => {
      const apply = (system: EstimatedSystem) => withEntry(name, undefined)(withService(system, name, undefined));
      return { subject: name, text: "removed", at, isRemoval: true, apply };
    });
  const isGrowing = ({ subject }: SystemChange): boolean =>
    countHosts(listImportedPools(after.services).find(({ name }) => name === subject)) >
    countHosts(oldPools.get(subject));
  return [
    ...pools.filter(isGrowing),
    ...added,
    ...modified,
    ...moved,
    ...removed,
    ...pools.filter((pool) => !isGrowing(pool)),
  ];
}

const countHosts = (pool: ImportedPool | undefined): number => Number(pool?.fields.hosts?.value ?? 0);

/** Adds, replaces or removes a service. It joins the system's present version of its pool. */
function withService(system: EstimatedSystem, name: string, service: ImportedService | undefined): EstimatedSystem {
  const pool = listImportedPools(system.services).find((known) => known.name === service?.pool?.name) ?? service?.pool;
  const others = listAll(system).filter((other) => other.name !== name);
  const all = service ? [...others, { ...service, pool }] : others;
  return {
    ...system,
    services: all.filter(({ stub }) => !stub?.isUnmodeled),
    unmodeled: all.filter(({ stub }) => stub?.isUnmodeled),
  };
}

const withPool = (system: EstimatedSystem, pool: ImportedPool): EstimatedSystem => ({
  ...system,
  services: system.services.map((service) => (service.pool?.name === pool.name ? { ...service, pool } : service)),
});

type Described = Pick<ImportedService, "fields" | "domains">;

const formatValue = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value));

const listValues = (item: Described): Map<string, string> =>
  new Map(
    listImportedServiceFields(item).map(([path, value]) => [path, formatValue(importedValueToScenarioNotation(value))]),
  );

const describeValues = (item: Described): string => JSON.stringify([[...listValues(item)].sort(), item.domains ?? []]);

/** Lists the values that differ, with the setting's name and its line if a file sets it. */
function listChangedFields(before: Described, after: Described) {
  const [old, now] = [listValues(before), listValues(after)];
  return unique([...now.keys(), ...old.keys()])
    .filter((path) => old.get(path) !== now.get(path))
    .map((path) => {
      const { at, origin = "" } = after.fields[path] ?? {};
      const setting = /^[\w.-]+$/.test(origin) ? origin : undefined;
      return { path, at, setting, text: `${old.get(path) ?? "default"} → ${now.get(path) ?? "default"}` };
    });
}

const describeEdge = ({ name, fallbacks = [], isSoft }: ImportedDependency): string =>
  joinWithAnd([name, ...fallbacks], "or") + (isSoft ? " (optional)" : "");

/** Describes how a service differs from its earlier version, or returns undefined if its model is the same. */
function describeServiceChange(
  before: ImportedService,
  after: ImportedService,
): Pick<SystemChange, "text" | "at" | "isRemoval"> | undefined {
  const listMissing = (from: ImportedService, other: ImportedService): ImportedDependency[] =>
    (from.dependsOn ?? []).filter(
      (edge) => !other.dependsOn?.some((known) => describeEdge(known) === describeEdge(edge)),
    );
  const [gained, lost] = [listMissing(after, before), listMissing(before, after)];
  const [old, now] = [before, after].map(getEffectiveValues) as [Described, Described];
  const fields = listChangedFields(old, now);
  const isSameModel = before.design === after.design && describeValues(old) === describeValues(now);
  if (isSameModel && gained.length + lost.length === 0) return undefined;
  const settings = unique(fields.flatMap(({ setting, at, text }) => (setting && at ? `${setting} ${text}` : [])));
  const own =
    before.summary === after.summary
      ? (settings.length > 0 ? settings : fields.map(({ path, text }) => `${path} ${text}`)).slice(0, 3).join(", ") ||
        "placed differently"
      : describeTextChange(before.summary, after.summary);
  const text = flattenAndDropFalsy(
    !isSameModel && own,
    gained.length > 0 && `now depends on ${joinWithAnd(gained.map(describeEdge))}`,
    lost.length > 0 && `no longer depends on ${joinWithAnd(lost.map(describeEdge))}`,
  ).join("; ");
  const at = fields.find((field) => field.at)?.at ?? gained[0]?.at;
  return !at && isSameModel ? { text, at: lost[0]!.at, isRemoval: true } : { text, at: at ?? after.at };
}

/** Returns the values that enter the system's model, without those that follow from the service's pool. */
const getEffectiveValues = (service: ImportedService): Described => ({
  fields: getStackFields(service),
  domains: service.pool ? undefined : service.domains,
});

/** Shortens "Deployment with 3 pods" and "Deployment with 1 pod" to "3 pods → 1 pod". */
function describeTextChange(before: string, after: string): string {
  const [old, now] = [before.split(" "), after.split(" ")];
  const common = old.findIndex((word, i) => word !== now[i]);
  const start = /^(with|in|of|on)$|,$/.test(old[common - 1] ?? "") && common < now.length ? common : 0;
  return `${old.slice(start).join(" ")} → ${now.slice(start).join(" ")}`;
}
