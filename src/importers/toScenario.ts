import { listArchitectureNames } from "../architectures/registry.js";
import { formatSourceLocation } from "../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { serializeDuration } from "../input/units/duration.js";
import { type CommentedYamlField, formatCommentedYaml } from "../input/yaml/commentedYaml.js";
import type { ImportedService, ImportedServicePatch, ImportedValueWithOrigin } from "./shared/importedService.js";

/** Lists the fields of a service that have a value, with their paths. */
export const listImportedServiceFields = ({
  fields,
}: Pick<ImportedService, "fields">): [path: string, value: ImportedValueWithOrigin][] =>
  Object.entries(fields).filter((entry): entry is [string, ImportedValueWithOrigin] => entry[1] !== undefined);

/** Returns an imported value in scenario notation. */
export const importedValueToScenarioNotation = ({ value, formatTime }: ImportedValueWithOrigin): unknown =>
  formatTime ? serializeDuration(Number(value)) : value;

export const getServiceNodeCount = ({ fields }: ImportedService): number => Number(fields.nodes?.value ?? 1);

/** Summarizes a service: "Patroni on etcd, ttl 30s, 3 nodes". */
export const summarizeImportedService = (service: ImportedService): string =>
  flattenAndDropFalsy(
    service.summary,
    service.design && formatCountWithNoun(getServiceNodeCount(service), "node"),
  ).join(", ");

/**
 * Returns the architecture of a service, or undefined for an external one. A scheduler keeps its architecture even on
 * one node.
 */
export function inferServiceArchitecture(service: ImportedService): string | undefined {
  const { design } = service;
  if (design === undefined) return undefined;
  const isSingleNode = getServiceNodeCount(service) === 1 && design !== "placesPods";
  return listArchitectureNames((traits) => (isSingleNode ? traits.strategy === "none" : traits[design]))[0];
}

/**
 * Returns a copy of a service with a change applied. A platform setting that counts the nodes follows the new node
 * count.
 */
export function patchImportedService(
  service: ImportedService,
  { fields = {}, ...others }: ImportedServicePatch = {},
): ImportedService {
  const isReplaced = (path: string) => Object.keys(fields).some((other) => `${path}.`.startsWith(`${other}.`));
  const overrides = Object.entries(fields).map(([path, value]) => [
    path,
    value === undefined ? value : { value, why: "" },
  ]);
  const nodes = Object.fromEntries(overrides).nodes ?? service.fields.nodes;
  const kept = listImportedServiceFields(service)
    .filter(([path]) => !isReplaced(path))
    .map(([path, value]) => [path, value === service.fields.nodes ? nodes : value]);
  return { ...service, ...others, fields: Object.fromEntries([...kept, ...overrides]) };
}

/**
 * Formats services as scenario YAML: a cluster for one service, a stack for several. Each value's comment gives its
 * source line.
 */
export function formatServicesAsScenario(
  services: readonly ImportedService[],
  title: string,
  heading: readonly string[] = [],
  topFields: readonly CommentedYamlField[] = [],
): string {
  const [first] = services;
  const fields = services.length === 1 && first!.design ? buildClusterFields(first!) : buildStackFields(services);
  return formatCommentedYaml([{ path: ["title"], value: title }, ...topFields, ...fields], heading);
}

const buildClusterFields = (service: ImportedService): CommentedYamlField[] =>
  flattenAndDropFalsy<CommentedYamlField>(
    buildServiceFields(service),
    service.domains?.length ? { path: ["sites"], value: service.domains } : undefined,
  );

function buildStackFields(services: readonly ImportedService[]): CommentedYamlField[] {
  const usedDomains = ({ domains = [] }: ImportedService) => domains.filter(({ nodes }) => nodes > 0);
  const shared = services.filter((service) => usedDomains(service).length === service.domains?.length);
  const sites = new Map(shared.flatMap(usedDomains).map(({ name, kind }) => [name, { name, kind }]));
  const names = new Set(services.map(({ name }) => name));
  const perService = services.flatMap((service) => {
    const needed = (service.dependsOn ?? []).filter((name) => names.has(name));
    const placement = Object.fromEntries(usedDomains(service).map(({ name, nodes }) => [name, nodes]));
    // Every site of a stack must hold nodes, so a service with a witness-only site keeps its own sites.
    const isShared = shared.includes(service) && usedDomains(service).length > 0;
    const own = flattenAndDropFalsy<CommentedYamlField>(
      isShared ? [...buildServiceFields(service), { path: ["in"], value: placement }] : buildClusterFields(service),
      needed.length > 0 && { path: ["dependsOn"], value: needed },
    );
    return own
      .filter(({ path }) => path[0] !== "prices")
      .map((field) => ({ ...field, path: ["stack", "services", service.name, ...field.path] }));
  });
  // A stack has one price list.
  const prices = services.flatMap(buildServiceFields).find(({ path }) => path[0] === "prices");
  return flattenAndDropFalsy<CommentedYamlField>(
    prices,
    sites.size > 0 && { path: ["stack", "sites"], value: [...sites.values()] },
    perService,
  );
}

function buildServiceFields(service: ImportedService): CommentedYamlField[] {
  const architecture = inferServiceArchitecture(service);
  return flattenAndDropFalsy<CommentedYamlField>(
    architecture && {
      path: ["architecture"],
      value: architecture,
      comment: `${formatSourceLocation(service.at)}: ${service.summary}`,
    },
    listImportedServiceFields(service).map(([path, value]) => ({
      path: path.split("."),
      value: importedValueToScenarioNotation(value),
      comment: describeOrigin(value),
    })),
  );
}

function describeOrigin({ origin, at, isAssumed, formatTime }: ImportedValueWithOrigin): string | undefined {
  if (isAssumed) return `assumed: ${origin}`;
  if (at) return `${formatSourceLocation(at)}: ${origin}`;
  return formatTime ? `default for ${origin}` : origin || undefined;
}

/** Returns the values of a service as a standalone cluster, by scenario path. */
export const serviceToScenarioValues = (service: ImportedService): Record<string, unknown> =>
  Object.fromEntries(buildClusterFields(service).map(({ path, value }) => [path.join("."), value]));
