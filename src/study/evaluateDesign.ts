import type { ClusterDesign } from "../architectures/architecture.js";
import type { RunResult } from "../results/runResult.js";
import type { Scenario } from "../scenario/resolvedScenarioTypes.js";
import { buildRunResult } from "./buildRunResult.js";
import type { ScenarioWithDesign } from "./design/scenarioWithDesign.js";
import {
  addSampledYears,
  canAddEnvironmentInSeries,
  measureInSeries,
  sampleWithEnvironment,
} from "./environment/measureInSeries.js";
import { isolateCluster } from "./judgeDesign.js";
import { type Measurement, measureDesign, resolveSolverMethod } from "./measureDesign.js";
import type { SolverMethodChoice } from "./method/chooseSolverMethod.js";
import type { SolverRunOptions } from "./method/solverRunOptions.js";
import { leavesMethodOpen, solveCluster } from "./solveCluster.js";

/** Evaluates a design, returning everything that `run` and `solve` report. */
export function evaluateDesign(scenario: Scenario, design: ClusterDesign, options: SolverRunOptions): RunResult {
  return (
    evaluateInSeries({ scenario, design }, options) ??
    evaluateDesignWithSolver(resolveSolverMethod(scenario, design, options), scenario, design, options)
  );
}

/** Evaluates a design with a method that has already been chosen. */
export function evaluateDesignWithSolver(
  choice: SolverMethodChoice,
  scenario: Scenario,
  design: ClusterDesign,
  options: SolverRunOptions,
): RunResult {
  const measurement = measureDesign(choice, scenario, design, options);
  const lacksYears = options.method === "exact" && canAddEnvironmentInSeries({ scenario, design });
  const completed = lacksYears ? addSampledYears({ scenario, design }, measurement, options) : measurement;
  return buildRunResult(scenario, design, completed, options);
}

/**
 * Evaluates a design in the infrastructure scope as a plan does, so that every command gives it one total: the cluster
 * alone, solved if it can be, and its environment in closed form. Undefined if that does not apply, or the user has chosen a method.
 * @param needsSample false to leave out the figures of single outages and years, which take a short simulation.
 */
export function evaluateInSeries(
  subject: ScenarioWithDesign,
  options: SolverRunOptions,
  needsSample = true,
): RunResult | undefined {
  if (!leavesMethodOpen(subject, options) || !canAddEnvironmentInSeries(subject)) return undefined;
  const cluster = isolateCluster(subject.scenario);
  const sample = needsSample ? sampleWithEnvironment(subject, options) : undefined;
  const finish = (alone: Measurement): RunResult =>
    buildRunResult(subject.scenario, subject.design, measureInSeries(subject, cluster, alone, sample), options);
  const { scenario, design } = cluster;
  return (
    solveCluster(cluster, options, finish) ??
    finish(measureDesign(resolveSolverMethod(scenario, design, options), scenario, design, options))
  );
}
