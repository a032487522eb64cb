import { getOrCompute } from "../../kernel/memoize.js";
import { compareNames, listTargets } from "../catalog/serviceTraits.js";
import type { ImportDiagnostics } from "../model/configValueReader.js";
import { isRouteVia } from "../model/evidence.js";
import type { ImportedService } from "../model/importedService.js";

/** Lists what a depth-first search reaches, each node after those it leads to. It skips and extends `seen`. */
function listPostorder(
  roots: readonly string[],
  listNext: (name: string) => readonly string[],
  seen = new Set<string>(),
): string[] {
  const order: string[] = [];
  const path = [{ name: "", rest: roots.values() }];
  while (path.length > 0) {
    const { done, value } = path.at(-1)!.rest.next();
    if (done) order.push(path.pop()!.name);
    else if (!seen.has(value)) {
      seen.add(value);
      path.push({ name: value, rest: listNext(value).values() });
    }
  }
  return order.slice(0, -1);
}

/** Maps each node to one that stands for its strongly connected component (Kosaraju's algorithm). */
function findComponents(starts: readonly string[], listNext: (name: string) => readonly string[]): Map<string, string> {
  const order = listPostorder(starts, listNext);
  const callers = new Map<string, string[]>();
  for (const name of order) for (const target of listNext(name)) getOrCompute(callers, target, () => []).push(name);
  const seen = new Set<string>();
  const components = new Map<string, string>();
  for (const root of order.reverse())
    for (const name of listPostorder([root], (target) => callers.get(target) ?? [], seen)) components.set(name, root);
  return components;
}

/**
 * Removes edges until no cycle is left, because a stack allows none. It removes those that lead back toward the roots,
 * so the roots together still need the same services.
 */
export function breakCycles<Service extends ImportedService>(
  services: readonly Service[],
  roots: readonly string[],
  notes: ImportDiagnostics,
): Service[] {
  const edges = new Map(services.map(({ name, dependsOn = [] }) => [name, dependsOn]));
  const listAll = (name: string): string[] => (edges.get(name) ?? []).flatMap(listTargets).sort();
  const listNeeded = (name: string): string[] =>
    (edges.get(name) ?? []).flatMap((edge) => (edge.isSoft ? [] : listTargets(edge))).sort();
  // In a cycle that no root leads to, requests begin at the proxy.
  const sorted = services.toSorted(compareNames);
  const proxies = sorted.filter(({ dependsOn = [] }) => dependsOn.some((edge) => isRouteVia(edge, "proxy")));
  const starts = [...roots, ...[...proxies, ...sorted].map(({ name }) => name)];
  const dropHardEdges = (leadsBack: (name: string, target: string) => boolean): void => {
    for (const [name, own] of edges) {
      const dropped = own.filter((edge) => !edge.isSoft && listTargets(edge).some((target) => leadsBack(name, target)));
      for (const { at, name: target } of dropped)
        notes.omit(
          at,
          `The dependency of ${name} on ${target}, because they depend on each other and only one direction can be modeled. The dependency of ${target} on ${name} is kept.`,
        );
      edges.set(
        name,
        own.filter((edge) => !dropped.includes(edge)),
      );
    }
  };
  // First the edges of a cycle that lead to a service nearer to users, as from an application to the cache in front of it.
  const distances = new Map(roots.map((name) => [name, 0]));
  for (const [name, distance] of distances)
    for (const target of listNeeded(name)) if (!distances.has(target)) distances.set(target, distance + 1);
  const cycles = findComponents(starts, listNeeded);
  dropHardEdges(
    (name, target) => cycles.get(name) === cycles.get(target) && distances.get(target)! < distances.get(name)!,
  );
  const finished = new Map(listPostorder(starts, listNeeded).map((name, i) => [name, i]));
  dropHardEdges((name, target) => finished.get(target)! >= finished.get(name)!);
  // Every remaining cycle has a soft edge.
  const components = findComponents(starts, listAll);
  return services.map((service) => ({
    ...service,
    dependsOn: edges
      .get(service.name)!
      .filter(
        (edge) =>
          !edge.isSoft || listTargets(edge).every((target) => components.get(target) !== components.get(service.name)),
      ),
  }));
}
