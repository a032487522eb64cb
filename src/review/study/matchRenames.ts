import { groupBy } from "../../kernel/collections.js";
import { MANAGED_PRODUCTS } from "../../scenario/managed/managedServices.js";
import type { ImportedService } from "../model/importedService.js";
import type { ImportedSystem } from "../repository/importSystem.js";
import { listImportedPools } from "../scenario/pooledServices.js";
import { describeModel } from "./describeChange.js";

/**
 * Gives the services and the pool that a change only renames their new names, so that they and their findings do not
 * count as removed and added.
 * @returns the earlier system with the new names, and the old name for each new one.
 */
export function matchRenames<System extends ImportedSystem>(
  before: System,
  after: ImportedSystem,
): { readonly system: System; readonly oldNames: ReadonlyMap<string, string> } {
  const oldPools = listImportedPools(before.services);
  const newPools = listImportedPools(after.services);
  const [oldPool, ...moreOld] = listOnlyIn(oldPools, newPools);
  const [newPool, ...moreNew] = listOnlyIn(newPools, oldPools);
  const pool = oldPool && newPool && moreOld.length + moreNew.length === 0 && { ...oldPool, name: newPool.name };
  let system: System = {
    ...before,
    services: before.services.map((one) => (pool && one.pool?.name === oldPool.name ? { ...one, pool } : one)),
  };
  const oldNames = new Map<string, string>();
  // First the services that are otherwise unchanged, then those of the same kind in the same place of the graph.
  for (const isExact of [true, false]) {
    const removed = groupUnmatched(system, after, isExact);
    const added = groupUnmatched(after, system, isExact);
    const pairs = [...removed].flatMap(([key, olds]) => {
      const news = added.get(key) ?? [];
      if (!isExact && olds.length + news.length > 2) return [];
      return olds.slice(0, news.length).map(({ name }, i) => [name, news[i]!.name] as const);
    });
    for (const [old, now] of pairs) oldNames.set(now, old);
    system = renameServices(system, new Map(pairs));
  }
  return { system, oldNames };
}

function listOnlyIn<T extends { readonly name: string }>(items: readonly T[], others: readonly T[]): T[] {
  const names = new Set(others.map(({ name }) => name));
  return items.filter(({ name }) => !names.has(name));
}

/** Says what a service is, leaving out what a change of its size or redundancy alters. */
function describeKind({ fields, engine, pool, isGuest, isVirtualMachine }: ImportedService): string {
  const product = MANAGED_PRODUCTS.get(String(fields.managed?.value))?.kind;
  return JSON.stringify([product, engine, pool !== undefined, isGuest, isVirtualMachine]);
}

/** Groups the services that the other version lacks by what they are, what they call and what calls them. */
function groupUnmatched(system: ImportedSystem, other: ImportedSystem, isExact: boolean) {
  const unmatched = listOnlyIn(system.services, [...other.services, ...other.unmodeled]);
  const describe = (service: ImportedService): string =>
    isExact ? describeModel(service) + service.summary : describeKind(service);
  const descriptions = new Map(unmatched.map((service) => [service.name, describe(service)]));
  const identify = (name: string): string => descriptions.get(name) ?? name;
  const edges = [...system.services, ...system.unmodeled].flatMap(({ name: from, dependsOn = [] }) =>
    dependsOn.flatMap(({ name, fallbacks = [] }) => [name, ...fallbacks].map((to) => ({ from, to }))),
  );
  const incoming = groupBy(edges, ({ to }) => to);
  const outgoing = groupBy(edges, ({ from }) => from);
  const entries = new Set(system.entryPoints.map(({ name }) => name));
  const candidates = unmatched.filter(({ name }) => isExact || incoming.has(name) || entries.has(name));
  return groupBy(candidates, ({ name, auxiliaryRole }) =>
    JSON.stringify([
      identify(name),
      auxiliaryRole,
      entries.has(name),
      incoming
        .get(name)
        ?.map(({ from }) => identify(from))
        .sort(),
      outgoing
        .get(name)
        ?.map(({ to }) => identify(to))
        .sort(),
    ]),
  );
}

function renameServices<System extends ImportedSystem>(system: System, newNames: ReadonlyMap<string, string>): System {
  const rename = (name: string): string => newNames.get(name) ?? name;
  const withNewNames = (service: ImportedService): ImportedService => ({
    ...service,
    name: rename(service.name),
    dependsOn: service.dependsOn?.map((edge) => ({
      ...edge,
      name: rename(edge.name),
      fallbacks: edge.fallbacks?.map(rename),
    })),
  });
  return {
    ...system,
    services: system.services.map(withNewNames),
    unmodeled: system.unmodeled.map(withNewNames),
    entryPoints: system.entryPoints.map((entry) => ({ ...entry, name: rename(entry.name) })),
  };
}
