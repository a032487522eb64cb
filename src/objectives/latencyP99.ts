import type { ClusterSpec } from "../cluster/clusterSpec.js";
import { durationSchema } from "../input/document/quantityFieldSchemas.js";
import { flagAside, type Message, say } from "../input/format/messages/message.js";
import { formatDuration } from "../input/units/duration.js";
import { formatPercent } from "../input/units/fraction.js";
import { roundDurationUp } from "../input/units/roundDuration.js";
import { buildSingleMetricAssessment } from "./metricLimitObjective.js";
import type { ObjectiveDefinition, PricedDesign } from "./objectiveDefinition.js";
import type { ObjectiveRow } from "./objectiveResultSchemas.js";

/** The parts of a scenario that may state a p99 latency target. */
type LatencySource = {
  readonly needs: { readonly services?: readonly { readonly latencyP99?: number | undefined }[] | undefined };
  readonly spec: { readonly requests?: { readonly p99?: number | undefined } | undefined };
};

export const P99_ROW_NAME = "p99 latency";

/** Returns the seconds that a request is taken to need, if the scenario does not say. */
export const findAssumedRequestTime = ({ requests, load }: ClusterSpec): number | undefined =>
  load && (!requests || requests.isTimeAssumed) ? 1 / load.capacityPerNode : undefined;

/** A GPU host works on many requests at once, so its capacity says nothing about the time of one. */
export const isLatencyUnknown = ({
  spec,
  gpusPerServer,
}: Pick<PricedDesign["scenario"], "spec" | "gpusPerServer">): boolean =>
  gpusPerServer !== undefined && findAssumedRequestTime(spec) !== undefined;

/** Asks for the time of a request, without which `isLatencyUnknown` holds. */
export const ASK_FOR_REQUEST_TIME: Message = say`hasim cannot judge the latency until you say how long one request takes${flagAside("--request-time")}.`;

/** Formats a p99 latency with the time of a request, if that is assumed. */
function withAssumedTime(latency: string, spec: ClusterSpec, isUnknown: boolean | undefined): string {
  const assumed = findAssumedRequestTime(spec);
  const doubt = isUnknown ? ", which is unlikely on GPUs; state requests.takes" : "";
  return assumed === undefined ? latency : `${latency} if a request takes ${formatDuration(assumed)} (assumed${doubt})`;
}

/** The p99 latency objective: the 99th-percentile response time in seconds, at peak demand with all nodes up. */
export const p99LatencyObjective = {
  label: "the p99 latency",
  field: durationSchema
    .optional()
    .describe("Target for the p99 latency at peak load with all nodes up, such as 200ms."),
  flag: "Target for p99 request latency, such as 200ms.",
  /** The strictest target among the services, or else the scenario's. */
  readTarget({ needs: { services = [] }, spec }: LatencySource) {
    const targets = services.flatMap((service) => service.latencyP99 ?? []);
    return targets.length > 0 ? Math.min(...targets) : spec.requests?.p99;
  },
  rows(max, { figures, isLatencyUnknown: isUnknown }, _, spec): ObjectiveRow[] {
    const row = { name: P99_ROW_NAME, asked: formatDuration(max) };
    const seconds = figures.latencyP99?.mean ?? undefined;
    if (seconds === undefined) return [{ ...row, got: "not modeled for this design", verdict: "inconclusive" }];
    const got = formatP99Latency({ latencyP99: Number.isFinite(seconds) ? seconds : null });
    if (seconds > max) return [{ ...row, got, verdict: "missed" }];
    return [{ ...row, got: withAssumedTime(got, spec, isUnknown), verdict: isUnknown ? "inconclusive" : "met" }];
  },

  basis: "purchase",
  judge(max, { underLoad, scenario }) {
    const isMet = !underLoad || (underLoad.latencyP99 !== null && underLoad.latencyP99 <= max);
    const isUnknown = isLatencyUnknown(scenario);
    return buildSingleMetricAssessment(P99_ROW_NAME, !isMet ? "missed" : isUnknown ? "inconclusive" : "met", () => {
      const got = formatP99Latency(underLoad);
      const asked = formatDuration(max);
      const assumed = withAssumedTime(got, scenario.spec, isUnknown);
      const load = `at ${formatPercent(underLoad?.utilisation ?? 0, 2)} utilization`;
      return {
        asked,
        got: isMet ? assumed : got,
        miss: isMet ? `p99 latency is ${assumed}` : `p99 latency is ${got} ${load}, above the ${asked} target`,
        reason: `p99 latency is ${got} against a target of ${asked}`,
      };
    });
  },
  relaxation: {
    to: "reach",
    reach: ({ underLoad, scenario }) =>
      isLatencyUnknown(scenario)
        ? Number.POSITIVE_INFINITY
        : roundDurationUp(underLoad?.latencyP99 ?? Number.POSITIVE_INFINITY),
    text: (max) => `a p99 latency of ${formatDuration(max)}`,
  },
} satisfies ObjectiveDefinition<number>;

/** Formats the p99 latency, including the cases of an unknown demand and an unstable queue. */
export function formatP99Latency(underLoad: Pick<NonNullable<PricedDesign["underLoad"]>, "latencyP99"> | null): string {
  if (!underLoad) return "unknown";
  return underLoad.latencyP99 === null ? "unbounded" : formatDuration(underLoad.latencyP99);
}
