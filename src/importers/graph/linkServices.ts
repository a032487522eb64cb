import { groupBy, minBy } from "../../kernel/collections.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import type { ImportedDependency } from "../shared/importedService.js";
import { assumeHiddenEdges } from "./assumeEdges.js";
import { breakCycles } from "./breakCycles.js";
import { findEntryPoints } from "./entryPoints.js";
import { resolveCalls } from "./resolveCalls.js";
import { isInfrastructure, type ServiceWithConfigFormat } from "./serviceTraits.js";
import { dropUnlikelySharedEdges } from "./sharedSettings.js";

type Service = ServiceWithConfigFormat;

/**
 * Completes the dependency graph of merged services. In the result, each service has at most one edge to another, there
 * is no cycle, and what is called but not described is an unmodeled service.
 */
export function linkServices(merged: readonly Service[], notes: ImportDiagnostics): Service[] {
  const resolved = dropUnlikelySharedEdges(resolveCalls(keepRolesIfNotAlone(merged)));
  const auxiliary = new Set(resolved.filter(({ auxiliaryRole }) => auxiliaryRole).map(({ name }) => name));
  const tidied = resolved.map((service) => ({ ...service, dependsOn: tidyEdges(service, auxiliary) }));
  const services = assumeHiddenEdges(dropUncalledUnknowns(tidied));
  return breakCycles(
    services,
    findEntryPoints(services).map(({ name }) => name),
    notes,
  );
}

/** In a repository that holds nothing but a monitoring stack or a tool, that is the application. */
function keepRolesIfNotAlone(services: readonly Service[]): readonly Service[] {
  const modeled = services.filter((service) => !service.stub?.isUnmodeled && !isInfrastructure(service));
  if (modeled.some(({ auxiliaryRole }) => !auxiliaryRole)) return services;
  const promoted = new Set(modeled);
  return services.map((service) => (promoted.has(service) ? { ...service, auxiliaryRole: undefined } : service));
}

/** Keeps the strongest edge to each other service. An application keeps serving without its monitoring. */
function tidyEdges(
  { name, dependsOn = [], auxiliaryRole }: Service,
  auxiliary: ReadonlySet<string>,
): ImportedDependency[] {
  const weakness = ({ isSoft, fallbacks, importedFrom }: ImportedDependency): number =>
    4 * Number(Boolean(isSoft)) + 2 * Number(Boolean(fallbacks?.length)) + Number(Boolean(importedFrom));
  const edges = dependsOn
    .filter((edge) => edge.name !== name && !edge.fallbacks?.includes(name))
    .map((edge) => (auxiliary.has(edge.name) && !auxiliaryRole ? { ...edge, isSoft: true } : edge));
  return [...groupBy(edges, (edge) => edge.name).values()].map((same) => minBy(same, weakness));
}

/** Removes the services that exist only because of an address, once no edge leads to them. */
export function dropUncalledUnknowns(services: readonly Service[]): Service[] {
  const called = new Set(services.flatMap(({ dependsOn = [] }) => dependsOn.map(({ name }) => name)));
  return services.filter(({ name, format, stub }) => format !== "" || !stub || called.has(name));
}
