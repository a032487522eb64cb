import { buildClusterDesign, findArchitecture } from "../../../architectures/registry.js";
import { isMultiSiteArchitecture } from "../../../cluster/architectureTraits.js";
import { registerTaskFunction } from "../../../kernel/tasks/taskPool.js";
import { solveAndAnalyzeSensitivity } from "../../../metrics/markovSensitivityAnalysis.js";
import type { MarkovSensitivityAnalysis } from "../../../results/runResult.js";
import { TooManyStatesError } from "../../../solvers/markov/stateSpace/generateChain.js";
import { probeExceedsStateLimit } from "../../../solvers/markov/stateSpace/stateLimitProbe.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import { chooseMarkovStateLimit } from "../../../study/method/stateSpaceSize.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";

/** The sections that multiply the states of a cluster's Markov chain. */
const SURROUNDINGS = ["sites", "network", "quorum", "fencing", "storage"] as const;

/**
 * Analyzes the sensitivity of a candidate without its failure domains, network, quorum, fencing and storage, for a
 * Markov chain that is too large with them. Returns null if it is still too large.
 */
export function analyzeClusterAloneSensitivity({
  architecture: name,
  scenario,
}: PlanCandidate): MarkovSensitivityAnalysis | null {
  const architecture = findArchitecture(name)!;
  const dropped = SURROUNDINGS.filter(
    (key) => scenario.spec[key] && !(key === "sites" && isMultiSiteArchitecture(architecture)),
  );
  const spec = { ...scenario.spec, ...Object.fromEntries(dropped.map((key) => [key, undefined])) };
  if (dropped.length === 0 || architecture.complaints(spec).length > 0) return null;
  return downtimeSensitivityTask(buildClusterDesign(name, spec)).run();
}

/** Larger chains get no sensitivity analysis, which would take longer than the plan itself. */
const MAX_SENSITIVITY_STATES = 10_000;

/**
 * Computes the sensitivity of a candidate's downtime and the failures that take its service down; null if its chain is
 * too large.
 */
export const downtimeSensitivityTask = registerTaskFunction(
  "levers",
  ({ model }: ScenarioWithDesign["design"]): MarkovSensitivityAnalysis | null => {
    const maxStates = chooseMarkovStateLimit(model, MAX_SENSITIVITY_STATES);
    if (maxStates === MAX_SENSITIVITY_STATES && probeExceedsStateLimit(model, {}, maxStates)) return null;
    try {
      return solveAndAnalyzeSensitivity(model, { maxStates });
    } catch (error) {
      if (error instanceof TooManyStatesError) return null;
      throw error;
    }
  },
);
