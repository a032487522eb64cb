import type { Architecture } from "../../../architectures/architecture.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { RawScenarioFields } from "../../request/rawScenarioFields.js";

/** A candidate before its safeguards are added. */
export interface CandidateBeforeSafeguards {
  readonly context: ParsedPlanRequest;
  readonly architecture: Architecture;
  readonly nodes: number;
  /** The user's scenario with the candidate's changes. */
  readonly document: RawScenarioFields;
}
