import {
  type ImportedTextFile,
  type LocatedConfigEntry,
  normalizeLineEnds,
  type SourceLocation,
} from "../../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { groupBy, unique } from "../../../../kernel/collections.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import { ImportDiagnostics } from "../../../model/configValueReader.js";
import { ignoreUnparsable } from "../../../model/ignoreUnparsable.js";
import type { ImportedService } from "../../../model/importedService.js";
import type { ConfigFileImporter } from "../../../model/importerInterface.js";
import type { ManifestIndex } from "../manifests.js";

/** The configuration of a data store, wherever its manifests keep it. */
export interface StoreConfig {
  /** Single settings, in ascending order of precedence. Their values may be secret, and are never quoted. */
  readonly entries: readonly LocatedConfigEntry[];
  /** Config files and scripts that are embedded in a manifest as strings. */
  readonly files: readonly YamlConfigNode[];
}

/** The embedded files of one pod are read up to this many characters in all, the size limit of a ConfigMap. */
const MAX_EMBEDDED_LENGTH = 1024 * 1024;
/** Longer lines are not searched for settings. */
const MAX_SETTING_LINE_LENGTH = 2000;

/** Reads the environment, arguments and mounted ConfigMaps of all containers of a pod. */
export function readPodConfig(pod: YamlConfigNode, namespace: string | undefined, index: ManifestIndex): StoreConfig {
  const containers = [...pod.get("initContainers").items, ...pod.get("containers").items];
  const variables = containers.flatMap((container) => listVariables(container, namespace, index));
  const mounted = pod
    .get("volumes")
    .items.flatMap((volume) => [volume, ...volume.get("projected", "sources").items])
    .flatMap(
      (source) =>
        index.find("ConfigMap", source.get("configMap", "name").text, namespace)?.tree.get("data").entries ?? [],
    );
  const commands = containers.map(listCommandWords);
  const embedded = [...variables, ...commands.flat()].filter(({ text }) => text?.includes("\n"));
  const { entries, files } = readEmbeddedFiles([...mounted, ...embedded]);
  return { entries: [...entries, ...variables, ...commands.flatMap(parseFlags)], files };
}

/** Lists a container's variables with the values in the manifests and ConfigMaps. Of the same name, the last wins. */
export function listVariables(container: YamlConfigNode, namespace: string | undefined, index: ManifestIndex) {
  const getData = (source: YamlConfigNode) =>
    index.find("ConfigMap", source.get("name").text, namespace)?.tree.get("data");
  const own = container.get("env").items.map((variable) => {
    const reference = variable.get("valueFrom", "configMapKeyRef");
    const value = getData(reference)?.get(reference.get("key").text ?? "") ?? variable.get("value");
    return value.withKey(variable.get("name").text ?? "");
  });
  return [
    ...container.get("envFrom").items.flatMap((source) => getData(source.get("configMapRef"))?.entries ?? []),
    ...own,
  ];
}

export const listCommandWords = (container: YamlConfigNode): YamlConfigNode[] =>
  ["command", "args"].flatMap((key) => container.get(key).items);

