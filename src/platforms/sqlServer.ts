import { z } from "zod";
import { span } from "../input/distributions/lawNotation.js";
import { block, count, duration } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { isSilent, NODE_FAULTS } from "./protocol.js";
import { awaitingReturn, cutShort } from "./shared/incident/cutShort.js";
import { anyDisk } from "./shared/incident/disk.js";
import { firstToEnd } from "./shared/incident/race.js";
import { inSteps, type Step, stepsOf } from "./shared/incident/steps.js";
import { inMs } from "./shared/settings/fields.js";
import { atLeast, atMost, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";
import { windows } from "./windows.js";

const settings = block({
  delay: windows.settings.shape.delay,
  threshold: windows.settings.shape.threshold,
  lease: inMs.span.describe("LeaseTimeout of the availability group: {default}."),
  healthCheck: inMs.span.describe("HEALTH_CHECK_TIMEOUT: {default}."),
  level: count.describe("FAILURE_CONDITION_LEVEL."),
  dbFailover: z.boolean().describe("DB_FAILOVER: a database that cannot be written fails its group."),
  commit: z.enum(["synchronous", "asynchronous"]).describe("AVAILABILITY_MODE; asynchronous: no automatic failover."),
  restart: duration.describe("The cluster tries to restart the group where it was: {default}; 0s = it does not."),
  onlineFrom: duration.describe("Until the log is redone and the listener is online, at least."),
  onlineTo: span.describe("Until the log is redone and the listener is online, at most."),
});
type Settings = z.output<typeof settings>;

/**
 * Returns the settings of the underlying Windows failover cluster, which runs the group's LooksAlive check at each
 * heartbeat.
 */
const clusterOf = (settings: Settings): z.output<typeof windows.settings> => ({
  ...settings,
  role: "service",
  resiliency: 0,
  deadlock: 0,
  looksAlive: settings.delay,
});

const { refusesNumber, refusesTime } = rulesFrom<Settings>(
  "SQL Server 2012 and later, learn.microsoft.com: lease, cluster, and health check timeouts",
);

const rules: readonly SettingRule<Settings>[] = [
  ...windows.rules
    .filter(({ setting }) => setting in settings.shape)
    .map((rule): SettingRule<Settings> => ({ ...rule, fit: (value, all) => rule.fit(value, clusterOf(all)) })),
  refusesTime("healthCheck", atLeast(15), "HEALTH_CHECK_TIMEOUT must be at least 15000 ms"),
  refusesNumber("level", atMost(5), "FAILURE_CONDITION_LEVEL must be between 1 and 5"),
];

/**
 * Failover model of an Always On availability group on a Windows failover cluster, which handles a lost or drained node
 * as it does for any role. A frozen server loses its lease or misses its health reports. A group that fails on a
 * healthy node is first restarted there, so a server that is back by then stays primary, although its databases went
 * offline.
 * Not modeled: the limit on failovers within six hours.
 * Sources: learn.microsoft.com, "Mechanics and guidelines of lease, cluster, and health check timeouts" (a lease lives
 * half of LeaseTimeout); SQL Server support blog, "How It Works: SQL Server AlwaysOn Lease Timeout" (renewed every
 * quarter of it).
 */
export const sqlServer = platform({
  name: "sql-server",
  otherNames: ["mssql", "always-on", "availability-group"],
  runs: ["standbysFollow"],
  settings,
  rules,
  faults: NODE_FAULTS,
  disk({ dbFailover, healthCheck }) {
    const unwritable = dbFailover
      ? ({
          does: "the group fails when four health reports in a row show the error",
          source: 'SQL Server blog, "Availability Groups - Enhanced Database Level Failover"',
          after: uniform({ from: healthCheck, to: (4 * healthCheck) / 3 }),
          as: "kill",
        } as const)
      : {
          does: "writes fail, and without DB_FAILOVER the group stays where it is",
          source: "learn.microsoft.com, database level health detection failover option",
        };
    return { ...anyDisk(unwritable), diskSlow: { does: "commits hang, and no failure condition level looks at I/O" } };
  },
  told: () => ({
    affected: "all clients of the primary replica",
    oldLeader: "has lost its lease, takes no writes, and joins as a secondary",
  }),
  incident(settings, fault, lasts) {
    const isOfProcess = fault === "kill" || fault === "freeze";
    const cluster = stepsOf(windows.incident(clusterOf(settings), isOfProcess ? "kill" : fault))!;
    const found = [...(fault === "freeze" ? [unresponsive(settings)] : []), ...cluster.slice(0, -1)];
    const online = cluster.at(-1)!;
    const after = isSilent(fault) ? lasts : undefined;
    if (settings.commit === "asynchronous") return awaitingReturn(found, after, [online]);
    if (!isOfProcess) return inSteps(cluster);
    const wait: Step = { name: "restart tried", law: deterministic({ value: settings.restart }) };
    return cutShort([...found, wait, online], { wait, after, keeps: true });
  },
});

/**
 * Returns the step that detects a frozen server. sp_server_diagnostics reports every third of the timeout, and three
 * reports may be missed (five at level 1).
 */
function unresponsive({ lease, healthCheck, level }: Settings): Step {
  const [report, missed] = [healthCheck / 3, level === 1 ? 5 : 3];
  const reports = uniform({ from: (missed - 1) * report, to: missed * report });
  return { name: "unresponsive", law: firstToEnd([uniform({ from: lease / 4, to: lease / 2 }), reports]) };
}
