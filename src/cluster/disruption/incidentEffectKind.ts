import { DISRUPTION_CLASSES } from "./disruptionClass.js";

/**
 * What an incident demands of a service. An RTO is judged separately for each impact, so that frequent harmless
 * incidents cannot make up for recoveries that take too long.
 */
export const IncidentEffectKind = {
  /** The service goes down and has to be recovered. */
  OUTAGE: 0,
  /** One of several members that serve together is lost. The service goes down only if its redundancy is used up. */
  MEMBER_LOST: 1,
  /**
   * The service pauses and goes on without a recovery: a node freezes briefly, or writes wait for a lost synchronous
   * standby.
   */
  STALL: 2,
  /**
   * A service within a stack goes down. This counts as an `OUTAGE` if the whole stack follows, and otherwise not at
   * all.
   */
  DEPENDENCY_LOST: 3,
} as const;

/** The number of impacts that incidents are counted under: all but `DEPENDENCY_LOST`. */
export const INCIDENT_EFFECT_BUCKET_COUNT = 3;

/**
 * Returns the index of a combination of impact and disruption class. Marks and result columns are offset by this index.
 */
export function effectAndDisruptionClassIndex(impact: number, disruptionClass: number): number {
  return impact * DISRUPTION_CLASSES.length + disruptionClass;
}