/** Reads the lines of the forms `key = value`, `key: value` and `key value` of embedded files. */
export function readEmbeddedFiles(nodes: readonly YamlConfigNode[]): StoreConfig {
  let length = 0;
  const files = unique(nodes).filter(({ text = "" }) => {
    length += text.length;
    return text !== "" && length <= MAX_EMBEDDED_LENGTH;
  });
  const entries = files.flatMap((file) =>
    file.text!.split("\n").flatMap((line, i) => {
      const setting = line.length <= MAX_SETTING_LINE_LENGTH && parseSettingLine(line.replace(/(^|\s)#.*/, "").trim());
      return setting ? [{ ...setting, at: locateEmbeddedLine(file, i + 1) }] : [];
    }),
  );
  return { entries, files };
}

const SETTING_LINE = /^(?:export |echo ["']|")?([A-Za-z][\w.-]*)(?:"?\s*[=:]|\s|$)(.*)/;
const SENTINEL_LINE = /\bsentinel (?:monitor \S+ \S+ \S+|(down-after-milliseconds|failover-timeout) \S+) ([^\s"']+)/;

function parseSettingLine(line: string): { key: string; text: string } | undefined {
  const [, directive = "quorum", value] = SENTINEL_LINE.exec(line) ?? [];
  if (value) return { key: directive, text: value };
  const [, key, text = ""] = SETTING_LINE.exec(line) ?? [];
  return key ? { key, text: text.trim() } : undefined;
}

/** Parses `--key=value` and `--key value`, also where a shell command line is one word. */
function parseFlags(words: readonly YamlConfigNode[]): LocatedConfigEntry[] {
  const tokens = words.flatMap((word) =>
    (word.text ?? "").split("\n").flatMap(
      (line, i) =>
        line
          .replace(/(^|\s)#.*/, "")
          .match(/\S+/g)
          ?.map((text) => ({ text, word, i })) ?? [],
    ),
  );
  return tokens.flatMap(({ text, word, i }, position) => {
    const [, key, value] = /^["']?(?:--?|(?=[a-z]+\.[\w.]+=))([A-Za-z][\w.-]*)(?:=(.*))?/.exec(text) ?? [];
    const next = tokens[position + 1]?.text ?? "-";
    const at = locateEmbeddedLine(word, i + 1);
    return key ? [{ key, text: value ?? (/^[-\\]/.test(next) ? "true" : next), at }] : [];
  });
}

/** Returns where a line of an embedded file is, assuming that it is written as a block scalar. */
function locateEmbeddedLine({ at, text }: YamlConfigNode, line: number): SourceLocation {
  if (at.file.endsWith(".json") || !text!.includes("\n")) return at;
  // A ConfigMap that Kustomize generates from a file points at the start of that file.
  return { ...at, line: at.line <= 1 ? line : at.line + line };
}

/** The prefixes that images put before a setting's name to make it an environment variable. */
const VARIABLE_PREFIX =
  /^(KAFKA(_CFG)?|ETCD|ZOO|ZOOKEEPER|ZK|REPMGR|PATRONI|(REDIS|VALKEY)(_SENTINEL)?|SENTINEL|ELASTICSEARCH|OPENSEARCH|CASSANDRA|CONSUL|RABBITMQ)_/;

const normalizeKey = (key: string): string =>
  key
    .replace(VARIABLE_PREFIX, "")
    .replace(/[^A-Za-z\d]/g, "")
    .toLowerCase();

const ENTRIES_BY_KEY = new WeakMap<StoreConfig["entries"], ReadonlyMap<string, LocatedConfigEntry[]>>();

/**
 * Finds the entry in effect for a setting in any of its spellings: `tickTime` is also `ZOO_TICK_TIME` and
 * `--tick_time`. Quotes around the value are removed.
 */
export function findSetting({ entries }: StoreConfig, ...keys: readonly string[]): LocatedConfigEntry | undefined {
  const byKey = getOrCompute(ENTRIES_BY_KEY, entries, () => groupBy(entries, ({ key }) => normalizeKey(key)));
  const matching = keys.flatMap((key) => byKey.get(normalizeKey(key)) ?? []).filter(({ text }) => text !== undefined);
  // A script that passes a variable on is less informative than the variable.
  const entry = matching.findLast(({ text }) => !text!.includes("$")) ?? matching.at(-1);
  return entry && { key: entry.key, at: entry.at, text: entry.text!.replace(/^["']|["'],?$|,$/g, "") };
}

/** Finds the first entry that matches a pattern when written as `key=value`. */
export const findEvidence = ({ entries }: StoreConfig, pattern: RegExp): LocatedConfigEntry | undefined =>
  entries.find(({ key, text = "" }) => pattern.test(`${key}=${text.slice(0, MAX_SETTING_LINE_LENGTH)}`));

/**
 * Imports the last embedded file that an importer can read, with its locations pointing into the manifest. Many such
 * files are templates that a script completes, so their problems are not reported.
 */
export function importEmbeddedFile({ files }: StoreConfig, importer: ConfigFileImporter): ImportedService | undefined {
  for (const node of files.toReversed()) {
    const source: ImportedTextFile = { file: node.at.file, text: normalizeLineEnds(node.text!) };
    if (!importer.recognizes(source)) continue;
    const service = ignoreUnparsable(() => importer.parse([source], new ImportDiagnostics()))?.[0];
    if (service) return relocateService(service, node);
  }
  return undefined;
}

function relocateService(service: ImportedService, node: YamlConfigNode): ImportedService {
  const relocate = <T extends { readonly at?: SourceLocation | undefined }>(item: T): T =>
    item.at ? { ...item, at: locateEmbeddedLine(node, item.at.line) } : item;
  const fields = Object.entries(service.fields).map(([path, value]) => [path, value && relocate(value)]);
  return { ...service, fields: Object.fromEntries(fields), findings: service.findings?.map(relocate) };
}

export const mergeConfigs = (configs: readonly StoreConfig[]): StoreConfig => ({
  entries: configs.flatMap(({ entries }) => entries),
  files: configs.flatMap(({ files }) => files),
});
