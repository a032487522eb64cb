import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { evenSplitPartSize, isObject, listEntries } from "../../kernel/collections.js";
import { SERVICE_ROLE_KEYS } from "../../scenario/stack/stackSchema.js";
import type { ConfigFinding, ImportedService, ImportedValueWithOrigin } from "../model/importedService.js";
import { RULES } from "../model/rules.js";
import { isImportedWorkload } from "../scenario/pooledServices.js";
import { checkRedundancy } from "./checkRedundancy.js";
import type { RepositorySettings } from "./parseSettings.js";

/** The keys of a service in hasim.yaml that concern the graph, and not the service itself. */
const GRAPH_KEYS = ["dependsOn", "doesNotDependOn", "ignore", "optional"];
/** The keys that a cluster has only as part of a stack. */
const STACK_KEYS: readonly string[] = [
  ...SERVICE_ROLE_KEYS,
  "price",
  "cores",
  "memory",
  "priority",
  "perHost",
  "pinnedTo",
];
/** The keys that say what kind of service it is. */
const KIND_KEYS = ["managed", "architecture", "availability"];

/** Lists the keys that hasim.yaml sets on a service itself, with their values in its notation. */
export const listDescribedKeys = (settings: RepositorySettings, name: string): [key: string, value: unknown][] =>
  listEntries(settings.getNotation(["services", name])).filter(([key]) => !GRAPH_KEYS.includes(key));

/** Whether hasim.yaml says enough about a service to model it without other files. */
export const isFullyDescribed = (settings: RepositorySettings, name: string): boolean =>
  listDescribedKeys(settings, name).some(([key]) => KIND_KEYS.includes(key));

/** Where an imported service keeps the keys of a workload. The first path that it has is used, or else the last. */
const CLUSTER_PATHS = new Map<string, readonly string[]>([
  ["replicas", ["pods.count", "nodes"]],
  ["need", ["pods.need", "service.need"]],
]);

/** Applies a service's keys in hasim.yaml. They replace its model if they change its kind, and otherwise adjust it. */
export function describeService<Service extends ImportedService>(
  given: Service,
  settings: RepositorySettings,
): Service {
  const entries = listDescribedKeys(settings, given.name);
  if (entries.length === 0) return given;
  const keys = entries.map(([key]) => key);
  const isEstimateOnly = given.fields.managed && !keys.includes("managed") && !keys.includes("architecture");
  const isReplaced = isFullyDescribed(settings, given.name) && !isEstimateOnly;
  const service: Service = isReplaced
    ? {
        ...given,
        ...NO_MODEL,
        fields: keys.includes("managed") && given.fields.managed ? { size: given.fields.size } : {},
      }
    : given;
  const known = Object.keys(service.fields).filter((path) => service.fields[path]);
  const toPath = (key: string): string => {
    const paths = CLUSTER_PATHS.get(key);
    return paths ? (paths.find((path) => known.includes(path)) ?? paths.at(-1)!) : key;
  };
  /** Splits a block into its keys where the other files set some of them, so that those stay. */
  const flatten = (path: string, source: readonly string[], value: unknown): [string, ImportedValueWithOrigin][] =>
    isObject(value) && !Array.isArray(value) && known.some((other) => other.startsWith(`${path}.`))
      ? listEntries(value).flatMap(([key, inner]) => flatten(`${path}.${key}`, [...source, key], inner))
      : [[path, { value, origin: source.join("."), at: settings.locate(["services", given.name, ...source]) }]];
  // A workload's entry in a stack is derived from its own fields, and takes any other key as it is.
  const isStackKey = (key: string): boolean =>
    STACK_KEYS.includes(key) ||
    (isImportedWorkload(service) && !CLUSTER_PATHS.has(key) && key !== "platform" && key !== "disruptions");
  const changes = new Map(
    entries.filter(([key]) => !isStackKey(key)).flatMap(([key, value]) => flatten(toPath(key), [key], value)),
  );
  const stackFields = entries.filter(([key]) => isStackKey(key)).flatMap(([key, value]) => flatten(key, [key], value));
  const pods = changes.get("pods.count");
  const perNode = Math.ceil(Number(pods?.value) / Number(service.fields.nodes?.value));
  if (pods && perNode > Number(service.fields["pods.perNode"]?.value ?? 1))
    changes.set("pods.perNode", { ...pods, value: perNode });
  const isChanged = (path: string): boolean =>
    [...changes.keys()].some((changed) => `${path}.`.startsWith(`${changed}.`));
  const kept = Object.entries(service.fields)
    .filter(([path]) => !isChanged(path))
    // A platform setting that counts the nodes follows them.
    .map(([path, value]) => [path, value === service.fields.nodes ? (changes.get("nodes") ?? value) : value]);
  const isResized = ["replicas", "nodes"].some((key) => keys.includes(key));
  const isOutdated = ({ code, effect }: ConfigFinding): boolean =>
    (isResized && RULES[code].isAboutCount) || Object.keys(effect?.fixed?.fields ?? {}).some(isChanged);
  // An availability for a service without a figure does not change what its files show, such as a missing standby.
  const isFigureOnly = given.stub?.isUnmodeled && !keys.includes("managed") && !keys.includes("architecture");
  const stillTrue = (given.findings ?? []).filter(
    ({ effect, code }) => (isFigureOnly && !effect) || (code === "scaled-to-zero" && !isResized),
  );
  const nodes = Number(changes.get("nodes")?.value);
  return {
    ...service,
    summary: isReplaced
      ? summarizeDescription(entries)
      : `${service.summary}; ${joinWithAnd(entries.map(formatEntry))} in hasim.yaml`,
    fields: Object.fromEntries([...kept, ...changes]),
    stackFields:
      stackFields.length > 0 ? { ...service.stackFields, ...Object.fromEntries(stackFields) } : service.stackFields,
    domains: nodes ? spreadNodes(service.domains, nodes) : service.domains,
    standalone: isResized ? undefined : service.standalone,
    findings: isReplaced
      ? [...checkRedundancy(given.name, settings), ...stillTrue]
      : service.findings?.filter((finding) => !isOutdated(finding)),
  };
}

const NO_MODEL = {
  ...{ design: undefined, pool: undefined, domains: undefined, standalone: undefined, stub: undefined },
  ...{
    findings: undefined,
    stackFields: undefined,
    reportedElsewhere: undefined,
    assumptions: undefined,
    timeoutPath: undefined,
    isGuest: undefined,
    unreadSettings: undefined,
  },
};

const formatEntry = ([key, value]: readonly [string, unknown]): string => (isObject(value) ? key : `${key} ${value}`);

const summarizeDescription = (entries: readonly [string, unknown][]): string =>
  `${entries
    .filter(([key]) => KIND_KEYS.includes(key))
    .map(formatEntry)
    .join(", ")}, as hasim.yaml says`;

/** Spreads another number of nodes evenly over the same failure domains. */
function spreadNodes(domains: ImportedService["domains"], count: number): ImportedService["domains"] {
  const used = domains?.filter(({ nodes }) => nodes > 0).slice(0, count) ?? [];
  return (
    domains && [
      ...used.map((domain, i) => ({ ...domain, nodes: evenSplitPartSize(count, used.length, i) })),
      ...domains.filter(({ nodes }) => nodes === 0),
    ]
  );
}
