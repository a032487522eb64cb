import { groupBy } from "../../../kernel/collections.js";
import {
  getStoreKind,
  isUnnamedStore,
  listCalledServices,
  type ServiceWithConfigFormat,
} from "../../catalog/serviceTraits.js";
import { createAssumedEvidence } from "../../model/evidence.js";
import { frontEndCalls, proxyRoutes, soleTarget } from "./frontDoors.js";
import type { Heuristic, ProposedEdge } from "./heuristic.js";
import { neighbors } from "./neighbors.js";
import { ownStore, soleStore } from "./stores.js";

/** All guesses about edges, the most specific first. */
const HEURISTICS: readonly Heuristic[] = [proxyRoutes, soleTarget, frontEndCalls, ownStore, soleStore, neighbors];

/**
 * Adds the edges that the layout implies where addresses are built into the images. Without them, the estimate would cover
 * only the front end. A service that only such an edge leads to stays unconfirmed.
 */
export const assumeHiddenEdges = (services: readonly ServiceWithConfigFormat[]): readonly ServiceWithConfigFormat[] =>
  HEURISTICS.reduce(applyHeuristic, services);

function applyHeuristic(services: readonly ServiceWithConfigFormat[], heuristic: Heuristic): ServiceWithConfigFormat[] {
  const families = new Map(
    services.map((one) => [one.name, isUnnamedStore(one) ? undefined : getStoreKind(one)?.family]),
  );
  // If the files name one database of an application, they would name the others too.
  const isNew = ({ caller, target }: ProposedEdge): boolean =>
    !getStoreKind(target) ||
    listCalledServices(caller).every((name) => families.get(name) !== getStoreKind(target)!.family);
  const proposed = groupBy(heuristic.propose(services).filter(isNew), ({ caller }) => caller);
  return services.map((service) => {
    const added = [...groupBy(proposed.get(service) ?? [], ({ target }) => target)].map(
      ([{ name, at }, [{ reason }]]) => ({
        name,
        ...createAssumedEvidence(heuristic.id, at, reason),
      }),
    );
    return added.length > 0 ? { ...service, dependsOn: [...(service.dependsOn ?? []), ...added] } : service;
  });
}
