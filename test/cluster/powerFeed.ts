import type { ClusterMechanism } from "../../src/cluster/clusterMechanism.js";
import { NodeRole } from "../../src/cluster/nodeRolesAndEventKinds.js";
import type { Distribution } from "../../src/kernel/distributions/distribution.js";
import { immediate } from "../../src/kernel/distributions/immediate.js";

/** Two power feeds of a rack, either of which is enough. */
export interface PowerFeedSpec {
  /** The indices of the rack's nodes. */
  readonly rack: readonly number[];
  readonly life: Distribution;
  readonly repair: Distribution;
  /** The time from power returning, or from the loss being detected, until the node works again. */
  readonly reboot: Distribution;
}

/**
 * A mechanism that no other code knows about. When both feeds are down the rack's nodes are off, and they boot once one
 * is back.
 */
export const powerFeed = ({ rack, life, repair, reboot }: PowerFeedSpec): ClusterMechanism => ({
  name: "power",
  faults: () => [
    { name: "power", disruption: "zone", detection: immediate(), repair: reboot, needsCrew: false, inPlace: true },
  ],
  build: ({ findFirstFault }) => ({
    groups: [{ name: "feed", size: 2, fields: { down: "value" } }],
    activities: { feedFails: { of: "feed", clock: true }, feedMended: { of: "feed" } },
    rewards: ["dark"],
    components: [{ name: "power feed", fault: "feed", count: 2 }],
    bind({ view, activity, nodes, signals }) {
      const down = view("feed", "down");
      const fails = activity("feedFails");
      const repaired = activity("feedMended");
      return {
        onSignal: {
          begin() {
            for (const feed of down.keys()) fails.start(feed, life);
          },
        },
        onComplete: {
          feedFails(feed) {
            down[feed] = 1;
            repaired.start(feed, repair);
            if (down[0] === 0 || down[1] === 0) return;
            for (const node of rack)
              if (nodes.role[node] < NodeRole.LOST) signals.nodeFailed(node, findFirstFault("power"));
          },
          feedMended(feed) {
            down[feed] = 0;
            fails.start(feed, life);
          },
        },
        measure(levels, from) {
          levels[from] = down[0] & down[1];
        },
        countFailed(counts, from) {
          counts[from] += down[0] + down[1];
        },
      };
    },
  }),
});
