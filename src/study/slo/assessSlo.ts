import { designNamed } from "../../architectures/registry.js";
import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import type { ClusterSpec } from "../../cluster/spec.js";
import { YEAR } from "../../input/units/time.js";
import type { Result } from "../../results/result.js";
import type { SloResult } from "../../results/slo.js";
import type { StackResult } from "../../results/stack.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { Slo } from "../../scenario/slo.js";
import { observationOf, type Question } from "../answer.js";
import { type EnvironmentOutage, listEnvironmentOutages, listModeledOutages } from "../forecast/environmentOutages.js";
import { addEnvironment } from "../forecast/stackForecast.js";
import { replaceSpec } from "../forecast/withoutEnvironment.js";
import { type Ask, withPart } from "../method/ask.js";
import { modelOf, type StackQuestion } from "../stack/stackQuestion.js";
import { observationOf as observeStack } from "../stack/whole.js";
import { computeErrorBudget, estimateSlo, type KnownDowntime } from "./estimateSlo.js";
import type { Subject } from "./simulateWindows.js";

/** Adds the metrics of the scenario's SLO, if it has one, to the result of a cluster. */
export function addSlo(result: Result, question: Question, ask: Ask): Result {
  const { scenario } = question;
  if (!scenario.slo) return result;
  const { services, unavailability } = result.perService;
  const causes = new Map(Object.entries(result.downtimeByOrigin).map(([cause, { mean }]) => [cause, mean ?? 0]));
  // With several services, the causes of the main result are those of any one of them being down.
  const known = { unavailability: unavailability.mean, causes, areCausesApproximate: services > 1 };
  const modeled = { subject: describeCluster(question), known };
  const slo = assess(scenario, scenario.slo, ask, modeled, () => ({
    subject: describeCluster(placeInProduction(scenario)),
    known: {
      unavailability: computeForecastShare(result),
      causes: new Map(result.forecast?.causes.map(({ cause, share }) => [cause, share])),
    },
  }));
  return { ...result, slo };
}

/** Adds the metrics of the scenario's SLO, if it has one, to the result of a stack. */
export function addStackSlo(result: StackResult, question: StackQuestion, ask: Ask): StackResult {
  const { scenario } = question;
  if (!scenario.slo) return result;
  const services = scenario.stack!.members.map(({ name }) => [name, result.services[name]!.wouldSave] as const);
  const listCauses = (outages: readonly EnvironmentOutage[]) => {
    const causes = new Map(services);
    for (const { cause, unavailability } of outages)
      causes.set(cause, (causes.get(cause) ?? 0) + unavailability * YEAR);
    return causes;
  };
  const known = { unavailability: result.unavailability.mean, causes: listCauses(listModeledOutages(scenario)) };
  const slo = assess(scenario, scenario.slo, ask, { subject: describeStack(question), known }, () => ({
    subject: describeStack(placeStackInProduction(question)),
    known: { unavailability: computeForecastShare(result), causes: listCauses(listEnvironmentOutages(scenario)) },
  }));
  return { ...result, slo };
}

/** A model, and what is already known of its downtime. */
interface Case {
  readonly subject: Subject;
  readonly known: KnownDowntime;
}

function assess({ environment }: Scenario, slo: Slo, ask: Ask, modeled: Case, inProduction: () => Case): SloResult {
  const { target, window, longerThan } = slo;
  const estimate = ({ subject, known }: Case, share: number) => estimateSlo(subject, slo, withPart(ask, share), known);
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
const computeForecastShare = ({ forecast }: Pick<Result, "forecast">): number | undefined =>
  forecast && forecast.perService.downtimePerYear.mean / YEAR;

/** Returns the cluster with its typical environment added to the model. */
function placeInProduction(scenario: Scenario): Question {
  const { otherSpec, modeledOutages, otherOutages } = scenario.environment;
  const addOutages = (spec: ClusterSpec, outages: readonly DisruptionSpec[]): ClusterSpec => ({
    ...spec,
    disruptions: [...(spec.disruptions ?? []), ...outages],
  });
  const placed = otherSpec
    ? replaceSpec(scenario, addOutages(otherSpec, [...modeledOutages, ...otherOutages]))
    : { ...scenario, spec: addOutages(scenario.spec, otherOutages) };
  return { scenario: placed, design: designNamed(placed.architecture, placed.spec) };
}

/** Returns the stack with its typical environment added to the model. */
function placeStackInProduction({ scenario, clusters }: StackQuestion): StackQuestion {
  const { modeledOutages, otherOutages } = scenario.environment;
  const environment = {
    ...scenario.environment,
    modeledOutages: [...modeledOutages, ...otherOutages],
    otherOutages: [],
  };
  const placed = { ...scenario, environment };
  const stack = addEnvironment(placed, scenario.stack!);
  return { scenario: placed, stack, clusters: stack.members.map((_, member) => clusters[member] ?? null) };
}

const describeCluster = ({ scenario, design }: Question): Subject => ({
  model: design.model,
  observation: { ...observationOf(scenario), charges: undefined },
  seed: scenario.seed,
});

const describeStack = (question: StackQuestion): Subject => ({
  model: modelOf(question, false),
  observation: { ...observeStack(question), charges: undefined },
  seed: question.scenario.seed,
});
