import { unique } from "../../kernel/collections.js";
import type { ImportedDependency, ImportedService } from "../model/importedService.js";
import { type ImportedEntryPoint, listNeededServices } from "./entryPoints.js";

/** The services of a system, modeled or not, and those that users reach. */
export interface ServiceGraph {
  readonly services: readonly ImportedService[];
  readonly unmodeled: readonly ImportedService[];
  readonly entryPoints: readonly ImportedEntryPoint[];
}

/** Returns the names of the entry points and of all that they need. */
export const listServicesThatUsersNeed = ({ services, unmodeled, entryPoints }: ServiceGraph): Set<string> =>
  listNeededServices(
    [...services, ...unmodeled],
    entryPoints.map(({ name }) => name),
  );

/** Lists the services that users need but that could not be modeled. */
export function listNeededUnmodeledServices(graph: ServiceGraph): ImportedService[] {
  const needed = listServicesThatUsersNeed(graph);
  return graph.unmodeled.filter(({ name }) => needed.has(name));
}

/** Finds a service that users need but that cannot run. No end-to-end estimate would then be true. */
export const findNeededServiceThatIsDown = (graph: ServiceGraph): ImportedService | undefined =>
  graph.services.find(({ name, whyDown }) => whyDown && listServicesThatUsersNeed(graph).has(name));

/** Returns the modeled services behind a service: itself or, if it is unmodeled, those that it needs. */
export function createModeledServiceResolver({ services, unmodeled }: ServiceGraph): (name: string) => string[] {
  const known = new Set(services.map(({ name }) => name));
  return (name) =>
    known.has(name) ? [name] : [...listNeededServices(unmodeled, [name])].filter((other) => known.has(other));
}

/** Removes the unmodeled services from a graph. What one of them needs is still needed by its callers. */
export function bypassUnmodeledServices(graph: ServiceGraph): Omit<ServiceGraph, "unmodeled"> {
  const resolve = createModeledServiceResolver(graph);
  const bypass = (edge: ImportedDependency): ImportedDependency[] =>
    edge.fallbacks?.length ? [edge] : resolve(edge.name).map((name) => ({ ...edge, name }));
  const withoutRepeats = <T extends { readonly name: string }>(items: readonly T[]): T[] =>
    unique(items.map(({ name }) => name)).map((name) => items.find((item) => item.name === name)!);
  return {
    services: graph.services.map((service) => {
      const edges = (service.dependsOn ?? []).flatMap(bypass).filter(({ name }) => name !== service.name);
      return {
        ...service,
        dependsOn: withoutRepeats(edges.sort((a, b) => Number(a.isSoft ?? 0) - Number(b.isSoft ?? 0))),
      };
    }),
    entryPoints: [
      ...new Map(
        graph.entryPoints.flatMap((entry) => resolve(entry.name).map((name) => [name, { ...entry, name }] as const)),
      ).values(),
    ],
  };
}
