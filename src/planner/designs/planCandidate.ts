import type { Architecture, ClusterDesign } from "../../architectures/architecture.js";
import type { PricedDesign } from "../../objectives/objectiveDefinition.js";
import type { CandidateIdentity, PeakLoadMetrics } from "../../results/planResultSchema.js";
import type { DataSafeguardSummary } from "../../results/planSafeguardsSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioFields } from "../../scenario/scenarioFields.js";
import type { ExternalOutageProfile } from "../request/environment/externalOutageProfile.js";
import type { OperatingPracticeName } from "../request/environment/operatingPractices.js";
import type { DesignChoice } from "./choices/designChoice.js";
import type { DesignFeature } from "./choices/designFeature.js";

/**
 * One purchase that a plan could recommend: a design with a repair contract, in as many copies as the services require.
 */
export interface PlanCandidate extends CandidateIdentity {
  readonly strategy: Architecture["strategy"];
  /** What the plan has chosen for it, tuning included. `settings` is their label. */
  /** If several nodes share a load without a spare, the share of time in which one is patched. Their figures leave that out. */
  readonly patchingWithoutSpare?: number;
  readonly features: readonly DesignFeature[];
  /** The scenario of one copy. */
  readonly scenario: Scenario;
  /** The fields in which `scenario` differs from the request. */
  readonly changes: ScenarioFields;
  readonly design: ClusterDesign;
  /** Annual infrastructure cost of all copies. */
  readonly infrastructure: number;
  readonly inputPeriods: PricedDesign["inputPeriods"];
  /** The round trip to another failure domain that each write waits for, in seconds. */
  readonly roundTrip: number;
  /** Null if no demand is specified. */
  readonly underLoad: PeakLoadMetrics | null;
  readonly safeguards: DataSafeguardSummary;
  /** The candidate before `tuning` was applied. Both are absent if it is not tuned. */
  readonly untuned?: PlanCandidate;
  readonly tuning?: DesignChoice;
  /** The candidate before the plan added `recovery`, whose model it shares. Both are absent if it added none. */
  readonly local?: PlanCandidate;
  readonly recovery?: DesignChoice;
  /** The outages from outside its cluster; absent if the plan counts none. `scenario` and `design` exclude them. */
  readonly outageProfile?: ExternalOutageProfile;
  readonly practices?: readonly OperatingPracticeName[];
  /** True if the plan has spread its nodes over the zones or racks of the environment. */
  readonly isSpread?: boolean;
  /** True if it has spread them further, over regions, sites or buildings, although no target names those. */
  readonly isWide?: boolean;
  /** Once practices are chosen, the same candidate without them. */
  readonly cluster?: PlanCandidate;
}
