import type { TimeSpan } from "../../importers/outages/historyTypes.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { HOUR, YEAR } from "../../input/units/timeConstants.js";
import {
  type FittedDistribution,
  fitDistributions,
  MIN_FIT_SAMPLE_SIZE,
} from "../../kernel/statistics/durations/maximumLikelihood.js";
import { complementEstimate, type Estimate, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { compoundPoissonInterval } from "../../kernel/statistics/means/compoundPoissonInterval.js";
import { poissonRateInterval } from "../../kernel/statistics/means/poissonRate.js";
import type { OutageHistoryFitResult } from "../../results/outageHistoryFitResult.js";
import { DEFAULT_RUN_OPTIONS } from "../method/solverRunOptions.js";
import { serviceHoursShare } from "../workload/serviceHoursShare.js";
import { forecastDowntimeFromHistory } from "./downtimeForecast.js";
import {
  type OutageTimeline,
  sumTimeSpanDurations,
  tallyAllCauses,
  tallyOutageCountAndDowntime,
  timeSpanDuration,
} from "./outageTimelines.js";
import type { FilteredOutageHistory } from "./parseOutageHistorySources.js";

/**
 * Analyzes an outage history: availability overall, by month and by service, and fitted distributions of time to
 * failure and repair time.
 */
export function fitOutageHistory({
  basis,
  incidents,
  timelines,
  services,
  months,
  serviceHours,
  horizon,
}: FilteredOutageHistory): OutageHistoryFitResult {
  const secondsPerYear = YEAR * serviceHoursShare(serviceHours);
  const outages = timelines.flatMap((timeline) => timeline.outages);
  const observed = sumTimeSpanDurations(timelines);
  const down = sumTimeSpanDurations(outages);
  const meanLength = down > 0 ? down / outages.length : HOUR;
  const share = estimateUnavailability(outages, observed, meanLength);
  const life = fitTimeBetweenOutages(timelines);
  const lengths = (isCensored: boolean) =>
    outages.filter((tally) => tally.isCensored === isCensored).map(timeSpanDuration);
  const repair = fitDurations(lengths(false), lengths(true));
  const isBursty =
    life.laws.some(({ kind, shape }) => kind === "weibull" && shape < 0.8) && life.laws[0]!.kind !== "exponential";
  return {
    formatVersion: "1.0",
    ...basis,
    averagedOver: timelines.length,
    incidents,
    ...tallyOutageCountAndDowntime(outages),
    open: outages.filter(({ isOpen }) => isOpen).length,
    longest: outages.reduce((max, tally) => Math.max(max, timeSpanDuration(tally)), 0),
    availability: complementEstimate(share),
    downtimePerYear: scaleEstimate(share, secondsPerYear),
    outagesPerYear: {
      ...poissonRateInterval(outages.length, observed / secondsPerYear, DEFAULT_RUN_OPTIONS.level),
      mean: (outages.length * secondsPerYear) / observed,
    },
    months: months.map(({ month, seconds, outages: own }) => ({
      month,
      seconds,
      ...summarizeOutages(own, seconds, meanLength),
    })),
    services: [...services]
      .map(([name, timeline]) => ({
        name,
        ...summarizeOutages(timeline.outages, timeSpanDuration(timeline), meanLength),
      }))
      .sort((a, b) => a.availability.mean! - b.availability.mean!),
    causes: tallyAllCauses(outages),
    life,
    repair,
    scenario:
      down > 0 && down < observed
        ? formatFailureSection(
            formatBestFit(life, (observed - down) / outages.length),
            formatBestFit(repair, meanLength),
          )
        : null,
    ...(horizon !== undefined && { forecast: forecastDowntimeFromHistory({ timelines, serviceHours }, horizon) }),
    notes: flattenAndDropFalsy(
      basis.notes,
      serviceHours &&
        down > 0 &&
        "All durations count service hours only. The scenario lines reproduce this availability, but not the outages at other hours.",
      down === 0 &&
        "The history has no downtime, so the confidence intervals assume that an outage would last an hour.",
      down > 0 &&
        life.ended < MIN_FIT_SAMPLE_SIZE &&
        "With so few outages, MTBF and MTTR are rough, and the shape of their distributions is unknown.",
      isBursty &&
        "Outages come in bursts. The confidence intervals assume independent outages, so they are too narrow.",
    ),
  };
}

/**
 * Estimates the share of time down, with a compound Poisson confidence interval.
 * @param meanLength the outage duration to assume if there were no outages.
 */
function estimateUnavailability(outages: readonly TimeSpan[], observed: number, meanLength: number): Estimate {
  const sum = sumTimeSpanDurations(outages);
  const sumOfSquares = outages.reduce((total, tally) => total + timeSpanDuration(tally) * timeSpanDuration(tally), 0);
  // A period that is one single outage says nothing about the long run.
  if (sum >= observed) return { mean: 1, low: 0, high: 1, level: DEFAULT_RUN_OPTIONS.level };
  const events = { count: outages.length, sum, sumOfSquares };
  return {
    ...compoundPoissonInterval([sum], observed, events, DEFAULT_RUN_OPTIONS.level, meanLength, 1),
    mean: sum / observed,
  };
}

const summarizeOutages = (outages: readonly TimeSpan[], observed: number, meanLength: number) => ({
  ...tallyOutageCountAndDowntime(outages),
  availability: complementEstimate(estimateUnavailability(outages, observed, meanLength)),
});

/** Fits the times between outages. The time before the first outage is excluded, because its start is unknown. */
function fitTimeBetweenOutages(timelines: readonly OutageTimeline[]): OutageHistoryFitResult["life"] {
  const between = timelines.flatMap(({ outages }) => outages.slice(1).map(({ from }, i) => from - outages[i]!.to));
  const sinceLast = timelines.map(({ to, outages }) => to - (outages.at(-1)?.to ?? to)).filter((time) => time > 0);
  return fitDurations(between, sinceLast);
}

function fitDurations(ended: readonly number[], unfinished: readonly number[]): OutageHistoryFitResult["life"] {
  const step = [300, 60].find((seconds) => ended.every((time) => time % seconds === 0)) ?? 1;
  const distributions = fitDistributions(ended, unfinished, step).map((distribution) => ({
    ...distribution,
    written: formatDistribution(distribution),
  }));
  return { ended: ended.length, unfinished: unfinished.length, laws: distributions };
}

/**
 * Formats the best-fitting distribution with the observed mean. Availability depends on that mean, and a heavy-tailed
 * fit's own can be far from it.
 */
const formatBestFit = ({ laws: [distribution] }: OutageHistoryFitResult["life"], mean: number): string =>
  formatDistribution({ ...(distribution ?? { kind: "exponential", shape: 1 }), mean });

function formatDistribution({ kind, mean, shape }: Pick<FittedDistribution, "kind" | "mean" | "shape">): string {
  const time = formatDuration(mean)
    .replace(" ", "")
    .replace(/^(\d+)m$/, "$1min");
  if (kind === "exponential") return `{exponential: ${time}}`;
  return `{${kind}: {mean: ${time}, ${kind === "weibull" ? "shape" : "sigma"}: ${Number(shape.toFixed(2))}}}`;
}

const formatFailureSection = (life: string, repair: string): string =>
  `node:\n  failures:\n    observed:\n      mtbf: ${life}\n      mttr: ${repair}\n# The MTTR includes detection and failover. If it is the time to repair one node of a cluster, omit the next two lines.\ndetection: immediate\nfailover: immediate\n# The history already includes outages caused by the environment.\nenvironment: none\n`;
