import { buildClusterDesign } from "../../architectures/registry.js";
import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { computeMonteCarloMetrics } from "../../metrics/fromMonteCarlo.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { SimulationMeasurementSpec } from "../../solvers/simulation/observers/measurementSpec.js";
import { runMonteCarloReplications } from "../method/runMonteCarlo.js";
import { DEFAULT_RUN_OPTIONS } from "../method/solverRunOptions.js";
import { combineOutageUnavailability } from "./environmentOutages.js";
import { forecastProductionDowntime, type UnavailabilityByCause } from "./productionForecast.js";
import { replaceSpecAndReapplyPlatform } from "./removeEnvironmentOutages.js";
import type { ObjectiveVerdicts } from "./targetsMissedInProduction.js";

/** Forecasts a cluster's downtime in production from its model's metrics. Returns null without an environment. */
export function forecastClusterDowntime(
  scenario: Scenario,
  metrics: ModelMetrics,
  verdicts: Omit<ObjectiveVerdicts, "incidents">,
  observe: (scenario: Scenario) => SimulationMeasurementSpec,
): ProductionDowntimeForecast | null {
  const { name, isModeled, modeledOutages, simulatedCauses } = scenario.environment;
  if (name === "none") return null;
  const shared = modeledOutages.map(({ origin }) => origin);
  const causes = listCauses(metrics, shared);
  const own = causes.filter(({ cause }) => !(isModeled && simulatedCauses.includes(cause)));
  const fromPresets = own.filter(({ cause }) => hasPresetRate(scenario, cause));
  return forecastProductionDowntime(scenario, {
    ...verdicts,
    incidents: metrics.incidents,
    unavailability: metrics.unavailability,
    serviceUnavailability: metrics.perService.unavailability,
    clusterUnavailability: isModeled || shared.length > 0 ? combineOutageUnavailability(own) : undefined,
    presetShare:
      combineOutageUnavailability(own) > 0
        ? combineOutageUnavailability(fromPresets) / combineOutageUnavailability(own)
        : 1,
    simulatedCauses: (isModeled ? causes : simulateAdditions(scenario, observe)).filter(({ cause }) =>
      simulatedCauses.includes(cause),
    ),
  });
}

/**
 * Lists the causes of one service's downtime, except those in `shared`, which take down all services at once. The
 * metrics break down the whole cluster's downtime, so the other causes are scaled to the remainder of one service's.
 */
function listCauses(
  { downtimeByOrigin, perService }: ModelMetrics,
  shared: readonly string[] = [],
): UnavailabilityByCause[] {
  const all = Object.entries(downtimeByOrigin).map(([cause, { mean }]) => ({
    cause,
    unavailability: (mean ?? 0) / YEAR,
  }));
  const causes = all.filter(({ cause, unavailability }) => unavailability > 0 && !shared.includes(cause));
  const clusterTotal = combineOutageUnavailability(causes);
  const serviceTotal = Math.max(
    0,
    (perService.unavailability.mean ?? 0) - (combineOutageUnavailability(all) - clusterTotal),
  );
  const scale = perService.services > 1 ? serviceTotal / clusterTotal : 1;
  return causes.map(({ cause, unavailability }) => ({ cause, unavailability: unavailability * scale }));
}

const hasPresetRate = ({ assumptions }: Scenario, cause: string): boolean =>
  assumptions.some(({ what }) => what.endsWith(`.${cause}.life`) || what.endsWith(`.${cause}.every`));

/** The added causes make up a few percent of a forecast, and a few hundred events estimate them to about 10%. */
const SHORT_RUN = { years: 100, replications: 20, maxEvents: 10_000 } as const;

/**
 * Simulates the cluster with the environment's sites and partitions. Node failures are disabled, so that all events go
 * to those causes.
 */
function simulateAdditions(
  scenario: Scenario,
  observe: (scenario: Scenario) => SimulationMeasurementSpec,
): UnavailabilityByCause[] {
  const { otherSpec } = scenario.environment;
  if (otherSpec === undefined) return [];
  const { spec } = replaceSpecAndReapplyPlatform(scenario, otherSpec);
  const quiet = { ...scenario, spec: stopNodeFailures(spec), horizon: SHORT_RUN.years * YEAR, warmup: 0 };
  const { model } = buildClusterDesign(scenario.architecture, quiet.spec);
  const { replications, maxEvents } = SHORT_RUN;
  const sample = runMonteCarloReplications(model, observe(quiet), {
    ...DEFAULT_RUN_OPTIONS,
    seed: scenario.seed,
    replications,
    maxEvents,
  });
  return listCauses(computeMonteCarloMetrics(model, sample, null, DEFAULT_RUN_OPTIONS.level, quiet.horizon));
}

function stopNodeFailures(spec: ClusterSpec): ClusterSpec {
  const life = exponential({ mean: Number.POSITIVE_INFINITY });
  const classes = spec.classes.map((kind) => ({ ...kind, modes: kind.modes.map((mode) => ({ ...mode, life })) }));
  return { ...spec, classes, disruptions: undefined, maintenance: undefined };
}
