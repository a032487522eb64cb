import type { DisruptionSpec } from "../../../cluster/disruption/serviceWideDisruptionSpec.js";
import type { HostingEnvironmentName } from "../../../scenario/environment/environmentSchema.js";
import type { DowntimeScope } from "../../../scenario/environment/scope.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import type { ExternalOutageProcess } from "../../../study/environment/externalOutageCosts.js";
import type { OperatingPracticeName } from "./operatingPractices.js";

/** A combination of operating practices, and the outages that the environment causes under it. */
export interface ExternalOutagesUnderPractices {
  /** The practices that are adopted beyond today's. */
  readonly practices: readonly OperatingPracticeName[];
  /** Staff hours a year for each of `practices`. */
  readonly hours: readonly number[];
  /** The scenario keys `environment:`, `scope:`, `changes:` and `practices:` that describe it. */
  readonly keys: ScenarioFields;
  readonly outages: readonly ExternalOutageProcess[];
  /** The fraction of time in which any of these outages is in progress. */
  readonly unavailability: number;
  /** `unavailability` weighted by the cost of downtime, as in `CandidateMetrics.costWeighted`. */
  readonly costWeighted: number;
}

/** Sums the staff hours per year that a set of practices takes. */
export const sumPracticeStaffHours = ({ hours }: ExternalOutagesUnderPractices): number =>
  hours.reduce((sum, value) => sum + value, 0);

/** The outages that the environment causes for one candidate, under each combination of practices. */
export interface ExternalOutageProfile {
  /** Undefined if no environment is assumed, so that the only outages are the bad releases of `changes:`. */
  readonly name: HostingEnvironmentName | undefined;
  /** The practices chosen for this candidate. */
  readonly adopted: ExternalOutagesUnderPractices;
  /** Every combination of the practices that would help, the current practices first. */
  readonly all: readonly ExternalOutagesUnderPractices[];
  /** The Pareto-efficient combinations in price and downtime, cheapest first. */
  readonly efficient: readonly ExternalOutagesUnderPractices[];
}

/** The outages from outside the cluster that a plan adds to its candidates. */
export interface PlanExternalOutageSources {
  /**
   * `typical` selects the environment by each candidate's prices. Undefined if there is no environment but the request
   * has `changes:`.
   */
  readonly name: Exclude<HostingEnvironmentName, "none"> | "typical" | undefined;
  readonly scope: DowntimeScope;
  /** Cache of outage profiles. Most candidates share one. */
  readonly outageProfiles: Map<string, ExternalOutageProfile>;
  /** One object for all equal disruptions, so that their distributions are integrated once. */
  readonly disruptions: Map<string, DisruptionSpec>;
}

export const createExternalOutageSources = (
  name: PlanExternalOutageSources["name"],
  scope: DowntimeScope,
): PlanExternalOutageSources => ({
  name,
  scope,
  outageProfiles: new Map(),
  disruptions: new Map(),
});
