import { groupBy } from "../../../kernel/collections.js";
import {
  getStoreKind,
  isApplication,
  listCalledServices,
  type ServiceWithConfigFormat,
} from "../../catalog/serviceTraits.js";
import { hasWord, listDistinctiveWords } from "../../catalog/words.js";
import { findEntryPoints, listNeededServices } from "../entryPoints.js";
import { type Heuristic, listUsedServices, MAX_ASSUMED_CALLERS } from "./heuristic.js";

type Service = ServiceWithConfigFormat;

const getFamily = (service: Service) => getStoreKind(service)?.family;

/** Lists the stores that a caller needs an address for. Who uses a bucket or a volume is shown in other ways. */
const listAddressedStores = (services: readonly Service[]): Service[] =>
  services.filter(
    (one) => !one.auxiliaryRole && ["database", "cache", "message broker"].includes(getFamily(one) ?? ""),
  );

const toStem = (name: string): string => listDistinctiveWords(name).join("-");

/** `orders-db` belongs to `orders`, even if others use it too, unless `orders` calls one of them. */
export const ownStore: Heuristic = {
  id: "own-store",
  propose(services) {
    const called = new Map(services.map((service) => [service.name, new Set(listCalledServices(service))]));
    const owners = groupBy(services.filter(isApplication), ({ name }) => toStem(name));
    return listAddressedStores(services).flatMap((target) => {
      // The name of a cloud resource begins with its module or type, and its owner may be a workload.
      const local =
        target.format === "Terraform" && !owners.has(toStem(target.name))
          ? target.name.split(".").at(-1)!
          : target.name;
      const stem = toStem(local).replace(/-(?:postgres(?:ql)?|mysql|maria|mongo|redis|memcached|cache)$/, "");
      const isUser = (name: string) => called.get(name)?.has(target.name);
      const [caller, other] = owners.get(stem) ?? [];
      const isForeign = local !== target.name && caller?.format !== "Kubernetes";
      return caller && stem !== "" && !other && !isForeign && !listCalledServices(caller).some(isUser)
        ? { caller, target, reason: `it is named after ${caller.name}` }
        : [];
    });
  },
};

/** The last applications on the request path use the only database, cache or broker, if nothing else is seen to. */
export const soleStore: Heuristic = {
  id: "sole-store",
  propose(services) {
    const applications = services.filter(isApplication);
    const names = new Set(applications.map(({ name }) => name));
    const needed = listNeededServices(
      services,
      findEntryPoints(services).map(({ name }) => name),
    );
    const last = applications.filter(
      (service) => needed.has(service.name) && !listCalledServices(service).some((name) => names.has(name)),
    );
    const backends = last.filter(({ name }) => !hasWord(name, "frontEnd", "gateway"));
    const callers = backends.length > 0 ? backends : last;
    if (callers.length > MAX_ASSUMED_CALLERS) return [];
    const used = listUsedServices(services);
    const defined = listAddressedStores(services).filter(({ format }) => format !== "");
    return [...groupBy(defined, getFamily)].flatMap(([family, [target, other]]) =>
      other || used.has(target.name)
        ? []
        : callers.map((caller) => ({
            caller,
            target,
            reason: `it is the only ${family}, and no file shows who uses it`,
          })),
    );
  },
};
