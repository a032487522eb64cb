import { groupBy } from "../../../kernel/collections.js";
import type { ServiceWithConfigFormat } from "../../catalog/serviceTraits.js";
import { createAssumedEvidence } from "../../model/evidence.js";
import { frontEndCalls, proxyRoutes, soleTarget } from "./frontDoors.js";
import type { Heuristic } from "./heuristic.js";
import { neighbors } from "./neighbors.js";
import { ownStore, soleStore } from "./stores.js";

/** All guesses about edges, the most specific first. */
export const HEURISTICS: readonly Heuristic[] = [
  proxyRoutes,
  soleTarget,
  frontEndCalls,
  ownStore,
  soleStore,
  neighbors,
];

/**
 * Adds the edges that the layout implies where addresses are built into the images. Without them, the estimate would cover
 * only the front end. A service that only such an edge leads to stays unconfirmed.
 */
export const assumeHiddenEdges = (services: readonly ServiceWithConfigFormat[]): readonly ServiceWithConfigFormat[] =>
  HEURISTICS.reduce(applyHeuristic, services);

function applyHeuristic(services: readonly ServiceWithConfigFormat[], heuristic: Heuristic): ServiceWithConfigFormat[] {
  const proposed = groupBy(heuristic.propose(services), ({ caller }) => caller);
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
