import type { OutageHistoryOptions } from "../../importers/outages/options.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { DurationQuantiles, Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import { resolveServiceHours, type ServiceHours } from "../../objectives/availability.js";
import type { ModelVsHistoryComparison } from "../../results/outageHistoryFitResult.js";
import type { RunResult } from "../../results/runResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { serviceHoursShare } from "../workload/serviceHoursShare.js";
import { calibrateEnvironmentToHistory } from "./bayesianCalibration.js";
import { forecastDowntimeFromHistory } from "./downtimeForecast.js";
import { sampleModelErrorMultipliers } from "./forecastDriftSampling.js";
import type { IncidentCausePattern } from "./incidentCausePatterns.js";
import {
  sumTimeSpanDurations,
  tallyOutageCountAndDowntime,
  tallyOutagesByCause,
  timeSpanDuration,
} from "./outageTimelines.js";
import type { FilteredOutageHistory } from "./parseOutageHistorySources.js";
import { samplePeriodDowntimes, sampleServiceHourDowntimes } from "./samplePeriodDowntimes.js";

/**
 * The probability in each tail of the model's predictive distribution beyond which chance does not explain a history.
 */
const TAIL_PROBABILITY = 0.025;

const meanOrBound = ({ mean, high }: Estimate): number => mean ?? (Number.isFinite(high) ? high : 0);

/**
 * Adds a comparison with an outage history to a result.
 * @param observe reads the history with these options, within these service hours.
 */
export function addOutageHistoryComparison<Answer extends RunResult | StackResult>(
  result: Answer,
  scenario: Scenario,
  options: OutageHistoryOptions,
  observe: (options: OutageHistoryOptions, hours: ServiceHours | undefined) => FilteredOutageHistory,
): Answer & { readonly history: ModelVsHistoryComparison } {
  // Compare like with like: planned work counts if the model's downtime includes some.
  const planned = options.planned === undefined && "planned" in result && (result.planned.mean ?? 0) > 0;
  const hours = scenario.stack ? undefined : resolveServiceHours(scenario.objectives);
  const environment = scenario.environment.modeledOutages.map(({ origin }) => origin);
  const observed = observe(planned ? { ...options, planned } : options, hours);
  return {
    ...result,
    history: {
      ...compareWithHistory(result, observed, environment),
      ...describeOutlook(result, scenario, observed),
    },
  };
}

/** Describes the expected future downtime: from the history alone, from the environment's presets, and from both. */
function describeOutlook(
  { forecast }: RunResult | StackResult,
  scenario: Scenario,
  observed: FilteredOutageHistory,
): Pick<ModelVsHistoryComparison, "forecast" | "production" | "updatedEnvironment"> {
  const byRecord = { forecast: forecastDowntimeFromHistory(observed, YEAR) };
  if (!forecast) return byRecord;
  const share = serviceHoursShare(observed.serviceHours);
  const { mean, low, high } = forecast.perService.downtimePerYear;
  const downtimePerYear = { mean: share * mean, low: share * low, high: share * high };
  const updatedEnvironment = calibrateEnvironmentToHistory(scenario, forecast, observed);
  return {
    ...byRecord,
    ...(!forecast.isModeled && { production: { environment: forecast.environment, downtimePerYear } }),
    ...(updatedEnvironment && { updatedEnvironment }),
  };
}

/**
 * Checks whether the model could have produced this history, allowing for drift and parameter uncertainty, and lists
 * the history's causes that the model lacks. The chance of a period like the history's is accurate to a factor of about
 * two, and less so for a solved model, whose outage durations are taken to be exponential.
 */
function compareWithHistory(
  result: RunResult | StackResult,
  { basis, timelines, serviceHours }: FilteredOutageHistory,
  environment: readonly string[],
): ModelVsHistoryComparison {
  const metrics = "perService" in result ? result.perService : result;
  const secondsPerYear = YEAR * serviceHoursShare(serviceHours);
  const years = sumTimeSpanDurations(timelines) / secondsPerYear;
  const { downtimePerYear, outagesPerYear, periods } = predictPeriods(result, years, serviceHours);
  const quantile = (share: number) => Math.min(secondsPerYear, periods[Math.floor(share * periods.length)]! / years);
  const assess = (downtime: number) => ({ downtimePerYear: downtime / years, ...rankDowntime(periods, downtime) });
  const outages = timelines.flatMap((timeline) => timeline.outages);
  const leftOut = tallyOutagesByCause(outages).filter(
    ({ cause }) =>
      isCauseUnmodeled(result, cause) &&
      !environment.some((origin) => (cause.inEnvironment ?? cause.pattern).test(origin)),
  );
  const rest = outages.filter((other) => !leftOut.some(({ cause }) => cause === other.cause));
  const had = assess(sumTimeSpanDurations(outages));
  const median = result.outageDuration?.p50.mean ?? Number.POSITIVE_INFINITY;
  const { namesHosts, ...source } = basis;
  // The failures of a single server are the outages of its service.
  const isOfService = !namesHosts || ("perService" in result && result.nodes === 1);
  return {
    ...source,
    ...(!isOfService && { namesHosts }),
    model: {
      isBound: metrics.downtimePerYear.mean === null,
      downtimePerYear,
      outagesPerYear,
      low: quantile(TAIL_PROBABILITY),
      high: quantile(1 - TAIL_PROBABILITY),
    },
    had: {
      ...tallyOutageCountAndDowntime(outages),
      outagesPerYear: outages.length / years,
      ...had,
    },
    leftOut: leftOut.map(({ cause: { name, section }, ...tally }) => ({
      cause: name,
      ...tally,
      downtimePerYear: tally.downtime / years,
      section,
    })),
    rest: leftOut.length > 0 ? assess(sumTimeSpanDurations(rest)) : null,
    notes: flattenAndDropFalsy(
      basis.notes,
      isOfService &&
        had.verdict === "worse" &&
        result.forecast?.isModeled === false &&
        `The model counts only the ${result.assessment.scope} scope. To compare a history of all causes, use --scope production.`,
      result.outageDuration === null &&
        "This result has no outage durations, so they are assumed to be exponential. If a few outages are far longer than most, the prediction interval is too narrow. Use hasim run --method monte-carlo.",
      isOfService &&
        median < 300 &&
        outages.every((other) => timeSpanDuration(other) > median) &&
        `Half of the modeled outages last ${formatDuration(median)} or less, but your history has none that short. Your monitoring may miss short outages.`,
    ),
  };
}

