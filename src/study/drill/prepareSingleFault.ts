import type { ClusterDesign } from "../../architectures/architecture.js";
import type { ExperimentFault } from "../../scenario/drill/experimentSpec.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { type PreparedChaosExperiment, prepareChaosExperiment } from "./prepareExperiment.js";

/** A fault that begins at time 0. Without `lasts`, it never ends. */
export type SingleFault = Pick<ExperimentFault, "kind" | "whom" | "detection" | "lasts" | "domains" | "destroys">;

/**
 * Prepares an experiment with one fault and no requests. Each trial follows the recovery to its end.
 * @param lasts the seconds for which the trajectory is recorded.
 */
export function prepareSingleFault(
  scenario: Scenario,
  design: ClusterDesign,
  fault: SingleFault,
  lasts = 1,
): PreparedChaosExperiment {
  const { modes } = scenario.spec.classes[0]!;
  return prepareChaosExperiment(
    scenario,
    design,
    {
      faults: [{ ...fault, at: 0, speed: 1, loss: 0, delay: 0, target: "", told: "" }],
      detection: (modes.find(({ needsCrew }) => needsCrew) ?? modes[0]!).detection,
      lasts,
      steadyState: [],
      thresholds: [],
      trials: 1,
      background: false,
      requests: {},
    },
    { withoutRequests: true },
  );
}
