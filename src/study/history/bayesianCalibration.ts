import { YEAR } from "../../input/units/timeConstants.js";
import type { ModelVsHistoryComparison } from "../../results/outageHistoryFitResult.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import { MAX_CALIBRATION_FACTOR, scaleOutageRateAndDuration } from "../../scenario/environment/outageCalibration.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import {
  combineOutageUnavailability,
  type HostingEnvironmentOutage,
  listEnvironmentOutages,
} from "../environment/environmentOutages.js";
import { serviceHoursShare } from "../workload/serviceHoursShare.js";
import { sumTimeSpanDurations } from "./outageTimelines.js";
import type { FilteredOutageHistory } from "./parseOutageHistorySources.js";

/** The presets count as much as a record of this many outages, both for the rate and for the mean duration. */
const PRIOR_OUTAGES = 2;
/**
 * A record of ratios has an "outage" in every step. Beyond this factor, the same downtime is spread over fewer, longer
 * outages.
 */
const MAX_RATE_FACTOR = 100;
const ITERATIONS = 200;

/** Rounds a factor to three digits, within the range that a scenario accepts. */
const round = (factor: number): number =>
  Number(Math.min(MAX_CALIBRATION_FACTOR, Math.max(1 / MAX_CALIBRATION_FACTOR, factor)).toPrecision(3));

/**
 * Calibrates an environment's outages to a record by Bayesian updating. The factors on their rate and mean duration
 * have conjugate gamma priors around 1, so the updated downtime is a weighted mean of the presets' and the record's.
 * The record is split between the environment and the rest of the model in proportion to their downtime. Returns
 * undefined if the environment adds no outages.
 */
export function calibrateEnvironmentToHistory(
  scenario: Pick<Scenario, "environment">,
  forecast: Pick<ProductionDowntimeForecast, "environment" | "isModeled" | "perService">,
  { timelines, serviceHours }: Pick<FilteredOutageHistory, "timelines" | "serviceHours">,
): ModelVsHistoryComparison["updatedEnvironment"] {
  const current = combineOutageUnavailability(listEnvironmentOutages(scenario));
  if (current === 0) return undefined;
  /** The unavailability of the rest of the model. */
  const rest = Math.max(0, (1 - forecast.perService.availability.mean - current) / (1 - current));
  const presets = recalibrate(scenario, { outageRate: 1, outageDuration: 1 });
  const outageFrequency = presets.reduce((sum, outage) => sum + outage.rate, 0);
  const rate = outageFrequency / (1 - combineOutageUnavailability(presets));
  const duration = combineOutageUnavailability(presets) / outageFrequency;

  const outages = timelines.flatMap((timeline) => timeline.outages);
  const downtime = sumTimeSpanDurations(outages);
  const expected = rate * (sumTimeSpanDurations(timelines) - downtime);
  let factors = { outageRate: 1, outageDuration: 1 };
  const findLoad = (): number => rate * duration * factors.outageRate * factors.outageDuration;
  for (let i = 0; i < ITERATIONS; i++) {
    const share = findLoad() / (findLoad() + rest);
    const count = PRIOR_OUTAGES + share * outages.length;
    factors = {
      outageRate: count / (PRIOR_OUTAGES + expected),
      outageDuration: (PRIOR_OUTAGES + (share * downtime) / duration) / count,
    };
  }
  const rateFactor = round(Math.min(MAX_RATE_FACTOR, factors.outageRate));
  factors = {
    outageRate: rateFactor,
    outageDuration: round((factors.outageRate * factors.outageDuration) / rateFactor),
  };
  const secondsPerYear = YEAR * serviceHoursShare(serviceHours);
  const calibration = `calibration: {outageRate: ${factors.outageRate}, outageDuration: ${factors.outageDuration}}\n`;
  return {
    environment: forecast.environment,
    ...factors,
    recordWeight: expected / (PRIOR_OUTAGES + expected),
    downtimePerYear: secondsPerYear * (rest + (1 - rest) * combineOutageUnavailability(recalibrate(scenario, factors))),
    scenario:
      (forecast.isModeled || scenario.environment.isScopeStated ? "" : `environment: ${forecast.environment}\n`) +
      calibration,
  };
}

/**
 * Lists the environment's outages with these factors in place of an earlier calibration, so that no record counts
 * twice.
 */
function recalibrate(
  { environment }: Pick<Scenario, "environment">,
  factors: { outageRate: number; outageDuration: number },
): HostingEnvironmentOutage[] {
  const { outageRate = 1, outageDuration = 1 } = environment.calibration ?? {};
  const change = {
    outageRate: factors.outageRate / outageRate,
    outageDuration: factors.outageDuration / outageDuration,
  };
  const outages = [...environment.modeledOutages, ...environment.otherOutages].map((spec) =>
    scaleOutageRateAndDuration(spec, change),
  );
  return listEnvironmentOutages({ environment: { ...environment, modeledOutages: outages, otherOutages: [] } });
}
