// @module-tag deep
import { describe, expect, it } from "vitest";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { parseKubernetesManifests } from "../../src/review/formats/kubernetes/manifests.js";
import { resolveDataStores } from "../../src/review/formats/kubernetes/stateful/resolveDataStores.js";
import { parseKubernetesWorkloads } from "../../src/review/formats/kubernetes/workloads.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { importChecked, readExampleFile, testImporterProperties, testWithRealSample } from "./importHelpers.js";

const toYaml = (...objects: object[]) => objects.map((object) => JSON.stringify(object)).join("\n");
const env = (variables: Record<string, string>) => Object.entries(variables).map(([name, value]) => ({ name, value }));
const statefulSet = (name: string, replicas: number, ...containers: (string | object)[]) => ({
  apiVersion: "apps/v1",
  kind: "StatefulSet",
  metadata: { name },
  spec: {
    replicas,
    template: { spec: { containers: containers.map((image) => (typeof image === "string" ? { image } : image)) } },
    volumeClaimTemplates: [{ spec: {} }],
  },
});
const custom = (type: string, name: string, spec: object, labels = {}) => {
  const [group, kind] = type.split("/");
  return { apiVersion: `${group}/v1`, kind, metadata: { name, labels }, spec };
};
const cnpg = (spec: object) => custom("postgresql.cnpg.io/Cluster", "db", spec);
const strimzi = (config: object, rest = {}) =>
  custom("kafka.strimzi.io/Kafka", "bus", { kafka: { replicas: 3, config }, zookeeper: { replicas: 3 }, ...rest });
const ceph = custom("ceph.rook.io/CephCluster", "ceph", { mon: { count: 3 } });
const cephPool = (spec: object) => custom("ceph.rook.io/CephBlockPool", "blocks", spec);

const importObjects = (...objects: object[]) => importChecked(toYaml(...objects));

function resolve(text: string) {
  const notes = new ImportDiagnostics();
  const manifests = parseKubernetesManifests([createImportedTextFile("app.yaml", text)]);
  return { ...resolveDataStores(parseKubernetesWorkloads(manifests, notes), manifests, notes), notes };
}

/** Lists each workload as its name, its platform or "pods", and the number of nodes or pods in its model. */
const listModels = (text: string) =>
  resolve(text).workloads.map(({ name, store, replicas }) => {
    const fields = store?.cluster?.fields;
    return `${name} ${fields?.["platform.name"]?.value ?? "pods"} ${fields?.nodes?.value ?? replicas.value}`;
  });

/** The Redis Clusters of these tests have three shards, each of which is a service. */
const countServices = (models: readonly string[]): number =>
  models.length + 2 * models.filter((model) => model.includes("redis-cluster")).length;

