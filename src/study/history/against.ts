import type { HistoryOptions } from "../../importers/outages/options.js";
import { said } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import type { Estimate } from "../../kernel/statistics/estimates.js";
import { type ServiceHours, serviceHoursOf } from "../../objectives/availability.js";
import type { AgainstHistory } from "../../results/fit.js";
import type { Result } from "../../results/result.js";
import type { StackResult } from "../../results/stack.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { Cause } from "./causes.js";
import { drawModelError } from "./drift.js";
import { updateEnvironment } from "./environmentUpdate.js";
import type { Observed } from "./observed.js";
import { byCause, lengthOf, tallyOf, totalOf } from "./outages.js";
import { downtimesOfPeriods, drawServiceDowntimes } from "./periods.js";
import { forecastDowntime } from "./prediction.js";
import { shareOfWeek } from "./serviceClock.js";

/**
 * The probability in each tail of the model's predictive distribution beyond which chance does not explain a history.
 */
const RARE = 0.025;

const orBound = ({ mean, high }: Estimate): number => mean ?? (Number.isFinite(high) ? high : 0);

/**
 * Adds a comparison with an outage history to a result.
 * @param observe reads the history with these options, within these service hours.
 */
export function addHistory<Answer extends Result | StackResult>(
  result: Answer,
  scenario: Scenario,
  options: HistoryOptions,
  observe: (options: HistoryOptions, hours: ServiceHours | undefined) => Observed,
): Answer & { readonly history: AgainstHistory } {
  // Compare like with like: planned work counts if the model's downtime includes some.
  const planned = options.planned === undefined && "planned" in result && (result.planned.mean ?? 0) > 0;
  const hours = scenario.stack ? undefined : serviceHoursOf(scenario.objectives);
  const environment = scenario.environment.modeledOutages.map(({ origin }) => origin);
  const observed = observe(planned ? { ...options, planned } : options, hours);
  return {
    ...result,
    history: {
      ...against(result, observed, environment),
      ...describeOutlook(result, scenario, observed),
    },
  };
}

/** Describes the expected future downtime: from the history alone, from the environment's presets, and from both. */
function describeOutlook(
  { forecast }: Result | StackResult,
  scenario: Scenario,
  observed: Observed,
): Pick<AgainstHistory, "forecast" | "production" | "updatedEnvironment"> {
  const byRecord = { forecast: forecastDowntime(observed, YEAR) };
  if (!forecast) return byRecord;
  const share = shareOfWeek(observed.serviceHours);
  const { mean, low, high } = forecast.perService.downtimePerYear;
  const downtimePerYear = { mean: share * mean, low: share * low, high: share * high };
  const updatedEnvironment = updateEnvironment(scenario, forecast, observed);
  return {
    ...byRecord,
    ...(!forecast.isModeled && { production: { environment: forecast.environment, downtimePerYear } }),
    ...(updatedEnvironment && { updatedEnvironment }),
  };
}

/**
 * Checks whether the model could have produced this history, allowing for drift and parameter uncertainty, and lists
 * the history's causes that the model lacks.
 */
