import { z } from "zod";
import { positiveIntegerSchema, strictObjectSchema } from "../input/document/quantityFieldSchemas.js";
import { sumDistributions } from "../kernel/distributions/composite/convolution.js";
import { mixture } from "../kernel/distributions/composite/mixture.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import type { Distribution } from "../kernel/distributions/distribution.js";
import { immediate } from "../kernel/distributions/immediate.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { definePlatform } from "./platform.js";
import { type FaultKind, isUnresponsiveFault, NODE_FAULTS } from "./platformFailoverModel.js";
import { withCoordinatorOutages } from "./shared/incident/coordinatorOutage.js";
import { sameReactionToAllDiskFaults } from "./shared/incident/diskFaults.js";
import { nthShortestWaitDistribution, shortestWaitDistribution } from "./shared/incident/orderStatistics.js";
import { createSequentialFailoverModel, type FailoverPhase } from "./shared/incident/sequentialFailoverModel.js";
import { resumeNodeIfFaultUndetected } from "./shared/incident/transientFault.js";
import { secondsSettingSchemas } from "./shared/settings/durationAndVoterCountSchemas.js";
import {
  createMinClampAdjustment,
  createRangeClampAdjustment,
  createRoundNearestAdjustment,
  createSettingRuleBuilders,
  type PlatformSettingConstraint,
} from "./shared/settings/settingConstraintRules.js";
import { createZoneAwareSchema } from "./shared/settings/zoneAwareSchema.js";

const settings = strictObjectSchema({
  struck: z.enum(["osd", "monitor"]).describe("The daemon that fails: an OSD or the lead monitor."),
  hosts: z.int().min(3).max(100).describe("Number of OSD hosts, including the one that fails."),
  osds: positiveIntegerSchema.max(100).describe("Number of OSDs per host."),
  heartbeat: secondsSettingSchemas.positive.describe("osd_heartbeat_interval. Default: {default}."),
  grace: secondsSettingSchemas.positive.describe("osd_heartbeat_grace. Default: {default}."),
  report: secondsSettingSchemas.duration.describe("osd_mon_report_interval. Default: {default}."),
  reporters: positiveIntegerSchema.describe("mon_osd_min_down_reporters. Each reporter must be on a different host."),
  lease: secondsSettingSchemas.positive.describe("mon_lease. Default: {default}."),
  election: secondsSettingSchemas.positive.describe("mon_election_timeout. Default: {default}."),
  size: positiveIntegerSchema
    .max(100)
    .describe("size of the pool: its copies, each on a different host. For an erasure-coded pool, k + m."),
  minSize: positiveIntegerSchema
    .max(100)
    .describe("min_size of the pool: the copies that I/O needs. Default: half of size, rounded up.")
    .optional(),
  zoneAware: createZoneAwareSchema("a CRUSH rule over zones"),
});
type Settings = z.output<typeof settings>;

const { rejectTime } = createSettingRuleBuilders<Settings>("Ceph 16 and later, configuration options: integer seconds");

const rules: readonly PlatformSettingConstraint<Settings>[] = [
  rejectTime("heartbeat", createRangeClampAdjustment(1, 60), "osd_heartbeat_interval must be between 1 and 60"),
  rejectTime("grace", createMinClampAdjustment(1), "the value must be a whole number of seconds"),
  ...(["heartbeat", "grace", "report"] as const).map((setting) =>
    rejectTime(setting, createRoundNearestAdjustment(1), "the value must be a whole number of seconds"),
  ),
];

/** `mon_lease_renew_interval_factor`, as a multiple of the lease. */
const RENEW_FACTOR = 0.6;
/** `mon_lease_ack_timeout_factor`, as a multiple of the lease. */
const ACK_TIMEOUT_FACTOR = 2;
/** Mean delay of a failure report, which an OSD sends at its first tick (one per second) after the report interval. */
const MEAN_TICK_DELAY = 0.5;
/** `osd_op_thread_timeout`: an OSD whose worker thread is stuck this long stops answering pings. */
const OP_THREAD_TIMEOUT = deterministic({ value: 15 });

/**
 * Time until peers get a refused connection, and time for two new maps and peering. Fitted to measurements of an idle
 * cluster.
 */
const REFUSAL_DELAY = uniform({ from: 0, to: 0.3 });
const PEERING = uniform({ from: 1, to: 2 });
/**
 * Fraction of elections that need a second round, and time of the new leader's first commit. Fitted to measurements of
 * an idle cluster.
 */
const SECOND_ROUND_CHANCE = 0.1;
const COMMIT = uniform({ from: 0.1, to: 0.6 });

/**
 * Failover model of Ceph. I/O that needs a lost OSD blocks until the monitors mark it down and its placement groups
 * have peered. A stopped OSD announces it and a killed one refuses connections. An unresponsive one must be reported
 * from several hosts, a grace period after an unanswered ping.
 * Loss of the lead monitor is always detected by lease timeout, and an election without all monitors runs for its full
 * timeout. I/O continues meanwhile, but maps cannot change, so an OSD lost together with the monitor is marked down
 * only after the election.
 * Not modeled: the longer grace period of a laggy OSD, and backfill. Long-run results count only what the lost node
 * served, although writes wait for every replica.
 * Sources: Ceph docs (monitor/OSD interaction), OSD.cc (heartbeat_entry), OSD.h (is_unhealthy), Paxos.cc,
 * ElectionLogic.cc.
 */
