import { z } from "zod";
import { block, count } from "../input/document/fields.js";
import { mixture } from "../kernel/distributions/composite/mixture.js";
import { inTurn } from "../kernel/distributions/composite/sum.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import type { Law } from "../kernel/distributions/law.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { type FaultKind, isSilent, NODE_FAULTS } from "./protocol.js";
import { requireCoordinator } from "./shared/incident/coordinator.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inTime } from "./shared/incident/endingAfter.js";
import { firstToEnd, nthToEnd } from "./shared/incident/race.js";
import { inSteps, type Step } from "./shared/incident/steps.js";
import { inS } from "./shared/settings/fields.js";
import { atLeast, between, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  struck: z.enum(["osd", "monitor"]).describe("What is lost: an OSD, or the monitor that leads."),
  hosts: z.int().min(3).max(100).describe("Hosts with OSDs that watch one another, the one struck included."),
  osds: count.max(100).describe("OSDs on each host."),
  heartbeat: inS.span.describe("osd_heartbeat_interval: {default}."),
  grace: inS.span.describe("osd_heartbeat_grace: {default}."),
  report: inS.duration.describe("osd_mon_report_interval: {default}."),
  reporters: count.describe("mon_osd_min_down_reporters, each on another host."),
  lease: inS.span.describe("mon_lease: {default}."),
  election: inS.span.describe("mon_election_timeout: {default}."),
});
type Settings = z.output<typeof settings>;

const { refusesTime } = rulesFrom<Settings>("Ceph 16 and later, its options: integers of seconds");

const rules: readonly SettingRule<Settings>[] = [
  refusesTime("heartbeat", between(1, 60), "osd_heartbeat_interval must be between 1 and 60"),
  refusesTime("grace", atLeast(1), "it is a whole number of seconds"),
  ...(["heartbeat", "grace", "report"] as const).map((setting) =>
    refusesTime(setting, rounded(1), "it is a whole number of seconds"),
  ),
];

/** `mon_lease_renew_interval_factor` and `mon_lease_ack_timeout_factor`, as multiples of the lease. */
const [RENEWED, GIVEN_UP] = [0.6, 2];
/** Mean delay of a failure report, which an OSD sends at its first tick (one per second) after the report interval. */
const TO_TICK = 0.5;
/** `osd_op_thread_timeout`: an OSD whose worker thread is stuck this long stops answering pings. */
const STUCK = deterministic({ value: 15 });

/**
 * Time until peers get a refused connection, and time for two new maps and peering. Fitted to measurements of an idle
 * cluster.
 */
const REFUSED = uniform({ from: 0, to: 0.3 });
const PEERING = uniform({ from: 1, to: 2 });
/**
 * Fraction of elections that need a second round, and time of the new leader's first commit. Fitted to measurements of
 * an idle cluster.
 */
const SECOND_ROUND = 0.1;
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
export const ceph = platform({
  name: "ceph",
  otherNames: ["rados"],
  runs: ["majorityDecides"],
  settings,
  rules,
  faults: NODE_FAULTS,
  // The lowest-ranked monitor wins any election it is back in time for, and with all votes in, the election ends at
  // once.
  returns: ({ struck }) => (struck === "monitor" ? (noticed) => (noticed ? COMMIT : immediate()) : inTime),
  disk: ({ struck }) =>
    struck === "monitor"
      ? {
          ...anyDisk({ does: "the monitor cannot write its store, and exits", as: "kill" }),
          diskSlow: { does: "the monitor hangs in a commit, and renews no lease", as: "freeze" },
        }
      : {
          diskFull: { does: "the OSD stays up, and its pools take no writes until there is room" },
          diskSlow: { does: "the OSD finds its workers stuck, and answers no more pings", after: STUCK, as: "freeze" },
          diskLoss: { does: "the OSD exits at the first write that fails", as: "kill" },
        },
  told: ({ struck }) =>
    struck === "monitor"
      ? { affected: "new clients and changes of maps; I/O goes on", oldLeader: "calls an election, and leads again" }
      : {
          affected: "all who write to a placement group of that OSD, or read from one that it leads",
          oldLeader: "finds itself marked down, boots again, and its placement groups peer once more",
        },
  members: ({ struck }) => ({ names: struck === "osd" ? ["monitor"] : [], faults: ["kill", "freeze"] }),
  incident(settings, fault, _lasts, absences) {
    if (settings.struck === "monitor") return inSteps(monitorLost(settings));
    return requireCoordinator(inSteps(osdLost(settings, fault)), absences, {
      decides: "marked down",
      replacement: () => electMonitor(settings),
    });
  },
});

const monitorLost = ({ lease, election }: Settings): Step[] => [
  { name: "lease", law: uniform({ from: (GIVEN_UP - RENEWED) * lease, to: GIVEN_UP * lease }), ends: "detected" },
  { name: "election", law: deterministic({ value: election }) },
  { name: "second round", law: deterministic({ value: election }), chance: SECOND_ROUND },
  { name: "commit", law: COMMIT, ends: "restored" },
];

/** Returns the time from the loss of the lead monitor until the others can commit a map again. */
const electMonitor = (settings: Settings): Law =>
  inTurn(
    monitorLost(settings).map(({ law, chance }) =>
      chance === undefined
        ? law
        : mixture({
            parts: [
              { weight: chance, law },
              { weight: 1 - chance, law: deterministic({ value: 0 }) },
            ],
          }),
    ),
  );

const osdLost = (settings: Settings, fault: FaultKind): Step[] => [
  { name: "marked down", law: markedDown(settings, fault), ends: "detected" },
  { name: "peering", law: PEERING, ends: "restored" },
];

/**
 * Returns the time from the fault until the monitors mark the OSD down.
 * @throws RangeError if too few hosts are left to report it.
 */
function markedDown({ hosts, osds, heartbeat, grace, report, reporters }: Settings, fault: FaultKind): Law {
  if (reporters >= hosts) throw new RangeError(`reporters (${reporters}) must be fewer than hosts (${hosts})`);
  if (!isSilent(fault)) return fault === "stop" ? immediate() : REFUSED;
  const byOsd = inTurn([nextPing(heartbeat), uniform({ from: grace, to: grace + report + TO_TICK })]);
  const byHost = firstToEnd(new Array<Law>(osds).fill(byOsd));
  return nthToEnd(reporters, new Array<Law>(hosts - 1).fill(byHost));
}

/**
 * Returns the time from a fault to the next ping. Pings are 0.5 s plus 0 to 9 tenths of the interval apart, and a fault
 * is more likely to fall into a long gap (length bias).
 */
function nextPing(heartbeat: number): Law {
  const pauses = Array.from({ length: 10 }, (_, tenths) => 0.5 + (tenths * heartbeat) / 10);
  const total = pauses.reduce((sum, pause) => sum + pause, 0);
  return mixture({ parts: pauses.map((pause) => ({ weight: pause / total, law: uniform({ from: 0, to: pause }) })) });
}
