import type { ClusterDesign } from "../../architectures/architecture.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** A scenario together with the design built from it: the input to an evaluation. */
export interface ScenarioWithDesign {
  readonly scenario: Scenario;
  readonly design: ClusterDesign;
}
