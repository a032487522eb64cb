import { groupBy } from "../../kernel/collections.js";
import { createVariableEvidence } from "../model/evidence.js";
import { createUnmodeledService, type ImportedService } from "../model/importedService.js";

/**
 * Turns the addresses of outside providers into edges, each to an unmodeled service that is named after its host.
 * @param isWanted selects the hosts.
 */
export function addOutsideServices<Service extends ImportedService>(
  services: readonly Service[],
  isWanted: (host: string) => boolean,
): { readonly callers: Service[]; readonly providers: ImportedService[] } {
  const listCalls = ({ otherUses = [] }: Service) =>
    otherUses.filter((use) => use.outsideHost && !use.isSoft && isWanted(use.outsideHost));
  const toEdges = (calls: ReturnType<typeof listCalls>) =>
    [...groupBy(calls, ({ outsideHost }) => outsideHost!)].map(([name, [first]]) => ({
      name,
      ...createVariableEvidence(first.name!, first.at),
      origin: first.origin,
    }));
  const callers = services.map((service) => {
    const calls = listCalls(service);
    if (calls.length === 0) return service;
    const otherUses = service.otherUses!.filter((use) => !calls.includes(use));
    return { ...service, otherUses, dependsOn: [...(service.dependsOn ?? []), ...toEdges(calls)] };
  });
  const providers = toEdges(services.flatMap(listCalls))
    .filter(({ name }) => !services.some((service) => service.name === name))
    .map(({ name, at }) => createUnmodeledService(name, at, `the outside service ${name}`));
  return { callers, providers };
}
