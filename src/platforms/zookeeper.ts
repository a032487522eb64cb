import type { z } from "zod";
import { majority } from "../cluster/quorum/majority.js";
import { block, count } from "../input/document/fields.js";
import { immediate } from "../kernel/distributions/immediate.js";
import { uniform } from "../kernel/distributions/uniform.js";
import type { Declare, Model } from "../kernel/model.js";
import { platform } from "./platform.js";
import { type FaultKind, isSilent, NODE_FAULTS } from "./protocol.js";
import { clientsWay } from "./shared/clients/clientsWay.js";
import { anyDisk } from "./shared/incident/disk.js";
import { createIncidentModel } from "./shared/incident/incidentModel.js";
import { inMs, votingMembers } from "./shared/settings/fields.js";
import { atLeast, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";
import {
  connected,
  looks,
  polled,
  sessionsEnded,
  synchronised,
  voteArrived,
  ZooActivity,
} from "./zookeeper/zooElection.js";
import { ZooState, type ZooWorld, zooLayout } from "./zookeeper/zooWorld.js";

const settings = block({
  servers: votingMembers.describe("Voting servers, the leader included."),
  tickTime: inMs.span.describe("tickTime: {default}."),
  syncLimit: count.max(1000).describe("syncLimit, in ticks."),
});
type Settings = z.output<typeof settings>;

const { refusesTime } = rulesFrom<Settings>("ZooKeeper 3.4 to 3.9, QuorumPeerConfig: parseInt, tickTime is not set");

const rules: readonly SettingRule<Settings>[] = [
  refusesTime("tickTime", rounded(1000), "tickTime is a whole number of milliseconds"),
  refusesTime("tickTime", atLeast(0.001), "tickTime must not be 0"),
];

/**
 * Failover model of ZooKeeper's fast leader election. If the leader is killed or stopped, followers see their socket
 * close at once. They give up on an unresponsive leader syncLimit ticks after its last ping, which it sends to all of
 * them every half tick. The election then has fixed waits of 200 ms and 100 ms, independent of the tick.
 */
export const zookeeper = platform({
  name: "zookeeper",
  otherNames: ["zk"],
  runs: ["majorityDecides"],
  settings,
  rules,
  faults: NODE_FAULTS,
  clients: ({ servers, clients }, fault) => clientsWay({ attached: 1 / servers, ...clients }, isSilent(fault)),
  disk: () => ({
    ...anyDisk({
      as: "kill",
      does: "the thread that writes the log fails, and the server stops",
      source: "ZooKeeperCriticalThread.java",
    }),
    diskSlow: { does: "pings go on, so the leader stays; writes stop once it waits for its log" },
  }),
  told: () => ({
    affected: "all who write; during the election all, as followers close their connections",
    oldLeader: "finds that it has no quorum, and follows the new leader",
  }),
  incident: zooIncident,
});

/**
 * Builds the incident in which the ensemble loses its leader.
 * @throws RangeError if there are fewer than three servers, which leaves no quorum.
 */
function zooIncident({ servers, tickTime, syncLimit }: Settings, fault: FaultKind): Model<ZooWorld> {
  if (!Number.isInteger(servers) || servers < 3) throw new RangeError(`a new leader needs 3 servers, not ${servers}`);
  const layout = zooLayout(servers - 1);
  const need = majority(servers);
  const timeout = syncLimit * tickTime;
  const sessionEnd =
    fault === "kill" || fault === "stop" ? immediate() : uniform({ from: timeout - tickTime / 2, to: timeout });
  return createIncidentModel({
    layout,
    activities: [
      { name: "sessionEnd", group: 0 },
      { name: "notice", group: 1 },
      { name: "vote", group: 2 },
      { name: "poll", group: 1 },
      { name: "listen", group: 1 },
      { name: "connect", group: 1 },
      { name: "sync", group: 0 },
    ],
    begin: (_world, declare) => declare.start(ZooActivity.SESSION_END, 0, sessionEnd),
    fire: (activity, subject, world, declare) => react(need, activity, subject, world, declare),
    measure(world, levels) {
      levels[0] = 1 - world.serving[0];
      levels[1] = levels[0];
    },
  });
}

function react(need: number, activity: number, subject: number, world: ZooWorld, declare: Declare): void {
  switch (activity) {
    case ZooActivity.SESSION_END:
      return sessionsEnded(world, declare);
    case ZooActivity.NOTICE:
      return looks(world, declare, subject);
    case ZooActivity.VOTE:
      return voteArrived(world, declare, subject, need);
    case ZooActivity.POLL:
      return polled(world, declare, subject);
    case ZooActivity.LISTEN:
      world.state[subject] = ZooState.LISTENING;
      return;
    case ZooActivity.CONNECT:
      return connected(world, declare, subject, need);
    case ZooActivity.SYNC:
      return synchronised(world, declare);
  }
}
