import { groupBy } from "../../../kernel/collections.js";
import {
  getStoreKind,
  isApplication,
  isWorker,
  listCalledServices,
  type ServiceWithConfigFormat,
} from "../../catalog/serviceTraits.js";
import { hasWord } from "../../catalog/words.js";
import { findEntryPoints } from "../entryPoints.js";
import { type Heuristic, listNeeds, listUsedServices, MAX_ASSUMED_CALLERS, type ProposedEdge } from "./heuristic.js";

type Service = ServiceWithConfigFormat;

/** With more entry points, the files hold many applications, and servers in one namespace may be unrelated. */
const MAX_ENTRY_POINTS_OF_ONE_APPLICATION = 6;

/**
 * The entry points need the stores of their namespace or Compose project that nothing is seen to use. They need such
 * servers too, unless the files list what they call.
 */
export const neighbors: Heuristic = {
  id: "neighbors",
  propose(services) {
    const entries = new Set(findEntryPoints(services).map(({ name }) => name));
    const used = listUsedServices(services);
    const applications = new Map(services.filter(isApplication).map((service) => [service.name, service]));
    const isServer = (service: Service): boolean =>
      entries.size <= MAX_ENTRY_POINTS_OF_ONE_APPLICATION &&
      isApplication(service) &&
      !isWorker(service) &&
      !hasWord(service.name, "staffSite") &&
      !listCalledServices(service).some((name) => entries.has(name));
    function link(front: Service, target: Service): ProposedEdge[] {
      const isCompose = front.format === "Compose";
      const reason = `it runs in the same ${isCompose ? "Compose project" : "namespace"}, and no file shows who uses it`;
      const [next, another] = listNeeds(front).flatMap((name) => applications.get(name) ?? []);
      const hasBackEnd = next !== undefined && hasWord(next.name, "api");
      if (!getStoreKind(target)) return another || (isCompose && hasBackEnd) ? [] : [{ caller: front, target, reason }];
      const isForNext = next && !another && (hasBackEnd || hasWord(front.name, "proxy"));
      return [{ caller: isForNext ? next : front, target, reason }];
    }
    return [...groupBy(services, ({ network }) => network)].flatMap(([network, members]) => {
      const fronts = members.filter((service) => entries.has(service.name) && isApplication(service));
      if (!network || fronts.length > MAX_ASSUMED_CALLERS) return [];
      const backends = fronts.filter(({ name }) => !hasWord(name, "frontEnd", "gateway"));
      const gateways = fronts.filter(({ name }) => hasWord(name, "gateway"));
      const callers = [backends, gateways].find(({ length }) => length > 0) ?? fronts;
      return members
        .filter(({ name, auxiliaryRole }) => !entries.has(name) && !used.has(name) && !auxiliaryRole)
        .filter((service) => getStoreKind(service) || isServer(service))
        .flatMap((target) => callers.flatMap((front) => link(front, target)));
    });
  },
};