export const cephPlatform = definePlatform({
  name: "ceph",
  otherNames: ["rados"],
  runs: ["majorityDecides"],
  acrossSites: {
    stretchesOver: "nearby sites",
    maxRoundTrip: 0.01,
    replication: "sync",
    remoteReplica: "RBD mirroring",
    source:
      "IBM Storage Ceph documentation, Deployment requirements of a stretch cluster: under 10 ms between the data sites",
  },
  routesClients: true,
  settings,
  rules,
  faults: NODE_FAULTS,
  // The lowest-ranked monitor wins any election it is back in time for, and with all votes in, the election ends at
  // once.
  returns: ({ struck }) =>
    struck === "monitor" ? (detected) => (detected ? COMMIT : immediate()) : resumeNodeIfFaultUndetected,
  disk: ({ struck }) =>
    struck === "monitor"
      ? {
          ...sameReactionToAllDiskFaults({ does: "the monitor cannot write to its store and exits", as: "kill" }),
          diskSlow: { does: "the monitor hangs in a commit and stops renewing its lease", as: "freeze" },
        }
      : {
          diskFull: { does: "the OSD stays up, but its pools reject writes until space is freed" },
          diskSlow: {
            does: "the OSD detects its stuck worker threads and stops answering heartbeats",
            after: OP_THREAD_TIMEOUT,
            as: "freeze",
          },
          diskLoss: { does: "the OSD exits on the first failed write", as: "kill" },
        },
  told: ({ struck }) =>
    struck === "monitor"
      ? {
          affected: "new clients and cluster map updates (existing I/O continues)",
          oldLeader: "calls an election and becomes the leader again",
        }
      : {
          affected: "writes to all placement groups on that OSD, and reads from those for which it is primary",
          oldLeader: "sees that it was marked down and boots again, and its placement groups peer again",
        },
  members: ({ struck }) => ({ names: struck === "osd" ? ["monitor"] : [], faults: ["kill", "freeze"] }),
  incident(settings, fault, _lasts, memberOutages) {
    if (settings.struck === "monitor") return createSequentialFailoverModel(monitorLossSteps(settings));
    return withCoordinatorOutages(createSequentialFailoverModel(osdLossSteps(settings, fault)), memberOutages, {
      decides: "marked down",
      replacement: () => monitorElectionTime(settings),
    });
  },
});

const monitorLossSteps = ({ lease, election }: Settings): FailoverPhase[] => [
  {
    name: "lease",
    law: uniform({ from: (ACK_TIMEOUT_FACTOR - RENEW_FACTOR) * lease, to: ACK_TIMEOUT_FACTOR * lease }),
    ends: "detected",
  },
  { name: "election", law: deterministic({ value: election }) },
  { name: "second round", law: deterministic({ value: election }), chance: SECOND_ROUND_CHANCE },
  { name: "commit", law: COMMIT, ends: "restored" },
];

/** Returns the time from the loss of the lead monitor until the others can commit a map again. */
const monitorElectionTime = (settings: Settings): Distribution =>
  sumDistributions(
    monitorLossSteps(settings).map(({ law: distribution, chance }) =>
      chance === undefined
        ? distribution
        : mixture({
            parts: [
              { weight: chance, distribution },
              { weight: 1 - chance, distribution: deterministic({ value: 0 }) },
            ],
          }),
    ),
  );

const osdLossSteps = (settings: Settings, fault: FaultKind): FailoverPhase[] => [
  { name: "marked down", law: timeToMarkDown(settings, fault), ends: "detected" },
  { name: "peering", law: PEERING, ends: "restored" },
];

/**
 * Returns the time from the fault until the monitors mark the OSD down.
 * @throws RangeError if too few hosts are left to report it.
 */
function timeToMarkDown(
  { hosts, osds, heartbeat, grace, report, reporters }: Settings,
  fault: FaultKind,
): Distribution {
  if (reporters >= hosts) throw new RangeError(`reporters (${reporters}) must be fewer than hosts (${hosts})`);
  if (!isUnresponsiveFault(fault)) return fault === "stop" ? immediate() : REFUSAL_DELAY;
  const byOsd = sumDistributions([
    timeToNextPing(heartbeat),
    uniform({ from: grace, to: grace + report + MEAN_TICK_DELAY }),
  ]);
  const byHost = shortestWaitDistribution(new Array<Distribution>(osds).fill(byOsd));
  return nthShortestWaitDistribution(reporters, new Array<Distribution>(hosts - 1).fill(byHost));
}

/**
 * Returns the time from a fault to the next ping. Pings are 0.5 s plus 0 to 9 tenths of the interval apart, and a fault
 * is more likely to fall into a long gap (length bias).
 */
function timeToNextPing(heartbeat: number): Distribution {
  const pauses = Array.from({ length: 10 }, (_, tenths) => 0.5 + (tenths * heartbeat) / 10);
  const total = pauses.reduce((sum, pause) => sum + pause, 0);
  return mixture({
    parts: pauses.map((pause) => ({ weight: pause / total, distribution: uniform({ from: 0, to: pause }) })),
  });
}
