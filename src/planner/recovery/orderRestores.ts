import { minBy, range, sumBy } from "../../kernel/collections.js";
import type { RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import { listAwaitedTiers, sortByDueTime, sumTierBytes } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { SimulatedTier, TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import { sumRestoredBytes } from "../../study/siteLoss/tiers/tierSimulator.js";

/** For each tier, the time by which it must be back; undefined if there is none. */
export type Deadlines = readonly (number | undefined)[];

/** Up to this many orders are all tried: those of six tiers. */
const MAX_ORDERS = 720;
/** Two sums of the same seconds may differ by this much. */
const ROUNDING = 1e-6;

/**
 * Returns the latest time at which each tier's restore may end, counted from the first: its own deadline less its steps,
 * or that of a tier that waits for it.
 */
function findDueTimes(
  simulator: TierSimulator,
  strategies: readonly TierStrategy[],
  deadlines: Deadlines,
): ReturnType<typeof sortByDueTime> {
  const { tiers } = simulator;
  const withoutData = simulator.withoutQueues().simulate({ strategies, order: [] });
  const due = deadlines.map((deadline = Number.POSITIVE_INFINITY, tier) => deadline - withoutData(tier).back.required);
  return sortByDueTime(tiers, due);
}

/**
 * Orders all tiers by their due times. This is Lawler's rule, which minimizes the worst lateness on one machine ("Optimal
 * sequencing of a single machine subject to precedence constraints", 1973).
 */
export function orderByDueTime(
  simulator: TierSimulator,
  strategies: readonly TierStrategy[],
  deadlines: Deadlines,
): number[] {
  return findDueTimes(simulator, strategies, deadlines).order;
}

/**
 * Lists each order of some tiers in which none precedes one that it waits for, the given order first. Any other order only
 * delays tiers. Returns undefined if there are more than `limit`.
 */
export function listOrders(
  tiers: readonly RecoveryTier[],
  order: readonly number[],
  limit: number,
): number[][] | undefined {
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
function orderByCost(simulator: TierSimulator, order: readonly number[], due: readonly number[]): number[] {
  const { tiers, timing } = simulator;
  const getTime = (tier: number): number => sumRestoredBytes(tiers[tier]!, timing) / timing.restoreRate;
  const ancestors = listAwaitedTiers(tiers);
  let end = 0;
  let lateness = 0;
  for (const tier of order) {
    end += getTime(tier);
    lateness = Math.max(lateness, end - due[tier]!);
  }
  const rest = [...order];
  const reversed = [] as number[];
  while (rest.length > 0) {
    const awaited = new Set(rest.flatMap((tier) => [...ancestors[tier]!]));
    const mayBeLast = rest.filter(
      (tier) => tier === rest.at(-1) || (!awaited.has(tier) && end - due[tier]! <= lateness + ROUNDING),
    );
    const last = minBy(mayBeLast.reverse(), (tier) => tiers[tier]!.downtimeCost / getTime(tier));
    reversed.push(...rest.splice(rest.indexOf(last), 1));
    end -= getTime(last);
  }
  return reversed.reverse();
}

/** Returns the mean cost of the downtime in one recovery. */
export const priceDowntime = (tiers: readonly RecoveryTier[], getTier: (tier: number) => SimulatedTier): number =>
  sumBy(tiers, ({ downtimeCost }, tier) => downtimeCost && downtimeCost * getTier(tier).back.mean);

/**
 * Finds the order of restores with the least worst lateness, and among those the one whose downtime costs least. A tier that
 * is on time has no lateness. With too many orders to try, it compares Lawler's with one by cost.
 * @param known an order to compare too.
 */
export function findBestOrder(
  simulator: TierSimulator,
  strategies: readonly TierStrategy[],
  deadlines: Deadlines,
  known?: readonly number[],
): { readonly order: readonly number[]; readonly isExhaustive: boolean } {
  const { tiers } = simulator;
  const isRestored = (tier: number): boolean => strategies[tier] === "restore" && sumTierBytes(tiers[tier]!) > 0;
  const restored = range(tiers.length).filter(isRestored);
  if (restored.length < 2) return { order: restored, isExhaustive: true };
  const byDueTime = orderByDueTime(simulator, strategies, deadlines).filter(isRestored);
  const all = listOrders(tiers, byDueTime, MAX_ORDERS);
  const candidates = all ?? [
    byDueTime,
    orderByCost(simulator, byDueTime, findDueTimes(simulator, strategies, deadlines).due),
    ...(known ? [known.filter(isRestored)] : []),
  ];
  let best = { order: byDueTime, lateness: Number.POSITIVE_INFINITY, cost: Number.POSITIVE_INFINITY };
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
  return { order: best.order, isExhaustive: all !== undefined };
}
