import { durationSchema } from "../input/document/quantityFieldSchemas.js";
import { formatDuration } from "../input/units/duration.js";
import { roundDurationUp } from "../input/units/roundDuration.js";
import { buildSingleMetricAssessment } from "./metricLimitObjective.js";
import type { ObjectiveDefinition, PricedDesign } from "./objectiveDefinition.js";

/** The parts of a scenario that may state a p99 latency target. */
type LatencySource = {
  readonly needs: { readonly services?: readonly { readonly latencyP99?: number | undefined }[] | undefined };
  readonly spec: { readonly requests?: { readonly p99?: number | undefined } | undefined };
};

/** The p99 latency objective: the 99th-percentile response time in seconds, at peak demand with all nodes up. */
export const p99LatencyObjective = {
  label: "the p99 latency",
  field: durationSchema
    .optional()
    .describe("99 of 100 requests are to be answered within, at the most demand and while all nodes work: 200ms."),
  flag: "99 of 100 requests are answered within: 200ms",
  /** The strictest target among the services, or else the scenario's. */
  readTarget({ needs: { services = [] }, spec }: LatencySource) {
    const targets = services.flatMap((service) => service.latencyP99 ?? []);
    return targets.length > 0 ? Math.min(...targets) : spec.requests?.p99;
  },

  basis: "purchase",
  judge(max, { underLoad }) {
    const isMet = !underLoad || (underLoad.latencyP99 !== null && underLoad.latencyP99 <= max);
    return buildSingleMetricAssessment("p99 latency", isMet ? "met" : "missed", () => {
      const [got, asked] = [formatP99Latency(underLoad), formatDuration(max)];
      const answers =
        underLoad?.latencyP99 === null ? "requests wait ever longer" : `99 of 100 requests are answered within ${got}`;
      const busy = `at ${Math.round(100 * (underLoad?.utilisation ?? 0))} % of what its nodes can do`;
      return {
        asked,
        got,
        miss: `${answers} ${busy}, ${asked} is asked`,
        reason: `99 of 100 requests are answered within ${got}; ${asked} is asked`,
      };
    });
  },
  relaxation: {
    to: "reach",
    reach: ({ underLoad }) => roundDurationUp(underLoad?.latencyP99 ?? Number.POSITIVE_INFINITY),
    text: (max) => `a p99 latency of ${formatDuration(max)}`,
  },
} satisfies ObjectiveDefinition<number>;

/** Formats the p99 latency, including the cases of an unknown demand and an unstable queue. */
export function formatP99Latency(underLoad: Pick<NonNullable<PricedDesign["underLoad"]>, "latencyP99"> | null): string {
  if (!underLoad) return "not known";
  return underLoad.latencyP99 === null ? "queue grows" : formatDuration(underLoad.latencyP99);
}
