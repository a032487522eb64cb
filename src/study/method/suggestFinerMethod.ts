import { buildClusterDesign } from "../../architectures/registry.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { judgeDowntimeWithFewMeasurements } from "../../objectives/smallSampleVerdicts.js";
import type { RunResult } from "../../results/runResult.js";
import { generateMarkovChain, nullIfTooManyStates } from "../../solvers/markov/stateSpace/generateChain.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { removeEnvironmentOutages } from "../environment/removeEnvironmentOutages.js";
import { chooseMarkovStateLimit } from "./stateSpaceSize.js";

/** The exact solver takes seconds for a chain of up to this many states. */
const QUICK_CHAIN_STATES = 5000;

function hasQuickChain({ scenario }: ScenarioWithDesign): boolean {
  const { model } = buildClusterDesign(scenario.architecture, removeEnvironmentOutages(scenario.spec));
  const maxStates = chooseMarkovStateLimit(model, QUICK_CHAIN_STATES);
  return nullIfTooManyStates(() => generateMarkovChain(model, { maxStates })) !== null;
}

function adviseMethod(own: ScenarioWithDesign, clusters: readonly ScenarioWithDesign[]): string {
  if (!hasQuickChain(own))
    return "A long simulation may decide it: use --method auto with --precision and --max-events";
  const where = clusters.every((other) => other === own || hasQuickChain(other)) ? "" : " on this design alone";
  // A chain does not follow single outages.
  const limit = own.scenario.objectives.rto === undefined ? "" : ", which may leave the RTO open";
  return `To decide it, use ${where && "hasim run "}--method exact${where}${limit}`;
}

/**
 * Adds a warning on how to settle an availability target that lies within the error of failure episodes.
 * @param clusters all that the command evaluates, since its method applies to each of them.
 */
export function suggestFinerMethod(
  result: RunResult,
  own: ScenarioWithDesign,
  clusters: readonly ScenarioWithDesign[],
): RunResult {
  const { scenario } = own;
  const { availability } = scenario.objectives;
  const { mean, low, high } = result.perService.unavailability;
  if (result.solver !== "episodes" || availability === undefined || mean === null) return result;
  if (1 - availability < low || high <= 1 - availability) return result;
  // No method makes up for too few measurements.
  if (judgeDowntimeWithFewMeasurements(exactEstimate(mean), 1 - availability, scenario.spec).fewObservations)
    return result;
  const text = `the availability target lies within the solver's error. ${adviseMethod(own, clusters)}`;
  return { ...result, warnings: [...result.warnings, { code: "within-solver-error", text }] };
}
