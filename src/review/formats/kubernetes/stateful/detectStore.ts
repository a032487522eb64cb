import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import {
  type ContainerImageTraits,
  classifyContainerImage,
  type DataProduct,
} from "../../../catalog/classifyContainerImage.js";
import type { ManifestIndex } from "../manifests.js";
import type { KubernetesWorkload } from "../workloads.js";
import { findEvidence, findSetting, listCommandWords, readPodConfig, type StoreConfig } from "./storeConfig.js";

/** A workload that runs a data store, or a part of one. */
export interface StoreMember {
  readonly workload: KubernetesWorkload;
  readonly product: DataProduct;
  /** The container that runs the product. */
  readonly container: YamlConfigNode;
  /** The traits of the product's usual image. */
  readonly software: ContainerImageTraits;
  readonly config: StoreConfig;
  /** False for pods that only vote or route: sentinels, arbiters, controllers, master and coordinating nodes. */
  readonly holdsData: boolean;
  /** Whether its pods elect a leader: they run a sentinel, a Kafka controller or a master-eligible node. */
  readonly votes: boolean;
  /** Whether its pods only follow a primary. */
  readonly isReplica: boolean;
}

/**
 * How to recognize a product in an image of another name: its port, and a sign in the image name, the command or the
 * names of the ports, variables and mounted folders.
 */
const SIGNS: readonly (readonly [DataProduct, port: string, sign: RegExp])[] = [
  ["postgres", "5432", /\b(POSTGRES(QL)?_(PASSWORD|DB|DATABASE)|PGDATA|PATRONI_\w+)\b|postgres/],
  ["mysql", "3306", /\b(MYSQL|MARIADB)_(\w{1,40}_)?ROOT_PASSWORD|mysql|mariadb/],
  ["mongodb", "27017", /MONGO_INITDB_|mongo/],
  ["redis", "6379", /redis|valkey/],
  ["kafka", "9092", /KAFKA_\w{0,40}(LISTENERS|BROKER_ID|ZOOKEEPER_CONNECT)|kafka-server-start/],
  ["zookeeper", "2181", /zookeeper|\bZOO_|\bZK_/i],
  ["etcd", "2380", /etcd/i],
  ["cockroachdb", "26257", /cockroach/i],
  ["rabbitmq", "5672", /rabbit/i],
  ["elasticsearch", "9300", /elasticsearch|opensearch|ES_JAVA_OPTS/],
  ["elasticsearch", "9200", /elasticsearch|opensearch|ES_JAVA_OPTS/],
  ["cassandra", "9042", /cassandra/i],
];

/** Programs that listen on a data store's port without being one. */
const INTERMEDIARY =
  /prox|bouncer|pool|pgcat|odyssey|exporter|router|maxscale|envoy|socat|tunnel|gateway|operator|stolon|vitess|ferret/;
/** Commands that use a data store's image as a client or a router. */
const CLIENT_COMMAND =
  /^((\S{0,200}\/)?(ba|a)?sh -\w*c )?(\S{0,200}\/)?(sleep|tail|psql|pg_dump\w*|mysql|mysqldump|mongos|mongosh|redis-cli|etcdctl|(kafka-(console|topics|mirror)|connect-)\S{0,60}|(vault )?agent -config\S{0,200})( (?!.*(;|&&|\n))|$)/s;
const SENTINEL_COMMAND = /(redis|valkey)-sentinel|--sentinel|\/(start-)?sentinel\.(conf|sh)/;
const REPLICA_NAME = /(^|[-_.])(replicas?|slaves?|secondary|secondaries|standby|followers?)([-_.\d]|$)/;

const getCommand = (container: YamlConfigNode): string =>
  listCommandWords(container)
    .map(({ text }) => text)
    .join(" ");

const getImageName = (container: YamlConfigNode): string => classifyContainerImage(container.get("image").text).name;

export const listensOn = (container: YamlConfigNode, port: string): boolean =>
  container.get("ports").items.some((item) => item.get("containerPort").text === port);

