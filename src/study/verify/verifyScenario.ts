import type { ClusterDesign } from "../../architectures/architecture.js";
import type { RunResult } from "../../results/runResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import type { ExpectedMetricCheck } from "../../results/verifyResultSchema.js";
import type { ChaosExperimentSpec } from "../../scenario/drill/experimentSpec.js";
import type { DrillSpec, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { nullIfTooManyStates } from "../../solvers/markov/stateSpace/generateChain.js";
import { simulateChaosExperiment } from "../drill/simulateExperiment.js";
import { simulatePlatformDrill } from "../drill/simulatePlatformDrill.js";
import { evaluateDesign } from "../evaluateDesign.js";
import type { SolverRunOptions } from "../method/solverRunOptions.js";
import { chooseMarkovStateLimit } from "../method/stateSpaceSize.js";
import type { ServiceStackWithDesigns } from "../stack/clusterDesignsAndDomains.js";
import { evaluateStack } from "../stack/evaluateStack.js";
import { checkExpectedMetricValues } from "./checkExpectations.js";

/** The confidence level at which a simulated interval must contain the expected value. */
const CONFIDENCE_LEVEL = 0.999;

/** Larger chains are only simulated, to keep verification fast. */
const MAX_SOLVED_STATES = 20_000;

/** The result keys that depend on the simulated time to the first outage. */
const MTTF_KEYS = ["mttf", "notes"];

/** The time to the first outage takes a simulation of its own, often the longer one. It runs only if it is expected. */
function getSimulationOptions({ expect }: Scenario, options: SolverRunOptions): SolverRunOptions {
  const needsMttf = expect.some(({ figure }) => figure.split(".").some((key) => MTTF_KEYS.includes(key)));
  return { ...options, method: "crude", level: CONFIDENCE_LEVEL, mttfEvents: needsMttf ? options.mttfEvents : 0 };
}

/** Solves a scenario, simulates it with each seed, and checks its expectations against all results. */
export const verifyScenarioExpectations = (
  scenario: Scenario,
  design: ClusterDesign,
  seeds: readonly string[],
  options: SolverRunOptions,
): ExpectedMetricCheck[] =>
  checkResults(
    scenario,
    () =>
      evaluateDesign(scenario, design, {
        ...options,
        method: "exact",
        exact: { maxStates: chooseMarkovStateLimit(design.model, MAX_SOLVED_STATES) },
      }),
    seeds.map((seed) => evaluateDesign({ ...scenario, seed }, design, getSimulationOptions(scenario, options))),
  );

/** Verifies the expectations of a stack, which is simulated as a whole. */
export const verifyStackExpectations = (
  query: ServiceStackWithDesigns,
  seeds: readonly string[],
  options: SolverRunOptions,
): ExpectedMetricCheck[] =>
  checkResults(
    query.scenario,
    () => evaluateStack(query, { ...options, method: "exact", exact: { maxStates: MAX_SOLVED_STATES } }),
    seeds.map((seed) => evaluateStack(withSeed(query, seed), getSimulationOptions(query.scenario, options))),
  );

/** Sets the seed of a stack and of each of its services. */
function withSeed(query: ServiceStackWithDesigns, seed: string): ServiceStackWithDesigns {
  const clusters = query.clusters.map((query) => query && { ...query, scenario: { ...query.scenario, seed } });
  return { ...query, clusters, scenario: { ...query.scenario, seed } };
}

/** Checks expectations against the exact solution, unless its chain is too large, and against the simulations. */
function checkResults(
  { expect }: Scenario,
  solve: () => RunResult | StackResult,
  [first, ...others]: readonly (RunResult | StackResult)[],
): ExpectedMetricCheck[] {
  const exact = nullIfTooManyStates(solve);
  return [
    ...checkExpectedMetricValues(expect, exact, first ?? null, exact?.approximation !== undefined),
    ...others.flatMap((simulated) => checkExpectedMetricValues(expect, null, simulated)),
  ];
}

/**
 * Runs an experiment on the scenario's own cluster with each seed, and checks the scenario's expectations against it.
 */
export function verifyExperimentExpectations(
  scenario: Scenario,
  design: ClusterDesign,
  experiment: ChaosExperimentSpec,
  seeds: readonly string[],
): ExpectedMetricCheck[] {
  return seeds.flatMap((seed) => {
    const result = simulateChaosExperiment({ ...scenario, seed }, design, experiment, CONFIDENCE_LEVEL);
    return checkExpectedMetricValues(scenario.expect, null, result);
  });
}

/** Runs a drill with each seed, and checks the scenario's expectations against it. */
export function verifyDrillExpectations(
  scenario: Scenario,
  drill: DrillSpec,
  seeds: readonly string[],
): ExpectedMetricCheck[] {
  return seeds.flatMap((seed) =>
    checkExpectedMetricValues(
      scenario.expect,
      null,
      simulatePlatformDrill({ ...scenario, seed }, drill, CONFIDENCE_LEVEL),
    ),
  );
}