describe("data stores in Kubernetes workloads", () => {
  testImporterProperties("operators.yml", readExampleFile("operators.yml"));

  it.each([
    ["sentinel 3", 3, ["redis:7", "bitnami/redis-sentinel"]],
    ["redis-cluster 2", 6, [{ image: "valkey/valkey", args: ["--cluster-enabled", "yes"] }]],
    ["patroni 2", 2, ["ghcr.io/zalando/spilo-16"]],
    ["patroni 3", 3, [{ image: "timescale/timescaledb-ha", env: env({ PATRONI_SCOPE: "a" }) }]],
    ["repmgr 3", 3, ["bitnami/postgresql-repmgr"]],
    ["galera 3", 3, [{ image: "mariadb", args: ["--wsrep-cluster-address=gcomm://a,b,c"] }]],
    ["innodb-cluster 3", 3, [{ image: "mysql", args: ["--loose-group-replication-start-on-boot=ON"] }]],
    ["mongodb 3", 3, [{ image: "mongo:7", command: ["mongod", "--replSet", "rs0"] }]],
    ["kafka 3", 3, ["confluentinc/cp-kafka"]],
    ["zookeeper 5", 5, ["zookeeper"]],
    ["zookeeper 3", 3, [{ image: "apache/kafka", command: ["bin/zookeeper-server-start.sh"] }]],
    ["etcd 3", 3, ["jmx-exporter", "quay.io/coreos/etcd"]],
    ["consul 3", 3, [{ image: "hashicorp/consul", args: ["agent", "-server", "-bootstrap-expect=3"] }]],
    ["rabbitmq 3", 5, [{ image: "rabbitmq:4", env: env({ RABBITMQ_USE_LONGNAME: "true" }) }]],
    ["elasticsearch 3", 3, ["opensearchproject/opensearch"]],
    ["cockroachdb 3", 9, ["cockroachdb/cockroach"]],
    ["nats 3", 3, [{ image: "nats", args: ["-js"] }]],
    ["cassandra 3", 6, ["cassandra"]],
    ["pods 3", 3, ["nats"]],
    ["pods 1", 3, ["postgres:17"]],
    ["pods 1", 3, ["mongo"]],
    ["pods 1", 2, [{ image: "acme/ledger", ports: [{ containerPort: 5432 }], env: env({ POSTGRES_DB: "a" }) }]],
    ["pods 2", 2, [{ image: "pgbouncer", ports: [{ containerPort: 5432 }], env: env({ POSTGRES_DB: "a" }) }]],
    ["pods 2", 2, [{ image: "postgres", command: ["sleep", "infinity"] }]],
  ])("models a StatefulSet as %s (%#)", (model, replicas, containers) => {
    const text = toYaml(statefulSet("s", replicas, ...containers));
    expect(listModels(text)).toEqual([`s ${model}`]);
    expect(importChecked(text).services).toHaveLength(countServices([model]));
  });

  it("leaves an application with a Redis sidecar alone", () => {
    const web = { ...statefulSet("web", 3, "acme/web", "redis"), kind: "Deployment" };
    expect(resolve(toYaml(web)).workloads[0]!.store).toBeUndefined();
  });

  it("merges the workloads of one store, in any order", () => {
    const objects = [
      statefulSet("redis-master", 1, "redis"),
      statefulSet("redis-replicas", 2, "redis"),
      statefulSet("sentinel", 3, { name: "sentinel", image: "redis", env: env({ SENTINEL_QUORUM: "2" }) }),
      ...[1, 2, 3].map((i) => statefulSet(`zk-${i}`, 1, "zookeeper")),
      ...[1, 2].map((i) => statefulSet(`pg-${i}`, 1, "postgres")),
    ];
    const expected = ["pg-1 pods 1", "pg-2 pods 1", "redis-master sentinel 3", "zk zookeeper 3"];
    expect(listModels(toYaml(...objects)).sort()).toEqual(expected);
    expect(listModels(toYaml(...objects.toReversed())).sort()).toEqual(expected);
  });

  it("reads a mounted config file, and points at its line in the manifest", () => {
    const text = readExampleFile("operators.yml");
    const line = text.split("\n").findIndex((item) => item.includes("down-after")) + 1;
    expect(resolve(text).workloads.find(({ name }) => name === "cache")!.store!.cluster!.fields).toMatchObject({
      "platform.settings.downAfter": { value: 5, at: { file: "app.yaml", line } },
      "platform.settings.quorum": { value: 2 },
      "platform.settings.oneOnMaster": { value: true },
    });
  });

  it("reads Patroni's configuration from a variable, and etcd's from flags before variables", () => {
    const config = "bootstrap:\n  dcs:\n    ttl: 45\n    loop_wait: 5\n    synchronous_mode: true\n";
    expect(
      importObjects(statefulSet("s", 3, { image: "spilo", env: env({ SPILO_CONFIGURATION: config }) })).values,
    ).toMatchObject({
      "platform.settings.ttl": "45s",
      "platform.settings.loopWait": "5s",
      "replication.mode": "sync",
    });
    const variables = env({ ETCD_ELECTION_TIMEOUT: "2000", ETCD_HEARTBEAT_INTERVAL: "250" });
    const etcd = { image: "etcd", env: variables, command: ["sh", "-c", "etcd \\\n --election-timeout 5000"] };
    expect(importObjects(statefulSet("s", 3, etcd)).values).toMatchObject({
      "platform.settings.election": "5s",
      "platform.settings.heartbeat": "250ms",
    });
  });

  it.each(["hunter2", "0", "$(TICK)"])("names a setting whose value %s it cannot use, without quoting it", (value) => {
    const { notes } = resolve(toYaml(statefulSet("s", 3, { image: "zookeeper", env: env({ ZOO_TICK_TIME: value }) })));
    expect(notes.problems).toEqual([]);
    expect(notes.omissions.map(({ text }) => text)).toEqual([
      expect.stringMatching(/^ZOO_TICK_TIME, whose value cannot/),
    ]);
  });

  testWithRealSample("kubernetes/bank-nine-services/accounts-db.yaml", ({ text }) => {
    expect(resolve(text).workloads[0]!.store!.engine).toBe("postgres");
    expect(importChecked(text).codes).toEqual(expect.arrayContaining(["single-replica", "data-not-kept"]));
  });

  for (const [name, models] of [
    ["kubernetes/kafka-three-brokers.yml", ["kafka-ss-name kafka 3"]],
    ["kubernetes/cockroachdb-on-pi.yaml", ["cockroachdb cockroachdb 3"]],
    ["kubernetes/mysql-zone-spread.yaml", ["dbc1 innodb-cluster 3"]],
    ["operators/cloudnativepg-synchronous.yaml", ["cluster-example-az cloudnativepg 3"]],
    ["operators/strimzi-node-pools.yaml", ["my-cluster kafka 3", "my-cluster-controller kafka 3"]],
    ["operators/rabbitmq-three-zones.yaml", ["production-ready rabbitmq 3"]],
  ] as const)
    testWithRealSample(name, ({ text }) => expect(listModels(text)).toEqual(expect.arrayContaining([...models])));
});

