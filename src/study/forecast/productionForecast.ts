import { YEAR } from "../../input/units/timeConstants.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import {
  combineOutageUnavailability,
  listEnvironmentOutages,
  listModeledEnvironmentOutages,
} from "./environmentOutages.js";
import { listTargetsMissedInProduction, type ObjectiveVerdicts } from "./targetsMissedInProduction.js";

/** The results of a cluster or stack model that a production forecast is based on. */
export interface ProductionForecastInput extends ObjectiveVerdicts {
  /** The unavailability of the whole system, and below that of one of its services. */
  readonly unavailability: Estimate;
  readonly serviceUnavailability: Estimate;
  /**
   * One service's unavailability without the environment, if the model gives it more precisely than a subtraction
   * would.
   */
  readonly clusterUnavailability?: number | undefined;
  /** The share of the model's downtime, excluding the environment, from causes whose failure rates are presets. */
  readonly presetShare: number;
  /** The environment's causes that had to be simulated, each with its unavailability of one service. */
  readonly simulatedCauses: readonly UnavailabilityByCause[];
}

export interface UnavailabilityByCause {
  readonly cause: string;
  readonly unavailability: number;
}

/**
 * Forecasts the downtime in production: the model's, in series with the environment's outages that the model omits. For
 * the range, whatever is based on presets is scaled by the spread between real services, and the rest uses its
 * confidence interval. Returns null without an environment.
 */
export function forecastProductionDowntime(
  scenario: Scenario,
  modeled: ProductionForecastInput,
): ProductionDowntimeForecast | null {
  const { name, isModeled, rangeFactor, assumptions } = scenario.environment;
  if (name === "none") return null;
  const outages = listEnvironmentOutages(scenario);
  const independent = combineOutageUnavailability(outages);
  const included = combineOutageUnavailability(listModeledEnvironmentOutages(scenario));
  const simulated = modeled.simulatedCauses.reduce((sum, { unavailability }) => sum + unavailability, 0);
  /** Removes the environment's modeled part from an unavailability. */
  const isolate = (down: number) => Math.max(0, (down - included) / (1 - included) - (isModeled ? simulated : 0));
  const forecast = ({ mean, low, high }: Estimate) => {
    const cluster = isolate(mean ?? 0);
    const expected = isModeled && mean !== null ? mean : inSeries(cluster + simulated, independent);
    const specified = (1 - modeled.presetShare) * cluster;
    const fromPresets = Math.max(0, expected - specified);
    const error = (bound: number) => (mean === null ? 0 : (1 - modeled.presetShare) * (bound - mean));
    const end = (bound: number, factor: number) =>
      inSeries(Math.max(0, specified + (isModeled ? 0 : error(bound))), scaleOdds(fromPresets, factor));
    const min = Math.min(expected, end(low, 1 / rangeFactor));
    const max = Math.max(expected, end(Math.min(1, high), rangeFactor));
    return {
      downtimePerYear: { mean: expected * YEAR, low: min * YEAR, high: max * YEAR },
      availability: { mean: 1 - expected, low: 1 - max, high: 1 - min },
    };
  };
  const perService = forecast(modeled.serviceUnavailability);
  const cluster = modeled.clusterUnavailability ?? isolate(modeled.serviceUnavailability.mean ?? 0);
  const causes = [{ cause: "cluster", unavailability: cluster }, ...modeled.simulatedCauses, ...outages];
  return {
    environment: name,
    isModeled,
    covers: scenario.objectives.covers ?? "all",
    ...forecast(modeled.unavailability),
    perService,
    clusterDowntimePerYear: cluster * YEAR,
    causes: apportion(perService.downtimePerYear.mean, causes),
    atRisk: isModeled ? [] : listTargetsMissedInProduction(scenario, modeled, perService.availability.mean, outages),
    assumptions: assumptions.map(({ low: _low, high: _high, preset: _preset, ...reported }) => reported),
  };
}

/** Returns the unavailability of two independent components in series. */
const inSeries = (a: number, b: number): number => Math.min(1, a + b - a * b);

/** Multiplies the ratio of downtime to uptime, which keeps the result below one. */
const scaleOdds = (down: number, factor: number): number => (down * factor) / (1 - down + down * factor);

/** Divides the downtime among its causes, in proportion to what each would cause alone. */
function apportion(
  downtimePerYear: number,
  causes: readonly UnavailabilityByCause[],
): ProductionDowntimeForecast["causes"] {
  const total = causes.reduce((sum, { unavailability }) => sum + unavailability, 0);
  return causes
    .filter(({ unavailability }) => unavailability > 0)
    .map(({ cause, unavailability }) => ({
      cause,
      downtimePerYear: (downtimePerYear * unavailability) / total,
      share: unavailability / total,
    }))
    .sort((a, b) => b.share - a.share);
}
