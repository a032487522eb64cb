import { keepDistinct, minBy, range, sumBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import { listAwaitedTiers, sortByDueTime, sumTierBytes } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { SampledTimes } from "../../study/siteLoss/tiers/sampledTimes.js";
import type { SimulatedTier, TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import { sumRestoredBytes } from "../../study/siteLoss/tiers/tierSimulator.js";
import type { Deadlines } from "../portfolio/portfolio.js";

/** Up to this many orders are all tried: those of six tiers. */
const MAX_ORDERS = 720;
/** Two sums of the same seconds may differ by this much. */
const ROUNDING = 1e-6;

/** Returns the time that each tier takes without its restore, and without any queue. */
export function listStepTimes(simulator: TierSimulator, strategies: readonly TierStrategy[]): number[] {
  const withoutData = simulator.withoutQueues().simulate({ strategies, order: [] });
  return strategies.map((_, tier) => withoutData(tier).back.required);
}

/**
 * Orders all tiers by the latest time at which their restores may end: a deadline less the steps, or that of a tier that waits for
 * them. This is Lawler's rule, which minimizes the worst lateness on one machine ("Optimal sequencing of a single machine subject
 * to precedence constraints", 1973).
 */
export const orderByDueTime = (
  { tiers }: TierSimulator,
  stepTimes: readonly number[],
  deadlines: Deadlines,
): ReturnType<typeof sortByDueTime> =>
  sortByDueTime(
    tiers,
    deadlines.map((deadline = Number.POSITIVE_INFINITY, tier) => deadline - stepTimes[tier]!),
  );

/**
 * Lists each order of some tiers in which none precedes one that it waits for, the given order first. Any other order only
 * delays tiers. Returns undefined if there are more than `limit`.
 */
function listOrders(tiers: readonly RecoveryTier[], order: readonly number[], limit: number): number[][] | undefined {
  const ancestors = listAwaitedTiers(tiers);
  const orders: number[][] = [];
  const extend = (done: number[], rest: readonly number[]): void => {
    if (rest.length === 0) orders.push(done);
    for (const [at, tier] of rest.entries())
      if (orders.length <= limit && !rest.some((other) => ancestors[tier]!.has(other)))
        extend([...done, tier], rest.toSpliced(at, 1));
  };
  extend([], order);
  return orders.length <= limit ? orders : undefined;
}

/**
 * Builds an order from its end. Of the tiers that may come last without adding to the worst lateness, it takes the one whose
 * downtime costs least for its size. That is optimal for independent tiers with one deadline.
 */
export function orderByCost(simulator: TierSimulator, order: readonly number[], due: readonly number[]): number[] {
  const { tiers, timing } = simulator;
  const getTime = memoize((tier: number): number => sumRestoredBytes(tiers[tier]!, timing) / timing.restoreRate);
  const ancestors = listAwaitedTiers(tiers);
  let end = 0;
  let lateness = 0;
  for (const tier of order) {
    end += getTime(tier);
    lateness = Math.max(lateness, end - due[tier]!);
  }
  const rest = [...order];
  const reversed = [] as number[];
  /** For each tier, how many of the rest wait for it. */
  const waiting = new Int32Array(tiers.length);
  for (const tier of order) for (const other of ancestors[tier]!) waiting[other]!++;
  while (rest.length > 0) {
    const mayBeLast = rest.filter(
      (tier) => tier === rest.at(-1) || (waiting[tier] === 0 && end - due[tier]! <= lateness + ROUNDING),
    );
    const last = minBy(mayBeLast.reverse(), (tier) => tiers[tier]!.downtimeCost / getTime(tier));
    reversed.push(...rest.splice(rest.indexOf(last), 1));
    end -= getTime(last);
    for (const other of ancestors[last]!) waiting[other]!--;
  }
  return reversed.reverse();
}

/** Returns what a tier's mean outage costs beyond its first rate. */
export const priceMeanRises = ({ costRises = [] }: RecoveryTier, back: SampledTimes): number =>
  sumBy(costRises, ({ after, change }) => change * back.getMeanExcess(after));

/** Returns the mean cost of the downtime in one recovery. */
export const priceDowntime = (tiers: readonly RecoveryTier[], getTier: (tier: number) => SimulatedTier): number =>
  sumBy(
    tiers,
    (tier, i) => tier.downtimeCost && tier.downtimeCost * getTier(i).back.mean + priceMeanRises(tier, getTier(i).back),
  );

interface OrderOptions {
  /** Finds an order to compare too, unless all are tried. */
  readonly findKnown?: (() => readonly number[]) | undefined;
  /** The most orders that are all tried. */
  readonly maxOrders?: number;
  /** Those of other strategies, which save simulating them. */
  readonly stepTimes?: readonly number[];
}

/** The orders of restores that are worth comparing. */
interface CandidateOrders {
  readonly orders: readonly (readonly number[])[];
  /** False if a better order may exist. */
  readonly isExhaustive: boolean;
}

/** Lists all orders of the restores. If there are too many to try, it lists Lawler's and one by cost. */
export function listCandidateOrders(
  simulator: TierSimulator,
  strategies: readonly TierStrategy[],
  deadlines: Deadlines,
  { findKnown, maxOrders = MAX_ORDERS, stepTimes }: OrderOptions = {},
): CandidateOrders {
  const { tiers } = simulator;
  const isRestored = (tier: number): boolean => strategies[tier] === "restore" && sumTierBytes(tiers[tier]!) > 0;
  const restored = range(tiers.length).filter(isRestored);
  if (restored.length < 2) return { orders: [restored], isExhaustive: true };
  const { order: ofAll, due } = orderByDueTime(simulator, stepTimes ?? listStepTimes(simulator, strategies), deadlines);
  const byDueTime = ofAll.filter(isRestored);
  const all = listOrders(tiers, byDueTime, maxOrders);
  if (all) return { orders: all, isExhaustive: true };
  const hasDeadline = deadlines.some((deadline) => deadline !== undefined);
  const orders = [
    ...(hasDeadline ? [byDueTime] : []),
    orderByCost(simulator, byDueTime, due),
    ...(findKnown ? [findKnown().filter(isRestored)] : []),
  ];
  return { orders: keepDistinct(orders, String), isExhaustive: false };
}

/**
 * Chooses the order with the least worst lateness, and among those the one whose downtime costs least. A tier that is on time
 * has no lateness, so the first order that is in time is replaced only by another one that is.
 */
export function chooseOrder(
  simulator: TierSimulator,
  strategies: readonly TierStrategy[],
  deadlines: Deadlines,
  candidates: CandidateOrders["orders"],
): readonly number[] {
  if (candidates.length === 1) return candidates[0]!;
  const { tiers } = simulator;
  let best = { order: candidates[0]!, lateness: Number.POSITIVE_INFINITY, cost: Number.POSITIVE_INFINITY };
  for (const order of candidates) {
    const getTier = simulator.simulate({ strategies, order });
    const isLate = (by: number, tier: number): boolean =>
      deadlines[tier] !== undefined && !getTier(tier).back.isWithin(deadlines[tier] + by);
    if (tiers.some((_, tier) => isLate(best.lateness && best.lateness + ROUNDING, tier))) continue;
    const lateness = Math.max(
      ...tiers.map((_, tier) => (isLate(0, tier) ? getTier(tier).back.required - deadlines[tier]! : 0)),
    );
    const cost = priceDowntime(tiers, getTier);
    if (lateness < best.lateness - ROUNDING || cost < best.cost * (1 - 1e-12)) best = { order, lateness, cost };
  }
  return best.order;
}

/** Finds the best of the candidate orders of the restores. */
export function findBestOrder(
  simulator: TierSimulator,
  strategies: readonly TierStrategy[],
  deadlines: Deadlines,
  options?: OrderOptions,
): { readonly order: readonly number[]; readonly isExhaustive: boolean } {
  const { orders, isExhaustive } = listCandidateOrders(simulator, strategies, deadlines, options);
  return { order: chooseOrder(simulator, strategies, deadlines, orders), isExhaustive };
}
