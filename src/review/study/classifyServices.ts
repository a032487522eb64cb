// The files show who has whose address, but not whether requests fail without it. So each service is needed, optional or
// unconfirmed, and only hasim.yaml settles the last.

import { groupBy, minBy } from "../../kernel/collections.js";
import type { ServiceStatus } from "../../results/systemReviewSchemas.js";
import { describesDeployment, getStoreKind, listTargets } from "../catalog/serviceTraits.js";
import { listNeededServices } from "../inference/entryPoints.js";
import { listServicesThatUsersNeed, type ServiceGraph } from "../inference/modeledSystem.js";
import { type ImportEvidence, isAssumedEvidence, isSetInSettings, isStructuralEvidence } from "../model/evidence.js";
import type { ImportedDependency, ImportedService } from "../model/importedService.js";
import { isCarrier, isStore } from "../repository/unknownApplications.js";
import { applyStatedNeeds, listReachable } from "../settings/applyStatedNeeds.js";
import { addOutsideServices } from "../settings/outsideServices.js";

/** What is known about whether users need a service. */
export interface ServiceNeed {
  readonly service: ImportedService;
  readonly status: ServiceStatus;
  /** Whether it is asked about. An unconfirmed service is not if it follows from its callers, as their host does. */
  readonly isOpen: boolean;
  /** Whether a hard path leads to it, so that it counts toward `downtimePerYear`. */
  readonly isCounted: boolean;
  /** Whether it is an outside provider that hasim.yaml says nothing about. */
  readonly isOutside: boolean;
  /** The best evidence that it is used, and the caller unless it is an entry point. Absent if nothing calls it. */
  readonly link?: { readonly evidence: ImportEvidence; readonly caller?: string } | undefined;
  /** The names of the services that call it, without tools. */
  readonly callers: readonly string[];
}

/** Returns a graph in which the outside providers are unmodeled services. */
export function withOutsideServices<Graph extends ServiceGraph>(graph: Graph): Graph {
  const { callers, providers } = addOutsideServices([...graph.services, ...graph.unmodeled], () => true);
  const count = graph.services.length;
  return { ...graph, services: callers.slice(0, count), unmodeled: [...callers.slice(count), ...providers] };
}

