// @module-tag deep
import { describe, expect, it } from "vitest";
import type { FaultKind } from "../../../../src/platforms/platformFailoverModel.js";
import type { PlatformName } from "../../../../src/platforms/registry.js";
import { getProtocol } from "../../getProtocol.js";
import { PLATFORMS } from "../../platformsWithDefaults.js";
import { mean, simulatePlatformClients } from "./clientIncidents.js";

const COUNT = 2000;

/**
 * How many seconds after the service its clients recover, computed by hand from the settings: minimum, maximum and
 * mean.
 */
interface Bounds {
  readonly platform: PlatformName;
  readonly fault: FaultKind;
  readonly settings?: object;
  readonly later: readonly [least: number, most: number];
  /** Default: the midpoint. */
  readonly average?: number;
}

const withinSecond = { fault: "kill", later: [0, 1] } as const;
const expectedBounds: readonly Bounds[] = [
  { platform: "keepalived", ...withinSecond },
  { platform: "repmgr", ...withinSecond },
  { platform: "pacemaker", ...withinSecond, settings: { ring: { nodes: 3 } } },
  { platform: "windows", ...withinSecond },
  { platform: "vsphere", ...withinSecond, settings: { monitoring: true } },
  { platform: "serf", ...withinSecond },
  // A refresh every second.
  { platform: "akka", ...withinSecond },
  // The routing rules follow the endpoints within a second, and clients retry every second.
  { platform: "kubernetes", fault: "hostLoss", later: [0, 2] },
  // Two passed checks 3 s apart, and a retry every second.
  { platform: "patroni", fault: "kill", later: [3, 7] },
  { platform: "patroni", fault: "hostLoss", later: [3, 7] },
  { platform: "patroni", fault: "kill", settings: { clients: { checkEvery: 0, ttl: 30 } }, later: [0, 31] },
  // A DNS TTL of 5 s, and a retry every second.
  { platform: "rds", fault: "kill", later: [0, 6] },
  { platform: "aurora", fault: "kill", later: [0, 6] },
  { platform: "rds", fault: "kill", settings: { clients: { ttl: 60 } }, later: [0, 61] },
  // The router refreshes every half second, and clients retry every second.
  { platform: "innodb-cluster", fault: "kill", later: [0, 1.5] },
  { platform: "etcd", fault: "kill", later: [0, 0.025] },
  // With waits of U(0, a), the mean remainder at a random moment is a/3.
  { platform: "consul", fault: "kill", later: [0, 0.4375], average: 0.4375 / 3 },
  { platform: "zookeeper", fault: "kill", later: [0, 1], average: 1 / 3 },
  { platform: "redis-cluster", fault: "kill", later: [0, 1], average: 1 / 3 },
  // Waits of 1 s, then 1.5 s.
  { platform: "vault", fault: "kill", later: [0, 1.5], average: 0.75 },
  // With waits of U(0.8, 1.2), the mean remainder is E[W²]/2E[W].
  { platform: "kafka", fault: "kill", later: [0, 1.2], average: (1 + 0.4 ** 2 / 12) / 2 },
  ...(["haproxy", "nginx", "aws-alb", "corosync", "mongodb", "cassandra", "galera"] as const).map((platform) => ({
    platform,
    fault: "kill" as const,
    later: [0, 0] as const,
  })),
];

describe("client recovery after the service is restored", () => {
  it.each(
    expectedBounds.map((row) => [`${row.platform} ${row.fault} ${JSON.stringify(row.settings ?? {})}`, row] as const),
  )("%s", (_, { platform, fault, settings, later: [min, max], average = (min + max) / 2 }) => {
    const later = simulatePlatformClients(platform, fault, settings, COUNT).map(
      (incident) => incident.reached - incident.restored,
    );
    expect(Math.min(...later)).toBeGreaterThanOrEqual(min - 1e-9);
    expect(Math.max(...later)).toBeLessThanOrEqual(max + 1e-9);
    // The standard deviation is at most half the distance between the bounds.
    expect(Math.abs(mean(later) - average)).toBeLessThanOrEqual((2.5 * (max - min)) / Math.sqrt(COUNT) + 1e-9);
  });

  it("has presets on every platform", () => {
    for (const platform of Object.keys(PLATFORMS) as PlatformName[]) {
      expect(Object.keys(getProtocol(platform).defaults.clients ?? {}), platform).not.toHaveLength(0);
    }
  });
});

describe("an unresponsive node blocks", () => {
  const simulate = (platform: PlatformName, fault: FaultKind, settings: object = {}) =>
    simulatePlatformClients(platform, fault, settings, COUNT);

  it("Kafka's clients for request.timeout.ms, however soon its partitions get new leaders", () => {
    for (const { restored, reached } of simulate("kafka", "hostLoss")) {
      expect(restored).toBeLessThanOrEqual(9 * 1.125);
      expect(reached).toBe(30);
    }
    for (const { reached } of simulate("kafka", "hostLoss", { clients: { silenceTo: 5 } })) {
      expect(reached).toBeLessThanOrEqual(9 * 1.125 + 1.2);
    }
  });

  it("no Kafka client if it is the controller", () => {
    for (const { restored, reached } of simulate("kafka", "hostLoss", { struck: "controller" }))
      expect(reached).toBe(restored);
  });

  it("MongoDB's clients until the driver's monitor times out, after 10 to 20 s", () => {
    const results = simulate("mongodb", "hostLoss");
    for (const { restored, reached } of results) {
      expect(reached).toBeGreaterThanOrEqual(Math.max(restored, 10));
      expect(reached).toBeLessThanOrEqual(Math.max(restored, 20));
    }
    expect(Math.max(...results.map(({ reached }) => reached))).toBeGreaterThan(19.9);
  });

  it("one in n clients of an etcd cluster with n members", () => {
    for (const members of [3, 5]) {
      const held = simulate("etcd", "partition", { members }).filter(
        ({ restored, reached }) => reached > restored + 0.1,
      );
      const share = 1 / members;
      expect(Math.abs(held.length / COUNT - share)).toBeLessThan(4 * Math.sqrt((share * (1 - share)) / COUNT));
    }
  });

  it("keepalived's clients until the next TCP retransmission: at 3 or 6.2 s, for an address that moves at 2.6 to 3.6 s", () => {
    const results = new Set(simulate("keepalived", "hostLoss").map(({ reached }) => reached.toFixed(6)));
    expect(results).toEqual(new Set(["3.000000", "6.200000"]));
  });
});
