import type { MixtureDistribution } from "../../kernel/distributions/composite/mixture.js";
import type { ShiftedDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";

const NEVER = exponential({ mean: Number.POSITIVE_INFINITY });
const NO_MEMBERS = new Int32Array(0);

/**
 * The timer of one activity on a sample path, or of a group of identical exponential clocks. Both are one class, so
 * that the loops over all running timers see objects of a single shape.
 */
export class PathTimer {
  distribution: Distribution = NEVER;
  /** The distribution's mean, cached because reading it from objects of many shapes is slow. */
  mean = Number.POSITIVE_INFINITY;
  /** Whether this is a failure clock whose hazard rate can be scaled. */
  canBeBiased = false;
  /** A clock's age at the time `since`; for other activities, the time that was left then. */
  age = Number.NaN;
  since = Number.NaN;
  speed = Number.NaN;
  /** NaN if it has yet to be drawn. */
  dueAt = Number.NaN;
  /** The index among the path's running timers; −1 if it is not running. */
  position = -1;
  /** The order in which timers were started, which breaks ties. */
  stamp = 0;

  /** For a group: the ids of its clocks, in the first `count` elements, and the speed of each. Otherwise `count` is 1. */
  members = NO_MEMBERS;
  count: number;
  memberSpeed = Number.NaN;

  /**
   * For whoever forces this clock to fire: its cumulative hazard at the start of a time window, its hazard over that
   * window, and the probability of choosing it.
   */
  startHazard = Number.NaN;
  windowHazard = Number.NaN;
  pickProbability = Number.NaN;

  /** `id` is the number of the activity, or the index of the group. */
  constructor(
    readonly id: number,
    readonly isClock: boolean,
    readonly isGroup: boolean,
  ) {
    this.count = isGroup ? 0 : 1;
  }

  setDistribution(distribution: Distribution): void {
    if (distribution === this.distribution) return;
    this.distribution = distribution;
    this.mean = distribution.mean;
    this.canBeBiased = this.isClock && hasScalableHazard(distribution);
  }

  /** Picks a member of a group with equal probability, using a number that is uniform on (0, 1). */
  pickMember(uniform: number): number {
    return this.members[Math.floor(uniform * this.count)]!;
  }

  /** Returns a clock's age at a time no earlier than its last change. */
  ageAt(time: number): number {
    return this.age + (time - this.since) * this.speed;
  }

  /** Returns a clock's cumulative hazard at a time. For a group it is computed without calling the distribution. */
  hazardAt(time: number): number {
    const age = this.ageAt(time);
    return this.isGroup ? age / this.mean : +this.distribution.cumulativeHazard(age);
  }

  /** Returns the age at which a clock that can be biased reaches a cumulative hazard. */
  ageAtHazard(hazard: number): number {
    return this.isGroup ? this.mean * hazard : +this.distribution.inverseHazard(hazard);
  }
}

/**
 * Creates a list for timers whose length the caller tracks. It starts with a placeholder, because an empty array changes
 * its shape at the first object, and optimized code would be discarded for each new path.
 */
export const createTimerList = (): PathTimer[] => [new PathTimer(-1, false, false)];

/**
 * On a lattice this fine relative to the mean, as with heartbeats, each point has so little probability that the
 * stepwise hazard equals a smooth one to that many digits.
 */
const MAX_LATTICE_FRACTION = 1e-4;

/**
 * Returns whether a distribution has a hazard rate that can be scaled. It has none if a single value has positive
 * probability, or if its support is bounded (uniform): the hazard is then unbounded, and so would be the variance of
 * the weights.
 */
function hasScalableHazard(distribution: Distribution): boolean {
  switch (distribution.kind) {
    case "exponential":
      return Number.isFinite(distribution.mean);
    case "weibull":
    case "lognormal":
    case "gamma":
    case "hyperexponential":
      return true;
    case "mixture":
      return (distribution as MixtureDistribution).parts.every((u) => hasScalableHazard(u.distribution));
    case "shifted":
      return hasScalableHazard((distribution as ShiftedDistribution).distribution);
    default:
      return distribution.lattice !== undefined && distribution.lattice < MAX_LATTICE_FRACTION * distribution.mean;
  }
}
