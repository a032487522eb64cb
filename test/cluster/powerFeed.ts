import type { ClusterPart } from "../../src/cluster/clusterPart.js";
import { Role } from "../../src/cluster/vocabulary.js";
import { immediate } from "../../src/kernel/distributions/immediate.js";
import type { Law } from "../../src/kernel/distributions/law.js";

/** Two power feeds of a rack, either of which is enough. */
export interface PowerFeedSpec {
  /** The indices of the rack's nodes. */
  readonly rack: readonly number[];
  readonly life: Law;
  readonly repair: Law;
  /** The time from power returning, or from the loss being detected, until the node works again. */
  readonly reboot: Law;
}

/**
 * A mechanism that no other code knows about. When both feeds are down the rack's nodes are off, and they boot once one
 * is back.
 */
export const powerFeed = ({ rack, life, repair, reboot }: PowerFeedSpec): ClusterPart => ({
  name: "power",
  faults: () => [
    { name: "power", disruption: "zone", detection: immediate(), repair: reboot, needsCrew: false, inPlace: true },
  ],
  build: ({ faultOf }) => ({
    groups: [{ name: "feed", size: 2, fields: { down: "value" } }],
    activities: { feedFails: { of: "feed", clock: true }, feedMended: { of: "feed" } },
    levels: ["dark"],
    fails: [{ name: "power feed", fault: "feed", count: 2 }],
    bind({ view, activity, nodes, signals }) {
      const down = view("feed", "down");
      const fails = activity("feedFails");
      const mended = activity("feedMended");
      return {
        hears: {
          begin() {
            for (const feed of down.keys()) fails.start(feed, life);
          },
        },
        ends: {
          feedFails(feed) {
            down[feed] = 1;
            mended.start(feed, repair);
            if (down[0] === 0 || down[1] === 0) return;
            for (const node of rack) if (nodes.role[node] < Role.LOST) signals.nodeFails(node, faultOf("power"));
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
