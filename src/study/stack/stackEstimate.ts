import type { Objectives } from "../../objectives/objectivesSchema.js";
import type { EscalatingDowntimeCost } from "../../scenario/prices/escalatingDowntimeCost.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";

/**
 * The long-run behavior of a stack, computed without simulating the stack as a whole. A plan compares thousands of
 * these, so each figure is computed only when it is asked for.
 */
export interface StackEstimate {
  readonly diagram: StackReliabilityDiagram;
  /** What users see. */
  readonly whole: OutageEstimate;
  /** Returns the figures of a service, including the outages that its dependencies cause. */
  getService(member: number): OutageEstimate;
  /** Returns the share of time for which users would no longer be down if these services never failed. */
  getImpact(members: readonly number[]): number;
}

/** The outages of one service, or of the user-facing services together. */
export interface OutageEstimate {
  readonly unavailability: number;
  countOutagesPerYear(): number;
  /** Returns the annual cost of these outages, including the higher rates of long ones. */
  priceDowntime(cost: EscalatingDowntimeCost): number;
  /** Checks the availability, RTO and RPO among these objectives, by the same definitions as `hasim run`. */
  checkTargets(objectives: Objectives): TargetCheck[];
}

/** One target and how well it is met. It is met if `result` is at least `required`. */
export interface TargetCheck {
  readonly objective: "availability" | "rto" | "rpo";
  /** The availability as a fraction, or the RTO or RPO in seconds. */
  readonly target: number;
  /** The availability, or the share of incidents (or of years) in which the RTO or RPO is met. */
  readonly result: number;
  readonly required: number;
}
