import { getManagedName } from "../../../catalog/serviceTraits.js";
import { createVariableEvidence } from "../../../model/evidence.js";
import type { CloudComponent } from "../components.js";
import { callsOthers } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import { CONNECTORS, LAUNCH_SETTINGS } from "./linkRules.js";
import type { ServiceGraph } from "./serviceGraph.js";

/**
 * Links gateways and applications to the provider APIs that their settings name. A service behind a gateway that
 * has that edge does not repeat it.
 */
export function addProviderApiEdges(
  serving: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  if (!serving.some(({ kind }) => kind === "provider API")) return;
  const frontsFirst = serving
    .filter(({ kind }) => callsOthers(kind))
    .sort((a, b) => Number(b.kind === "front") - Number(a.kind === "front"));
  for (const from of frontsFirst)
    for (const { to, links } of graph.findAllRoutes(graph.listMembers(from), [CONNECTORS, LAUNCH_SETTINGS])) {
      const callers = edges.listCallers(from);
      const isRepeated = callers.length > 0 && callers.every((caller) => edges.has(caller, to));
      const link = from.kind === "front" ? links[0] : links.find(({ isVariable }) => isVariable);
      if (to.kind === "provider API" && link && !isRepeated)
        edges.add(from, {
          to,
          ...createVariableEvidence(link.key, link.at),
          origin: link.isVariable || !isUserPool(to) ? link.key : "authenticates users",
        });
    }
}

export const isUserPool = ({ service }: CloudComponent): boolean => getManagedName(service) === "aws-cognito";
