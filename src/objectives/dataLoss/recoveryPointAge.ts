import { maxBackupAge, type RestoreSource } from "../../cluster/backupSchedule.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { bisect } from "../../kernel/math/bisection.js";
import { exp, expm1, log1p } from "../../kernel/math/deterministicMath.js";
import { partialExpectation } from "../../kernel/math/partialMeanAndLaplaceRemainder.js";
import { memoize } from "../../kernel/memoize.js";

/** The distribution of the data lost in one incident, as the age in seconds of the newest surviving copy. */
export interface RecoveryPointAge {
  readonly mean: number;
  /** +Infinity if no copy survives. */
  readonly longest: number;
  /** Returns the probability that more than `seconds` is lost. */
  survival(seconds: number): number;
  /** Returns the `q`-quantile of the loss. */
  quantile(q: number): number;
}

/**
 * Returns the age of the periodic copy that a restore ends with. If attempts can fail, that is a mixture of ever older
 * copies with geometric weights. The restores in which all copies fail exceed every time, but count in `mean` and
 * `longest` with the oldest copy.
 */
export function backupRecoveryPointAge(source: RestoreSource): RecoveryPointAge {
  if (!source.retries) return ageOfCopy(source);
  const { success, older } = source.retries;
  const ages = [source, ...older].map(ageOfCopy);
  const oldest = ages.at(-1)!;
  const average = (select: (age: RecoveryPointAge) => number, ifAllFail: number): number =>
    ages.reduceRight((later, age) => success * select(age) + (1 - success) * later, ifAllFail);
  const survival = (seconds: number): number => average((age) => age.survival(seconds), 1);
  return {
    mean: average(({ mean }) => mean, oldest.mean),
    longest: oldest.longest,
    survival,
    quantile: (q) =>
      survival(oldest.longest) > 1 - q
        ? Number.POSITIVE_INFINITY
        : bisect([0, oldest.longest], (seconds) => survival(seconds) <= 1 - q, { maxSteps: HALVINGS }).high,
  };
}

/** Enough bisection steps for full precision. */
const HALVINGS = 60;

/** At a random moment, the age of the newest complete copy is uniformly distributed. */
export function ageOfCopy(copy: Pick<RestoreSource, "every" | "takes">): RecoveryPointAge {
  const { every, takes } = copy;
  const longest = maxBackupAge(copy);
  const quantile = (q: number) => takes + q * (longest - takes);
  return { mean: quantile(0.5), longest, quantile, survival: (s) => Math.min(1, Math.max(0, (longest - s) / every)) };
}

/** The cumulative hazard at which an unbounded distribution is truncated; it is exceeded with probability 10⁻¹⁵. */
const MAX_HAZARD = 34.5;

/**
 * Returns the age of a replica with the given lag distribution. Memoized, because quantiles of a mixture need a search
 * and a plan requests the same ones many times.
 */
export const replicaLagRecoveryPointAge: (lag: Distribution) => RecoveryPointAge = memoize(ageFromLag, new WeakMap());

function ageFromLag(lag: Distribution): RecoveryPointAge {
  // A price needs only the mean, and the longest lag of a mixture takes a search.
  let longest: number | undefined;
  return {
    mean: lag.mean,
    get longest() {
      longest ??= lag.inverseHazard(MAX_HAZARD);
      return longest;
    },
    quantile: memoize((q: number) => lag.inverseHazard(-log1p(-q))),
    survival: (seconds) => (lag.variance === 0 && lag.mean <= seconds ? 0 : exp(-lag.cumulativeHazard(seconds))),
  };
}

/**
 * Splits a lag distribution at `max` into the conditional ages up to it and above it. Both must have positive
 * probability.
 */
export function splitReplicaLagAtPromotionLimit(lag: Distribution, max: number): [RecoveryPointAge, RecoveryPointAge] {
  const hazard = lag.cumulativeHazard(max);
  const newer = -expm1(-hazard);
  const older = exp(-hazard);
  const sum = partialExpectation(lag, max);
  const whole = replicaLagRecoveryPointAge(lag);
  return [
    {
      mean: sum / newer,
      longest: max,
      quantile: (q) => lag.inverseHazard(-log1p(-q * newer)),
      survival: (seconds) => (seconds < max ? (whole.survival(seconds) - older) / newer : 0),
    },
    {
      mean: (lag.mean - sum) / older,
      longest: Math.max(max, whole.longest),
      quantile: (q) => lag.inverseHazard(hazard - log1p(-q)),
      survival: (seconds) => (seconds < max ? 1 : whole.survival(seconds) / older),
    },
  ];
}

export const INFINITE_RECOVERY_POINT_AGE: RecoveryPointAge = {
  mean: Number.POSITIVE_INFINITY,
  longest: Number.POSITIVE_INFINITY,
  quantile: () => Number.POSITIVE_INFINITY,
  survival: () => 1,
};