describe("operators' objects", () => {
  const roles = (name: string, count: number, ...own: string[]) => ({ name, count, config: { node: { roles: own } } });

  it.each([
    [cnpg({ instances: 3 }), ["db cloudnativepg 3"]],
    [cnpg({}), ["db pods 1"]],
    [cnpg({ instances: "${COUNT}" }), ["db cloudnativepg 3"]],
    [custom("acid.zalan.do/postgresql", "db", { numberOfInstances: 2 }), ["db patroni 2"]],
    [
      custom("postgres-operator.crunchydata.com/PostgresCluster", "db", { instances: [{ replicas: 2 }, {}] }),
      ["db patroni 3"],
    ],
    [strimzi({}), ["bus kafka 3", "bus-zookeeper zookeeper 3"]],
    [custom("rabbitmq.com/RabbitmqCluster", "mq", { replicas: 3 }), ["mq rabbitmq 3"]],
    [custom("elasticsearch.k8s.elastic.co/Elasticsearch", "es", { nodeSets: [{ count: 3 }] }), ["es elasticsearch 3"]],
    [
      custom("elasticsearch.k8s.elastic.co/Elasticsearch", "es", {
        nodeSets: [roles("m", 3, "master"), roles("d", 1, "data")],
      }),
      ["es pods 1", "es-es-m elasticsearch 3"],
    ],
    [ceph, ["ceph ceph 3"]],
    [custom("pxc.percona.com/PerconaXtraDBCluster", "db", { pxc: { size: 3 } }), ["db galera 3"]],
    [custom("psmdb.percona.com/PerconaServerMongoDB", "db", { replsets: [{ size: 3 }] }), ["db mongodb 3"]],
    [custom("mongodbcommunity.mongodb.com/MongoDBCommunity", "db", { members: 2, arbiters: 1 }), ["db mongodb 3"]],
    [custom("k8s.mariadb.com/MariaDB", "db", { replicas: 3, galera: { enabled: true } }), ["db galera 3"]],
    [custom("databases.spotahome.com/RedisFailover", "cache", { redis: { replicas: 2 } }), ["cache sentinel 2"]],
    [custom("redis.redis.opstreelabs.in/RedisCluster", "cache", { clusterSize: 3 }), ["cache redis-cluster 2"]],
  ])("models $kind (%#)", (object, models) => {
    expect(listModels(toYaml(object))).toEqual(models);
    expect(importObjects(object).services).toHaveLength(countServices(models));
  });

  const sync = (instances: number, rest = {}) =>
    cnpg({ instances, postgresql: { synchronous: { number: 1, ...rest } } });
  const rabbit = (spec: object) => custom("rabbitmq.com/RabbitmqCluster", "mq", { replicas: 3, ...spec });
  const factors = (copies: number, inSync: number) =>
    strimzi({ "default.replication.factor": copies, "min.insync.replicas": inSync });

  it.each([
    ["single-replica", [cnpg({ instances: 1 })], [cnpg({ instances: 2 })]],
    [
      "no-backups",
      [cnpg({})],
      [cnpg({}), custom("postgresql.cnpg.io/ScheduledBackup", "b", { cluster: { name: "db" } })],
    ],
    ["strict-without-spare", [sync(2)], [sync(3)]],
    ["strict-without-spare", [sync(2)], [sync(2, { dataDurability: "preferred" })]],
    ["strict-without-spare", [factors(3, 3)], [factors(3, 2)]],
    ["not-spread", [cnpg({ instances: 3, affinity: { enablePodAntiAffinity: false } })], [cnpg({ instances: 3 })]],
    ["even-voters", [rabbit({ replicas: 2 })], [rabbit({})]],
    ["even-voters", [strimzi({}, { zookeeper: { replicas: 4 } })], [strimzi({})]],
    [
      "quorum-ignored",
      [rabbit({ rabbitmq: { additionalConfig: "cluster_partition_handling = ignore" } })],
      [rabbit({})],
    ],
    ["data-not-kept", [rabbit({ persistence: { storage: "0Gi" } })], [rabbit({})]],
    ["single-replica", [ceph, cephPool({ replicated: { size: 1 } })], [ceph, cephPool({ replicated: { size: 3 } })]],
    ["two-copies", [ceph, cephPool({ replicated: { size: 2 } })], [ceph]],
    ["no-automatic-failover", [statefulSet("s", 3, "postgres:17")], [statefulSet("s", 3, "patroni")]],
    [
      "no-spare-sentinel",
      [statefulSet("s", 2, "redis", "redis-sentinel")],
      [statefulSet("s", 3, "redis", "redis-sentinel")],
    ],
  ])("finds %s (%#)", (code, wrong, right) => {
    expect(importObjects(...wrong).codes).toContain(code);
    expect(importObjects(...right).codes).not.toContain(code);
  });

  it("counts the loss of the only synchronous standby as downtime", () => {
    expect(importObjects(sync(2)).values).toMatchObject({ nodes: 2, "platform.settings.syncStandbys": 1 });
    expect(importObjects(sync(3)).values).toMatchObject({ architecture: "active-passive", "replication.mode": "sync" });
  });

  it("assumes Kafka's replication factor if it is a placeholder", () => {
    const { values } = importObjects(strimzi({ "default.replication.factor": "$(COPIES)" }));
    expect(values["platform.settings.replicationFactor"]).toBe(3);
  });

  it("links a pooler to its cluster, brokers to ZooKeeper, and a volume to Ceph", () => {
    const storageClass = {
      kind: "StorageClass",
      metadata: { name: "fast" },
      provisioner: "rook-ceph.rbd.csi.ceph.com",
    };
    const pooler = custom("postgresql.cnpg.io/Pooler", "pool", { cluster: { name: "db" } });
    const { workloads } = resolve(
      toYaml(cnpg({ storage: { storageClass: "fast" } }), pooler, strimzi({}), ceph, storageClass),
    );
    expect(workloads.flatMap(({ name, dependsOn = [] }) => dependsOn.map((edge) => `${name} > ${edge.name}`))).toEqual([
      "db > ceph",
      "pool > db",
      "bus > bus-zookeeper",
    ]);
  });

  it("reads sentinels from an object of their own", () => {
    const redisSentinelConfig = { redisReplicationName: "cache", downAfterMilliseconds: "2000" };
    const { workloads, unmodeled } = resolve(
      toYaml(
        custom("redis.redis.opstreelabs.in/RedisSentinel", "watch", { redisSentinelConfig }),
        custom("redis.redis.opstreelabs.in/RedisReplication", "cache", { clusterSize: 2 }),
      ),
    );
    expect(unmodeled).toEqual([]);
    expect(workloads[0]!.store!.cluster!.fields).toMatchObject({
      nodes: { value: 2 },
      "platform.settings.sentinels": { value: 3 },
      "platform.settings.downAfter": { value: 2 },
    });
  });

  it("keeps the name of a workload that is named like an object", () => {
    expect(listModels(toYaml(statefulSet("db", 2, "acme/app"), cnpg({})))).toEqual(["db pods 2", "Cluster/db pods 1"]);
  });

  it("names other custom resources that look like services, but not their accessories", () => {
    const { unmodeled } = resolve(
      toYaml(
        custom("clickhouse.altinity.com/ClickHouseInstallation", "olap", {}),
        custom("example.com/Shop", "shop", { web: { replicas: 2 } }),
        custom("cluster.x-k8s.io/Cluster", "nodes", { replicas: 3 }),
        custom("kafka.strimzi.io/KafkaTopic", "orders", { replicas: 3 }),
      ),
    );
    expect(unmodeled.map(({ name }) => name)).toEqual(["olap", "shop"]);
  });
});
