// A recorded call proves that an edge exists. It does not prove that the caller fails without it, and a missing call
// proves nothing.

import { groupBy, unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import { parseClusterHostName } from "../catalog/hostNames.js";
import { getStoreKind, listCalledServices, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import type { ImportDiagnostics } from "../model/configValueReader.js";
import { createUnmodeledService, type ImportedDependency } from "../model/importedService.js";
import { toCommonName } from "./applicationCode/codeFolders.js";

type Service = ServiceWithConfigFormat;

/**
 * Adds the recorded calls for which the files have no edge. A name that no service has is reported, and becomes an
 * unmodeled service, so that what it calls in turn is still reached.
 * @param described the names of the services that hasim.yaml says something about, which need no report.
 */
export function addRecordedEdges(services: Service[], notes: ImportDiagnostics, described: readonly string[]) {
  if (notes.recordedCalls.length === 0) return services;
  const match = createNameMatcher(services);
  const unknown = new Map<string, Service>();
  const calls = notes.recordedCalls.map(({ at, ...names }) => {
    const [caller, target] = [names.caller, names.target].map((name) => {
      const known = match(name) ?? unknown.get(name);
      if (known) return known;
      const text = `${name}, which matches no service in the files. If it is one of them, use that name in this list.`;
      if (!described.includes(name)) notes.omissions.push({ at, text, kind: "unmatchedName", service: name });
      unknown.set(name, { ...createUnmodeledService(name, at, `the traced service ${name}`), format: "" });
      return unknown.get(name)!;
    }) as [Service, Service];
    const edge: ImportedDependency = { name: target.name, at, basis: { kind: "recorded" }, origin: "recorded call" };
    return { caller, edge };
  });
  const byCaller = groupBy(calls, ({ caller }) => caller);
  return [...services, ...unknown.values()].map((service) => {
    // Zipkin links a broker to the consumers of its messages, which it does not need.
    const recorded = getStoreKind(service) ? [] : (byCaller.get(service) ?? []).map(({ edge }) => edge);
    const stated = new Set(listCalledServices(service));
    return {
      ...service,
      dependsOn: [...(service.dependsOn ?? []), ...recorded.filter(({ name }) => !stated.has(name))],
    };
  });
}

/** A name in another script has no words. */
const toKey = (name: string): string => toCommonName(name) || name;

/** Returns a function that finds the only service that a name can mean. */
function createNameMatcher(services: readonly Service[]): (name: string) => Service | undefined {
  const byName = new Map(services.map((service) => [service.name, service]));
  const spellings = services.flatMap((service) =>
    [service.name.split("/").at(-1)!, ...(service.aliases ?? []), ...(service.hosts ?? [])].map((name) => ({
      service,
      key: toKey(name),
    })),
  );
  const bySpelling = groupBy(spellings, ({ key }) => key);
  const find = (name: string): Service[] => unique(bySpelling.get(toKey(name))?.map(({ service }) => service) ?? []);
  return memoize((name: string) => {
    // A mesh writes `service.namespace`. A manifest without a namespace may be applied to any.
    const { service = name, namespace } = parseClusterHostName(name) ?? {};
    const networks = [namespace, "default"].map((one) => `namespace ${one}`);
    const [only, other] = find(name)[0]
      ? find(name)
      : find(service).filter(({ network = "" }) => networks.includes(network));
    return byName.get(name) ?? (other ? undefined : only);
  });
}
