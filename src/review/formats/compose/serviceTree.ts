import { UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { joinPath } from "../../model/paths.js";
import { type ComposeVariables, interpolate } from "./variables.js";

/** What the services of one file are normalized with. */
export interface ServiceContext {
  readonly variables: ComposeVariables;
  /** The folder against which relative paths are resolved. */
  readonly folder: string;
  /** Returns the tag `reset` or `override`, if a node has one. */
  getTag(node: YamlConfigNode): string | undefined;
  /** The number of values that may still be copied. */
  readonly budget: { remaining: number };
}

/** Aliases can make a small file describe a vast tree. */
export const MAX_COMPOSE_VALUES = 1_000_000;
const MAX_DEPTH = 6;

/** The keys of a service that matter for availability. */
const KEYS = new Set(
  `image build command entrypoint container_name hostname networks network_mode links depends_on environment env_file labels
  ports expose volumes volumes_from configs secrets restart deploy scale profiles extends healthcheck extra_hosts`.split(
    /\s+/,
  ),
);

/** Resolves a path in a Compose file. One that was written on Windows may have backslashes. */
export const joinHostPath = (folder: string, path: string): string => joinPath(folder, path.replaceAll("\\", "/"));

/** A value that replaces the one in an earlier file instead of being merged with it. */
class Replacement extends YamlConfigNode {}

const toMap = (nodes: readonly YamlConfigNode[]) => new Map(nodes.map((node) => [node.key, node]));

const createMapping = ({ key, at }: YamlConfigNode, entries: readonly YamlConfigNode[]): YamlConfigNode =>
  new YamlConfigNode(key, at, toMap(entries));

const getContent = (node: YamlConfigNode) =>
  node.isMapping ? toMap(node.entries) : node.isList ? [...node.items] : node.text;

/**
 * Interpolates a service and gives each setting one form, in which files can be merged. `environment`, `labels`,
 * `depends_on` and `networks` become mappings; `volumes` a mapping from target to source, where a path on the host
 * contains a slash; `ports` a mapping whose keys are in the short syntax; `build` a mapping; `env_file` a list of paths.
 * @throws UnparsableFileError if the file's aliases expand to too many values.
 */
export function normalizeService(service: YamlConfigNode, context: ServiceContext): YamlConfigNode {
  const copy = (node: YamlConfigNode, depth: number): YamlConfigNode => {
    const { key, at, text } = node;
    if (--context.budget.remaining < 0)
      throw new UnparsableFileError(at, "expands to too many values; remove the aliases that repeat it");
    const children = depth < MAX_DEPTH ? [...node.entries, ...node.items].map((child) => copy(child, depth + 1)) : [];
    const plain =
      text === undefined
        ? new YamlConfigNode(key, at, node.isMapping ? toMap(children) : node.isList ? children : undefined)
        : new YamlConfigNode(key, findCountVariable(node, context)?.at ?? at, interpolate(text, context.variables));
    const normalize = depth === 1 || key === "labels" ? NORMALIZERS.get(key) : undefined;
    const result = normalize && plain.exists ? normalize(plain, context.folder) : plain;
    const tag = context.getTag(node);
    return tag ? new Replacement(key, at, tag === "reset" ? undefined : getContent(result)) : result;
  };
  if (context.getTag(service) === "reset") return new Replacement(service.key, service.at, undefined);
  const settings = service.entries.filter(({ key }) => KEYS.has(key)).map((node) => copy(node, 1));
  return new (context.getTag(service) ? Replacement : YamlConfigNode)(service.key, service.at, toMap(settings));
}

/** Finds the variable that sets a replica count, because its line is the one to edit. */
const findCountVariable = ({ key, text = "" }: YamlConfigNode, { variables }: ServiceContext) =>
  key === "replicas" || key === "scale" ? variables.get(/^\$\{?(\w+)/.exec(text)?.[1] ?? "") : undefined;

/** Turns a list of `name=value` or of names into a mapping. */
const listToMapping = (node: YamlConfigNode): YamlConfigNode =>
  node.isList
    ? createMapping(
        node,
        node.items.map(({ text = "", at }) => {
          const split = text.indexOf("=");
          return new YamlConfigNode(
            split < 0 ? text : text.slice(0, split),
            at,
            split < 0 ? undefined : text.slice(split + 1),
          );
        }),
      )
    : node;

function normalizeMount(mount: YamlConfigNode, folder: string): YamlConfigNode {
  const [first = "", second] = mount.text?.split(":") ?? [];
  const source = mount.get("source").text ?? (second === undefined ? "" : first);
  const isPath = /^[./~$]/.test(source) || mount.get("type").text === "bind";
  const path = isPath ? joinHostPath(folder, source).replace(/^[^/]*$/, "./$&") : source;
  return new YamlConfigNode(mount.get("target").text ?? second ?? first, mount.at, path);
}

function normalizePort(port: YamlConfigNode): YamlConfigNode {
  const address = ["host_ip", "published", "target"].flatMap((key) => port.get(key).text ?? []).join(":");
  const short = port.text ?? address + (port.get("protocol").text === "udp" ? "/udp" : "");
  return new YamlConfigNode(short.replace(/\/tcp$/, ""), port.at, short);
}

const NORMALIZERS = new Map<string, (node: YamlConfigNode, folder: string) => YamlConfigNode>([
  ["environment", listToMapping],
  ["labels", listToMapping],
  ["depends_on", listToMapping],
  ["networks", listToMapping],
  [
    "volumes",
    (node, folder) =>
      createMapping(
        node,
        node.items.map((mount) => normalizeMount(mount, folder)),
      ),
  ],
  ["ports", (node) => createMapping(node, node.items.map(normalizePort))],
  [
    "build",
    (node, folder) => {
      const context = node.text ?? node.get("context").text;
      const resolved =
        context === undefined ? [] : [new YamlConfigNode("context", node.at, joinHostPath(folder, context))];
      return createMapping(node, [...node.entries, ...resolved]);
    },
  ],
  [
    "env_file",
    (node, folder) => {
      const paths = (node.isList ? node.items : [node]).map(
        (item) => new YamlConfigNode("", item.at, joinHostPath(folder, item.text ?? item.get("path").text ?? "")),
      );
      return new YamlConfigNode(node.key, node.at, paths);
    },
  ],
]);

/**
 * Merges normalized trees as the Compose specification says ("Merge and override"): mappings by key, and lists by
 * appending, except for commands.
 */
export function mergeServiceTrees(base: YamlConfigNode | undefined, override: YamlConfigNode): YamlConfigNode {
  if (!base?.exists || override instanceof Replacement) return override;
  if (!override.exists) return base;
  if (base.isList && override.isList && !/^(command|entrypoint|test)$/.test(override.key)) {
    const items = new Map([...base.items, ...override.items].map((item) => [item.text ?? item, item]));
    return new YamlConfigNode(override.key, override.at, [...items.values()]);
  }
  if (!base.isMapping || !override.isMapping) return override;
  const entries = toMap(base.entries);
  for (const entry of override.entries) entries.set(entry.key, mergeServiceTrees(entries.get(entry.key), entry));
  return new YamlConfigNode(override.key, base.at, entries);
}
