import { listCalledServices, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import { breakCycles } from "../inference/breakCycles.js";
import { findEntryPoints, type ImportedEntryPoint } from "../inference/entryPoints.js";
import { dropUncalledUnknowns, type EdgeEvidence, inferEdges } from "../inference/inferEdges.js";
import { dropFindingsOfCopies } from "../inference/shards.js";
import type { ImportDiagnostics } from "../model/configValueReader.js";
import { applyRepositorySettings, type UnknownServiceName } from "../settings/applySettings.js";
import { applyStatedNeeds } from "../settings/applyStatedNeeds.js";
import type { RepositorySettings } from "../settings/parseSettings.js";

type Service = ServiceWithConfigFormat;

interface LinkedServices {
  readonly services: readonly Service[];
  readonly entryPoints: readonly ImportedEntryPoint[];
  readonly unknownNames: readonly UnknownServiceName[];
}

/**
 * Completes the dependency graph of merged services, and corrects it as hasim.yaml says. In the result, each service has
 * at most one edge to another, there is no cycle, and what is called but not described is an unmodeled service.
 */
export function linkServices(
  merged: readonly Service[],
  notes: ImportDiagnostics,
  settings?: RepositorySettings,
  addEvidence: EdgeEvidence = (services) => services,
): LinkedServices {
  const inferred = inferEdges(merged, addEvidence);
  const corrected = settings && applyRepositorySettings(inferred, settings, notes);
  const given = corrected?.entryPoints ?? [];
  const cyclic = dropUncalledUnknowns(corrected?.services ?? inferred, toNames(given));
  const services = breakCycles(cyclic, toNames(given.length > 0 ? given : findEntryPoints(cyclic)), notes);
  const found = findEntryPoints(services);
  // Removing the last edge to a service must not make it an entry point.
  const orphans = new Set(corrected ? listCalled(inferred) : []);
  for (const name of [...listCalled(cyclic), ...toNames(services.filter(({ exposedBy }) => exposedBy))])
    orphans.delete(name);
  const kept = found.filter(({ name }) => !orphans.has(name));
  const entryPoints = [given, kept].find(({ length }) => length > 0) ?? found;
  return {
    ...applyStatedNeeds(dropFindingsOfCopies(services, toNames(entryPoints)), entryPoints),
    unknownNames: corrected?.unknownNames ?? [],
  };
}

const toNames = (items: readonly { readonly name: string }[]): string[] => items.map(({ name }) => name);

const listCalled = (services: readonly Service[]): string[] =>
  services.filter(({ auxiliaryRole }) => !auxiliaryRole).flatMap(listCalledServices);
