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
  description: "The metrics of one service, averaged over the services that the cluster hosts.",
  schema: z.object({
    services: numberSchema.describe("Number of services that the cluster hosts."),
    needed: numberSchema.describe("Number of services that must be up for the system to count as up."),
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
    "Split-brain incidents per year, and the time per year with two writers. Unknown if network partitions are not modeled.",
  schema: z.object({ incidentsPerYear: estimateSchema, secondsPerYear: estimateSchema }),
  measure: (source) =>
    source.has("twoWriters")
      ? { incidentsPerYear: source.frequency("splits"), secondsPerYear: source.secondsPerYear("twoWriters") }
      : NO_SPLIT_BRAIN,
  rows: ({ incidentsPerYear, secondsPerYear }) => [
    ...(isInformativeEstimate(secondsPerYear)
      ? [["Time in split brain", secondsPerYear, "secondsPerYear"] as const]
      : []),
    ...(isInformativeEstimate(incidentsPerYear) ? [["Split-brain incidents", incidentsPerYear, "rate"] as const] : []),
  ],
});

export const missionReliabilityMetric = defineMeasuredMetric({
  description: "Metrics over the simulated period (horizon), starting with all components new.",
  schema: z
    .object({
      horizon: numberSchema.describe("The simulated period, in seconds."),
      downtime: estimateSchema.describe("Total downtime in the period, in seconds."),
      outages: estimateSchema,
      unreliability: estimateSchema.describe("Probability of at least one outage in the period."),
    })
    .nullable(),
  measure(source) {
    const downtime = source.downtimeInMission();
    const outages = source.countInMission("outages");
    const unreliability = source.probabilityInMission("outages");
    return downtime && outages && unreliability && { horizon: source.mission, downtime, outages, unreliability };
  },
  rows: ({ horizon, downtime, outages, unreliability }) => [
    [`In the first ${formatDuration(horizon)}`],
    ["  downtime", downtime, "seconds"],
    ["  outages", outages, "number"],
    ["  chance of an outage", unreliability, "chance"],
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