function against(
  result: Result | StackResult,
  { grounds, tracks, serviceHours }: Observed,
  environment: readonly string[],
): AgainstHistory {
  const figures = "perService" in result ? result.perService : result;
  const secondsPerYear = YEAR * shareOfWeek(serviceHours);
  const years = totalOf(tracks) / secondsPerYear;
  const { downtimePerYear, outagesPerYear, periods } = predictPeriods(result, years, serviceHours);
  const quantile = (share: number) => Math.min(secondsPerYear, periods[Math.floor(share * periods.length)]! / years);
  const judged = (downtime: number) => ({ downtimePerYear: downtime / years, ...placeAmong(periods, downtime) });
  const outages = tracks.flatMap((track) => track.outages);
  const leftOut = byCause(outages).filter(
    ({ cause }) =>
      lacks(result, cause) && !environment.some((origin) => (cause.inEnvironment ?? cause.words).test(origin)),
  );
  const rest = outages.filter((one) => !leftOut.some(({ cause }) => cause === one.cause));
  const median = result.outageDuration?.p50.mean ?? Number.POSITIVE_INFINITY;
  return {
    ...grounds,
    model: {
      isBound: figures.downtimePerYear.mean === null,
      downtimePerYear,
      outagesPerYear,
      low: quantile(RARE),
      high: quantile(1 - RARE),
    },
    had: { ...tallyOf(outages), outagesPerYear: outages.length / years, ...judged(totalOf(outages)) },
    leftOut: leftOut.map(({ cause: { name, section }, ...tally }) => ({
      cause: name,
      ...tally,
      downtimePerYear: tally.downtime / years,
      section,
    })),
    rest: leftOut.length > 0 ? judged(totalOf(rest)) : null,
    notes: said(
      grounds.notes,
      result.outageDuration === null &&
        "this answer has no lengths of single outages, so they are taken for exponential: where a few are far longer than most, chance explains more (hasim run --method crude)",
      median < 300 &&
        outages.every((one) => lengthOf(one) > median) &&
        `half of the model's outages end within ${formatDuration(median)}, and the history has none so short: it may not notice them`,
    ),
  };
}

/**
 * Draws the model's downtime for periods of this many years, and returns its yearly means. Both are limited to service
 * hours, if any.
 */
function predictPeriods(
  result: Result | StackResult,
  years: number,
  hours: ServiceHours | undefined,
): { downtimePerYear: number; outagesPerYear: number; periods: Float64Array } {
  const figures = "perService" in result ? result.perService : result;
  const [downtimePerYear, outagesPerYear] = [orBound(figures.downtimePerYear), orBound(figures.outagesPerYear)];
  const [count, mean] = [outagesPerYear * years, downtimePerYear / outagesPerYear];
  if (!hours)
    return {
      downtimePerYear,
      outagesPerYear,
      periods: downtimesOfPeriods(count, mean, result.outageDuration, drawModelError),
    };
  const { periods, shareInHours } = drawServiceDowntimes(count, mean, result.outageDuration, hours, drawModelError);
  // If repairs wait for working hours, downtime is not spread evenly over the week, so the model's own metric sets the
  // scale.
  const even = downtimePerYear * shareOfWeek(hours);
  const own = "perService" in result ? result.figures.downtimeInHours : undefined;
  const inHours = own ? orBound(own) : even;
  return {
    downtimePerYear: inHours,
    outagesPerYear: outagesPerYear * shareInHours,
    periods: even > 0 ? periods.map((downtime) => (downtime * inHours) / even) : periods,
  };
}

function placeAmong(periods: Float64Array, downtime: number): Pick<AgainstHistory["had"], "chance" | "verdict"> {
  const asBad = periods.filter((one) => one >= downtime).length / periods.length;
  const asGood = periods.filter((one) => one <= downtime).length / periods.length;
  const chance = Math.min(asBad, asGood);
  if (chance >= RARE) return { chance, verdict: "within chance" };
  return { chance, verdict: asBad < asGood ? "worse" : "better" };
}

/**
 * Checks whether a model lacks a cause. A failure mode named after the cause counts as modeling it. A stack lacks a
 * cause if all its clusters do.
 */
function lacks(result: Result | StackResult, { words, missing, isKind = false }: Cause): boolean {
  if (!("perService" in result)) {
    const clusters = Object.keys(result.services).filter((name) => result.services[name]!.kind === "cluster");
    const without = result.notModelled
      .filter((text) => text.includes(`: ${missing}`))
      .flatMap((text) => text.split(": ")[0]!.split(", "));
    return clusters.length > 0 && clusters.every((name) => without.includes(name));
  }
  const isMissing = result.notModelled.some((text) => text.startsWith(missing));
  return (isMissing || isKind) && !Object.keys(result.downtimeByOrigin).some((origin) => words.test(origin));
}
