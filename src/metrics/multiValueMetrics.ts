import { z } from "zod";
import { formatDuration } from "../input/units/duration.js";
import { YEAR } from "../input/units/timeConstants.js";
import { type Estimate, scaleEstimate, UNKNOWN_ESTIMATE } from "../kernel/statistics/estimateArithmetic.js";
import { estimateSchema, numberSchema } from "../kernel/statistics/estimateSchemas.js";
import { defineMeasuredMetric, isInformativeEstimate } from "./metricDefinition.js";
import type { SolverResultReader } from "./solverResultReader.js";

/** Metrics that consist of several values. */

/** The split-brain metric of a model in which nothing can partition the nodes. */
const NO_SPLIT_BRAIN = { incidentsPerYear: UNKNOWN_ESTIMATE, secondsPerYear: UNKNOWN_ESTIMATE };

export const perServiceDowntimeMetric = defineMeasuredMetric({
  description: "The same of one service, on average, where a cluster has several.",
  schema: z.object({
    services: numberSchema.describe("How many services the cluster hosts."),
    needed: numberSchema.describe("So many of them must be up, or the whole is down."),
    unavailability: estimateSchema,
    downtimePerYear: estimateSchema,
    outagesPerYear: estimateSchema,
  }),
  measure(source) {
    const unavailability = source.share("serviceDown");
    return {
      services: source.services.count,
      unavailability,
      outagesPerYear: source.frequency("serviceOutages"),
      needed: source.services.needed,
      downtimePerYear: scaleEstimate(unavailability, YEAR),
    };
  },
});

export const splitBrainMetric = defineMeasuredMetric({
  description:
    "How often a service comes to have two writers, and how long a year; unknown where nothing can divide the nodes.",
  schema: z.object({ incidentsPerYear: estimateSchema, secondsPerYear: estimateSchema }),
  measure: (source) =>
    source.has("twoWriters")
      ? { incidentsPerYear: source.frequency("splits"), secondsPerYear: source.secondsPerYear("twoWriters") }
      : NO_SPLIT_BRAIN,
  rows: ({ incidentsPerYear, secondsPerYear }) => [
    ...(isInformativeEstimate(secondsPerYear) ? [["two writers", secondsPerYear, "secondsPerYear"] as const] : []),
    ...(isInformativeEstimate(incidentsPerYear) ? [["split-brains", incidentsPerYear, "rate"] as const] : []),
  ],
});

export const missionReliabilityMetric = defineMeasuredMetric({
  description: "From all new over the horizon.",
  schema: z
    .object({
      horizon: numberSchema.describe("Seconds."),
      downtime: estimateSchema.describe("Seconds over the horizon."),
      outages: estimateSchema,
      unreliability: estimateSchema.describe("Probability of an outage."),
    })
    .nullable(),
  measure(source) {
    const [downtime, outages] = [source.downtimeInMission(), source.countInMission("outages")];
    const unreliability = source.probabilityInMission("outages");
    return downtime && outages && unreliability && { horizon: source.mission, downtime, outages, unreliability };
  },
  rows: ({ horizon, downtime, outages, unreliability }) => [
    [`from new, over ${formatDuration(horizon)}`],
    ["  downtime", downtime, "seconds"],
    ["  outages", outages, "number"],
    ["  chance of one", unreliability, "chance"],
  ],
});

/**
 * Estimates the return level: the outage duration that a service exceeds once in `years` years. With f outages a year,
 * it is the quantile 1 − 1/(f · years). The bounds are those of the quantile at the lowest and highest plausible f.
 */
export function estimateOnceInNYearsOutage(years: number, source: SolverResultReader): Estimate | null {
  const { mean, low, high, level } = source.frequency("serviceOutages");
  const lengthAt = (perYear: number) => (perYear * years > 1 ? source.outageQuantile(1 - 1 / (perYear * years)) : null);
  const length = mean === null ? null : lengthAt(mean);
  return (
    length && { mean: length.mean, low: lengthAt(low)?.low ?? 0, high: lengthAt(high)?.high ?? length.high, level }
  );
}
