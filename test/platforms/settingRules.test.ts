// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { PlatformName } from "../../src/platforms/registry.js";
import { getPlatform } from "../../src/platforms/registry.js";
import { applySettingRules } from "../../src/platforms/shared/settings/applySettingRules.js";
import type { PlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";
import { listSettingPaths, mergeSettingDefaults } from "../../src/platforms/shared/settings/platformDefaults.js";
import { PLATFORM_SETTING_SCHEMAS } from "../../src/platforms/shared/settings/schemasByPlatform.js";
import { getProtocol } from "./getProtocol.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

const platforms = Object.keys(PLATFORMS) as PlatformName[];
const applyRules = (platform: PlatformName, given: object) =>
  applySettingRules(getPlatform(platform).rules, mergeSettingDefaults(getProtocol(platform).defaults, given));

/** Returns, by setting name, the adjusted values and the nearest accepted values of the rejected ones. */
function outcome(platform: PlatformName, given: object) {
  const { changes, refusals } = applyRules(platform, given);
  return {
    used: Object.fromEntries(changes.map(({ name, used }) => [name, used])),
    refused: Object.fromEntries(refusals.map(({ name, accepted }) => [name, accepted])),
  };
}

type Case = readonly [PlatformName, given: object, used: Record<string, number>, refused: Record<string, number>];
const none = {};

/** Derived by hand from the sources that the rules cite. Two cases each come from etcd's and Consul's own tests. */
const cases: readonly Case[] = [
  ["etcd", { heartbeat: 0.8, election: 1 }, none, { election: 4 }],
  ["etcd", { heartbeat: 10, election: 60 }, none, { election: 50 }],
  ["etcd", { heartbeat: 0, election: 1 }, none, { heartbeat: 0.001 }],
  ["etcd", { heartbeat: 0.0015 }, none, { heartbeat: 0.002 }],
  ["etcd", { heartbeat: 0.2, election: 1 }, none, none],
  ["etcd", { heartbeat: 0.15, election: 1 }, { election: 0.9 }, none],
  ["etcd", { heartbeat: 0.1, election: 50 }, none, none],
  ["consul", { raftMultiplier: 20 }, none, { raftMultiplier: 10 }],
  ["consul", { raftMultiplier: 10 }, none, none],
  ["zookeeper", { tickTime: 0.0001 }, none, { tickTime: 0.001 }],
  ["zookeeper", { tickTime: 0.5, syncLimit: 1 }, none, none],
  ["kafka", { brokerSession: 9.0005 }, none, { brokerSession: 9.001 }],
  ["kafka", { brokerHeartbeat: 60, fetchTimeout: 0.001 }, none, none],
  ["mongodb", { members: 9 }, none, { members: 7 }],
  ["mongodb", { heartbeatTimeout: 2.5 }, none, { heartbeatTimeout: 3 }],
  ["mongodb", { election: 0.0004 }, none, { election: 0.001 }],
  ["nats", { replicas: 7 }, none, { replicas: 5 }],
  ["rabbitmq", { pollInterval: 0.0004 }, none, { pollInterval: 0.001 }],
  ["elasticsearch", { checkInterval: 0.05 }, none, { checkInterval: 0.1 }],
  ["nomad-servers", { raftMultiplier: 11 }, none, { raftMultiplier: 10 }],
  ["nomad", { heartbeatGrace: 0.001 }, none, none],
  ["cockroachdb", { leaseDuration: 0.5 }, none, none],
  ["vault", { performanceMultiplier: 11, sessionTtl: 5 }, none, { sessionTtl: 10 }],
  ["vault", { sessionTtl: 5, sessionTtlMin: 1 }, none, none],
  ["patroni", { ttl: 1, loopWait: 1, retryTimeout: 0 }, { ttl: 20, retryTimeout: 3 }, none],
  ["patroni", { ttl: 30, loopWait: 10, retryTimeout: 30 }, { loopWait: 1, retryTimeout: 14 }, none],
  ["patroni", { ttl: 60, loopWait: 10, retryTimeout: 20 }, none, none],
  ["patroni", { ttl: 20 }, { loopWait: 1, retryTimeout: 9 }, none],
  ["patroni", { ttl: 30.9, loopWait: 12, retryTimeout: 10.5 }, { ttl: 30, loopWait: 10, retryTimeout: 10 }, none],
  ["pg-auto-failover", { retries: 101 }, none, { retries: 100 }],
  ["cloudnativepg", { leaseRetry: 15 }, none, { lease: 20 }],
  ["sql-server", { delay: 3, level: 6 }, none, { delay: 2, level: 5 }],
  ["orchestrator", { netTimeout: 4.4 }, none, { netTimeout: 4 }],
  ["ceph", { heartbeat: 90 }, none, { heartbeat: 60 }],
  ["proxmox", { nodes: 2 }, none, none],
  ["repmgr", { interval: 2.5, monitor: 0.2, connectTimeout: 1 }, { connectTimeout: 2 }, { interval: 3, monitor: 1 }],
  ["innodb-cluster", { unreachable: 2 }, none, { unreachable: 5 }],
  ["innodb-cluster", { expel: 4000 }, { expel: 3600 }, none],
  ["innodb-cluster", { expel: 0.5 }, none, { expel: 1 }],
  ["galera", { suspect: 2 }, none, { keepalive: 0.666 }],
  ["galera", { suspect: 5, check: 3 }, none, { check: 2.5 }],
  ["galera", { suspect: 0.05, check: 0.02, keepalive: 0.01 }, none, { suspect: 0.3, keepalive: 0.1 }],
  ["galera", { joinRetrans: 0.05 }, none, { joinRetrans: 0.1 }],
  ["sentinel", { downAfter: 0.0005 }, none, { downAfter: 0.001 }],
  ["sentinel", { downAfter: 1.5009 }, { downAfter: 1.5 }, none],
  ["sentinel", { quorum: 9 }, none, none],
  ["redis-cluster", { masters: 2 }, none, none],
  ["cassandra", { threshold: 4 }, none, { threshold: 5 }],
  ["cassandra", { threshold: 17, gossip: 2 }, none, { threshold: 16, gossip: 1 }],
  ["akka", { deviation: 0 }, none, { deviation: 0.1 }],
  ["akka", { pause: 3.0009 }, { pause: 3 }, none],
  ["keepalived", { version: 2, advert: 0.25 }, { advert: 1 }, none],
  ["keepalived", { version: 2, advert: 2.5 }, { advert: 3 }, none],
  ["keepalived", { version: 2, advert: 0.005 }, { advert: 1 }, none],
  ["keepalived", { version: 2, advert: 300 }, { advert: 1 }, none],
  ["keepalived", { version: 3, advert: 0.25 }, none, none],
  ["keepalived", { version: 3, advert: 0.126 }, { advert: 0.13 }, none],
  ["keepalived", { version: 3, advert: 41 }, { advert: 40.95 }, none],
  ["keepalived", { version: 3, advert: 40.959 }, { advert: 40.96 }, none],
  ["keepalived", { missed: 101 }, { missed: 3 }, none],
  ["corosync", { nodes: 2, token: 0.125 }, none, { token: 0.126 }],
  ["corosync", { nodes: 2, token: 0.126 }, none, none],
  ["corosync", { nodes: 3, token: 0.03 }, none, none],
  ["corosync", { join: 0.02 }, none, { join: 0.03 }],
  ["corosync", { join: 0 }, { join: 0.05 }, none],
  ["corosync", { join: 0.5, consensus: 0.4 }, none, { consensus: 0.5 }],
  ["corosync", { nodes: 2, token: 1, join: 1.3 }, none, { join: 1.2 }],
  ["pacemaker", { ring: { join: 0.02 }, monitor: 1.0005 }, { monitor: 1 }, { "ring.join": 0.03 }],
  ["windows", { delay: 3, threshold: 2 }, none, { delay: 2, threshold: 3 }],
  ["windows", { delay: 0.25, threshold: 120, looksAlive: 0.01 }, none, none],
  ["vsphere", { heartbeat: 2, hostFailed: 60 }, { heartbeat: 1, hostFailed: 15 }, none],
  ["vsphere", { ioInterval: 0.5 }, none, { ioInterval: 1 }],
  ["kubernetes", { leaseRenewal: 0.1, gracePeriod: 2 }, none, { leaseRenewal: 0.25 }],
  ["kubernetes", { probePeriod: 0.2, toleration: 0.5 }, none, { probePeriod: 1, toleration: 1 }],
  ["kubernetes", { probePeriod: 0, probeTimeout: 0 }, { probePeriod: 10, probeTimeout: 1 }, none],
  ["kubernetes", { detach: 60 }, none, { detach: 360 }],
  ["serf", { probe: 0.0001, suspicionMult: 9 }, none, none],
  ["haproxy", { inter: 0.0015 }, { inter: 0.002 }, none],
  ["haproxy", { timeoutCheck: 3e6 }, none, { timeoutCheck: 2147483.647 }],
  ["nginx", { failTimeout: 0.5 }, none, { failTimeout: 1 }],
  ["nginx", { connectTimeout: 0.25 }, none, none],
  [
    "aws-alb",
    { interval: 4, timeout: 1, unhealthy: 1, healthy: 11 },
    none,
    { interval: 5, timeout: 2, unhealthy: 2, healthy: 10 },
  ],
  ["aws-alb", { interval: 5 }, none, { timeout: 4 }],
  ["rds", { from: 130 }, none, { to: 130 }],
  ["aurora", { from: 15, to: 15 }, none, none],
  ["aurora", { from: 5, to: 10 }, { orderedFrom: 5, orderedTo: 10 }, none],
  ["corosync", { nodes: 384 }, none, none],
  ["corosync", { nodes: 385 }, none, { nodes: 384 }],
  ["pacemaker", { ring: { nodes: 385 } }, none, { "ring.nodes": 384 }],
  ["proxmox", { nodes: 385 }, none, { nodes: 384 }],
];

describe("how a platform adjusts or rejects a setting", () => {
  it.each(cases)("%s %j", (platform, given, used, refused) => {
    expect(outcome(platform, given)).toEqual({ used, refused });
  });

  it("has a case for every platform", () => {
    expect(new Set(cases.map(([platform]) => platform))).toEqual(new Set(platforms));
  });

  it("reports two rules on one setting as one change with both reasons", () => {
    const [change] = applyRules("patroni", { ttl: 1.5 }).changes.filter(({ name }) => name === "ttl");
    expect(change).toMatchObject({ given: 1.5, used: 20, unit: "s" });
    expect(change?.why).toBe("the value is rounded down to whole seconds; ttl must be at least 20s");
  });
});

describe.each(platforms)("the rules of %s", (platform) => {
  const { defaults } = getProtocol(platform);
  const paths = listSettingPaths(defaults).filter((path) => typeof getAt(defaults, path) === "number");

  /**
   * The schema already requires a count to be an integer of at least 1. A duration needs a unit, so it does not parse
   * here.
   */
  const scaled = (path: string, value: number): number =>
    PLATFORM_SETTING_SCHEMAS[platform].safeParse(nested(path, 7)).success ? Math.max(1, Math.round(value)) : value;

  it("leave its defaults unchanged", () => {
    expect(applyRules(platform, {})).toEqual({ settings: defaults, changes: [], refusals: [] });
  });

  it("refer only to its own settings", () => {
    const schema = PLATFORM_SETTING_SCHEMAS[platform];
    for (const { setting } of getPlatform(platform).rules) {
      const unknown = schema
        .safeParse(nested(setting, "1s"))
        .error?.issues.some(({ code }) => code === "unrecognized_keys");
      expect([setting, unknown ?? false]).toEqual([setting, false]);
    }
  });

  it("are idempotent for any settings", () => {
    const factor = fc.oneof(fc.constant(1), fc.double({ min: 0, max: 30, noNaN: true }));
    fc.assert(
      fc.property(fc.array(factor, { minLength: paths.length, maxLength: paths.length }), (factors) => {
        const given = paths.reduce(
          (tree, path, i) => withAt(tree, path, scaled(path, (getAt(defaults, path) as number) * factors[i]!)),
          defaults,
        );
        const { settings } = applySettingRules(getPlatform(platform).rules, given);
        const again = applySettingRules(getPlatform(platform).rules, settings);
        expect([...again.changes, ...again.refusals]).toEqual([]);
      }),
      { numRuns: 30 },
    );
  });
});

/** Line-by-line port of patroni/config.py, in whole seconds. */
function referenceAdjustment(ttl: number, loopWait: number, retryTimeout: number) {
  const loop = Math.max(loopWait, 1);
  const retry = Math.max(retryTimeout, 3);
  const life = Math.max(ttl, 20);
  if (1 + 2 * retry > life) return { ttl: life, loopWait: 1, retryTimeout: Math.floor((life - 1) / 2) };
  if (loop + 2 * retry > life) return { ttl: life, loopWait: life - 2 * retry, retryTimeout: retry };
  return { ttl: life, loopWait: loop, retryTimeout: retry };
}

it("adjusts Patroni's three timeouts as Patroni's own code does", () => {
  fc.assert(
    fc.property(fc.nat(64), fc.nat(40), fc.nat(40), (ttl, loopWait, retryTimeout) => {
      const { settings } = applyRules("patroni", { ttl, loopWait, retryTimeout });
      expect(settings).toMatchObject(referenceAdjustment(ttl, loopWait, retryTimeout));
    }),
    { numRuns: 1000 },
  );
});

/** Port of vrrp_complete_instance, in microseconds, for an interval that the parser accepted. */
function referenceRounding(version: 2 | 3, microseconds: number): number {
  const [unit, max] = version === 2 ? [1_000_000, 255] : [10_000, 4095];
  if (microseconds >= (max + 1) * unit) return max * unit;
  if (microseconds % unit === 0) return microseconds;
  const up = microseconds + unit / 2;
  return Math.max(unit, up - (up % unit));
}

it("rounds keepalived's interval as keepalived's own code does", () => {
  fc.assert(
    fc.property(
      fc.constantFrom(2 as const, 3 as const),
      fc.integer({ min: 10_000, max: 255_000_000 }),
      (version, us) => {
        const { advert } = applyRules("keepalived", { version, advert: us / 1e6 })
          .settings as PlatformSettings<"keepalived">;
        expect(Math.round(advert * 1e6)).toBe(referenceRounding(version, us));
      },
    ),
    { numRuns: 2000 },
  );
});

function getAt(tree: object, path: string): unknown {
  return path.split(".").reduce<unknown>((inner, key) => (inner as Record<string, unknown>)[key], tree);
}

function withAt(tree: object, path: string, value: number): object {
  const [key, ...below] = path.split(".") as [string, ...string[]];
  const inner = (tree as Record<string, object>)[key]!;
  return { ...tree, [key]: below.length === 0 ? value : withAt(inner, below.join("."), value) };
}

const nested = (path: string, value: string | number): unknown =>
  path.split(".").reduceRight<unknown>((inner, key) => ({ [key]: inner }), value);
