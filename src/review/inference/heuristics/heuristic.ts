import { listCalledServices, type ServiceWithConfigFormat } from "../../catalog/serviceTraits.js";
import { hasWord } from "../../catalog/words.js";
import { type HeuristicId, isMount } from "../../model/evidence.js";

type Service = ServiceWithConfigFormat;

export interface ProposedEdge {
  readonly caller: Service;
  readonly target: Service;
  /** Why it is likely, for display. */
  readonly reason: string;
}

/** A guess about the edges that no file shows. */
export interface Heuristic {
  readonly id: HeuristicId;
  /** @param services the system with all stated edges, and those of the earlier heuristics. */
  propose(services: readonly Service[]): ProposedEdge[];
}

/** The most applications that are each assumed to call the same service. With more, the guess says too little. */
export const MAX_ASSUMED_CALLERS = 3;

/** Lists the hard dependencies of a service. A volume says nothing about whether the files hold its addresses. */
export const listNeeds = ({ dependsOn = [] }: Service): string[] =>
  dependsOn.filter((edge) => !edge.isSoft && !isMount(edge)).map(({ name }) => name);

/** Lists what is called by something other than a tool. Monitoring and logging may have stores of their own. */
export function listUsedServices(services: readonly Service[]): Set<string> {
  const isUser = ({ name, auxiliaryRole }: Service): boolean =>
    !auxiliaryRole || ((auxiliaryRole === "monitoring" || auxiliaryRole === "logging") && !hasWord(name, "exporter"));
  return new Set(services.filter(isUser).flatMap(listCalledServices));
}
