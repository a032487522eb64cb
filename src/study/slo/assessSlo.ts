import type { Result } from "../../answers/result.js";
import type { SloFigures, SloResult } from "../../answers/slo.js";
import type { StackResult } from "../../answers/stack.js";
import { designNamed } from "../../architectures/registry.js";
import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import type { ClusterSpec } from "../../cluster/spec.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { Slo } from "../../scenario/slo.js";
import { observationOf, type Question } from "../answer.js";
import { type Ask, withPart } from "../method/ask.js";
import { onPlatform } from "../onPlatform.js";
import { modelOf, type StackQuestion } from "../stack/stackQuestion.js";
import { observationOf as observeStack } from "../stack/whole.js";
import { computeErrorBudget, estimateSlo } from "./estimateSlo.js";

/** Adds the figures of the scenario's SLO, if it has one, to the result of a cluster. */
export function addSlo(result: Result, question: Question, ask: Ask): Result {
  const { slo } = question.scenario;
  if (!slo) return result;
  const { services, unavailability } = result.perService;
  const causes = new Map(Object.entries(result.downtimeByOrigin).map(([cause, { mean }]) => [cause, mean ?? 0]));
  // With several services, the causes of the main result are those of any one of them being down.
  const known = { unavailability: unavailability.mean, causes, areCausesApproximate: services > 1 };
  const figures = estimateSlo(describeCluster(question), slo, withPart(ask, 0.5), known);
  const production = placeInProduction(question.scenario);
  const inProduction = production && {
    environment: question.scenario.environment.name,
    ...estimateSlo(describeCluster(production), slo, ask),
  };
  return { ...result, slo: { ...assemble(slo, figures), ...(inProduction && { inProduction }) } };
}

/** The same cluster with its typical environment in the model; undefined if the scenario names an environment itself. */
function placeInProduction(scenario: Scenario): Question | undefined {
  const { isModeled, otherSpec, modeledOutages, otherOutages } = scenario.environment;
  if (isModeled) return undefined;
  const addOutages = (spec: ClusterSpec, outages: readonly DisruptionSpec[]): ClusterSpec => ({
    ...spec,
    disruptions: [...(spec.disruptions ?? []), ...outages],
  });
  // The platform has been applied to `spec`, but not yet to `otherSpec`.
  const platform = scenario.platform && { ...scenario.platform, notes: undefined };
  const placed = otherSpec
    ? onPlatform({ ...scenario, platform, spec: addOutages(otherSpec, [...modeledOutages, ...otherOutages]) })
    : { ...scenario, spec: addOutages(scenario.spec, otherOutages) };
  return { scenario: placed, design: designNamed(placed.architecture, placed.spec) };
}

/** Adds the figures of the scenario's SLO, if it has one, to the result of a stack. */
export function addStackSlo(result: StackResult, question: StackQuestion, ask: Ask): StackResult {
  const { slo } = question.scenario;
  if (!slo) return result;
  const causes = new Map(Object.entries(result.services).map(([name, { wouldSave }]) => [name, wouldSave]));
  const known = { unavailability: result.unavailability.mean, causes };
  const figures = estimateSlo(describeStack(question), slo, withPart(ask, 0.5), known);
  return { ...result, slo: assemble(slo, figures) };
}

const describeCluster = ({ scenario, design }: Question) => ({
  model: design.model,
  observation: { ...observationOf(scenario), charges: undefined },
  seed: scenario.seed,
});

const describeStack = (question: StackQuestion) => ({
  model: modelOf(question, false),
  observation: { ...observeStack(question), charges: undefined },
  seed: question.scenario.seed,
});

const assemble = ({ target, window, longerThan }: Slo, figures: SloFigures): SloResult => ({
  target: target ?? null,
  window,
  errorBudget: target === undefined ? null : computeErrorBudget(target, window),
  ...(longerThan !== undefined && { longerThan }),
  ...figures,
});
