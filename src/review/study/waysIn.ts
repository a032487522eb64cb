import { groupBy } from "../../kernel/collections.js";
import { listTargets } from "../catalog/serviceTraits.js";
import { listNeededServices } from "../inference/entryPoints.js";
import { listServicesThatUsersNeed, type ServiceGraph } from "../inference/modeledSystem.js";
import { isAssumedEvidence, isStructuralEvidence } from "../model/evidence.js";
import type { ImportedDependency, ImportedService } from "../model/importedService.js";
import { isCarrier } from "../repository/unknownApplications.js";

/** An edge along which a service that users need sends requests. */
export interface Hop {
  readonly caller: ImportedService;
  readonly edge: ImportedDependency;
}

/** How users' requests get to the services of one revision, without any guess. */
export interface WaysIn {
  readonly byName: ReadonlyMap<string, ImportedService>;
  readonly needed: ReadonlySet<string>;
  /** The entry points that the files publish, and the proxies through which users reach them. */
  readonly fronts: ReadonlySet<string>;
  /** The fronts, and the services that their requests lead to. */
  readonly reached: ReadonlySet<string>;
  listHopsTo(name: string): readonly Hop[];
}

/** A load balancer sends requests only where it has a route, whatever a firewall would let it do. */
const sendsRequests = (caller: ImportedService, edge: ImportedDependency): boolean =>
  !edge.isSoft && !edge.kind && (isCarrier(caller) ? isStructuralEvidence(edge) : !isAssumedEvidence(edge));

export const isPublished = ({ exposedBy }: ImportedService): boolean => exposedBy?.basis.kind === "route";

export const listProxies = ({ dependsOn = [] }: ImportedService): string[] =>
  dependsOn.flatMap(({ name, kind, isSoft }) => (kind === "proxy" && !isSoft ? name : []));

export function findWaysIn(graph: ServiceGraph): WaysIn {
  const byName = new Map([...graph.services, ...graph.unmodeled].map((service) => [service.name, service]));
  const needed = listServicesThatUsersNeed(graph);
  const callers = [...needed]
    .flatMap((name) => byName.get(name) ?? [])
    .map((caller) => ({ ...caller, dependsOn: caller.dependsOn?.filter((edge) => sendsRequests(caller, edge)) }));
  const hops = groupBy(
    callers.flatMap((caller) =>
      (caller.dependsOn ?? []).flatMap((edge) => listTargets(edge).map((name) => ({ name, caller, edge }))),
    ),
    ({ name }) => name,
  );
  const entries = graph.entryPoints.flatMap(({ name }) => byName.get(name) ?? []).filter(isPublished);
  const proxies = entries.flatMap(listProxies).filter((name) => byName.get(name)?.entrances?.[0]);
  const fronts = new Set([...entries.map(({ name }) => name), ...proxies]);
  const reached = listNeededServices(callers, [...fronts]);
  return { byName, needed, fronts, reached, listHopsTo: (name) => hops.get(name) ?? [] };
}
