import { YEAR } from "../../input/units/timeConstants.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import { coversEnvironment } from "../../scenario/environment/scope.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { EvaluatedSystem } from "../assessment/evaluatedSystem.js";
import { listTargetsMissedInProduction, moveToScope } from "../assessment/judgeInScope.js";
import {
  combineOutageUnavailability,
  combineUnavailability,
  listEnvironmentOutages,
  listModeledEnvironmentOutages,
  type UnavailabilityByCause,
} from "../environment/environmentOutages.js";

/**
 * Forecasts the downtime in production: the model's, in series with the environment's outages that the model omits. For
 * the range, whatever is based on presets is scaled by the spread between real services, and the rest uses its
 * confidence interval. Returns null without an environment.
 * @param unavailability that of all services together.
 * @param presetShare the share of the model's own downtime that comes from causes whose failure rates are presets.
 */
export function forecastProductionDowntime(
  scenario: Scenario,
  { whole, services = [] }: Pick<EvaluatedSystem, "whole" | "services">,
  unavailability: Estimate,
  presetShare: number,
): ProductionDowntimeForecast | null {
  const { environment } = scenario;
  const { name, scope, isModeled, rangeFactor, assumptions } = environment;
  if (name === "none") return null;
  const { simulatedCauses = [] } = whole;
  const outages = listEnvironmentOutages(scenario);

  const included = combineOutageUnavailability(listModeledEnvironmentOutages(scenario));
  const simulated = combineOutageUnavailability(simulatedCauses);
  /** Removes the environment's modeled part from an unavailability. */
  const isolate = (down: number) =>
    Math.max(0, (down - included) / (1 - included) - (scope === "cluster" ? 0 : simulated));
  const forecast = (modeled: Estimate, ownUnavailability?: Estimate) => {
    const { mean, low, high } = modeled;
    const cluster = isolate(mean ?? 0);
    const expected =
      moveToScope(environment, { unavailability: modeled, ownUnavailability, simulatedCauses }, "production").mean ??
      combineOutageUnavailability(outages);
    const specified = (1 - presetShare) * cluster;
    const fromPresets = Math.max(0, expected - specified);
    const error = (bound: number) => (mean === null ? 0 : (1 - presetShare) * (bound - mean));
    const end = (bound: number, factor: number) =>
      combineUnavailability(
        Math.max(0, specified + (scope === "cluster" ? error(bound) : 0)),
        scaleOdds(fromPresets, factor),
      );
    const min = Math.min(expected, end(low, 1 / rangeFactor));
    const max = Math.max(expected, end(Math.min(1, high), rangeFactor));
    return {
      downtimePerYear: { mean: expected * YEAR, low: min * YEAR, high: max * YEAR },
      availability: { mean: 1 - expected, low: 1 - max, high: 1 - min },
    };
  };
  const perService = forecast(whole.unavailability, whole.ownUnavailability);
  const cluster = whole.ownUnavailability
    ? (whole.ownUnavailability.mean ?? 0)
    : isolate(whole.unavailability.mean ?? 0);
  const causes = [{ cause: "cluster", unavailability: cluster }, ...simulatedCauses, ...outages];
  return {
    environment: name,
    isModeled,
    covers: coversEnvironment(scenario.objectives, scope) ? "all" : "cluster",
    ...(unavailability.mean === whole.unavailability.mean ? perService : forecast(unavailability)),
    perService,
    clusterDowntimePerYear: cluster * YEAR,
    causes: apportion(perService.downtimePerYear.mean, causes),
    atRisk: [whole, ...services].flatMap((service) => listTargetsMissedInProduction(environment, service)),
    assumptions: assumptions.map(({ low: _low, high: _high, preset: _preset, ...reported }) => reported),
  };
}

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
