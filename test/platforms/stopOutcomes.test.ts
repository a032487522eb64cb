// @module-tag deep
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { fault, playFaults } from "../study/drill/playFaults.js";

const rows = readFileSync(new URL("../fixtures/stopOutcomes.csv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => /^\w+,\d/.test(line))
  .map((line) => line.split(","));

/** The faults last ten minutes here, so that a failover cannot be mistaken for the return of a node. */
const classify = (down) => (down < 1 ? "up" : down < 120 ? "recovers" : down < 900 ? "returns" : "down");

it.each(rows)(
  "%s on %s nodes (%s), %s of %s",
  (platform, nodes, settings, kind, targets, _lasts, restarted, _daemon, outcomes) => {
    const places = settings.includes(`etcd=${nodes}`) ? "nodes" : "[node-1, node-2, elsewhere]";
    const patroni = `, coordinatorsIn: ${places}, settings: {failsafeMode: ${settings.includes("failsafe")}}`;
    const cluster = `nodes: ${nodes}\nmanualRecovery: 1d\nplatform: {name: ${platform}${platform === "patroni" ? patroni : ""}}`;
    const faults = targets
      .split(" ")
      .map((node) =>
        fault(kind === "stop" ? kind : "shutdown", [node], { lasts: restarted.includes(node) ? "10m" : "2h" }),
      );
    expect(playFaults(cluster, faults, { trials: 3 }).down.map(classify).join(" ")).toBe(outcomes);
  },
);

it.each([
  ["etcd", "met", false],
  ["innodb-cluster", "missed", true],
  ["mongodb", "met", false],
  ["sql-server", "inconclusive", true],
])("after a power cut, a threshold on %s is %s", (platform, verdict, isExplained) => {
  const result = playFaults(`platform: ${platform}\nmanualRecovery: 30m`, [fault("shutdown", "all", { lasts: "2m" })], {
    thresholds: "ttr < 10m",
  });
  expect([result.verdict, result.codes.includes("full-stop")]).toEqual([verdict, isExplained]);
});

it("the operator's time runs from the return of the first node", () => {
  const { down } = playFaults("platform: galera\nmanualRecovery: 30m", [fault("stop", "all", { lasts: "2m" })]);
  for (const seconds of down) expect(seconds).toBeCloseTo(32 * 60, 3);
});
