import {
  extractHost,
  type ImportedTextFile,
  isTemplatePlaceholder,
  type SourceLocation,
} from "../../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments } from "../../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { unique } from "../../../kernel/collections.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { assumeNodeCount, type ImportedService, type ImportedValueWithOrigin } from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { detectNodesOnSameHost } from "../../rules/redundancy.js";
import { extractLeadingIdentifier, groupByKey } from "../shared/replicaZonesAndFindings.js";
import { buildElasticsearchCluster, type ElasticsearchSettings, flattenElasticsearchSettings } from "./cluster.js";

const OWN_SETTING =
  /^(cluster\.initial_(master|cluster_manager)_nodes|discovery\.(seed_hosts|seed_providers|type|zen\.[\w.]+)|node\.(master|roles)) *:/m;
const OWN_NAME = /(^|[/\\])(elasticsearch|opensearch)[\w.-]{0,60}\.ya?ml$/;

export const elasticsearchImporter: ConfigFileImporter = {
  name: "Elasticsearch",
  files: "`elasticsearch.yml` or `opensearch.yml`, of one node or of all",
  extracts: "master-eligible nodes, fault detection, the publish timeout, minimum_master_nodes",
  recognizes: ({ file, text }) =>
    OWN_SETTING.test(text) ||
    (/^discovery *:/m.test(text) && /^ +(seed_hosts *:|type *: *["']?single-node)/m.test(text)) ||
    (/^cluster\.name *:/m.test(text) && /^(network\.host|http\.port|xpack\.security\.\w+) *:/m.test(text)) ||
    (OWN_NAME.test(file) &&
      !/^(apiVersion|services) *:/m.test(text) &&
      /^(cluster|node|network|path|http|xpack)(\.[\w.]+)? *:/m.test(text)) ||
    (/^cluster *:/m.test(text) && /^ +initial_(master|cluster_manager)_nodes *:/m.test(text)),
  parse(sources, notes) {
    const nodes = sources.flatMap((source) =>
      parseYamlConfigDocuments(source).map((root) => ({
        source,
        at: root.at,
        entries: flattenElasticsearchSettings(root),
      })),
    );
    return groupByKey(nodes, ({ entries }) => entries.get("cluster.name")?.text).map((group) =>
      buildService(group, notes),
    );
  },
};

interface NodeFile {
  readonly source: ImportedTextFile;
  readonly at: SourceLocation;
  readonly entries: ElasticsearchSettings;
}

const FIRST_MASTERS = ["cluster.initial_master_nodes", "cluster.initial_cluster_manager_nodes"];
const SEEDS = ["discovery.seed_hosts", "discovery.zen.ping.unicast.hosts"];

const listValues = ({ entries }: NodeFile, key: string): string[] =>
  unique((entries.get(key)?.text ?? "").split(",").flatMap((text) => /\S+/.exec(text)?.[0] ?? []));

const isMasterEligible = ({ entries }: NodeFile): boolean =>
  entries.get("node.master")?.text !== "false" &&
  /master|cluster_manager/.test(entries.get("node.roles")?.text ?? "master");

function buildService(files: readonly [NodeFile, ...NodeFile[]], notes: ImportDiagnostics): ImportedService {
  const first = files.find(isMasterEligible) ?? files[0];
  const { source, at, entries } = first;
  const product = /opensearch|cluster_manager/i.test(source.file + source.text) ? "OpenSearch" : "Elasticsearch";
  const masters = countMasters(first, files.filter(isMasterEligible).length);
  const seeds = SEEDS.flatMap((key) => listValues(first, key)).map(extractHost);
  const shared = detectNodesOnSameHost(seeds.length === masters.value ? seeds : [], at, masters.value < 3);
  const cluster = buildElasticsearchCluster(entries, masters, at, notes, product);
  if (masters.value > 1)
    notes.omit(at, "Data nodes and the replicas of each index. The model assumes that every shard has a replica.");
  const name = extractLeadingIdentifier(entries.get("cluster.name")?.text);
  return {
    ...cluster,
    name: name && !isTemplatePlaceholder(name) ? name : product.toLowerCase(),
    at,
    engine: product.toLowerCase(),
    hosts: seeds,
    domains: shared.domains,
    findings: flattenAndDropFalsy(cluster.findings, shared.findings),
  };
}

/** Counts the master-eligible nodes. A cluster may be bootstrapped by fewer, and a node's seeds may omit itself. */
function countMasters(file: NodeFile, files: number): ImportedValueWithOrigin<number> {
  const type = file.entries.get("discovery.type");
  if (type?.text === "single-node") return { value: 1, origin: type.key, at: type.at };
  const count = (keys: readonly string[]) => Math.max(...keys.map((key) => listValues(file, key).length));
  const initial = count(FIRST_MASTERS);
  const seeds = count(SEEDS);
  const entry = FIRST_MASTERS.map((key) => file.entries.get(key)).find(Boolean);
  const isOpenEnded =
    file.entries.has("discovery.seed_providers") ||
    [...FIRST_MASTERS, ...SEEDS].some((key) => isTemplatePlaceholder(file.entries.get(key)?.text ?? ""));
  if (entry && initial >= Math.max(files, Math.min(3, seeds), isOpenEnded ? 2 : 1))
    return { value: initial, origin: entry.key, at: entry.at };
  const own = ["node.name", "network.host"].flatMap((key) => listValues(file, key)).map(extractHost);
  const listsItself = SEEDS.some((key) => listValues(file, key).some((seed) => own.includes(extractHost(seed))));
  if (seeds > 1 && seeds >= files)
    return seeds === 2 && !listsItself
      ? assumeNodeCount(3, "this one and its two seed hosts")
      : assumeNodeCount(seeds, "one per seed host");
  if (files > 1) return assumeNodeCount(files, "one per config file");
  return isOpenEnded
    ? assumeNodeCount(3, "because the file does not list them")
    : assumeNodeCount(1, "because the file names no other node");
}
