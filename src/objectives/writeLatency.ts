import { maxDistanceForRoundTrip } from "../cluster/replication/replicationSection.js";
import { durationSchema } from "../input/document/quantityFieldSchemas.js";
import { formatDuration } from "../input/units/duration.js";
import { buildSingleMetricAssessment } from "./metricLimitObjective.js";
import type { ObjectiveDefinition } from "./objectiveDefinition.js";

/** The parts of a scenario that may limit write latency. */
type LatencySource = {
  readonly needs: { readonly sites?: { readonly writeWithin?: number | undefined } | undefined };
  readonly spec: { readonly replication?: { readonly writeWithin?: number | undefined } | undefined };
};

/** The write latency objective: how long a write may wait for its replica. */
export const writeLatencyObjective = {
  label: "the latency",
  field: durationSchema.optional().describe("How long a write may wait for a copy at another site: 10ms."),
  flag: "how long a write may wait for another site: 10ms",
  readTarget: ({ needs, spec }: LatencySource) => needs.sites?.writeWithin ?? spec.replication?.writeWithin,

  basis: "purchase",
  judge(max, { roundTrip }) {
    return buildSingleMetricAssessment("latency", roundTrip <= max ? "met" : "missed", () => {
      const [got, allowed] = [roundTrip, max].map(formatDuration);
      const miss = `each write waits ${got} for the copy and back, ${allowed} is allowed`;
      return { asked: `writes wait ${allowed}`, got: got!, miss };
    });
  },
  relaxation: {
    to: "reach",
    reach: ({ roundTrip }) => roundTrip,
    text: (max, _, target) =>
      `writes that may wait ${formatDuration(max)}, or a copy within ${Math.floor(maxDistanceForRoundTrip(target) / 1000)} km`,
    extraFields: (target) => ({ distance: maxDistanceForRoundTrip(target) }),
  },
} satisfies ObjectiveDefinition<number>;