/** Classifies the services of a system by name, including the unmodeled ones and the outside providers. */
export function classifyServices(given: ServiceGraph): Map<string, ServiceNeed> {
  const graph = withOutsideServices(given);
  const all = [...graph.services, ...graph.unmodeled];
  const byName = new Map(all.map((service) => [service.name, service]));
  const listNames = (matches: (service: ImportedService) => unknown): string[] =>
    all.filter(matches).map(({ name }) => name);
  const links = all.flatMap((caller) =>
    (caller.dependsOn ?? []).flatMap((edge) => {
      const targets = listTargets(edge).flatMap((name) => byName.get(name) ?? []);
      return targets.map(({ name }) => ({
        name,
        caller,
        edge,
        isConfirmed: isConfirmed(caller, edge, targets, byName),
      }));
    }),
  );
  const confirmed = new Set(links.flatMap((link) => (link.isConfirmed ? link.edge : [])));
  const needed = listNeededServices(
    all.map((one) => ({ ...one, dependsOn: one.dependsOn?.filter((edge) => confirmed.has(edge)) })),
    [...graph.entryPoints.map(({ name }) => name), ...listNames(({ statedNeed }) => statedNeed?.kind === "needed")],
  );
  const reached = listServicesThatUsersNeed(graph);
  const isOptional = (name: string): boolean => byName.get(name)!.statedNeed?.kind === "optional";
  // What users reach only through a service that they can do without is optional too.
  const excluded = listReachable(all, [
    ...links
      .filter(
        ({ name, caller, edge }) =>
          reached.has(caller.name) && edge.isSoft && (isOptional(name) || isSetInSettings(edge)),
      )
      .map(({ name }) => name),
    ...listNames(
      ({ name, statedNeed, exposedBy }) => statedNeed?.kind === "leftOut" || (exposedBy && isOptional(name)),
    ),
    ...listNames(({ auxiliaryRole }) => auxiliaryRole === "logging"),
  ]);
  const known = new Set([...given.services, ...given.unmodeled].map(({ name }) => name));
  const pathless = new Set(
    listNames((service) => !isTool(service)).filter(
      (name) => known.has(name) && !reached.has(name) && !excluded.has(name) && !isOptional(name),
    ),
  );
  const possible = listNeededServices(all, [...reached, ...pathless]);
  const counted = listServicesThatUsersNeed(given);
  const incoming = groupBy(links, ({ name }) => name);
  const entryPoints = new Map(graph.entryPoints.map((entry) => [entry.name, entry]));
  function classify(service: ImportedService): ServiceNeed {
    const { name } = service;
    const status = needed.has(name) ? "needed" : possible.has(name) && !isOptional(name) ? "unconfirmed" : "optional";
    const own = (incoming.get(name) ?? []).filter(({ caller }) => !isTool(caller));
    const isInDoubt = own.some((link) => possible.has(link.caller.name) && !link.edge.isSoft && !link.isConfirmed);
    const getWeakness = ({ caller, isConfirmed }: (typeof own)[number]): number =>
      2 * [needed, reached, possible].filter((set) => !set.has(caller.name)).length + Number(!isConfirmed);
    const entry = entryPoints.get(name);
    const best = own.length > 0 ? minBy(own, getWeakness) : undefined;
    return {
      service,
      status,
      isOpen: status === "unconfirmed" && (pathless.has(name) || isInDoubt),
      isCounted: counted.has(name),
      isOutside: !known.has(name),
      link: entry ? { evidence: entry } : best && { evidence: best.edge, caller: best.caller.name },
      callers: own.map(({ caller }) => caller.name),
    };
  }
  return new Map(all.map((service) => [service.name, classify(service)]));
}

const isTool = ({ auxiliaryRole }: ImportedService): boolean => auxiliaryRole !== undefined;

/**
 * Whether a caller certainly fails without the targets of an edge. Only application code can catch the error of a call, and
 * it rarely serves without its database.
 */
function isConfirmed(
  caller: ImportedService,
  edge: ImportedDependency,
  targets: readonly ImportedService[],
  byName: ReadonlyMap<string, ImportedService>,
): boolean {
  if (edge.isSoft) return false;
  if (edge.kind || isStructuralEvidence(edge) || targets.some(({ statedNeed }) => statedNeed?.kind === "needed"))
    return true;
  if (isAssumedEvidence(edge) || edge.basis.kind === "recorded") return false;
  const { format } = { format: "Kubernetes", ...caller };
  const isDatabase = (one: ImportedService) => getStoreKind({ format, ...one })?.family === "database";
  // A pooler that a database's operator runs is the way to that database.
  const isPooler = ({ dependsOn = [] }: ImportedService) =>
    dependsOn.some(({ name, basis }) => basis.kind === "member" && byName.has(name) && isDatabase(byName.get(name)!));
  const reachesDatabase = targets.every((one) => isDatabase(one) || isPooler(one));
  return !describesDeployment(format) || isStore(caller) || isCarrier(caller) || reachesDatabase;
}

/** Returns a system as it would be if hasim.yaml also said which of some services are optional. */
export function withAnswers<Graph extends ServiceGraph>(graph: Graph, isOptional: ReadonlyMap<string, boolean>): Graph {
  const answered = [...graph.services, ...graph.unmodeled].map((service): ImportedService => {
    const kind = isOptional.get(service.name) ? "optional" : "needed";
    return isOptional.has(service.name) ? { ...service, statedNeed: { kind, at: service.at } } : service;
  });
  const { services, entryPoints } = applyStatedNeeds(answered, graph.entryPoints);
  const count = graph.services.length;
  return { ...graph, services: services.slice(0, count), unmodeled: services.slice(count), entryPoints };
}
