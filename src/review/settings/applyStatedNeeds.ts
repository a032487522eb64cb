import { listCalledServices, listTargets } from "../catalog/serviceTraits.js";
import { type ImportedEntryPoint, listNeededServices } from "../inference/entryPoints.js";
import { createSettingsEvidence, isSetInSettings } from "../model/evidence.js";
import type { ImportedDependency, ImportedService } from "../model/importedService.js";

/**
 * Applies each service's `statedNeed` to a finished graph, so that an answer never changes what is inferred. Edges to an
 * optional service become soft. If no hard path leads to a needed one, the entry points depend on it or, if it calls one of
 * them, it becomes one. The graph stays free of cycles.
 */
export function applyStatedNeeds<Service extends ImportedService>(
  given: readonly Service[],
  found: readonly ImportedEntryPoint[],
): { readonly services: Service[]; readonly entryPoints: ImportedEntryPoint[] } {
  const stated = new Map(given.map(({ name, statedNeed }) => [name, statedNeed?.kind]));
  function correct(edge: ImportedDependency): ImportedDependency {
    const needs = listTargets(edge).map((name) => stated.get(name));
    if (needs.every((need) => need === "optional")) return { ...edge, isSoft: true };
    return needs.includes("needed") && edge.isSoft && !isSetInSettings(edge) ? { ...edge, isSoft: false } : edge;
  }
  const services = given.map((one) => ({
    ...one,
    ...(one.dependsOn && { dependsOn: one.dependsOn.map(correct) }),
    ...(stated.get(one.name) === "needed" && { auxiliaryRole: undefined }),
  }));
  const entryPoints = found.filter(({ name }) => stated.get(name) !== "optional");
  const entries = new Set(entryPoints.map(({ name }) => name));
  const reached = listCertainNeeds(services, [...entries]);
  const missing = services.filter(({ name }) => stated.get(name) === "needed" && !reached.has(name));
  const implied = listCertainNeeds(
    services,
    missing.map(({ name }) => name),
    false,
  );
  const edges = services.flatMap(({ dependsOn = [] }) => dependsOn);
  const added: ImportedDependency[] = [];
  for (const { name, statedNeed } of missing.filter((one) => !implied.has(one.name))) {
    const evidence = { name, ...createSettingsEvidence(statedNeed!.at) };
    // A service that is only ever one of several alternatives stays so.
    const groups = edges.map(listTargets).filter((targets) => targets.includes(name));
    const fallbacks = groups.every(({ length }) => length > 1) ? groups[0]?.filter((one) => one !== name) : undefined;
    const callees = listReachable(services, [name, ...(fallbacks ?? [])]);
    if (entries.size === 0 || [...entries].some((entry) => callees.has(entry))) entryPoints.push(evidence);
    else added.push({ ...evidence, fallbacks });
  }
  const addEdges = (one: Service): Service => ({
    ...one,
    dependsOn: [...(one.dependsOn ?? []).filter(({ name }) => !added.some((edge) => edge.name === name)), ...added],
  });
  return { services: services.map((one) => (added[0] && entries.has(one.name) ? addEdges(one) : one)), entryPoints };
}

/** Lists what some services need. Of alternatives, it lists the members but not what only one of them may need. */
function listCertainNeeds(services: readonly ImportedService[], roots: readonly string[], withRoots = true) {
  const plain = services.map((one) => ({ ...one, dependsOn: one.dependsOn?.filter((edge) => !edge.fallbacks?.[0]) }));
  const callers = listNeededServices(plain, roots);
  const edges = services.flatMap(({ name, dependsOn = [] }) => (callers.has(name) ? dependsOn : []));
  return new Set([...(withRoots ? roots : []), ...edges.filter(({ isSoft }) => !isSoft).flatMap(listTargets)]);
}

/** Returns the names of these services and of all that they call, directly or not, even by soft edges. */
export function listReachable(services: readonly ImportedService[], roots: readonly string[]): Set<string> {
  const callees = new Map(services.map((service) => [service.name, listCalledServices(service)]));
  const reached = new Set(roots);
  for (const current of reached) for (const name of callees.get(current) ?? []) reached.add(name);
  return reached;
}
