import { isClusterModel } from "../cluster/model.js";
import type { Model } from "../kernel/model.js";
import { type Estimate, type Quantiles, UNKNOWN } from "../kernel/statistics/estimates.js";

/** What is counted: outages of the whole, those of a service, second writers, losses of what storage keeps. */
export type Event = "outages" | "serviceOutages" | "splits" | "dataLosses";

/**
 * What a figure asks of a reading, whichever it is: replications (`simulated.ts`), weighted ones (`accelerated.ts`) or a solved chain
 * (`exact.ts`). What a reading cannot tell is null; shares are of the time, and anything a year is of the long run.
 */
export interface Reader {
  /** Services of the cluster, and how many must be up, or the whole is down. */
  readonly services: { readonly count: number; readonly needed: number };
  /** Seconds of the mission, which begins with everything new. */
  readonly mission: number;
  /** Has the model such a level? */
  has(level: string): boolean;
  /** Of a level that is mostly 0, or of several together; a model is never at a level that it does not have. */
  share(...levels: readonly string[]): Estimate;
  /** The same of the demand served, seen from what is missing. */
  served(): Estimate;
  /** Seconds a year. */
  planned(): Estimate;
  unplanned(): Estimate;
  secondsOf(level: string): Estimate;
  /** Seconds a year of downtime by what is being done about it, or by what began it. */
  causes(partition: "phase" | "origin"): Readonly<Record<string, Estimate>>;
  /** What the parts of the cluster declare, and the mean of such a level. */
  readonly levels: readonly string[];
  mean(level: string): Estimate;
  /** How often a year; of outages of services, for one of them. */
  often(event: Event): Estimate;
  /** The same of takeovers by another site. */
  siteFailovers(): Estimate | null;
  /** Seconds from all new until it first comes. */
  first(event: "outages" | "dataLosses"): Estimate | null;
  /** How often it comes in the mission, and the probability that it does. */
  timesInMission(event: "outages" | "siteFailovers"): Estimate | null;
  chanceInMission(event: "outages" | "siteFailovers" | "dataLosses"): Estimate | null;
  downInMission(): Estimate | null;
  /** How long single ones last. */
  lasting(what: "detection" | "recovery" | "outage"): Quantiles | null;
  /** Seconds that such a share of the outages of a service stay within. */
  outagesWithin(share: number): Estimate | null;
}

/** Somebody who has not looked. */
export const NOBODY: Reader = {
  services: { count: 1, needed: 1 },
  mission: 0,
  has: () => false,
  share: () => UNKNOWN,
  served: () => UNKNOWN,
  planned: () => UNKNOWN,
  unplanned: () => UNKNOWN,
  secondsOf: () => UNKNOWN,
  causes: () => ({}),
  levels: [],
  mean: () => UNKNOWN,
  often: () => UNKNOWN,
  siteFailovers: () => null,
  first: () => null,
  downInMission: () => null,
  timesInMission: () => null,
  chanceInMission: () => null,
  lasting: () => null,
  outagesWithin: () => null,
};

/** Services of a model, and how many of them must be up. */
export function servicesOf(model: Model): Reader["services"] {
  const { count } = model.services;
  return { count, needed: count > 1 && isClusterModel(model) ? model.cluster.plant.need : count };
}

/** Each level while all is well: one that is then there is seen from what is missing. */
export function levelsAtFirst(model: Model): Float64Array {
  const levels = new Float64Array(model.levels.length);
  model.measure(model.newWorld(), levels);
  return levels;
}
