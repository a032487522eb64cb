import { buildClusterDesign } from "../../architectures/registry.js";
import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import type { DisruptionSpec } from "../../cluster/disruption/serviceWideDisruptionSpec.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { RunResult } from "../../results/runResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import type { SloResult } from "../../results/sloResultSchema.js";
import { changeScope } from "../../scenario/environment/hostingEnvironment.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { SloSpec } from "../../scenario/sloSection.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import {
  type HostingEnvironmentOutage,
  listEnvironmentOutages,
  listModeledEnvironmentOutages,
} from "../environment/environmentOutages.js";
import { replaceSpecAndReapplyPlatform } from "../environment/removeEnvironmentOutages.js";
import { addEnvironmentOutagesToStack } from "../forecast/stackForecast.js";
import { buildMeasurementSpec } from "../method/buildMeasurementSpec.js";
import { type SolverRunOptions, withShareOfRemainingTime } from "../method/solverRunOptions.js";
import { buildWholeStackModel, type ServiceStackWithDesigns } from "../stack/clusterDesignsAndDomains.js";
import { buildStackMeasurementSpec } from "../stack/endToEndMetrics.js";
import { computeErrorBudget, estimateSloMetrics, type PrecomputedServiceDowntime } from "./estimateSlo.js";
import type { SloSimulationInput } from "./simulateWindows.js";

/** Adds the metrics of the scenario's SLO, if it has one, to the result of a cluster. */
export function addSloAssessment(result: RunResult, query: ScenarioWithDesign, options: SolverRunOptions): RunResult {
  const { scenario } = query;
  if (!scenario.slo) return result;
  const { services, unavailability } = result.perService;
  const causes = new Map(Object.entries(result.downtimeByOrigin).map(([cause, { mean }]) => [cause, mean ?? 0]));
  // With several services, the causes of the main result are those of any one of them being down.
  const known = { unavailability: unavailability.mean, causes, areCausesApproximate: services > 1 };
  const modeled = { subject: describeCluster(query), known };
  const slo = assess(scenario, scenario.slo, options, modeled, () => ({
    subject: describeCluster(placeInProduction(scenario)),
    known: {
      unavailability: computeForecastShare(result),
      causes: new Map(result.forecast?.causes.map(({ cause, share }) => [cause, share])),
    },
  }));
  return { ...result, slo };
}

/** Adds the metrics of the scenario's SLO, if it has one, to the result of a stack. */
export function addStackSloAssessment(
  result: StackResult,
  query: ServiceStackWithDesigns,
  options: SolverRunOptions,
): StackResult {
  const { scenario } = query;
  if (!scenario.slo) return result;
  const services = scenario.stack!.members.map(({ name }) => [name, result.services[name]!.wouldSave] as const);
  const listCauses = (outages: readonly HostingEnvironmentOutage[]) => {
    const causes = new Map(services);
    for (const { cause, unavailability } of outages)
      causes.set(cause, (causes.get(cause) ?? 0) + unavailability * YEAR);
    return causes;
  };
  const known = {
    unavailability: result.unavailability.mean,
    causes: listCauses(listModeledEnvironmentOutages(scenario)),
  };
  const slo = assess(scenario, scenario.slo, options, { subject: describeStack(query), known }, () => ({
    subject: describeStack(placeStackInProduction(query)),
    known: { unavailability: computeForecastShare(result), causes: listCauses(listEnvironmentOutages(scenario)) },
  }));
  return { ...result, slo };
}

/** A model, and what is already known of its downtime. */
interface SloCase {
  readonly subject: SloSimulationInput;
  readonly known: PrecomputedServiceDowntime;
}

function assess(
  { environment }: Scenario,
  slo: SloSpec,
  options: SolverRunOptions,
  modeled: SloCase,
  inProduction: () => SloCase,
): SloResult {
  const { target, window, longerThan } = slo;
  const estimate = ({ subject, known }: SloCase, share: number) =>
    estimateSloMetrics(subject, slo, withShareOfRemainingTime(options, share), known);
  return {
    target: target ?? null,
    window,
    errorBudget: target === undefined ? null : computeErrorBudget(target, window),
    ...(longerThan !== undefined && { longerThan }),
    ...estimate(modeled, environment.isModeled ? 1 : 0.5),
    ...(!environment.isModeled && { inProduction: { environment: environment.name, ...estimate(inProduction(), 1) } }),
  };
}

/** Returns the unavailability of one service in the production forecast. */
const computeForecastShare = ({ forecast }: Pick<RunResult, "forecast">): number | undefined =>
  forecast && forecast.perService.downtimePerYear.mean / YEAR;

/** Returns the cluster with its typical environment added to the model. */
function placeInProduction(scenario: Scenario): ScenarioWithDesign {
  const { scope, otherSpec, modeledOutages, otherOutages } = scenario.environment;
  const addOutages = (spec: ClusterSpec, outages: readonly DisruptionSpec[]): ClusterSpec => ({
    ...spec,
    disruptions: [...(spec.disruptions ?? []), ...outages],
  });
  const placed =
    otherSpec && scope === "cluster"
      ? replaceSpecAndReapplyPlatform(scenario, addOutages(otherSpec, [...modeledOutages, ...otherOutages]))
      : { ...scenario, spec: addOutages(scenario.spec, otherOutages) };
  return { scenario: placed, design: buildClusterDesign(placed.architecture, placed.spec) };
}

/** Returns the stack with its typical environment added to the model. */
function placeStackInProduction({ scenario, clusters }: ServiceStackWithDesigns): ServiceStackWithDesigns {
  const placed = { ...scenario, environment: changeScope(scenario.environment, "production") };
  const stack = addEnvironmentOutagesToStack(placed, scenario.stack!);
  return { scenario: placed, stack, clusters: stack.members.map((_, member) => clusters[member] ?? null) };
}

const describeCluster = ({ scenario, design }: ScenarioWithDesign): SloSimulationInput => ({
  model: design.model,
  observation: { ...buildMeasurementSpec(scenario), charges: undefined },
  seed: scenario.seed,
});

const describeStack = (query: ServiceStackWithDesigns): SloSimulationInput => ({
  model: buildWholeStackModel(query, false),
  observation: { ...buildStackMeasurementSpec(query), charges: undefined },
  seed: query.scenario.seed,
});
