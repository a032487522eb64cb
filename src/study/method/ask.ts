import type { ExactOptions } from "../../metrics/exact.js";
import type { Method } from "../../results/result.js";
import type { Effort } from "../../solvers/rareEvent/accelerate.js";

/** What of an ask or a plan says how long it may take. Nobody below the command line looks at a clock: who does, brings it along. */
export interface TimeLimit {
  /** Asked now and then in "auto" replications; false ends the run with what it has. */
  readonly goOn?: (() => boolean) | undefined;
  /** Milliseconds that are left, at most 0 once the time is over: what is long is cut to fit, and parts of a question share it. */
  readonly left?: (() => number) | undefined;
}

/** The same with a share of the time that is left now; who knows no more than when it is over goes on until then. */
export function withPart<A extends TimeLimit>(ask: A, part: number): A {
  const { left } = ask;
  if (!left) return ask;
  const kept = Math.max(0, left()) * (1 - part);
  const own = () => left() - kept;
  return { ...ask, left: own, goOn: () => own() > 0 };
}

/** Is the time over? */
export const isOver = ({ goOn }: TimeLimit): boolean => goOn?.() === false;

/** Known before the end: an unavailability, of each design its own, null where nothing was down; or what there is to say in words. */
export type SoFar = number | readonly (number | null)[] | string | null;

/**
 * Told now and then how far a long run has come: replications, or other things, done and the largest number there may be, if known; who
 * wants to can ask for what is known so far.
 */
export type Progress = (done: number, of: number | null, soFar?: () => SoFar, what?: string) => void;

/** How an answer is to be found. */
export interface Ask extends TimeLimit {
  /** "auto": see `chooseMethod`. */
  readonly method: Method | "auto";
  readonly replications: number | "auto";
  /** Seconds that each replication is seen, where that is not as long as the mission: a run that was shortened is replayed by it. */
  readonly length?: number | undefined;
  /** Half-width of the 95 % interval of unavailability relative to it, where replications are "auto". */
  readonly precision: number;
  /** Activities after which an "auto" run stops all the same. */
  readonly maxEvents: number;
  /** Activities spent on the mean time to the first outage. */
  readonly mttfEvents: number;
  /** Confidence of the intervals. */
  readonly level: number;
  readonly exact?: ExactOptions;
  /** How hard an accelerated run pushes towards rare things; left out: as is best for outages that need several faults. */
  readonly effort?: Effort;
  readonly progress?: Progress | undefined;
}

/** Every replication keeps a row of figures in memory, and is numbered in 31 bits. A run with a time limit may name more. */
export const MAX_REPLICATIONS = 1_000_000_000;

export const DEFAULT_ASK: Ask = {
  method: "auto",
  replications: "auto",
  precision: 0.05,
  maxEvents: 3_000_000,
  mttfEvents: 300_000,
  level: 0.95,
};
