import type { Architecture } from "../../architectures/architecture.js";
import type { RawScenarioFields } from "../document.js";
import type { ParsedPlanRequest } from "../question.js";

/** A candidate before its safeguards are added. */
export interface CandidateBeforeSafeguards {
  readonly context: ParsedPlanRequest;
  readonly architecture: Architecture;
  readonly nodes: number;
  /** The user's scenario with the candidate's changes. */
  readonly document: RawScenarioFields;
}
