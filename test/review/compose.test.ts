// @module-tag deep
import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const file = readExampleFile("compose.yml");
const SWARM = "services: {web: {deploy: {update_config: {order: start-first}}}}";
const override = (text: string) => `services: {${text}}\n`;

describe("Compose and stack files", () => {
  testImporterProperties("compose.yml", file);

  it("gives replicas that are pinned to one swarm node the downtime of a single one", async () => {
    const check = async (replicas: number) => {
      const deploy = `{replicas: ${replicas}, placement: {constraints: [node.hostname == a]}}`;
      const text = override(`web: {image: acme/web, ports: ["80:80"], deploy: ${deploy}}, api: {image: acme/api}`);
      return (await runHasim(["check", "stack.yml", "--details"], { "stack.yml": text })).stdout;
    };
    const one = await check(1);
    const two = await check(2);
    const downtime = (output: string) => /^ +web +(\d+m) /m.exec(output)![1];
    expect(downtime(two)).toBe(downtime(one));
    expect(two).toContain("Remove this constraint");
  });

  it("puts all containers on one host", () => {
    const { services, codes } = importChecked(file);
    expect(services.map(({ name, values }) => [name, values.nodes])).toEqual([
      ["Docker host", 1],
      ["web", 2],
      ["db", 1],
    ]);
    expect(codes).toEqual(["one-host", "no-restart"]);
  });

  it("a swarm restarts and moves containers that have no volume", () => {
    const { values, codes } = importChecked(file, SWARM);
    expect(values).toMatchObject({ nodes: 3, "pods.count": 2 });
    expect(codes).toEqual(["volume-stays-behind", "single-replica"]);
  });

  it("follows extends and tolerates cycles", () => {
    const { codes } = importChecked(
      override("a: {image: x, restart: always, extends: b, depends_on: [b]}, b: {extends: a, depends_on: [a]}"),
    );
    expect(codes).toEqual(["one-host"]);
  });

  it("quantifies a missing restart policy: 4 crashes a year of 90 min each", () => {
    const { now, mended: fixed } = importChecked(override("a: {image: x}"))
      .reviewed()
      .findings.find(({ code }) => code === "no-restart")!.effect!;
    expect(Math.abs(now.mean! - 4 * 90 * 60)).toBeLessThan(now.high - now.low);
    expect(fixed!.high).toBeLessThan(now.low);
  });

  it.each([
    ["does-not-start", "web: {image: x, container_name: web}"],
    ["port-taken", "web: {ports: ['80:8080']}"],
    ["no-automatic-failover", "db-replica: {image: postgres}"],
    ["even-voters", "zk1: {image: zookeeper}, zk2: {image: zookeeper}"],
    ["data-not-kept", "other: {image: mariadb}"],
  ])("finds %s", (code, more) => {
    expect(importChecked(file, override(more)).codes).toContain(code);
  });

  it.each([
    [true, "db: {volumes: ['./init:/docker-entrypoint-initdb.d']}"],
    [false, "db: {volumes: [{type: bind, source: /mnt/db, target: /var/lib/postgresql/data}]}"],
    [false, "db: {volumes: !override ['./init:/docker-entrypoint-initdb.d']}"],
    [false, "db: !reset null"],
  ])("merges volumes by target: the named one stays is %s with %s", (stays, more) => {
    expect(importChecked(file, SWARM, override(more)).codes.includes("volume-stays-behind")).toBe(stays);
  });

  it("appends ports and constraints", () => {
    const ports = ["'80:80'", "'9090'"].map((port) => override(`web: {ports: [${port}]}`));
    expect(importChecked(file, ...ports).codes).toContain("port-taken");
    const rules = ["node.hostname == a", "node.platform.os == linux"].map((rule) =>
      override(`db: {deploy: {placement: {constraints: [${rule}]}}}`),
    );
    expect(importChecked(file, ...rules).codes).not.toContain("volume-stays-behind");
  });

  it.each([
    [["restart-only-on-failure"], "restart: 'on-failure:3'"],
    [["restart-only-on-failure"], "deploy: {restart_policy: {condition: on-failure}}"],
    [["no-restart"], "restart: always, deploy: {restart_policy: {delay: 5s}}"],
    [["single-replica"], "deploy: {restart_policy: {delay: 5s}, update_config: {order: start-first}}"],
  ])("finds %j with %s", (codes, settings) => {
    const found = importChecked(override(`a: {image: x, ${settings}}`)).codes;
    expect(found.filter((code) => code !== "one-host")).toEqual(codes);
  });

  it.each([
    [["rabbit-master"], "rabbit-master: {image: shop/broker}, rabbit-slave: {image: shop/broker}"],
    [["jenkins-master", "jenkins-slave"], "jenkins-master: {image: ci}, jenkins-slave: {image: ci}"],
    [["a-master", "b-slave"], "a-master: {image: x}, b-slave: {image: x}"],
  ])("groups a master and its slave as %j", (names, text) => {
    const { services } = importChecked(override(text));
    expect(services.slice(1).map(({ name }) => name)).toEqual(names);
  });

  it.each([
    [{ "platform.name": "etcd" }, "etcd1: {image: etcd}, etcd2: {image: etcd}, etcd3: {image: etcd}"],
    [{ "platform.name": "patroni" }, "pg1: {image: spilo-16}, pg2: {image: spilo-16}"],
    [
      { "platform.name": "sentinel", "platform.settings.sentinels": 3, "platform.settings.downAfter": "4s" },
      "redis: {image: redis}, redis-replica: {image: redis}, sentinel: {image: redis, scale: 3, environment: [REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=4000]}",
    ],
  ])("gives a replicated data store its platform: %j", (values, text) => {
    expect(importChecked(override(text)).services[1]!.values).toMatchObject(values);
  });

  it("omits containers that do not keep running", () => {
    expect(
      importChecked(file, override("debug: {image: x, profiles: [dev]}, off: {image: x, scale: 0}")).services,
    ).toHaveLength(3);
  });

  it.each([
    [file.replace(":-2", ""), "replicas: is a template placeholder"],
    [
      "include:\n  - db/compose.yaml\n",
      'only includes others; pass those too; try "hasim check file1 db/compose.yaml"',
    ],
    [SWARM, "pass the base file before it"],
    ["services:\n  - postgres\ntest:\n  image: node\n", "nor a supported config file"],
  ])("rejects invalid input with the reason (%#)", (text, message) => {
    expect(getImportErrors(text)).toContain(message);
  });

  for (const [name, count, service, values, code] of [
    ["swarm-eighteen-services", 13, "api_auth", { "pods.count": 2 }, "single-replica"],
    ["swarm-duplicate-keys", 5, "cockroachdb", { architecture: "quorum", nodes: 3 }, "restarts-end"],
    ["redis-sentinel-one-host", 2, "redis-master", { nodes: 3 }, "single-voter"],
    ["anchors-thirty-two-services", 32, "postgres", { nodes: 1 }, "one-host"],
    ["postgres-replicas-mistakes", 7, "postgres-master", { nodes: 7, coverage: "0%" }, "not-for-a-swarm"],
  ] as const)
    testWithRealSample(`compose/${name}.yml`, (source) => {
      const { services, codes } = importChecked(source);
      expect(services).toHaveLength(count);
      expect(services.find((one) => one.name === service)?.values).toMatchObject(values);
      expect(codes).toContain(code);
    });
});
