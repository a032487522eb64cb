import type { ImportEvidence, ImportedService } from "../shared/importedService.js";

/** A service that users reach, and how the files show it. */
export interface ImportedEntryPoint extends ImportEvidence {
  readonly name: string;
}

/** Finds the services that users reach: those that are exposed or, if none is, those that no other service calls. */
export function findEntryPoints(services: readonly ImportedService[]): ImportedEntryPoint[] {
  const serving = services.filter(({ auxiliaryRole }) => !auxiliaryRole);
  const exposed = serving.flatMap(({ name, exposedBy }) => (exposedBy ? [{ name, ...exposedBy }] : []));
  if (exposed.length > 0) return exposed;
  const called = new Set(serving.flatMap(({ dependsOn = [] }) => dependsOn.map(({ name }) => name)));
  return serving
    .filter(({ name }) => !called.has(name))
    .map(({ name, at }) => ({ name, at, origin: "no other service calls it" }));
}

/** Returns the names of these services and of all that they cannot work without, nearest first. */
export function listNeededServices(services: readonly ImportedService[], roots: readonly string[]): Set<string> {
  const byName = new Map(services.map((service) => [service.name, service]));
  const needed = new Set(roots);
  for (const current of needed)
    for (const { name, fallbacks = [], isSoft } of byName.get(current)?.dependsOn ?? [])
      if (!isSoft) for (const other of [name, ...fallbacks]) needed.add(other);
  return needed;
}
