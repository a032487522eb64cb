import { reachOf } from "../cluster/replication/replicationSection.js";
import { duration } from "../input/document/fields.js";
import { formatDuration } from "../input/units/duration.js";
import { oneFigure } from "./bound.js";
import type { Objective } from "./objective.js";

/** The parts of a scenario that may limit write latency. */
type Document = {
  readonly needs: { readonly sites?: { readonly writeWithin?: number | undefined } | undefined };
  readonly spec: { readonly replication?: { readonly writeWithin?: number | undefined } | undefined };
};

/** The write latency objective: how long a write may wait for its replica. */
export const latency = {
  label: "the latency",
  field: duration.optional().describe("How long a write may wait for a copy at another site: 10ms."),
  flag: "how long a write may wait for another site: 10ms",
  elsewhere: ({ needs, spec }: Document) => needs.sites?.writeWithin ?? spec.replication?.writeWithin,

  by: "purchase",
  judge(most, { roundTrip }) {
    return oneFigure("latency", roundTrip <= most ? "met" : "missed", () => {
      const [got, allowed] = [roundTrip, most].map(formatDuration);
      const miss = `each write waits ${got} for the copy and back, ${allowed} is allowed`;
      return { asked: `writes wait ${allowed}`, got: got!, miss };
    });
  },
  gives: {
    to: "reach",
    reach: ({ roundTrip }) => roundTrip,
    text: (most, _, asked) =>
      `writes that may wait ${formatDuration(most)}, or a copy within ${Math.floor(reachOf(asked) / 1000)} km`,
    more: (asked) => ({ distance: reachOf(asked) }),
  },
} satisfies Objective<number>;
