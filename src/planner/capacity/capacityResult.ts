import type { Estimate, Result } from "../../results/result.js";

/**
 * How a design carries more than one node can: every node serves all of it; each node has a part, and any spare takes any of them; or each
 * part has a cluster of its own.
 */
export type Spread = "shared" | "pooled" | "own";

/** From when on how many nodes are needed. */
export interface CapacityStep {
  /** Seconds from now. */
  readonly after: number;
  /** The same as a date, where it is said from when on to count. */
  readonly date: string | null;
  /** What is asked then at the busiest time, a second. */
  readonly demand: number;
  /** Nodes that must serve to carry it. */
  readonly need: number;
  /** Nodes to have: those and the spares that the availability takes. */
  readonly nodes: number;
  /** Unavailability by the closed form: too few of so many nodes are up, each down by itself. */
  readonly closedForm: number;
  /** Nodes that carry the demand without any one zone; null where nothing is said of zones. */
  readonly withoutZone: number | null;
}

/** A figure from presets, and what it is at the ends of their ranges. */
export interface Range {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

/** Room kept for the loss of a zone, against nodes launched when it happens, at the end of the horizon. */
export interface ZoneLoss {
  readonly zones: number;
  /** Times a year that any of them is lost. */
  readonly lossesPerYear: Range;
  /** Nodes that must be launched then. */
  readonly launches: number;
  /** Seconds a year with too few nodes when every launch works, and when none does until the zone is back. */
  readonly shortPerYear: { readonly launched: Range; readonly refused: Range };
  /** Nodes to buy so that no launch is needed, and what they cost a year. */
  readonly extraNodes: number;
  readonly extraCost: number;
}

/** The answer of `capacity`. */
export interface CapacityResult {
  readonly formatVersion: "1.0";
  readonly scenario: string;
  readonly architecture: string;
  readonly spread: Spread;
  /** What is asked. */
  readonly availability: number;
  /** Of the last step, as simulated or solved. */
  readonly unavailability: Estimate;
  /** Seconds. */
  readonly horizon: number;
  /** Share of the year before. */
  readonly growth: number;
  readonly currency: string;
  readonly steps: readonly CapacityStep[];
  readonly zoneLoss: ZoneLoss | null;
  /** What of the question was not looked at. */
  readonly notes: readonly string[];
  /** Defaults behind the last step. */
  readonly assumptions: Result["assumptions"];
}
