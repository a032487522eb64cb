import type { Problem } from "../../input/diagnostics/inputProblem.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import type { ComparedScenario } from "./comparedScenario.js";

/** The query at one point of a sweep, or the problems that prevent it. */
export type SweepPointDesignOrProblems<Query extends ComparedScenario = ScenarioWithDesign> =
  | Query
  | { readonly problems: readonly Problem[] };
