import type { FaultKind, PlatformFailoverModel } from "../../src/platforms/platformFailoverModel.js";
import type { PlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";
import { type Comparison, loadMeasurements, type Measurement, sampleIncidentTimes } from "./goodnessOfFit.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

/** Maps the fixture rows of one measured system to the settings and faults of its model. */
export interface MeasuredSystem<Settings> {
  readonly system: string;
  readonly protocol: PlatformFailoverModel<Settings>;
  readonly settings: (name: string) => Settings;
  readonly faults: Readonly<Record<string, FaultKind>>;
  /** Returns where the second mode of the detection time begins, in seconds. */
  readonly secondMode?: (settings: Settings) => number;
}

/**
 * Pairs each measured setting and mapped fault of a system with its prediction. Rows need at least `min` trials
 * (default 20).
 */
export function compareWithMeasurements<Settings>(
  mapping: MeasuredSystem<Settings>,
  incidents?: number,
  min?: number,
): Comparison[] {
  return loadMeasurements(mapping.system, min).flatMap((measured) => compare(mapping, measured, incidents));
}

function compare<Settings>(mapping: MeasuredSystem<Settings>, measured: Measurement, incidents?: number): Comparison[] {
  const fault = mapping.faults[measured.fault];
  if (fault === undefined) return [];
  const settings = mapping.settings(measured.setting);
  const predicted = sampleIncidentTimes(mapping.protocol.incident(settings, fault), incidents);
  const secondMode = mapping.secondMode?.(settings);
  return [secondMode === undefined ? { measured, predicted } : { measured, predicted, secondMode }];
}

/** Returns the number after a prefix in a setting's name: numberAfter("n3_hb100_et1000", "hb") is 100. */
function numberAfter(name: string, prefix: string): number {
  const match = new RegExp(`(?:^|_)${prefix}(\\d+(?:\\.\\d+)?)`).exec(name);
  if (!match) throw new RangeError(`"${name}" names no ${prefix}`);
  return Number(match[1]);
}

/** Settings are named like v2_adv1_prio150-100, with the master's and the backup's priority. */
export const MEASURED_KEEPALIVED: MeasuredSystem<PlatformSettings<"keepalived">> = {
  system: "keepalived",
  protocol: PLATFORMS.keepalived,
  settings: (name) => ({
    ...PLATFORMS.keepalived.defaults,
    version: name.startsWith("v3") ? 3 : 2,
    advert: numberAfter(name, "adv"),
    backupPriority: Number(/-(\d+)$/.exec(name)?.[1]),
  }),
  faults: {
    sigkill: "kill",
    sigkill_parent_first_racy: "parentKill",
    blackhole: "partition",
    linkdown: "linkDown",
    sigterm: "stop",
  },
};

/**
 * Settings are named like n3_token1000_eff1650_cons1980. The effective token and consensus follow from the first two
 * values.
 */
export const MEASURED_COROSYNC: MeasuredSystem<PlatformSettings<"corosync">> = {
  system: "corosync",
  protocol: PLATFORMS.corosync,
  settings: parseRing,
  faults: { sigkill_node: "kill", blackhole_node: "partition" },
};

/** Settings are named like n3_token1000_nostonith_monitor10s. */
export const MEASURED_PACEMAKER: MeasuredSystem<PlatformSettings<"pacemaker">> = {
  system: "pacemaker",
  protocol: PLATFORMS.pacemaker,
  settings: (name) => ({
    ...PLATFORMS.pacemaker.defaults,
    ring: parseRing(name),
    monitor: numberAfter(name, "monitor"),
    fencing: 0,
  }),
  faults: { node_death_cut_and_sigkill: "partition", resource_vip_deleted: "databaseKill" },
};

function parseRing(name: string): PlatformSettings<"corosync"> {
  const { ring } = PLATFORMS.pacemaker.defaults;
  const token = name.includes("tokendefault") ? ring.token : numberAfter(name, "token") / 1000;
  return { ...ring, nodes: numberAfter(name, "n"), token };
}

/** Settings are named like da1000_ft180000_q2of3. One sentinel runs on the master's host. */
export const MEASURED_SENTINEL: MeasuredSystem<PlatformSettings<"sentinel">> = {
  system: "redis_sentinel",
  protocol: PLATFORMS.sentinel,
  settings: (name) => ({
    ...PLATFORMS.sentinel.defaults,
    sentinels: Number(/of(\d+)/.exec(name)?.[1]),
    quorum: numberAfter(name, "q"),
    downAfter: numberAfter(name, "da") / 1000,
  }),
  faults: { sigkill_master: "kill", partition_master: "partition" },
};

/**
 * Settings are named like inter2000_fall3_rise2_tcp_redisp0. A tcp check only connects, and an http check waits for a
 * response.
 */
export const MEASURED_HAPROXY: MeasuredSystem<PlatformSettings<"haproxy">> = {
  system: "haproxy",
  protocol: PLATFORMS.haproxy,
  settings: (name) => ({
    ...PLATFORMS.haproxy.defaults,
    inter: numberAfter(name, "inter") / 1000,
    fall: numberAfter(name, "fall"),
    asks: name.includes("_http") ? "answer" : "connection",
  }),
  faults: { sigkill_backend: "kill", blackhole_backend: "partition", sigstop_backend: "freeze" },
};

/**
 * Settings are named like n3_hb100_et1000_pre-votetrue: members, `--heartbeat-interval` and `--election-timeout` in ms.
 */
export const MEASURED_ETCD: MeasuredSystem<PlatformSettings<"etcd">> = {
  system: "etcd",
  protocol: PLATFORMS.etcd,
  settings: (name) => ({
    ...PLATFORMS.etcd.defaults,
    members: numberAfter(name, "n"),
    heartbeat: numberAfter(name, "hb") / 1000,
    election: numberAfter(name, "et") / 1000,
    preVote: name.includes("pre-votetrue"),
  }),
  faults: { sigkill_leader: "kill", partition_leader: "partition" },
  // This separates the first round of campaigns from the second, because the timeout is E to 2E − 1 ticks.
  secondMode: ({ election, heartbeat }) => 2 * election - heartbeat,
};

/** Settings are named like n3_tick2000_sync5_init10. */
export const MEASURED_ZOOKEEPER: MeasuredSystem<PlatformSettings<"zookeeper">> = {
  system: "zookeeper",
  protocol: PLATFORMS.zookeeper,
  settings: (name) => ({
    servers: numberAfter(name, "n"),
    tickTime: numberAfter(name, "tick") / 1000,
    syncLimit: numberAfter(name, "sync"),
  }),
  faults: { sigkill_leader: "kill", partition_leader: "partition" },
};

/** Settings are named like ttl30_loop10_retry10_async2node. */
export const MEASURED_PATRONI: MeasuredSystem<PlatformSettings<"patroni">> = {
  system: "patroni",
  protocol: PLATFORMS.patroni,
  settings: (name) => ({
    ...PLATFORMS.patroni.defaults,
    // Measured with one etcd member and idle databases.
    dcsMembers: 1,
    stopFrom: 0.5,
    stopTo: 2,
    ttl: numberAfter(name, "ttl"),
    loopWait: numberAfter(name, "loop"),
    retryTimeout: numberAfter(name, "retry"),
  }),
  faults: {
    sigkill_patroni_and_postgres: "kill",
    partition_primary: "partition",
    sigkill_postgres_only: "databaseKill",
  },
};
