import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import type { EnvironmentName } from "../../scenario/environment/environmentSchema.js";
import type { Document } from "../document.js";
import type { Outage } from "./outageCosts.js";
import type { PracticeName } from "./practices.js";

/** A combination of operating practices, and the outages that the environment causes under it. */
export interface PracticeSet {
  /** The practices that are adopted beyond today's. */
  readonly practices: readonly PracticeName[];
  /** Staff hours a year for each of `practices`. */
  readonly hours: readonly number[];
  /** The scenario keys `changes:` and `practices:` that describe it. */
  readonly keys: Document;
  readonly outages: readonly Outage[];
  /** The fraction of time in which any of these outages is in progress. */
  readonly unavailability: number;
  /** `unavailability` weighted by the cost of downtime, as in `CandidateMetrics.costWeighted`. */
  readonly paid: number;
}

/** Sums the staff hours per year that a set of practices takes. */
export const sumHours = ({ hours }: PracticeSet): number => hours.reduce((sum, one) => sum + one, 0);

/** The outages that the environment causes for one candidate, under each combination of practices. */
export interface Exposure {
  /** Undefined if no environment is assumed, so that the only outages are the bad releases of `changes:`. */
  readonly name: EnvironmentName | undefined;
  /** The practices chosen for this candidate. */
  readonly adopted: PracticeSet;
  /** Every combination of the practices that would help, the current practices first. */
  readonly all: readonly PracticeSet[];
  /** The Pareto-efficient combinations in price and downtime, cheapest first. */
  readonly efficient: readonly PracticeSet[];
}

/** The outages from outside the cluster that a plan adds to its candidates. */
export interface PlanEnvironment {
  /**
   * `typical` selects the environment by each candidate's prices. Undefined if there is no environment but the request
   * has `changes:`.
   */
  readonly name: Exclude<EnvironmentName, "none"> | "typical" | undefined;
  /** Cache of exposures. Most candidates share one. */
  readonly exposures: Map<string, Exposure>;
  /** One object for all equal disruptions, so that their distributions are integrated once. */
  readonly disruptions: Map<string, DisruptionSpec>;
}
