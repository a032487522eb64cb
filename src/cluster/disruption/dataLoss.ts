import { classNumber, DISRUPTION_CLASSES, type DisruptionClass } from "./disruptionClass.js";

/**
 * The ways data can be lost: with its storage, in a failover to a lagging replica, by corruption of every replica,
 * together with its backup, as a job's work since its last checkpoint, or as writes made while the only replica was
 * down.
 */
export const LOSS_CAUSES = ["storage", "takeover", "corruption", "everything", "interruption", "alone"] as const;
export type LossCause = (typeof LOSS_CAUSES)[number];

/**
 * The causes that data loss is counted under. A manual promotion is reported as a takeover but counted separately,
 * because the replica may lag more than an automatic failover allows (`maxLag`).
 */
export const COUNTED = [...LOSS_CAUSES, "promotion"] as const;
export type CountedLoss = (typeof COUNTED)[number];

const CLASSES = DISRUPTION_CLASSES.length;

/** The number of kinds of data loss: one for each combination of cause and disruption class. */
export const LOSS_KINDS = COUNTED.length * CLASSES;

/** Returns the index of a kind of data loss, given its cause and the index of its disruption class. */
export const lossKind = (cause: CountedLoss, of: number): number => COUNTED.indexOf(cause) * CLASSES + of;

/** Returns the indices of the kinds of data loss, optionally restricted to a cause, a disruption class or both. */
export function lossKinds(cause?: CountedLoss, of?: DisruptionClass): number[] {
  const causes = cause ? [cause] : COUNTED;
  const classes = of ? [of] : DISRUPTION_CLASSES;
  return causes.flatMap((one) => classes.map((each) => lossKind(one, classNumber(each))));
}
