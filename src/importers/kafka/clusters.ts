import type { LocatedConfigEntry, SourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { minBy } from "../../kernel/collections.js";
import { createImportedDuration, type ImportDiagnostics } from "../shared/configValueReader.js";
import {
  buildPlatformScenarioFields,
  type ConfigFinding,
  createAssumedValue,
  type ImportedScenarioFields,
  type ImportedValueWithOrigin,
} from "../shared/importedService.js";
import { buildImportedQuorumService, type ImportedCluster } from "../shared/quorumService.js";

/** Kafka's settings by their names in server.properties. */
export type KafkaSettings = ReadonlyMap<string, LocatedConfigEntry>;

/** The settings that give the number of replicas of each kind of topic, with who needs those topics. */
export const KAFKA_REPLICATION_SETTINGS = new Map([
  ["default.replication.factor", "the producers and consumers of its partitions"],
  ["offsets.topic.replication.factor", "the consumer groups whose offsets it stores"],
]);

/**
 * Describes a cluster of brokers. Writes with acks=all, the default since Kafka 3.0, need min.insync.replicas of a
 * partition's replicas, and every broker is assumed to hold some partition.
 * @param at the place of findings about settings that are absent.
 */
export function buildKafkaBrokerCluster(
  entries: KafkaSettings,
  brokers: ImportedValueWithOrigin<number>,
  at: SourceLocation,
  notes: ImportDiagnostics,
): ImportedCluster {
  const name = entries.has("zookeeper.connect") && !entries.has("process.roles") ? "Kafka on ZooKeeper" : "Kafka";
  if (brokers.value === 1) return describeSingleBroker(name, brokers, at);
  const usual = Math.min(3, brokers.value);
  const stated = [...KAFKA_REPLICATION_SETTINGS.keys()].flatMap((key) => notes.parseCount(entries.get(key), 1) ?? []);
  const candidates = stated.some(({ origin }) => origin === "default.replication.factor")
    ? stated
    : [
        createAssumedValue(usual, `topics have ${usual} replicas, because default.replication.factor is not set`),
        ...stated,
      ];
  const factor = minBy(candidates, ({ value }) => value)!;
  const minInSync = notes.parseCount(entries.get("min.insync.replicas"), 1);
  const tolerated = Math.min(factor.value, brokers.value) - (minInSync?.value ?? 1);
  const session = readSessionSettings(entries, name !== "Kafka", notes);
  const platform = buildPlatformScenarioFields("kafka", { ...session, replicationFactor: factor });
  const summary = `${name}, replication factor ${factor.value}, min.insync.replicas ${minInSync?.value ?? 1}`;
  const findings = checkUncleanElection(entries, notes);
  if (tolerated < 1)
    return {
      summary,
      design: "sharesLoad",
      fields: { nodes: brokers, "service.need": brokers },
      findings: [reportNoSpareReplica(factor, stated, minInSync, brokers.value, at), ...findings],
    };
  if (brokers.value > 3)
    notes.omit(at, "The placement of Kafka's partitions. The model needs a majority of the brokers.");
  return {
    summary: `${summary}, session timeout ${formatDuration(session.brokerSession.value)}`,
    design: brokers.value > 2 ? "majorityDecides" : "standbysFollow",
    fields: { nodes: brokers, ...platform },
    timeoutPath: "platform.settings.brokerSession",
    findings,
  };
}

const REPLICATED = { design: "majorityDecides", fields: { service: undefined, "platform.name": "kafka" } } as const;

const describeSingleBroker = (name: string, nodes: ImportedValueWithOrigin, at: SourceLocation): ImportedCluster => ({
  summary: name,
  design: "majorityDecides",
  fields: { nodes },
  findings: [
    {
      code: "single-replica",
      severity: "warning",
      at: nodes.at ?? at,
      text: "Kafka has only one broker, so every crash and every failure of its host is an outage.",
      change: "Run 3 brokers, with `default.replication.factor` 3 and `min.insync.replicas` 2.",
      effect: { metric: "downtime", fixed: { ...REPLICATED, fields: { ...REPLICATED.fields, nodes: 3 } } },
    },
  ],
});

/** A ZooKeeper client sends a heartbeat after a third of its session, and its expiry fences the broker at once. */
function readSessionSettings(
  entries: KafkaSettings,
  usesZooKeeper: boolean,
  notes: ImportDiagnostics,
): ImportedScenarioFields & { brokerSession: ImportedValueWithOrigin<number> } {
  const time = (key: string, usual: number) =>
    notes.parseTime(entries.get(key), "ms") ?? createImportedDuration(key, usual, "ms");
  if (!usesZooKeeper)
    return {
      brokerSession: time("broker.session.timeout.ms", 9000),
      brokerHeartbeat: time("broker.heartbeat.interval.ms", 2000),
    };
  const brokerSession = time("zookeeper.session.timeout.ms", 18_000);
  return {
    version: { value: 3, origin: "Kafka 4 does not support ZooKeeper" },
    brokerSession,
    brokerHeartbeat: createImportedDuration("ZooKeeper's heartbeat", Math.ceil((brokerSession.value * 1000) / 3), "ms"),
  };
}

function reportNoSpareReplica(
  factor: ImportedValueWithOrigin<number>,
  stated: readonly ImportedValueWithOrigin<number>[],
  minInSync: ImportedValueWithOrigin<number> | undefined,
  brokers: number,
  at: SourceLocation,
): ConfigFinding {
  const nodes = Math.max(3, brokers);
  const effect = { metric: "downtime", fixed: { ...REPLICATED, fields: { ...REPLICATED.fields, nodes } } } as const;
  const tooLow = stated.flatMap(({ value, origin }) => (value < 3 ? origin : []));
  const more = brokers < 3 ? "Add a third broker. " : "";
  if (factor.value === 1)
    return {
      code: "unreplicated-topics",
      severity: "error",
      at: factor.at ?? at,
      text: `${factor.origin} is 1, so the loss of one broker stops ${KAFKA_REPLICATION_SETTINGS.get(factor.origin)}.`,
      change: `${more}Set \`${tooLow.join("` and `")}\` to 3, and reassign the partitions of existing topics.`,
      effect,
    };
  return {
    code: "strict-without-spare",
    severity: "warning",
    at: minInSync?.at ?? at,
    text: `min.insync.replicas is ${minInSync?.value}, and partitions have ${Math.min(factor.value, brokers)} replicas. Writes with acks=all fail while any replica is down, even for a rolling restart.`,
    change: `${more}Use a replication factor of 3, with \`min.insync.replicas\` 2.`,
    effect,
  };
}

function checkUncleanElection(entries: KafkaSettings, notes: ImportDiagnostics): ConfigFinding[] {
  const unclean = notes.parseFlag(entries.get("unclean.leader.election.enable"));
  return flattenAndDropFalsy<ConfigFinding>(
    unclean?.value && {
      code: "unclean-election",
      severity: "warning",
      at: unclean.at!,
      text: "A replica that is out of sync can become the leader of a partition, which loses acknowledged messages.",
      change: "Set `unclean.leader.election.enable` to false, unless availability matters more than these messages.",
    },
  );
}

/** Describes a quorum of dedicated KRaft controllers. */
export function buildKafkaControllerCluster(
  entries: KafkaSettings,
  controllers: ImportedValueWithOrigin<number>,
  at: SourceLocation,
  notes: ImportDiagnostics,
): ImportedCluster {
  const time = (key: string, usual: number) =>
    notes.parseTime(entries.get(key), "ms") ?? createImportedDuration(key, usual, "ms");
  const { summary, design, fields, timeoutPath, findings } = buildImportedQuorumService({
    name: "",
    at,
    summary: "Kafka's KRaft controllers",
    voters: controllers,
    hosts: [],
    platform: "kafka",
    settings: {
      struck: { value: "controller", origin: "" },
      controllers,
      fetchTimeout: time("controller.quorum.fetch.timeout.ms", 2000),
      electionTimeout: time("controller.quorum.election.timeout.ms", 1000),
    },
    timeout: "fetchTimeout",
  });
  return { summary, design, fields, timeoutPath, findings };
}
