import { getOrCompute } from "../../kernel/memoize.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import type { ImportedDependency, ImportedService } from "../shared/importedService.js";
import { compareNames, listTargets } from "./serviceTraits.js";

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
  const follow = (isFollowed: (edge: ImportedDependency) => boolean) => (name: string) =>
    (edges.get(name) ?? []).filter(isFollowed).flatMap(listTargets).sort();
  const starts = [...roots, ...services.toSorted(compareNames).map(({ name }) => name)];
  const finished = new Map(
    listPostorder(
      starts,
      follow(({ isSoft }) => !isSoft),
    ).map((name, i) => [name, i]),
  );
  for (const [name, own] of edges) {
    const leadsBack = (edge: ImportedDependency): boolean =>
      !edge.isSoft && listTargets(edge).some((target) => finished.get(target)! >= finished.get(name)!);
    for (const { at, name: target } of own.filter(leadsBack))
      notes.omit(
        at,
        `The dependency of ${name} on ${target}, because they depend on each other and only one direction can be modeled. The dependency of ${target} on ${name} is kept.`,
      );
    edges.set(
      name,
      own.filter((edge) => !leadsBack(edge)),
    );
  }
  // Every remaining cycle has a soft edge. Kosaraju's algorithm finds the strongly connected components.
  const callers = new Map<string, string[]>();
  for (const [name, own] of edges)
    for (const target of own.flatMap(listTargets)) getOrCompute(callers, target, () => []).push(name);
  const [seen, component] = [new Set<string>(), new Map<string, string>()];
  for (const root of listPostorder(
    starts,
    follow(() => true),
  ).reverse())
    for (const name of listPostorder([root], (target) => callers.get(target) ?? [], seen)) component.set(name, root);
  return services.map((service) => ({
    ...service,
    dependsOn: edges
      .get(service.name)!
      .filter(
        (edge) =>
          !edge.isSoft || listTargets(edge).every((target) => component.get(target) !== component.get(service.name)),
      ),
  }));
}
