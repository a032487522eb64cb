import type { DowntimePhase } from "../../../cluster/nodeRolesAndEventKinds.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { DesignChoice } from "../choices/designChoice.js";
import type { PlanCandidate } from "../planCandidate.js";

/** The candidate that a setting is tried on, with its context. */
export interface CandidateBeingTuned {
  readonly context: ParsedPlanRequest;
  readonly requirements: PlanRequirements;
  /** The untuned candidate. */
  readonly candidate: PlanCandidate;
  /** Its raw scenario, including the settings applied so far. */
  readonly document: ScenarioFields;
}

/** A configuration change or inexpensive add-on that a plan tries before buying more hardware. */
export interface TunableSetting {
  /** What is varied and what it costs, for a row in the docs. */
  readonly varies: string;
  readonly costs: string;
  /** A risk that the model does not count, as a sentence. */
  readonly drawback?: string;
  /** What it can improve: the recovery point, the downtime or both. */
  readonly helps: "data" | "downtime" | "both";
  /**
   * Returns the only phase of outages that it shortens, and the largest share of incidents that it affects; undefined if
   * that is not known. The search then skips clusters that it cannot help enough.
   */
  limitEffect?(candidate: PlanCandidate): { readonly phase: DowntimePhase; readonly incidentShare: number } | undefined;
  /** Whether it cannot shorten the outages of this candidate, although it `helps` both. */
  savesOnlyData?(candidate: PlanCandidate): boolean;
  /** Returns the change to make; undefined if the setting does not apply or is already in effect. */
  apply(target: CandidateBeingTuned): DesignChoice | undefined;
}

/** Returns the change that adds staff hours per year to those already in a document. */
export const addStaffHours = ({ staffHours = 0 }: ScenarioFields, hours: number): ScenarioFields => ({
  staffHours: Number((Number(staffHours) + hours).toPrecision(4)),
});
