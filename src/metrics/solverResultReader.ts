import { isClusterModel } from "../cluster/clusterModel.js";
import { type DurationQuantiles, type Estimate, UNKNOWN_ESTIMATE } from "../kernel/statistics/estimateArithmetic.js";
import type { Model } from "../kernel/stochasticModel.js";

/**
 * The events that are counted: outages of the whole system, outages of a service, split-brains, and data losses in
 * storage.
 */
export type CountedIncidentKind = "outages" | "serviceOutages" | "splits" | "dataLosses";

/**
 * The interface through which metrics query any solver's results: plain replications (`fromMonteCarlo.ts`), weighted
 * ones (`fromRareEventSample.ts`) or a solved chain (`fromMarkovChain.ts`). A query that a solver cannot answer returns
 * null. Shares are fractions of time, and yearly values refer to the steady state.
 */
export interface SolverResultReader {
  /** The number of services in the cluster, and how many must be up for the whole to be up. */
  readonly services: { readonly count: number; readonly needed: number };
  /** Length in seconds of the mission, which starts with everything new. */
  readonly mission: number;
  /** Returns whether the model has this reward. */
  has(reward: string): boolean;
  /**
   * Returns the time average of a reward that is mostly 0, or of the sum of several. A reward that the model lacks
   * counts as 0.
   */
  share(...rewards: readonly string[]): Estimate;
  /** Returns the fraction of demand served, estimated from the unserved part. */
  served(): Estimate;
  /** Returns planned downtime in seconds per year. `unplanned` and `secondsPerYear` use the same unit. */
  planned(): Estimate;
  unplanned(): Estimate;
  secondsPerYear(reward: string): Estimate;
  /** Returns downtime in seconds per year, by recovery phase or by originating fault. */
  causes(partition: "phase" | "origin"): Readonly<Record<string, Estimate>>;
  /** The rewards that the cluster's mechanisms declare. `mean` returns the time average of one. */
  readonly rewards: readonly string[];
  mean(reward: string): Estimate;
  /** Returns events per year. Service outages are counted per service. */
  frequency(event: CountedIncidentKind): Estimate;
  /** Returns site failovers per year. */
  siteFailovers(): Estimate | null;
  /** Returns the mean time in seconds from an all-new start to the first such event. */
  meanTimeToFirst(event: "outages" | "dataLosses"): Estimate | null;
  /**
   * Returns the expected number of such events in the mission. `probabilityInMission` gives the probability of at least
   * one.
   */
  countInMission(event: "outages" | "siteFailovers"): Estimate | null;
  probabilityInMission(event: "outages" | "siteFailovers" | "dataLosses"): Estimate | null;
  downtimeInMission(): Estimate | null;
  /** Returns statistics of the individual durations of this kind. */
  durations(kind: "detection" | "recovery" | "outage"): DurationQuantiles | null;
  /** Returns the duration in seconds within which this fraction of a service's outages end. */
  outageQuantile(share: number): Estimate | null;
}

/** A source without data, for which every metric is unknown. */
export const EMPTY_SOLVER_RESULT_READER: SolverResultReader = {
  services: { count: 1, needed: 1 },
  mission: 0,
  has: () => false,
  share: () => UNKNOWN_ESTIMATE,
  served: () => UNKNOWN_ESTIMATE,
  planned: () => UNKNOWN_ESTIMATE,
  unplanned: () => UNKNOWN_ESTIMATE,
  secondsPerYear: () => UNKNOWN_ESTIMATE,
  causes: () => ({}),
  rewards: [],
  mean: () => UNKNOWN_ESTIMATE,
  frequency: () => UNKNOWN_ESTIMATE,
  siteFailovers: () => null,
  meanTimeToFirst: () => null,
  downtimeInMission: () => null,
  countInMission: () => null,
  probabilityInMission: () => null,
  durations: () => null,
  outageQuantile: () => null,
};

/** Returns a model's number of services, and how many of them must be up. */
export function getTotalAndRequiredServices(model: Model): SolverResultReader["services"] {
  const { count } = model.services;
  return { count, needed: count > 1 && isClusterModel(model) ? model.cluster.config.need : count };
}

/**
 * Returns each reward's value in the healthy initial state. A reward that is nonzero there is estimated from its
 * shortfall.
 */
export function measureInitialStateRewards(model: Model): Float64Array {
  const rewards = new Float64Array(model.levels.length);
  model.measure(model.newWorld(), rewards);
  return rewards;
}
