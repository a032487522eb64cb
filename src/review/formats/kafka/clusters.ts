import type { LocatedConfigEntry, SourceLocation } from "../../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import { minBy } from "../../../kernel/collections.js";
import { createImportedDuration, type ImportDiagnostics } from "../../model/configValueReader.js";
import {
  buildPlatformScenarioFields,
  type ConfigFinding,
  createAssumedValue,
  type ImportedScenarioFields,
  type ImportedValueWithOrigin,
  withSummary,
} from "../../model/importedService.js";
import { createFinding } from "../../rules/findings.js";
import { reportSingleInstance } from "../../rules/redundancy.js";
import { needsSeveralNodes } from "../../rules/writeCopyFindings.js";
import { describeQuorumCluster, type ImportedCluster } from "../shared/quorumService.js";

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
 * @param controllers the controllers, if they are also brokers.
 */
export function buildKafkaBrokerCluster(
  entries: KafkaSettings,
  brokers: ImportedValueWithOrigin<number>,
  at: SourceLocation,
  notes: ImportDiagnostics,
  controllers?: ImportedValueWithOrigin<number>,
): ImportedCluster {
  const name = entries.has("zookeeper.connect") && !entries.has("process.roles") ? "Kafka on ZooKeeper" : "Kafka";
  const usual = Math.min(3, brokers.value);
  const [topics, offsets] = [...KAFKA_REPLICATION_SETTINGS.keys()].map((key) => notes.parseCount(entries.get(key), 1));
  const replicationFactor =
    topics ??
    createAssumedValue(
      usual,
      `topics have ${formatCountWithNoun(usual, "replica")}, because default.replication.factor is not set`,
    );
  const factor = minBy([replicationFactor, offsets ?? replicationFactor], ({ value }) => value)!;
  const minInSync = notes.parseCount(entries.get("min.insync.replicas"), 1);
  const isUnreachable = (minInSync?.value ?? 1) > Math.min(factor.value, brokers.value);
  const session = readSessionSettings(entries, name !== "Kafka", notes);
  const platform = buildPlatformScenarioFields("kafka", {
    ...session,
    ...(isUnreachable && { version: inferVersion(entries, session.version) }),
    replicationFactor,
    offsetsReplicationFactor: offsets,
    minInSyncReplicas: minInSync ?? (offsets && { value: 1, origin: "the default of min.insync.replicas" }),
    controllers: chooseControllers(brokers, controllers),
    zoneAware: readRackAwareness(entries, brokers.value > factor.value),
  });
  if (brokers.value === 1 && !needsSeveralNodes({ fields: platform })) return describeSingleBroker(name, brokers, at);
  const unclean = notes.parseFlag(entries.get("unclean.leader.election.enable"));
  if (brokers.value > 3) {
    const sharing = entries.has("broker.rack")
      ? "each placement that the racks allow has one"
      : "any brokers that are down together share one";
    notes.omit(at, `The placement of Kafka's partitions. In the model, ${sharing}.`);
  }
  const describe = (current: (value: ImportedValueWithOrigin<number>) => number): string[] => [
    `replication factor ${current(factor)}`,
    `min.insync.replicas ${minInSync ? current(minInSync) : 1}`,
    `session timeout ${formatDuration(current(session.brokerSession))}`,
  ];
  return {
    ...withSummary((current) => [name, ...describe(current)].join(", ")),
    details: describe(({ value }) => value),
    design: brokers.value > 2 ? "majorityDecides" : "standbysFollow",
    fields: { nodes: brokers, ...platform },
    timeoutPath: "platform.settings.brokerSession",
    findings: flattenAndDropFalsy<ConfigFinding>(
      factor.value === 1 && brokers.value > 1 && reportUnreplicatedTopics(factor, [topics, offsets], brokers.value, at),
      unclean?.value && createFinding("unclean-election", { at: unclean.at! }),
    ),
  };
}

/** The absence of racks is stated only if a broker can be without a replica, because otherwise it changes nothing. */
function readRackAwareness(entries: KafkaSettings, hasSpareBrokers: boolean): ImportedValueWithOrigin | undefined {
  const rack = entries.get("broker.rack");
  if (rack) return { value: true, origin: rack.key, at: rack.at };
  return hasSpareBrokers ? { value: false, origin: "broker.rack is missing, or the same on all brokers" } : undefined;
}

