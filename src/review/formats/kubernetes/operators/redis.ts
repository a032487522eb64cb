import { firstExistingConfigNode, type YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree } from "../../../../input/configFiles/yamlTreeEdits.js";
import { readEmbeddedFiles } from "../stateful/storeConfig.js";
import { appendSuffixes, type OperatedPods, type Operator, readNestedSettings, readPods } from "./operator.js";

/** Source of the defaults: api/redisfailover/v1/defaults.go and service/generator.go of spotahome/redis-operator. */
const redisFailover: Operator = {
  name: "Spotahome operator",
  kind: "databases.spotahome.com/RedisFailover",
  knownKeys: "redis sentinel",
  read({ name, spec }) {
    const redis = spec.get("redis");
    const sentinel = spec.get("sentinel");
    const defaults = createYamlTree(["down-after-milliseconds 5000", "failover-timeout 10000"], sentinel.at);
    const config = readEmbeddedFiles(firstExistingConfigNode(sentinel.get("customConfig"), defaults).items);
    const storageClass = redis.get("storage", "persistentVolumeClaim", "spec", "storageClassName");
    const ephemeral = !redis.get("storage", "persistentVolumeClaim").exists && redis;
    const readGroup = (group: YamlConfigNode, rest: Partial<OperatedPods>): OperatedPods =>
      readPods(group, "replicas", {
        defaultCount: 3,
        antiAffinity: !group.get("affinity").exists && { isRequired: false },
        ...rest,
      });
    return [
      {
        product: "redis",
        type: "sentinel",
        pods: [
          readGroup(redis, { storageClass, ephemeral }),
          readGroup(sentinel, { holdsData: false, votes: true, config }),
        ],
        serviceNames: ["rfs", "rfr", "rfrm", "rfrs"].map((prefix) => `${prefix}-${name}`),
      },
    ];
  },
};

/** Source: api/ and example/v1beta2 of OT-CONTAINER-KIT/redis-operator. */
const readOpstreePods = (spec: YamlConfigNode, rest: Partial<OperatedPods> = {}): OperatedPods =>
  readPods(spec, "clusterSize", {
    resources: spec.get("kubernetesConfig", "resources"),
    storageClass: spec.get("storage", "volumeClaimTemplate", "spec", "storageClassName"),
    ephemeral: !spec.get("storage").exists && spec,
    ...rest,
  });

const opstree = (kind: string, read: Operator["read"]): Operator => ({
  name: "Opstree operator",
  kind: `redis.redis.opstreelabs.in/${kind}`,
  knownKeys: "clusterSize redisLeader redisFollower persistenceEnabled pdb acl",
  read,
});

export const REDIS_OPERATORS: readonly Operator[] = [
  redisFailover,
  opstree("Redis", ({ name, spec }) => [
    {
      product: "redis",
      pods: [readOpstreePods(spec)],
      serviceNames: appendSuffixes(name, "", "-headless", "-additional"),
    },
  ]),
  opstree("RedisCluster", ({ name, spec }) => [
    {
      product: "redis",
      type: "redisCluster",
      pods: [spec.get("redisLeader"), spec.get("redisFollower")].map((role) =>
        readOpstreePods(spec, {
          count: firstExistingConfigNode(role.get("replicas"), spec.get("clusterSize")),
          scheduling: [role, spec],
        }),
      ),
      serviceNames: appendSuffixes(name, "-leader", "-follower", "-master", "-leader-headless", "-leader-additional"),
    },
  ]),
  // No platform models what the operator does for a replication group without sentinels.
  opstree("RedisReplication", ({ name, namespace, spec }, index) => {
    const sentinel = index
      .list("RedisSentinel", namespace)
      .find((item) => item.spec.get("redisSentinelConfig", "redisReplicationName").text === name);
    if (!sentinel) return [];
    const defaults = createYamlTree({ quorum: "2", downAfterMilliseconds: "5000" }, sentinel.spec.at);
    const config = readNestedSettings(defaults, sentinel.spec.get("redisSentinelConfig"));
    return [
      {
        product: "redis",
        type: "sentinel",
        pods: [
          readOpstreePods(spec),
          readOpstreePods(sentinel.spec, { defaultCount: 3, holdsData: false, votes: true, config }),
        ],
        serviceNames: [...appendSuffixes(name, "", "-master", "-replica", "-headless"), `${sentinel.name}-sentinel`],
        parts: [sentinel],
      },
    ];
  }),
];
