import { z } from "zod";
import { formatDuration } from "../input/units/duration.js";
import { YEAR } from "../input/units/time.js";
import { type Estimate, times, UNKNOWN } from "../kernel/statistics/estimates.js";
import { estimate, number } from "../kernel/statistics/schemas.js";
import { found, isKnown } from "./figure.js";
import type { Reader } from "./reader.js";

/** Metrics that consist of several values. */

/** The split-brain metric of a model in which nothing can partition the nodes. */
const NO_SPLIT_BRAIN = { incidentsPerYear: UNKNOWN, secondsPerYear: UNKNOWN };

export const perService = found({
  means: "The same of one service, on average, where a cluster has several.",
  form: z.object({
    services: number.describe("How many services the cluster hosts."),
    needed: number.describe("So many of them must be up, or the whole is down."),
    unavailability: estimate,
    downtimePerYear: estimate,
    outagesPerYear: estimate,
  }),
  find(by) {
    const unavailability = by.share("serviceDown");
    return {
      services: by.services.count,
      unavailability,
      outagesPerYear: by.often("serviceOutages"),
      needed: by.services.needed,
      downtimePerYear: times(unavailability, YEAR),
    };
  },
});

export const splitBrain = found({
  means:
    "How often a service comes to have two writers, and how long a year; unknown where nothing can divide the nodes.",
  form: z.object({ incidentsPerYear: estimate, secondsPerYear: estimate }),
  find: (by) =>
    by.has("twoWriters")
      ? { incidentsPerYear: by.often("splits"), secondsPerYear: by.secondsOf("twoWriters") }
      : NO_SPLIT_BRAIN,
  rows: ({ incidentsPerYear, secondsPerYear }) => [
    ...(isKnown(secondsPerYear) ? [["two writers", secondsPerYear, "secondsPerYear"] as const] : []),
    ...(isKnown(incidentsPerYear) ? [["split-brains", incidentsPerYear, "rate"] as const] : []),
  ],
});

export const mission = found({
  means: "From all new over the horizon.",
  form: z
    .object({
      horizon: number.describe("Seconds."),
      downtime: estimate.describe("Seconds over the horizon."),
      outages: estimate,
      unreliability: estimate.describe("Probability of an outage."),
    })
    .nullable(),
  find(by) {
    const [downtime, outages] = [by.downInMission(), by.timesInMission("outages")];
    const unreliability = by.chanceInMission("outages");
    return downtime && outages && unreliability && { horizon: by.mission, downtime, outages, unreliability };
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
export function exceededOnceIn(years: number, by: Reader): Estimate | null {
  const { mean, low, high, level } = by.often("serviceOutages");
  const lengthAt = (perYear: number) => (perYear * years > 1 ? by.outagesWithin(1 - 1 / (perYear * years)) : null);
  const length = mean === null ? null : lengthAt(mean);
  return (
    length && { mean: length.mean, low: lengthAt(low)?.low ?? 0, high: lengthAt(high)?.high ?? length.high, level }
  );
}