/**
 * Draws the model's downtime for periods of this many years, and returns its yearly means. Both are limited to service
 * hours, if any.
 */
function predictPeriods(
  result: RunResult | StackResult,
  years: number,
  hours: ServiceHours | undefined,
): { downtimePerYear: number; outagesPerYear: number; periods: Float64Array } {
  const metrics = "perService" in result ? result.perService : result;
  const downtimePerYear = meanOrBound(metrics.downtimePerYear);
  const outagesPerYear = meanOrBound(metrics.outagesPerYear);
  const count = outagesPerYear * years;
  const mean = downtimePerYear / outagesPerYear;
  const durations = selectOutageDurations(result, mean);
  if (!hours)
    return {
      downtimePerYear,
      outagesPerYear,
      periods: samplePeriodDowntimes(count, mean, durations, sampleModelErrorMultipliers),
    };
  const { periods, shareInHours } = sampleServiceHourDowntimes(
    count,
    mean,
    durations,
    hours,
    sampleModelErrorMultipliers,
  );
  // If repairs wait for working hours, downtime is not spread evenly over the week, so the model's own metric sets the
  // scale.
  const even = downtimePerYear * serviceHoursShare(hours);
  const own = "perService" in result ? result.figures.downtimeInHours : undefined;
  const inHours = own ? meanOrBound(own) : even;
  return {
    downtimePerYear: inHours,
    outagesPerYear: outagesPerYear * shareInHours,
    periods: even > 0 ? periods.map((downtime) => (downtime * inHours) / even) : periods,
  };
}

/** The largest share of the downtime that is attributed to the longest outage of a weighted sample. */
const MAX_SHARE_OF_LONGEST = 0.05;

/**
 * Returns the outage durations to resample. Only in plain simulation is the longest an observation of one in `count`.
 * Taken at face value, that of another method could use up the whole mean.
 */
function selectOutageDurations(
  { solver, outageDuration }: RunResult | StackResult,
  mean: number,
): DurationQuantiles | null {
  if (outageDuration === null || solver === "monte-carlo" || !(mean > 0)) return outageDuration;
  const { count, max } = outageDuration;
  return { ...outageDuration, count: Math.max(count, max / (MAX_SHARE_OF_LONGEST * mean)) };
}

function rankDowntime(
  periods: Float64Array,
  downtime: number,
): Pick<ModelVsHistoryComparison["had"], "chance" | "verdict"> {
  const asBad = periods.filter((other) => other >= downtime).length / periods.length;
  const asGood = periods.filter((other) => other <= downtime).length / periods.length;
  const chance = Math.min(asBad, asGood);
  if (chance >= TAIL_PROBABILITY) return { chance, verdict: "within chance" };
  return { chance, verdict: asBad < asGood ? "worse" : "better" };
}

/**
 * Checks whether a model lacks a cause. A failure mode named after the cause counts as modeling it. A stack lacks a
 * cause if all its clusters do.
 */
function isCauseUnmodeled(
  result: RunResult | StackResult,
  { pattern, notModeledPrefix, isKind = false }: IncidentCausePattern,
): boolean {
  if (!("perService" in result)) {
    const clusters = Object.keys(result.services).filter((name) => result.services[name]!.kind === "cluster");
    const lacking = result.notModelled
      .filter((text) => text.includes(`: ${notModeledPrefix}`))
      .flatMap((text) => text.split(": ")[0]!.split(", "));
    return clusters.length > 0 && clusters.every((name) => lacking.includes(name));
  }
  const isMissing = result.notModelled.some((text) => text.startsWith(notModeledPrefix));
  return (isMissing || isKind) && !Object.keys(result.downtimeByOrigin).some((origin) => pattern.test(origin));
}
