import { isWorker } from "../../../catalog/serviceTraits.js";
import { formatLocalName } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import { callsOthers } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import { isPublicFront } from "./referencedEdges.js";
import type { IngressRule } from "./securityGroups.js";

const MAX_SERVICES_OF_ONE_APPLICATION = 3;

/**
 * Adds the edges that security groups allow. Where several services share the group that is admitted, and references
 * show which of them use the target, the others are not linked. None is linked if references show that they use another
 * store of the same kind in the target's group, because that explains the rule.
 * @param hosts the services on each machine that runs containers. Only a load balancer's access to such a machine is a
 * dependency. What it may reach itself says little if it runs many services.
 */
export function addAdmittedEdges(
  rules: ReadonlyMap<CloudComponent, readonly IngressRule[]>,
  isServing: (component: CloudComponent) => boolean,
  hosts: ReadonlyMap<CloudComponent, readonly unknown[]>,
  edges: Dependencies,
): void {
  const found = [...rules].flatMap(([to, ofTarget]) =>
    ofTarget.flatMap(({ group, at, isForAdmins, sources, members }) => {
      const peers = members.filter(({ kind }) => callsOthers(kind));
      if (isForAdmins || to.kind === "function" || (callsOthers(to.kind) && peers.length > 1)) return [];
      // Requests do not wait for a worker, unless a load balancer sends them there.
      if (to.kind === "application" && isWorker(to.service) && sources.flat().every(({ kind }) => kind !== "front"))
        return [];
      // A read replica shares the group of its primary.
      if (to.kind === "database" && to.isOptional && members.some(({ isOptional }) => !isOptional)) return [];
      const edge = {
        to,
        at,
        basis: { kind: "permission" } as const,
        origin: `${formatLocalName(group)} lets it connect`,
      };
      const twins = members.filter(
        ({ kind, service }) =>
          (kind === "database" || kind === "cache") && kind === to.kind && service.engine === to.service.engine,
      );
      const usesTwin = (from: CloudComponent): boolean =>
        isServing(from) && twins.some((twin) => edges.has(from, twin));
      return (
        sources
          .filter((admitted) => admitted.length < 2 || !admitted.some(usesTwin))
          .filter((admitted) => !admitted.some((from) => isServing(from) && edges.has(from, to)))
          .flat()
          .filter((from) => callsOthers(from.kind) && isServing(from) && (from.kind === "front" || !hosts.has(to)))
          // Anyone can reach a public load balancer, so a rule does not show who calls it.
          .filter((from) => from.kind === "front" || !isPublicFront(to))
          .filter((from) => (hosts.get(from)?.length ?? 0) <= MAX_SERVICES_OF_ONE_APPLICATION)
          .filter((from) => from.kind !== "front" || (callsOthers(to.kind) && edges.listFrom(from).length === 0))
          .map((from) => ({ from, edge }))
      );
    }),
  );
  // A load balancer's edge goes first, so that a rule in the opposite direction is the one that gives way.
  found.sort((a, b) => Number(b.from.kind === "front") - Number(a.from.kind === "front"));
  for (const { from, edge } of found) edges.add(from, edge);
}
