// Finds which of the limits that all tiers share holds up a recovery, and how far it must be raised.

import { HOUR } from "../../input/units/timeConstants.js";
import { listSubsets, maxBy, range } from "../../kernel/collections.js";
import { bisect, geometricMean } from "../../kernel/math/bisection.js";
import { memoize } from "../../kernel/memoize.js";
import type { RecoveryLimits } from "../../study/siteLoss/tiers/tierQueues.js";
import type { SimulatedTier } from "../../study/siteLoss/tiers/tierSimulator.js";
import type { Deadlines } from "../portfolio/portfolio.js";

type Limit = keyof RecoveryLimits;

/** A recovery that can be simulated with other limits than its own. */
export interface LimitedRecovery {
  readonly limits: RecoveryLimits;
  readonly deadlines: Deadlines;
  simulate(changed: Partial<RecoveryLimits & { linkSpeed: number }>): (tier: number) => SimulatedTier;
}

const BOTTLENECKS = { restoreRate: "restore", people: "people", startRate: "starts" } as const;
const LIMITS = Object.keys(BOTTLENECKS) as Limit[];

/** A limit counts as lifted at this multiple. */
const MAX_FACTOR = 1e6;

const setLimits = (names: readonly Limit[], get: (name: Limit) => number): Partial<RecoveryLimits> =>
  Object.fromEntries(names.map((name) => [name, get(name)]));

const lift = ({ limits }: LimitedRecovery, names: readonly Limit[]): Partial<RecoveryLimits> =>
  setLimits(names, (name) => MAX_FACTOR * limits[name]);

/** Rounds a rate up to two significant digits. */
export function roundUp(rate: number): number {
  const rounded = Number(rate.toPrecision(2));
  return rounded >= rate
    ? rounded
    : Number((rounded + Number(`1e${Number(rate.toExponential().split("e")[1]) - 1}`)).toPrecision(2));
}

const ROUND: Readonly<Record<Limit, (value: number) => number>> = {
  restoreRate: roundUp,
  people: Math.ceil,
  startRate: (rate) => roundUp(rate * HOUR) / HOUR,
};

export const simulateUnlimited = (recovery: LimitedRecovery): ((tier: number) => SimulatedTier) =>
  recovery.simulate(lift(recovery, LIMITS));

/** Lifts the limit of the link as well. A plan names a link that is too slow, but does not search for a faster one. */
export const simulateWithoutLink = (recovery: LimitedRecovery): ((tier: number) => SimulatedTier) =>
  recovery.simulate({ ...lift(recovery, LIMITS), linkSpeed: Number.POSITIVE_INFINITY });

/** Lists the late tiers that would be in time without any limit. */
export function listLimitedTiers(recovery: LimitedRecovery): number[] {
  const { deadlines, simulate } = recovery;
  const getTier = simulate({});
  const getUnlimited = simulateUnlimited(recovery);
  return range(deadlines.length).filter(
    (tier) => !getTier(tier).back.isWithin(deadlines[tier]) && getUnlimited(tier).back.isWithin(deadlines[tier]),
  );
}

/**
 * Finds the limit that on its own adds most to the last tier that the limits make late. If there is none, it looks at the last
 * of all, and returns "steps" if those take longer than any limit adds.
 */
export function findBottleneck(recovery: LimitedRecovery): (typeof BOTTLENECKS)[Limit] | "steps" {
  const { deadlines, simulate } = recovery;
  const late = listLimitedTiers(recovery);
  const getTier = simulate({});
  const last = maxBy(late.length > 0 ? late : range(deadlines.length), (tier) => getTier(tier).back.required);
  const findTime = memoize(
    (kept: Limit | undefined): number =>
      simulate(
        lift(
          recovery,
          LIMITS.filter((name) => name !== kept),
        ),
      )(last).back.mean,
  );
  const worst = maxBy(LIMITS, findTime);
  return late.length > 0 || findTime(worst) > 2 * findTime(undefined) ? BOTTLENECKS[worst] : "steps";
}

/**
 * Finds round values for the fewest limits with which some tiers are in time. None of them can be lowered alone.
 * @param tiers they must be in time without any limit.
 */
export function findSufficientLimits(recovery: LimitedRecovery, tiers: readonly number[]): Partial<RecoveryLimits> {
  const { limits, deadlines, simulate } = recovery;
  const isEnough = (changed: Partial<RecoveryLimits>): boolean => {
    const getTier = simulate(changed);
    return tiers.every((tier) => getTier(tier).back.isWithin(deadlines[tier]));
  };
  const findLeast = (name: Limit, enough: Partial<RecoveryLimits>): number => {
    const round = ROUND[name];
    const isNarrow = (low: number, high: number): boolean => round(low * (1 + 1e-9)) >= round(high);
    const holds = (value: number): boolean => isEnough({ ...enough, [name]: round(value) });
    return round(
      bisect([limits[name], enough[name]!], holds, { midpoint: geometricMean, isNarrow, maxSteps: 16 }).high,
    );
  };
  const names =
    listSubsets(LIMITS)
      .sort((a, b) => a.length - b.length)
      .find((some) => isEnough(lift(recovery, some))) ?? LIMITS;
  const least = setLimits(names, (name) => findLeast(name, lift(recovery, names)));
  if (names.length < 2) return least;
  const scale = (factor: number) => setLimits(names, (name) => ROUND[name](factor * least[name]!));
  const { high } = bisect([1, MAX_FACTOR], (factor) => isEnough(scale(factor)), {
    midpoint: geometricMean,
    maxSteps: 10,
  });
  let found = scale(high);
  for (const name of names) found = { ...found, [name]: findLeast(name, found) };
  return found;
}