/** Returns the controllers that the model needs to know of: fewer than three, or those that let a pair fail over. */
function chooseControllers(
  brokers: ImportedValueWithOrigin<number>,
  combined: ImportedValueWithOrigin<number> | undefined,
): ImportedValueWithOrigin<number> | undefined {
  if (combined && combined.value < 3) return combined;
  return brokers.value === 2
    ? createAssumedValue(3, "a quorum outside the two brokers elects their leaders")
    : undefined;
}

/**
 * Returns the platform's `version` for a min.insync.replicas above the replication factor. Kafka 3.9 and later lower it
 * to that factor, as the model's version 4 does. Unless the settings show such a release, an older one is assumed.
 */
function inferVersion(entries: KafkaSettings, known: ImportedValueWithOrigin | undefined): ImportedValueWithOrigin {
  const protocol = entries.get("inter.broker.protocol.version");
  const recent = /^(3\.9|[4-9])/.test(protocol?.text ?? "")
    ? protocol
    : entries.get("controller.quorum.bootstrap.servers");
  if (recent) return { value: 4, origin: `${recent.key} implies Kafka 3.9 or later`, at: recent.at };
  const origin =
    "a Kafka that enforces min.insync.replicas on topics with fewer replicas; 3.9 and later do not (override with --set version=4)";
  return createAssumedValue(known?.value ?? 3, origin);
}

const describeSingleBroker = (name: string, nodes: ImportedValueWithOrigin, at: SourceLocation): ImportedCluster => ({
  summary: name,
  design: "majorityDecides",
  fields: { nodes },
  findings: [
    reportSingleInstance(
      { name: "Kafka", at: nodes.at ?? at, unit: "broker", place: "host" },
      { change: "Run 3 brokers, with `default.replication.factor` 3 and `min.insync.replicas` 2." },
      { fields: { nodes: 3, "platform.name": "kafka" } },
    ),
  ],
});

/** A ZooKeeper client sends a heartbeat after a third of its session, and its expiry fences the broker at once. */
function readSessionSettings(
  entries: KafkaSettings,
  usesZooKeeper: boolean,
  notes: ImportDiagnostics,
): ImportedScenarioFields & { brokerSession: ImportedValueWithOrigin<number> } {
  const time = notes.createTimeReader(entries, "ms");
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

function reportUnreplicatedTopics(
  factor: ImportedValueWithOrigin<number>,
  stated: readonly (ImportedValueWithOrigin<number> | undefined)[],
  brokers: number,
  at: SourceLocation,
): ConfigFinding {
  const tooLow = stated.flatMap((setting) => (setting && setting.value < 3 ? setting.origin : []));
  const fields = {
    nodes: Math.max(3, brokers),
    "platform.settings.replicationFactor": 3,
    "platform.settings.offsetsReplicationFactor": 3,
    "platform.settings.controllers": undefined,
  };
  return createFinding("unreplicated-topics", {
    at: factor.at ?? at,
    text: `${factor.origin} is 1, so the loss of one broker stops ${KAFKA_REPLICATION_SETTINGS.get(factor.origin)}.`,
    change: `${brokers < 3 ? "Add a third broker. " : ""}Set \`${tooLow.join("` and `")}\` to 3, and reassign the partitions of existing topics.`,
    effect: { metric: "downtime", fixed: { design: "majorityDecides", fields } },
  });
}

/** Describes a quorum of dedicated KRaft controllers. */
export function buildKafkaControllerCluster(
  entries: KafkaSettings,
  controllers: ImportedValueWithOrigin<number>,
  at: SourceLocation,
  notes: ImportDiagnostics,
): ImportedCluster {
  const time = notes.createTimeReader(entries, "ms");
  return describeQuorumCluster({
    at,
    summary: "Kafka's KRaft controllers",
    voters: controllers,
    platform: "kafka",
    settings: {
      struck: { value: "controller", origin: "" },
      controllers,
      fetchTimeout: time("controller.quorum.fetch.timeout.ms", 2000),
      electionTimeout: time("controller.quorum.election.timeout.ms", 1000),
    },
    timeout: "fetchTimeout",
  });
}
