import { majoritySize } from "../../../cluster/quorum/majority.js";
import type { LocatedConfigEntry, SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { createDurationWithUnit } from "../../model/configValueReader.js";
import type { ConfigFinding, ImportedValueWithOrigin } from "../../model/importedService.js";
import { withSummary } from "../../model/importedService.js";
import { createFinding } from "../../rules/findings.js";
import {
  buildIgnoredQuorumBeforeAfterSpec,
  describeQuorumCluster,
  type ImportedCluster,
} from "../shared/quorumService.js";

/** The settings of a node by their dotted names. A list is written with commas. */
export type ElasticsearchSettings = ReadonlyMap<string, LocatedConfigEntry>;

/** The sections that hold settings that matter for availability, and the most parts that their names have. */
const SECTION = /^(cluster|node|discovery|network|opensearch\w*|opendistro\w*|plugins)(\.|$)/;
const MAX_NAME_PARTS = 4;
/** Aliases can make a small file describe a vast tree. */
const MAX_SETTINGS = 10_000;

/** Flattens the mappings of an elasticsearch.yml, in which `a: {b: 1}` means `a.b: 1`. */
export function flattenElasticsearchSettings(root: YamlConfigNode): ElasticsearchSettings {
  const settings = new Map<string, LocatedConfigEntry>();
  const queue = root.entries.filter(({ key }) => SECTION.test(key)).map((node) => ({ key: node.key, node }));
  for (const { key, node } of queue) {
    const { text, items, entries, at, exists } = node;
    if (exists && entries.length === 0)
      settings.set(key, { key, at, text: text ?? items.map((item) => item.text).join() });
    if (key.split(".").length < MAX_NAME_PARTS && queue.length < MAX_SETTINGS)
      for (const child of entries) queue.push({ key: `${key}.${child.key}`, node: child });
  }
  return settings;
}

const SECONDS = new Map(Object.entries({ ms: 0.001, s: 1, m: 60, h: 3600, d: 86_400 }));

function parseTimeValue(
  entry: LocatedConfigEntry | undefined,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> | undefined {
  if (entry?.text === undefined) return undefined;
  const [, count, unit = ""] = /^([1-9]\d{0,8}) ?(ms|[smhd])$/.exec(entry.text.trim().toLowerCase()) ?? [];
  if (!count) return notes.reject(entry, "a whole number with a unit, such as 10s or 500ms");
  return { ...createDurationWithUnit(entry.key, Number(count) * SECONDS.get(unit)!), at: entry.at };
}

/**
 * Describes an Elasticsearch or OpenSearch cluster by its master-eligible nodes.
 * @param at the place of findings about settings that are absent.
 */
export function buildElasticsearchCluster(
  entries: ElasticsearchSettings,
  masters: ImportedValueWithOrigin<number>,
  at: SourceLocation,
  notes: ImportDiagnostics,
  product = "Elasticsearch",
): ImportedCluster {
  const find = (key: string) =>
    entries.get(`cluster.fault_detection.leader_check.${key}`) ??
    entries.get(`cluster.fault_detection.follower_check.${key}`);
  const checkTimeout =
    parseTimeValue(find("timeout"), notes) ??
    createDurationWithUnit("cluster.fault_detection.leader_check.timeout", 10);
  const describe = (seconds: number): string[] =>
    masters.value > 2 ? [`check timeout ${formatDuration(seconds)}`] : [];
  const cluster = describeQuorumCluster({
    at: masters.at ?? at,
    ...withSummary((current) => [product, ...describe(current(checkTimeout))].join(", ")),
    voters: masters,
    platform: "elasticsearch",
    settings: {
      checkTimeout,
      checkInterval: parseTimeValue(find("interval"), notes),
      checkRetries: notes.parseCount(find("retry_count"), 1),
      publishTimeout: parseTimeValue(entries.get("cluster.publish.timeout"), notes),
    },
    timeout: "checkTimeout",
    findings: checkMinimumMasterNodes(entries, masters.value, notes),
  });
  return { ...cluster, details: describe(checkTimeout.value) };
}

/** Before version 7, the quorum was a setting. Later versions ignore it, and have other names for discovery. */
function checkMinimumMasterNodes(
  entries: ElasticsearchSettings,
  masters: number,
  notes: ImportDiagnostics,
): ConfigFinding[] {
  const hosts = entries.get("discovery.zen.ping.unicast.hosts");
  if (!hosts || entries.has("cluster.initial_master_nodes")) return [];
  notes.omit(hosts.at, "The discovery of Elasticsearch 6 and earlier. The failover times are those of version 7.");
  const minimum = notes.parseCount(entries.get("discovery.zen.minimum_master_nodes"), 1);
  return flattenAndDropFalsy<ConfigFinding>(
    (minimum?.value ?? 1) < majoritySize(masters) &&
      createFinding("quorum-ignored", {
        at: minimum?.at ?? hosts.at,
        text: `minimum_master_nodes is less than a majority of the ${masters} nodes, so both sides of a network partition can elect a master (split brain).`,
        change: `Set \`discovery.zen.minimum_master_nodes\` to ${majoritySize(masters)}.`,
        effect: buildIgnoredQuorumBeforeAfterSpec(masters),
      }),
  );
}
