import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { RevisionComparison } from "../../results/configImportAndReviewSchemas.js";
import type { ImportedEntryPoint } from "../inference/entryPoints.js";
import type { ImportedPool, ImportedService } from "../model/importedService.js";
import { listImportedPools } from "../scenario/pooledServices.js";
import { summarizeImportedService } from "../scenario/toScenario.js";
import { type ChangeDescription, describePoolChange, describeServiceChange } from "./describeChange.js";
import type { EstimatedSystem, SystemEstimate, SystemEstimator } from "./systemEstimator.js";

/** One difference between two versions of a system. */
interface SystemChange extends ChangeDescription {
  readonly subject: string;
  apply(system: EstimatedSystem): EstimatedSystem;
}

/** Each change takes one more estimate of the system. Further ones get none, and no effect if none is left to explain. */
const MAX_ESTIMATED_CHANGES = 12;

/**
 * Lists the differences between two versions of a system, each with its line and its effect. They are applied one after
 * another, so their effects add up to the total.
 * @param oldNames the earlier names of renamed services. `before` already has the new ones.
 */
export function attributeChanges(
  before: EstimatedSystem,
  after: EstimatedSystem,
  estimateSystem: SystemEstimator,
  oldNames: ReadonlyMap<string, string>,
): RevisionComparison["changes"] {
  const changes = listChanges(before, after);
  const measure = (system: EstimatedSystem) => {
    if (system.services.length === 0) return { downtime: 0, costPerYear: 0 };
    const estimate = estimateSystem(system);
    return "failure" in estimate ? undefined : estimate;
  };
  let system = { ...before, scenarioFields: after.scenarioFields };
  let last = changes.length > 0 ? measure(before) : undefined;
  const final = last && measure(after);
  return changes.map(({ subject, text, at, isRemoval = false, apply }, i) => {
    const isMeasured = i < MAX_ESTIMATED_CHANGES;
    if (isMeasured) system = apply(system);
    const isSettled = last && final && isSameEstimate(last, final);
    const now =
      i === changes.length - 1 || (!isMeasured && isSettled) ? final : isMeasured ? measure(system) : undefined;
    const previous = last;
    // If a step cannot be estimated, the next one is not blamed for it.
    last = now;
    const isKnown = now !== undefined && previous !== undefined;
    return {
      subject,
      text: oldNames.has(subject) ? `formerly ${oldNames.get(subject)}; ${text}` : text,
      ...at,
      isRemoval,
      downtimePerYear: isKnown ? (now.downtime ?? 0) - (previous.downtime ?? 0) : null,
      costPerYear: isKnown ? now.costPerYear - previous.costPerYear : null,
    };
  });
}

type Figures = Pick<SystemEstimate, "downtime" | "costPerYear">;

const isSameEstimate = (a: Figures, b: Figures): boolean =>
  Math.abs((a.downtime ?? 0) - (b.downtime ?? 0)) < 0.5 && Math.abs(a.costPerYear - b.costPerYear) < 0.5;

const indexByName = <T extends { readonly name: string }>(items: readonly T[]): Map<string, T> =>
  new Map(items.map((item) => [item.name, item]));

const listAll = ({ services, unmodeled }: EstimatedSystem): ImportedService[] => [...services, ...unmodeled];

/** Lists the changes in an order in which each step leaves a valid system: additions first, removals last. */
function listChanges(before: EstimatedSystem, after: EstimatedSystem): SystemChange[] {
  const old = indexByName(listAll(before));
  const now = indexByName(listAll(after));
  const oldPools = indexByName(listImportedPools(before.services));
  const oldEntries = indexByName(before.entryPoints);
  const entries = indexByName(after.entryPoints);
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
  // A new summary means another count or topology, which is the likeliest cause and so is estimated first.
  const isReshaped = (service: ImportedService): number => Number(old.get(service.name)?.summary !== service.summary);
  const modified = [...now.values()]
    .sort((a, b) => isReshaped(b) - isReshaped(a))
    .flatMap((service): SystemChange[] => {
      const { name } = service;
      const difference = old.has(name) && describeServiceChange(old.get(name)!, service);
      return difference
        ? [{ subject: name, ...difference, apply: (system) => withService(system, name, service) }]
        : [];
    });
  const pools = listImportedPools(after.services).flatMap((pool): SystemChange[] => {
    const previous = oldPools.get(pool.name);
    const difference = previous && describePoolChange(previous, pool);
    if (!difference) return [];
    // No line sets the number of assumed nodes. It follows from the pods on them.
    const cause =
      pool.fields.hosts?.isAssumed && countHosts(pool) !== countHosts(previous)
        ? [...added, ...modified].find(({ subject }) => now.get(subject)!.pool?.name === pool.name)
        : undefined;
    const blamed = cause && { ...cause, text: `${difference.text}, because of ${cause.subject}: ${cause.text}` };
    return [{ ...(blamed ?? difference), subject: pool.name, apply: (system) => withPool(system, pool) }];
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
