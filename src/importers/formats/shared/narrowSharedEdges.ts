import { listCalledServices, type ServiceWithConfigFormat } from "../../catalog/serviceTraits.js";
import { findEntryPoints, listNeededServices } from "../../inference/entryPoints.js";

type Service = ServiceWithConfigFormat;

/** Says whether other evidence shows that a service uses another. Undefined if there is none for that caller. */
type UsageTest = (caller: Service, target: Service) => boolean | undefined;

/**
 * Drops an edge from a shared ConfigMap or env file, if other evidence shows that the address is there for another
 * service. That evidence may be incomplete, so whatever users needed before stays needed.
 */
export function narrowSharedEdges(services: readonly Service[], uses: UsageTest): Service[] {
  const byName = new Map(services.map((service) => [service.name, service]));
  const test = (caller: Service, name: string): boolean | undefined =>
    byName.has(name) ? uses(caller, byName.get(name)!) : undefined;
  const confirmed = new Set(
    services.flatMap((caller) => listCalledServices(caller).filter((name) => test(caller, name))),
  );
  const narrow = (isNarrowed: (target: string) => boolean): Service[] =>
    services.map((caller) => ({
      ...caller,
      dependsOn: caller.dependsOn?.filter(
        ({ name, importedFrom }) =>
          !(importedFrom && confirmed.has(name) && isNarrowed(name) && test(caller, name) === false),
      ),
    }));
  const entries = confirmed.size > 0 ? findEntryPoints(services).map(({ name }) => name) : [];
  const before = listNeededServices(services, entries);
  const after = listNeededServices(
    narrow(() => true),
    entries,
  );
  return narrow((target) => after.has(target) || !before.has(target));
}
