import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { groupBy } from "../../kernel/collections.js";
import { getStoreKind, isWorker, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import { hasWord, listDistinctiveWords, toWords } from "../catalog/words.js";
import { getVariableName } from "../model/evidence.js";
import type { ImportedDependency } from "../model/importedService.js";

interface ImportedEdge {
  readonly caller: ServiceWithConfigFormat;
  readonly edge: ImportedDependency;
}

/**
 * Removes the edges that services have only because they import a whole ConfigMap, Secret or env file that others
 * import too. Taken literally, such a file makes every service call every other. The edges that stay say so if
 * many services have the same line.
 */
export function dropUnlikelySharedEdges(services: readonly ServiceWithConfigFormat[]): ServiceWithConfigFormat[] {
  const kinds = new Map(services.map((service) => [service.name, getStoreKind(service)]));
  const imported = services.flatMap((caller) =>
    (caller.dependsOn ?? []).filter(({ importedFrom }) => importedFrom).map((edge) => ({ caller, edge })),
  );
  const selected = new Set(
    services.flatMap(({ dependsOn = [] }) => dependsOn.filter(({ importedFrom }) => !importedFrom).map(locate)),
  );
  const unlikely = new Set(
    [...groupBy(imported, ({ edge }) => edge.importedFrom).values()].flatMap((edges) => [
      ...listUnlikelyEdges(edges, kinds),
      ...listKeysOfOthers(edges, selected),
    ]),
  );
  const identify = (edge: ImportedDependency): string => `${edge.importedFrom} ${getVariableName(edge)} ${edge.name}`;
  const sharers = groupBy(imported, ({ edge }) => identify(edge));
  const markShared = (edge: ImportedDependency): ImportedDependency => {
    const count = new Set(sharers.get(identify(edge))?.map(({ caller }) => caller)).size;
    return count > 2 ? { ...edge, origin: `${edge.origin}, shared by ${count} services` } : edge;
  };
  return services.map((service) => ({
    ...service,
    dependsOn: service.dependsOn?.filter((edge) => !unlikely.has(edge)).map(markShared),
  }));
}

const locate = ({ at }: ImportedDependency): string => formatSourceLocation(at);

/** If services pick several keys for the same target one by one, each has a key of its own, and the others use none. */
const listKeysOfOthers = (edges: readonly ImportedEdge[], selected: ReadonlySet<string>): ImportedDependency[] =>
  [
    ...groupBy(
      edges.map(({ edge }) => edge).filter((edge) => selected.has(locate(edge))),
      ({ name }) => name,
    ).values(),
  ]
    .filter((same) => new Set(same.map(locate)).size > 1)
    .flat();

/**
 * The importers that users reach, or else those that the file does not name, are the front: they call the services that
 * it names. The others use the stores. A store's key that names one importer, such as ORDERS_DB_URL, is that one's.
 * A user interface or web server leaves the stores to a back end that imports the file too, even if users reach both.
 */
function listUnlikelyEdges(
  edges: readonly ImportedEdge[],
  kinds: ReadonlyMap<string, ReturnType<typeof getStoreKind>>,
): ImportedDependency[] {
  const importers = new Map(edges.map(({ caller }) => [caller.name, caller]));
  if (importers.size < 2) return [];
  const applications = [...importers.values()].filter(({ name, auxiliaryRole }) => !kinds.get(name) && !auxiliaryRole);
  const named = new Set(edges.filter(({ edge }) => !edge.isSoft).map(({ edge }) => edge.name));
  const exposed = applications.filter(({ exposedBy }) => exposedBy);
  const unnamed = applications.filter(({ name }) => !named.has(name));
  const front = new Set(([exposed, unnamed].find(({ length }) => length > 0) ?? applications).map(({ name }) => name));
  const hasBackends = applications.some(({ name }) => named.has(name) && !front.has(name));
  const api = applications.find(({ name }) => hasWord(name, "api"));
  const isInterface = (name: string): boolean =>
    hasWord(name, "frontEnd", "gateway") ||
    /\bnginx$/.test(toWords(name)) ||
    (/(?:^|-)web$/.test(toWords(name)) &&
      api !== undefined &&
      api.program?.image !== importers.get(name)!.program?.image);
  const hasServer = applications.some((service) => !isInterface(service.name) && !isWorker(service));
  const leavesStores = (name: string): boolean => (front.has(name) && hasBackends) || (isInterface(name) && hasServer);
  const byWord = groupBy(
    applications.flatMap(({ name }) => listDistinctiveWords(name).map((word) => ({ word, name }))),
    ({ word }) => word,
  );
  const findOwner = (edge: ImportedDependency): string | undefined =>
    listDistinctiveWords(getVariableName(edge))
      .map((word) => byWord.get(word))
      .find((owners) => owners?.length === 1)?.[0].name;
  const isLikely = ({ caller: { name }, edge }: ImportedEdge): boolean => {
    const target = kinds.get(edge.name);
    if (kinds.get(name)) return target?.family === "coordinator";
    if (target) return (findOwner(edge) ?? (leavesStores(name) ? undefined : name)) === name;
    if (!importers.has(edge.name)) return front.has(name) || !named.has(name) || Boolean(edge.isSoft);
    return front.has(name) && !(named.has(name) && importers.get(edge.name)!.exposedBy);
  };
  return edges.filter((item) => !isLikely(item)).map(({ edge }) => edge);
}
