import type { z } from "zod";
import { positiveDurationSchema } from "../input/distributions/notationSchema.js";
import { durationSchema, strictObjectSchema } from "../input/document/quantityFieldSchemas.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import type { Distribution } from "../kernel/distributions/distribution.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { definePlatform, type PlatformDefinition } from "./platform.js";
import { type FaultKind, NODE_FAULTS } from "./platformFailoverModel.js";
import { type ReactionsByDiskFault, sameReactionToAllDiskFaults } from "./shared/incident/diskFaults.js";
import { createSequentialFailoverModel, type FailoverPhase } from "./shared/incident/sequentialFailoverModel.js";
import { switchoverPhases } from "./shared/incident/switchover.js";
import { createSettingRuleBuilders } from "./shared/settings/settingConstraintRules.js";
import { uniformBetweenSettingBounds } from "./shared/settings/uniformFromSettings.js";

const settings = strictObjectSchema({
  from: durationSchema.describe("Minimum failover time."),
  to: positiveDurationSchema.describe("Maximum failover time."),
  patience: durationSchema.describe(
    "A fault shorter than this causes no failover. Capped at the minimum failover time (from). Default: {default}.",
  ),
  orderedFrom: durationSchema
    .describe("Minimum time of a planned failover (the fault stop). Default on RDS: from minus patience.")
    .optional(),
  orderedTo: durationSchema
    .describe("Maximum time of a planned failover (the fault stop). Default on RDS: to minus patience.")
    .optional(),
});
type Settings = z.output<typeof settings>;

const REMOTE_REPLICAS = {
  rds: {
    remoteReplica: "cross-Region read replica",
    source: "Amazon RDS user guide, Creating a read replica in a different AWS Region",
  },
  aurora: {
    remoteReplica: "global database",
    source:
      "Amazon Aurora user guide, Using Amazon Aurora Global Database, and the API reference of FailoverGlobalCluster",
  },
};

const { rejectTime, adjustTime } = createSettingRuleBuilders<Settings>(
  "a limit of the model; the service has no such setting",
);
const NOT_SLOWER = "a planned failover takes no longer than an unplanned one";

/**
 * Defines a managed database whose provider publishes how long a failover takes, but not how it works. The time is
 * uniform over the published range, and all of it counts as detection. A killed database process and a lost host or
 * zone are treated alike. The time at which the provider decides to fail over is unknown, so `patience` stands in for
 * it with transient faults. A stop is a requested failover, which needs no detection.
 */
const defineManagedDatabase = <const Name extends keyof typeof REMOTE_REPLICAS>(
  name: Name,
  disk: ReactionsByDiskFault<FaultKind>,
  silent: readonly FaultKind[] = [],
): PlatformDefinition<Name, typeof settings> =>
  definePlatform({
    name,
    otherNames: [`amazon-${name}`, `aws-${name}`],
    isProvided: true,
    runs: ["standbysFollow"],
    acrossSites: {
      stretchesOver: "zones",
      replication: "sync",
      ...REMOTE_REPLICAS[name],
    },
    replicatesData: true,
    settings,
    rules: [
      rejectTime(
        "to",
        (to, { from }) => Math.max(to, from),
        "the maximum failover time must not be less than the minimum",
      ),
      adjustTime("orderedFrom", (value, { from }) => Math.min(value, from), NOT_SLOWER),
      adjustTime("orderedTo", (value, { to }) => Math.min(value, to), NOT_SLOWER),
    ],
    faults: NODE_FAULTS,
    silent,
    disk: () => disk,
    told: () => ({
      affected: "all clients of the writer endpoint",
      oldLeader: "becomes the standby or is replaced, and the endpoint stays with the new primary",
    }),
    /** @throws RangeError if `from` exceeds `to`. */
    incident(settings, fault, faultDuration) {
      const { from, to, patience } = settings;
      if (!(from <= to))
        throw new RangeError(`the minimum failover time (from: ${from}s) must not exceed the maximum (to: ${to}s)`);
      if (fault === "stop") return createSequentialFailoverModel(switchoverPhases(orderedDuration(settings)));
      const decisionTime = faultDuration === undefined ? 0 : Math.min(patience, from);
      const distribution =
        from === to
          ? deterministic({ value: from - decisionTime })
          : uniform({ from: from - decisionTime, to: to - decisionTime });
      const decision: FailoverPhase[] =
        faultDuration === undefined
          ? []
          : [{ name: "patience", law: deterministic({ value: decisionTime }), decides: true }];
      return createSequentialFailoverModel([...decision, { name: "failover", law: distribution, ends: "both" }]);
    },
  });

/**
 * Returns the duration of a requested failover. Without measurements, it is that of an unplanned one minus detection.
 * @throws RangeError if `orderedFrom` exceeds `orderedTo`.
 */
function orderedDuration({ from, to, patience, orderedFrom, orderedTo }: Settings): Distribution {
  const detection = Math.min(patience, from);
  const longest = orderedTo ?? Math.max(to - detection, orderedFrom ?? 0);
  const shortest = orderedFrom ?? Math.min(from - detection, longest);
  return uniformBetweenSettingBounds("ordered", { orderedFrom: shortest, orderedTo: longest });
}

/**
 * Failover model of an RDS Multi-AZ instance with its standby. A reboot with failover leaves connections open.
 * Sources: Amazon RDS user guide, Multi-AZ; rails issue 22557.
 */
export const rdsPlatform = defineManagedDatabase(
  "rds",
  {
    diskFull: { does: "the standby's storage is full too, so the instance waits for more storage" },
    diskSlow: { as: "freeze", does: "RDS fails over because the primary is unresponsive" },
    diskLoss: {
      as: "kill",
      does: "RDS fails over because the primary's storage has failed",
      source: "AWS Knowledge Center, root cause of a Multi-AZ failover",
    },
  },
  ["stop"],
);

/**
 * Failover model of Aurora with a replica. The published failover time includes moving the endpoint by DNS. A requested
 * failover restarts the old writer, which resets its connections (mysql2 issue 772).
 */
export const auroraPlatform = defineManagedDatabase(
  "aurora",
  sameReactionToAllDiskFaults({
    does: "all instances share one cluster volume, which tolerates single disk failures; a failover does not help if the whole volume fails",
  }),
);
