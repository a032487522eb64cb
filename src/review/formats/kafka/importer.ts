import {
  extractHost,
  type ImportedTextFile,
  isLoopbackOrWildcardHost,
  isTemplatePlaceholder,
  type LocatedConfigEntry,
  parseKeyValueLines,
  type SourceLocation,
  splitConfigLines,
} from "../../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { unique } from "../../../kernel/collections.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import {
  assumeNodeCount,
  type ConfigFinding,
  createAssumedValue,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { findDuplicate } from "../../model/listHelpers.js";
import { createFinding } from "../../rules/findings.js";
import { checkVoterCount, detectNodesOnSameHost } from "../../rules/redundancy.js";
import { groupByKey } from "../shared/replicaZonesAndFindings.js";
import {
  buildKafkaBrokerCluster,
  buildKafkaControllerCluster,
  KAFKA_REPLICATION_SETTINGS,
  type KafkaSettings,
} from "./clusters.js";

export const kafkaImporter: ConfigFileImporter = {
  name: "Kafka",
  files: "`server.properties` of one node or of all, with KRaft or ZooKeeper",
  extracts:
    "brokers, controllers, replication factors, min.insync.replicas, broker.rack, session timeouts, unclean leader election",
  recognizes: ({ text }) =>
    /^[ \t]*(process\.roles|controller\.quorum\.voters|broker\.id|log\.dirs)[ \t]*=/m.test(text) &&
    /^[ \t]*(zookeeper\.connect|controller\.(quorum|listener)\.[\w.]+)[ \t]*=/m.test(text),
  parse: (sources, notes) =>
    groupByKey(sources.map(parseNode), ({ coordinators }) => coordinators.toSorted().join()).flatMap((nodes) =>
      buildServices(nodes, notes),
    ),
};

/** The file of one broker or controller. */
interface KafkaNode {
  readonly at: SourceLocation;
  readonly entries: KafkaSettings;
  readonly id: LocatedConfigEntry | undefined;
  readonly isBroker: boolean;
  readonly isController: boolean;
  /** The setting that lists the controllers or ZooKeeper servers, and their addresses. */
  readonly quorum: LocatedConfigEntry | undefined;
  readonly coordinators: readonly string[];
}

function parseNode(source: ImportedTextFile): KafkaNode {
  const all = parseKeyValueLines(splitConfigLines(source, /^[#!].*/));
  const entries = new Map(all.filter(({ text }) => text).map((entry) => [entry.key, entry]));
  const roles = entries.get("process.roles")?.text;
  const quorum = roles
    ? (entries.get("controller.quorum.voters") ?? entries.get("controller.quorum.bootstrap.servers"))
    : entries.get("zookeeper.connect");
  return {
    at: all[0]?.at ?? { file: source.file, line: 1 },
    entries,
    id: entries.get("node.id") ?? entries.get("broker.id"),
    isBroker: roles?.trim() !== "controller",
    isController: roles?.includes("controller") ?? false,
    quorum,
    coordinators: listAddresses(quorum),
  };
}

/** Splits a list of addresses. Anything after a space is dropped, because a line that ran into it may hold secrets. */
const listAddresses = (entry: LocatedConfigEntry | undefined): string[] =>
  (entry?.text?.replace(/, +/g, ",").split(/\s/)[0] ?? "").split(",").filter(Boolean);

function buildServices(nodes: readonly [KafkaNode, ...KafkaNode[]], notes: ImportDiagnostics): ImportedService[] {
  const files = nodes.filter(({ isBroker }) => isBroker);
  const [first] = files;
  const coordinator = buildCoordinator(nodes, notes);
  if (!first) return [coordinator];
  const voters = first.isController ? first.coordinators.map(extractHost) : [];
  const advertised = files.flatMap(({ entries }) =>
    listAddresses(entries.get("advertised.listeners")).slice(0, 1).map(extractHost),
  );
  const brokers = countBrokers(files, voters.length, notes);
  const known = [advertised, voters].find(({ length }) => length === brokers.value) ?? [];
  const listed = first.quorum?.key === "controller.quorum.voters" && voters.length > 0;
  const controllers = listed ? { value: voters.length, origin: first.quorum!.key, at: first.quorum!.at } : undefined;
  const cluster = buildKafkaBrokerCluster(mergeBrokerSettings(files), brokers, first.at, notes, controllers);
  const isUnreplicated = cluster.findings?.some(({ code }) => code === "unreplicated-topics");
  const shared = detectNodesOnSameHost(known, first.at, isUnreplicated);
  const broker: ImportedService = {
    ...cluster,
    name: "kafka",
    at: first.at,
    engine: "kafka",
    hosts: unique([...advertised, ...voters]),
    domains: shared.domains,
    // Brokers keep serving their partitions without a quorum, but cannot fail over.
    dependsOn: first.isController
      ? []
      : [
          {
            name: coordinator.name,
            at: coordinator.at,
            basis: { kind: "member" },
            origin: first.quorum?.key ?? "process.roles",
            isSoft: true,
          },
        ],
    findings: flattenAndDropFalsy<ConfigFinding>(
      cluster.findings,
      shared.findings,
      checkNodeIds(nodes),
      listed &&
        brokers.value > 1 &&
        checkVoterCount(voters.length, first.quorum!.at, "The KRaft quorum", "controller").map((finding) => ({
          ...finding,
          effect: undefined,
        })),
    ),
  };
  return first.isController ? [broker] : [broker, coordinator];
}

/** Returns the first broker's settings, with its rack only if every file has one and several files differ in it. */
function mergeBrokerSettings(files: readonly KafkaNode[]): KafkaSettings {
  const racks = files.map(({ entries }) => entries.get("broker.rack")?.text?.trim());
  const isRackAware = !racks.includes(undefined) && (files.length === 1 || unique(racks).length > 1);
  return new Map([...files[0]!.entries].filter(([key]) => isRackAware || key !== "broker.rack"));
}

/** Builds the dedicated controllers, or a stub for ZooKeeper. */
function buildCoordinator(nodes: readonly [KafkaNode, ...KafkaNode[]], notes: ImportDiagnostics): ImportedService {
  const { entries, quorum, coordinators, at } = nodes.find(({ isController }) => isController) ?? nodes[0];
  const where = quorum?.at ?? at;
  const hosts = coordinators.map(extractHost);
  if (!entries.has("process.roles"))
    return {
      name: "ZooKeeper",
      at: where,
      summary: "Kafka's ZooKeeper",
      design: "majorityDecides",
      fields: { nodes: createAssumedValue(Math.max(1, hosts.length), "one server per address in zookeeper.connect") },
      hosts,
      stub: { formats: ["ZooKeeper"], isUnmodeled: true },
    };
  const voters =
    quorum?.key === "controller.quorum.voters" && !coordinators.some(isTemplatePlaceholder)
      ? { value: hosts.length, origin: quorum.key, at: where }
      : assumeNodeCount(hosts.some(isLoopbackOrWildcardHost) ? 1 : 3, "because the file does not list the controllers");
  return { ...buildKafkaControllerCluster(entries, voters, where, notes), name: "kafka controllers", at: where, hosts };
}

/** Infers the number of brokers, which no file lists. */
function countBrokers(
  files: readonly KafkaNode[],
  voters: number,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> {
  const { entries, coordinators, quorum } = files[0]!;
  const factors = [...KAFKA_REPLICATION_SETTINGS.keys()].map(
    (key) => notes.parseCount(entries.get(key), 1)?.value ?? 1,
  );
  const needed = Math.max(...factors);
  const given = files.length;
  if (voters >= Math.max(needed, given)) return { value: voters, origin: quorum!.key, at: quorum!.at };
  if (given > 1 && given >= needed) return assumeNodeCount(given, "one per config file");
  if (needed > 1) return assumeNodeCount(needed, "as many as the replication factor needs");
  return assumeNodeCount(coordinators.length > 1 ? 3 : 1, "because a broker's config does not list the others");
}

function checkNodeIds(nodes: readonly KafkaNode[]): ConfigFinding | undefined {
  const numbered = nodes.filter(({ id }) => /^\d{1,9}$/.test(id?.text ?? ""));
  const { id } = findDuplicate(numbered, (node) => node.id!.text) ?? {};
  return (
    id &&
    createFinding("node-twice", {
      at: id.at,
      text: `Two nodes have the ${id.key} ${id.text}, so only one of them can join the cluster.`,
      change: `Give each node its own \`${id.key}\`.`,
    })
  );
}
