import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";
import { importChecked, readExampleFile } from "./importHelpers.js";

const crm = (...resources: string[]) =>
  ["node one", "node two", "primitive power stonith:fence_ipmilan", ...resources, "property stonith-enabled=true"].join(
    "\n",
  );
const mount = (params: string) => `primitive disk ocf:heartbeat:Filesystem params directory=/var/db ${params}`;
const SAN = mount("device=/dev/mapper/lun1 fstype=xfs");
const database = (folder: string) => `primitive db ocf:heartbeat:mysql params datadir=${folder}`;
const REPLICATED = crm(database("/var/db/mysql"), "ms pair db");

const pods = (image: string) =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: app}\nspec: {template: {spec: {containers: [{name: app, image: "${image}"}]}}}`;
const RABBITMQ = "cluster_partition_handling = pause_minority\n";
const haproxy = (port: number) =>
  [
    "listen db",
    "  bind *:5000",
    "  option httpchk",
    ...["a", "b", "c"].map((host) => `  server ${host} ${host}.example.org:6000 check port ${port}`),
  ].join("\n");
const PATRONI = "scope: db\nrestapi: {listen: '0.0.0.0:9100'}\nbootstrap: {dcs: {ttl: 30}}\npostgresql: {}";
const pcs = (clone: string) =>
  `Pacemaker Nodes:\n one two\nResources:\n Resource: disk (class=ocf provider=heartbeat type=Filesystem)\n ${clone}\n  Resource: db (class=ocf provider=heartbeat type=redis)`;
const xml = (clone: string) =>
  `<cib><configuration><resources><primitive id="disk" class="ocf" type="Filesystem"/><clone id="c">${clone}<primitive id="db" class="ocf" type="redis"/></clone></resources></configuration></cib>`;

describe("where the data is", () => {
  it.each([
    ["a file system that moves, with the database on it", crm(SAN, database("/var/db/mysql")), false],
    ["a cluster file system in a clone", crm(mount("fstype=gfs2"), "clone all disk"), false],
    ["a promotable database", REPLICATED, true],
    ["a promotable clone beside a shared disk", crm(SAN, database("/var/db"), "clone c db meta promotable=true"), true],
    ["the same from pcs", pcs("Clone: c\n  Meta Attrs: promotable=true"), true],
    ["the same in XML", xml('<meta_attributes><nvpair name="promotable" value="true"/></meta_attributes>'), true],
    ["a plain clone from pcs", pcs("Clone: c"), false],
    ["a plain clone in XML", xml(""), false],
    ["a database beside the shared disk", crm(SAN, database("/var/db2")), true],
    ["DRBD", crm(mount("device=/dev/drbd0 fstype=xfs")), true],
    ["a local file system in a cloned group", crm(SAN, "group g disk", "clone all g"), true],
    ["only an address", crm("primitive ip ocf:heartbeat:IPaddr2 params ip=192.0.2.1"), true],
    ["Corosync alone", readExampleFile("corosync.conf"), true],
    ["keepalived alone", readExampleFile("keepalived-a.conf"), true],
    ["the backend of nginx", readExampleFile("nginx.conf"), true],
    ["Patroni that only HAProxy names", haproxy(8008), true],
    ["classic queues", RABBITMQ, true],
    ["quorum queues", `${RABBITMQ}default_queue_type = quorum`, false],
    [
      "the queues of an operator",
      "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: q}\nspec: {replicas: 3}",
      true,
    ],
    ["a database in a pod", pods("postgres:17"), true],
    ["a pod without data", pods("shop:1"), false],
    ["Patroni", readExampleFile("patroni.yml"), false],
    ["Galera", readExampleFile("my.cnf"), false],
    ["instances that call a database", readExampleFile("tfplan.json"), false],
  ])("for %s", (_, text, isUnknown) => {
    expect(importChecked(text).scenario.includes("unknownData: true")).toBe(isUnknown);
  });

  const judge = async (command: string, text = REPLICATED) => {
    const { stdout, stderr } = await runHasim([...command.split(" "), "--rpo", "0s", "--json"], { f: text });
    expect(stdout, stderr).not.toBe("");
    return JSON.parse(stdout).answer.verdict;
  };

  it.for(["run f", "drill f"])("leaves the RPO of unknown data open in %s", { tags: "deep" }, async (command) =>
    expect(await judge(command)).toBe("inconclusive"),
  );

  it("leaves it open in the imported scenario", { tags: "deep" }, async () => {
    expect(await judge("run f", importChecked(REPLICATED).scenario)).toBe("inconclusive");
  });

  it("gives a verdict once the files or the user say where it is", { tags: "deep" }, async () => {
    expect(await judge("run f", crm(SAN, database("/var/db")))).toBe("met");
    expect(await judge("run f --set replication.mode=async")).toBe("missed");
  });
});

it("takes Patroni's nodes from the backend that checks the port of its REST API, in any order of the files", () => {
  const countNodes = (...files: string[]) =>
    importChecked(...files).services.find(({ understood }) => understood.startsWith("Patroni"))!.values.nodes;
  expect([countNodes(haproxy(9100), PATRONI), countNodes(PATRONI, haproxy(9100))]).toEqual([3, 3]);
  expect(countNodes(haproxy(9200), PATRONI)).toBe(2);
});
