import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import type { EnvironmentName } from "../../scenario/environment/environmentSchema.js";
import type { Document } from "../document.js";
import type { Outage } from "./outageCosts.js";
import type { PracticeName } from "./practices.js";

/** One way for the team to work, and the outages that the environment then causes. */
export interface PracticeSet {
  /** The practices that are adopted beyond today's. */
  readonly practices: readonly PracticeName[];
  /** Staff hours a year for each of `practices`. */
  readonly hours: readonly number[];
  /** The scenario keys `changes:` and `practices:` that describe it. */
  readonly keys: Document;
  readonly outages: readonly Outage[];
  /** The share of time in which any of these outages is going on. */
  readonly unavailability: number;
  /** The same share weighted by the price of downtime, as in `Measured.paid`. */
  readonly paid: number;
}

/** The staff hours a year that a set of practices takes. */
export const sumHours = ({ hours }: PracticeSet): number => hours.reduce((sum, one) => sum + one, 0);

/** What the environment does to one candidate. */
export interface Exposure {
  /** Undefined if no environment is assumed, so that the only outages are the bad releases of `changes:`. */
  readonly name: EnvironmentName | undefined;
  /** How the team works with this candidate. */
  readonly adopted: PracticeSet;
  /** Every combination of the practices that would help, today's way of working first. */
  readonly all: readonly PracticeSet[];
  /** The combinations that no other beats on both price and downtime, cheapest first. */
  readonly efficient: readonly PracticeSet[];
}

/** The outages from outside the cluster that a plan adds to its candidates. */
export interface PlanEnvironment {
  /** `typical`: that of each candidate's prices. Undefined: none, but the question has `changes:`. */
  readonly name: Exclude<EnvironmentName, "none"> | "typical" | undefined;
  /** Exposures found so far. Most candidates share one. */
  readonly exposures: Map<string, Exposure>;
  /** One object for all equal disruptions, so that their distributions are integrated once. */
  readonly disruptions: Map<string, DisruptionSpec>;
}