function runsSentinel(container: YamlConfigNode): boolean {
  const image = getImageName(container);
  const name = container.get("name").text ?? "";
  if (INTERMEDIARY.test(image) || !/redis|valkey|keydb/.test(`${image} ${name}`)) return false;
  return (
    /sentinel/.test(`${image} ${name}`) || listensOn(container, "26379") || SENTINEL_COMMAND.test(getCommand(container))
  );
}

/** Finds the data store that a workload runs. A store beside an application in a Deployment is only its sidecar. */
export function detectStoreMember(workload: KubernetesWorkload, index: ManifestIndex): StoreMember | undefined {
  const { manifest, pod } = workload;
  let cached: StoreConfig | undefined;
  const getConfig = () => (cached ??= readPodConfig(pod, manifest.namespace, index));
  const containers = pod.get("containers").items;
  const sentinel = containers.find(runsSentinel);
  const servers = containers.flatMap((container, i) => {
    const isSentinelOnly = runsSentinel(container) && !listensOn(container, "6379");
    const product = isSentinelOnly ? undefined : detectProduct(container, manifest.kind, getConfig);
    const isMain = i === 0 || sentinel || manifest.kind === "StatefulSet" || manifest.name.includes(product ?? "");
    return product && isMain ? [{ container, product }] : [];
  });
  const server = servers[0] ?? (sentinel && { container: sentinel, product: "redis" as const });
  if (!server) return undefined;
  const config = getConfig();
  const roles =
    server.product === "redis"
      ? { holdsData: servers.length > 0, votes: sentinel !== undefined }
      : readRoles(server.product, manifest.name, config);
  const mode = findEvidence(config, /^[A-Z]+_REPLICATION_MODE=[a-z]+$/)?.text;
  const isReplica = mode ? !/master|primary/.test(mode) : REPLICA_NAME.test(manifest.name);
  const image = classifyContainerImage(server.container.get("image").text);
  const software = image.product === server.product ? image : classifyContainerImage(server.product);
  return { workload, ...server, software, config, ...roles, isReplica };
}

function detectProduct(container: YamlConfigNode, kind: string, getConfig: () => StoreConfig): DataProduct | undefined {
  const { name, product } = classifyContainerImage(container.get("image").text);
  const command = getCommand(container);
  if (CLIENT_COMMAND.test(command)) return undefined;
  if (product === "kafka" && command.includes("zookeeper-server-start")) return "zookeeper";
  if (product || INTERMEDIARY.test(name)) return product;
  // Some applications list their database's port after their own.
  const first = container.get("ports").items[0]?.get("containerPort").text;
  const listening = SIGNS.filter(([, port]) => (kind === "StatefulSet" ? listensOn(container, port) : port === first));
  if (listening.length === 0) return undefined;
  const portNames = container.get("ports").items.map((port) => port.get("name").text);
  const folders = container.get("volumeMounts").items.map((mount) => mount.get("mountPath").text);
  const text = [name, command, ...portNames, ...folders, ...getConfig().entries.map(({ key }) => key)].join(" ");
  return listening.find(([, , sign]) => sign.test(text))?.[0];
}

/** Reads whether a node holds data and whether it votes, for the products that separate these roles. */
export function readRoles(
  product: DataProduct,
  name: string,
  config: StoreConfig,
): Pick<StoreMember, "holdsData" | "votes"> {
  const read = (...keys: string[]) => findSetting(config, ...keys)?.text;
  if (product === "kafka") {
    const roles = read("process.roles")?.replace(/.*\$.*/, "broker,controller") ?? "broker";
    return { holdsData: roles.includes("broker"), votes: roles.includes("controller") };
  }
  if (product === "elasticsearch") {
    const roles = read("node.roles");
    if (roles !== undefined) return { holdsData: /data/.test(roles), votes: /master|cluster_manager/.test(roles) };
    return { holdsData: read("node.data") !== "false", votes: read("node.master") !== "false" };
  }
  return { holdsData: !(product === "mongodb" && /arbiter/.test(name)), votes: false };
}
