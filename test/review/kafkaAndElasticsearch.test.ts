// @module-tag deep
import { describe, expect, it } from "vitest";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

describe("Kafka's server.properties", () => {
  const file = readExampleFile("server.properties");
  const sound = `${file.replace("topic.replication.factor=1", "topic.replication.factor=3")}min.insync.replicas=2\n`;
  const broker = (id: number) => `broker.id=${id}\nzookeeper.connect=z1:2181,z2:2181,z3:2181/kafka\n`;

  testImporterProperties("server.properties", file);

  it("reads three combined nodes as one cluster that tolerates one failure", () => {
    const { values, services } = importChecked(sound, sound.replace("node.id=1", "node.id=2"));
    expect(services).toHaveLength(1);
    expect(values).toMatchObject({ architecture: "quorum", nodes: 3, "platform.settings.brokerSession": "6s" });
  });

  it("needs every broker if a topic has one replica", () => {
    expect(importChecked(file).values).toMatchObject({ nodes: 3, "platform.settings.offsetsReplicationFactor": 1 });
  });

  it("counts the brokers on ZooKeeper by their files, and merges with zoo.cfg", () => {
    const { services, values } = importChecked(...[1, 2, 3, 4].map(broker), readExampleFile("zoo.cfg"));
    expect(services.map(({ name }) => name)).toEqual(["kafka", "zookeeper"]);
    expect(values).toMatchObject({ nodes: 4, "platform.settings.brokerSession": "18s" });
  });

  it("makes dedicated controllers a service of their own", () => {
    const { services } = importChecked(sound.replace("broker,controller", "broker"));
    expect(services[1]).toMatchObject({ name: "kafka controllers", values: { "platform.settings.controllers": 3 } });
  });

  it.each([
    [[], [sound]],
    [["unreplicated-topics"], [file]],
    [["strict-without-spare"], [sound.replace("replicas=2", "replicas=3")]],
    [["unclean-election"], [`${sound}unclean.leader.election.enable=true`]],
    [["node-twice"], [sound, sound]],
    [["even-voters"], [sound.replace(",3@192.0.2.53:9093", "")]],
    [["single-replica"], ["broker.id=0\nzookeeper.connect=localhost:2181\n"]],
    [[], [broker(1), broker(2)]],
  ])("finds %j (%#)", (codes, files) => {
    expect(importChecked(...files).codes).toEqual(codes);
  });

  it("does not take a client's properties for a broker's", () => {
    expect(getImportErrors("zookeeper.connect=z:2181\ngroup.id=a\n")).toContain("nor a supported config file");
  });
});

describe("elasticsearch.yml", () => {
  const file = readExampleFile("elasticsearch.yml");

  testImporterProperties("elasticsearch.yml", file);

  it("reads dotted and nested keys alike", () => {
    const nested = "cluster: {fault_detection: {leader_check.timeout: 5s}}\ndiscovery:\n  seed_hosts: a, b, c\n";
    expect(importChecked(file).values).toMatchObject({ nodes: 3, "platform.settings.checkTimeout": "5s" });
    expect(importChecked(nested).values).toEqual(importChecked(file).values);
  });

  it.each([
    [1, ["single-voter"], "discovery.type: single-node"],
    [2, ["even-voters"], "cluster.initial_master_nodes: [a, b]"],
    [3, [], "node.name: a\ndiscovery.seed_hosts: [b, c]"],
    [3, [], "cluster.initial_master_nodes: [a]\ndiscovery.seed_hosts: [a, b, c]"],
    [3, ["quorum-ignored"], "discovery.zen.ping.unicast.hosts: [a, b, c]"],
    [3, [], "discovery.zen.ping.unicast.hosts: [a, b, c]\ndiscovery.zen.minimum_master_nodes: 2"],
  ])("has %i nodes and finds %j (%#)", (nodes, codes, text) => {
    expect(importChecked(text)).toMatchObject({ values: { nodes }, codes });
  });

  testWithRealSample("elasticsearch/opensearch-three-nodes.yml", (source) => {
    const values = { nodes: 3, "platform.name": "elasticsearch" };
    expect(importChecked(source)).toMatchObject({ values, codes: [] });
  });
});
