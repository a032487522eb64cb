// @module-tag deep
import { describe, expect, it } from "vitest";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const NAMES = ["zoo.cfg", "etcd.conf", "sentinel.conf", "rs-conf.txt", "my.cnf", "rabbitmq.conf"];
const [zoo, etcd, sentinel, mongo, galera, rabbit] = NAMES.map(readExampleFile);

/** Returns the imported values keyed by the last segment of their path. */
const shortenKeys = ({ values }) =>
  Object.fromEntries(Object.entries(values).map(([path, value]) => [path.split(".").at(-1), value]));

describe("config files of quorum-based systems", () => {
  for (const name of NAMES) testImporterProperties(name, readExampleFile(name));

  it.each([
    ["four voters", [zoo], { nodes: 4, tickTime: "2s", syncLimit: 5 }, ["even-voters"]],
    ["an observer", [`${zoo.trim()}:observer`], { nodes: 3 }, []],
    [
      "no tickTime, no syncLimit",
      [zoo.replace(/^(tick|sync|server.4).*/gm, "")],
      { tickTime: "3s" },
      ["does-not-start"],
    ],
    ["a dynamic file", [zoo.replace(/^server.*/gm, ""), zoo.replace(/^(?!server.[123]).*/gm, "")], { nodes: 3 }, []],
    ["etcd's variables", [etcd], { nodes: 3, heartbeat: "250ms", election: "2.5s" }, []],
    [
      "etcd's flags",
      [
        "etcd --name a \\\n --initial-cluster a=http://a:1,b=http://b:1,c=http://c:1 \\\n --election-timeout=3000 --debug\n",
      ],
      { nodes: 3, election: "3s", preVote: false },
      [],
    ],
    [
      "a systemd unit that passes variables",
      ["ExecStart=/bin/etcd --initial-cluster=${ETCD_INITIAL_CLUSTER}", etcd],
      { nodes: 3 },
      [],
    ],
    [
      "etcd's YAML, two addresses of one member",
      ["initial-cluster: a=http://a:1,a=http://a2:1,b=http://b:1\n"],
      { nodes: 2 },
      ["even-voters"],
    ],
    [
      "an election timeout of two heartbeats",
      [etcd.replace("2500", "500")],
      { election: "1.25s" },
      ["setting-refused"],
    ],
    ["a member that is not listed", [etcd.replace('"one"', "four")], {}, ["does-not-start"]],
    [
      "two sentinels",
      [sentinel],
      { nodes: 2, sentinels: 2, downAfter: "5s", failoverTimeout: "180s" },
      ["no-spare-sentinel"],
    ],
    [
      "a quorum larger than the cluster",
      [sentinel.replace("6379 2", "6379 3")],
      { quorum: 3 },
      ["quorum-out-of-reach"],
    ],
    ["an arbiter", [mongo], { nodes: 3, election: "5s" }, ["arbiter-in-majority"]],
    [
      "rs.initiate in a script",
      [
        `mongosh --eval "rs.initiate({_id:'a',members:[{_id:0,host:'a'},{_id:1,host:'b',priority:0}, // old\n{_id:2,host:h+':1',priority:0},{_id:3,host:'d',votes:0},]})"`,
      ],
      { nodes: 3 },
      ["no-automatic-failover"],
    ],
    [
      "an arbiter that a script adds",
      ['rs.initiate({_id: "a", members: [{host: "a"}, {host: "b"}]})\nrs.addArb("c:27017")'],
      { nodes: 3 },
      ["arbiter-in-majority"],
    ],
    ["Galera", [galera], { nodes: 3, keepalive: "3s", suspect: "30s" }, []],
    ["Galera without quorum", [galera.replace("PT1M", "PT1M;pc.ignore_sb=TRUE")], {}, ["quorum-ignored"]],
    ["Galera left in bootstrap mode", [galera.replace(/gcomm:.*/, 'gcomm://"')], {}, ["forces-new-cluster"]],
    ["autoheal", [rabbit], { nodes: 3 }, ["quorum-ignored"]],
    [
      "Erlang terms",
      [
        "[{rabbit, [\n%% {cluster_partition_handling, ignore},\n{cluster_nodes, {['rabbit@a',\n 'rabbit@b'], disc}},\n{cluster_partition_handling, pause_minority}]}].",
      ],
      { nodes: 2 },
      ["even-voters"],
    ],
  ])("reads %s", (_, files, values, codes) => {
    const found = importChecked(...files);
    expect(shortenKeys(found)).toMatchObject(values);
    expect(found.codes).toEqual(codes);
  });

  it.each([
    ["replication:\n  replSetName: rs0\n", "pass the output of rs.conf()"],
    ["[mysqld]\nport=3306\n", "without wsrep_cluster_address"],
    [galera.replace(/gcomm:.*/, 'gcomm://{{ nodes }}"'), "is a template placeholder"],
    [
      sentinel.replace("6379 2", "6379 $QUORUM").replace("5000", "5s"),
      /quorum: is a template placeholder.*\n.*"5s" is not a number of milliseconds/,
    ],
  ])("rejects file %# with the reason", (text, cause) => {
    expect(getImportErrors(text)).toMatch(cause);
  });

  it("two sentinels never replace a master that is cut off with one of them, but three do", () => {
    const [{ effect }] = importChecked(sentinel).reviewed().findings;
    expect(Number.isFinite(effect.now.mean)).toBe(false);
    expect(effect.mended.mean).toBeGreaterThan(5);
    expect(effect.mended.mean).toBeLessThan(30);
  });

  for (const [name, values, codes] of [
    ["zookeeper/observer.cfg", { nodes: 3, tickTime: "2s", syncLimit: 5 }, []],
    ["zookeeper/short-no-newline.cfg", { nodes: 3, syncLimit: 2 }, []],
    ["zookeeper/three-sites-own-address-zero.cfg", { nodes: 3, syncLimit: 5 }, []],
    ["etcd/unit-three-members.service", { nodes: 3, heartbeat: "100ms", election: "1s" }, []],
    ["etcd/three-members-russian-comments.yml", { nodes: 3, election: "1s", preVote: false }, []],
    ["etcd/environment-one-member.conf", { nodes: 1 }, ["single-voter"]],
    [
      "redis-sentinel/three-masters-rewritten.conf",
      { nodes: 2, sentinels: 1, downAfter: "60s" },
      ["quorum-out-of-reach", "one-host"],
    ],
    [
      "redis-sentinel/after-failover-quorum-1.conf",
      { nodes: 3, quorum: 1, failoverTimeout: "3s" },
      ["no-spare-sentinel"],
    ],
    ["redis-sentinel/windows-three-sentinels.conf", { nodes: 3, sentinels: 3, downAfter: "5s" }, ["one-host"]],
    ["redis-sentinel/comment-after-value.conf", { quorum: 2, failoverTimeout: "10s" }, ["does-not-start"]],
    ["redis-sentinel/only-the-monitor-line.conf", { sentinels: 3, downAfter: "30s" }, []],
    [
      "mongodb/shell-assignment-with-arbiter.json",
      { nodes: 4 },
      ["does-not-start", "arbiter-in-majority", "even-voters", "one-host"],
    ],
    ["mongodb/rs-conf-output.conf", { nodes: 3, heartbeat: "2s", election: "10s" }, []],
    ["galera/wan-timeouts.cnf", { nodes: 3, keepalive: "3s", suspect: "30s", check: "10s" }, []],
    ["galera/percona-xtradb.cnf", { nodes: 3, suspect: "5s" }, []],
    ["galera/two-nodes.cnf", { nodes: 2 }, ["even-voters"]],
    ["rabbitmq/pause-minority-three-nodes.conf", { nodes: 3 }, []],
    ["rabbitmq/consul-autoheal.conf", { nodes: 3 }, ["quorum-ignored"]],
  ]) {
    testWithRealSample(name, (source) => {
      const found = importChecked(source);
      expect(shortenKeys(found)).toMatchObject(values);
      expect([...new Set(found.codes)]).toEqual(codes);
    });
  }
});
