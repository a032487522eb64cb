import { groupBy, minBy } from "../../kernel/collections.js";
import { classifyFolderRole } from "../catalog/auxiliaryRoles.js";
import {
  getStoreKind,
  isApplication,
  isInfrastructure,
  isUnnamedStore,
  listCalledServices,
  type ServiceWithConfigFormat,
} from "../catalog/serviceTraits.js";
import { mayMeanSameStore } from "../catalog/storeKinds.js";
import { hasWord } from "../catalog/words.js";
import type { ImportedDependency } from "../model/importedService.js";
import { getFileName, getFolder } from "../model/paths.js";
import { assumeHiddenEdges } from "./heuristics/registry.js";
import { resolveCalls } from "./resolveCalls.js";
import { dropUnlikelySharedEdges } from "./sharedSettings.js";

type Service = ServiceWithConfigFormat;

/** Adds the edges that files outside the deployment show. It runs after addresses are resolved, and before any guess. */
export type EdgeEvidence = (services: Service[]) => Service[];

/** Finds the edges that the files state, and then adds those that they suggest. The result may have cycles. */
export const inferEdges = (merged: readonly Service[], addEvidence: EdgeEvidence): Service[] =>
  mergeUnknownStores(assumeHiddenEdges(resolveStatedEdges(merged, addEvidence)));

function resolveStatedEdges(merged: readonly Service[], addEvidence: EdgeEvidence): Service[] {
  const stated = dropUnlikelySharedEdges(resolveCalls(keepRolesIfNotAlone(merged.map(addRoleOfFolder))));
  const resolved = dropRoleOfCalledExporters(addEvidence(stated));
  const auxiliary = new Set(resolved.filter(({ auxiliaryRole }) => auxiliaryRole).map(({ name }) => name));
  const tidied = resolved.map((service) => ({
    ...service,
    dependsOn: isScraper(service) ? [] : tidyEdges(service, auxiliary),
  }));
  return dropUncalledUnknowns(tidied);
}

/** Whether a service only watches those that it has the addresses of. */
const isScraper = ({ name, auxiliaryRole }: Service): boolean =>
  auxiliaryRole === "monitoring" && hasWord(name, "scraper");

/** An address that is not in the files means the store of that kind to which its service was linked in another way. */
function mergeUnknownStores(services: readonly Service[]): Service[] {
  const kinds = new Map(services.map((service) => [service.name, getStoreKind(service)]));
  const unknown = new Set(services.filter(isUnnamedStore).map(({ name }) => name));
  const isSameStore = (vague: ImportedDependency, known: ImportedDependency): boolean => {
    const one = kinds.get(vague.name);
    const other = kinds.get(known.name);
    const isPair = unknown.has(vague.name) && !unknown.has(known.name) && !known.isSoft;
    return Boolean(isPair && one && other && one.family !== "cloud API" && mayMeanSameStore(one, other));
  };
  const merged = services.map((service) => {
    const edges = service.dependsOn ?? [];
    const isVague = (edge: ImportedDependency): boolean =>
      unknown.has(edge.name) && edges.some((known) => isSameStore(edge, known));
    return { ...service, dependsOn: edges.filter((edge) => !isVague(edge)) };
  });
  return dropUncalledUnknowns(merged);
}

const addRoleOfFolder = (service: Service): Service =>
  service.format === "Terraform" && isApplication(service)
    ? { ...service, auxiliaryRole: classifyFolderRole(getFileName(getFolder(service.at.file))) }
    : service;

/** An exporter that the application calls, other than for its telemetry, exports files and is no tool. */
function dropRoleOfCalledExporters(services: readonly Service[]): Service[] {
  const called = new Set(
    services
      .filter(isApplication)
      .flatMap(({ dependsOn = [] }) => dependsOn.filter(({ isSoft, basis }) => !isSoft && basis.kind === "variable"))
      .map(({ name }) => name),
  );
  return services.map((service) =>
    called.has(service.name) && hasWord(service.name, "exporter") ? { ...service, auxiliaryRole: undefined } : service,
  );
}

/** In a repository that holds nothing but a monitoring stack or a tool, that is the application. */
function keepRolesIfNotAlone(services: readonly Service[]): readonly Service[] {
  const modeled = services.filter((service) => !service.stub?.isUnmodeled && !isInfrastructure(service));
  const tools = modeled.filter(
    ({ name, auxiliaryRole }) =>
      (auxiliaryRole === "monitoring" || auxiliaryRole === "logging") && !hasWord(name, "exporter"),
  );
  const usedByTools = new Set(tools.flatMap(listCalledServices));
  const isPartOfTools = (service: Service) =>
    service.auxiliaryRole || (usedByTools.has(service.name) && getStoreKind(service));
  if (!modeled.every(isPartOfTools)) return services;
  const promoted = new Set(modeled);
  return services.map((service) => (promoted.has(service) ? { ...service, auxiliaryRole: undefined } : service));
}

/** Keeps the strongest edge to each other service, with the paths of all. An application keeps serving without its monitoring. */
function tidyEdges(
  { name, dependsOn = [], auxiliaryRole }: Service,
  auxiliary: ReadonlySet<string>,
): ImportedDependency[] {
  const weakness = ({ isSoft, fallbacks }: ImportedDependency): number => (isSoft ? 2 : fallbacks?.[0] ? 1 : 0);
  const edges = dependsOn
    .filter((edge) => edge.name !== name && !edge.fallbacks?.includes(name))
    .map((edge) => (auxiliary.has(edge.name) && !auxiliaryRole ? { ...edge, isSoft: true } : edge));
  return [...groupBy(edges, (edge) => edge.name).values()].map((same) => ({
    ...minBy(same, weakness),
    paths: same.flatMap(({ isSoft, paths = [] }) => (isSoft ? [] : paths)),
  }));
}

/** Removes the services that exist only because of an address, once no edge leads to them. */
export function dropUncalledUnknowns(services: readonly Service[], entryPoints: readonly string[] = []): Service[] {
  const called = new Set([...entryPoints, ...services.flatMap(listCalledServices)]);
  return services.filter(
    ({ name, format, statedNeed }) => format !== "" || called.has(name) || statedNeed?.kind === "needed",
  );
}
