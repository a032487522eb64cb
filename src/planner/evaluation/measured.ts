import type { Figures } from "../../metrics/figures.js";
import type { Estimate, Method, Result } from "../../results/result.js";

/** What a candidate does, whatever is asked of it. */
export interface Measured {
  readonly method: Method;
  /** Of one service. */
  readonly unavailability: Estimate;
  /** The same as it is paid for: a second that costs twice as much as the first one that costs anything counts twice. It includes a job's lost work. */
  readonly paid: Estimate;
  /** Of an approximate solution that a simulation has confirmed: the simulation's confidence limits, as multiples of the solution. */
  readonly confirmedWithin?: Omit<Estimate, "mean">;
  /** All that was found, as objectives see it: with service hours, the unavailability is that of those hours. */
  readonly figures: Figures;
  /** Money a year that customers are paid back; null where nothing is promised. */
  readonly credits: Estimate | null;
  /** Incidents a year in which one copy loses data, by kind. */
  readonly incidents: Figures["incidents"];
  readonly dataLosses: Figures["dataLosses"];
  /** How often two write at once, a year; unknown where nobody can lose touch in the model. */
  readonly splits: Estimate;
  /** Seconds of its downtime a year by what began it. */
  readonly origins: Figures["downtimeByOrigin"];
  /** The same by what it waits for. */
  readonly phases: Figures["downtimeByPhase"];
  /** True when the exact reading had to replace laws. */
  readonly approximated: boolean;
  /** What people get wrong, under the objectives of the question. */
  readonly warnings: Result["warnings"];
  /** The figures of the cluster alone, where these include the environment's outages. */
  readonly cluster?: Measured;
}
