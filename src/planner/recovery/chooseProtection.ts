import { minBy, sumBy } from "../../kernel/collections.js";
import type { TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { RecoverySchedule, TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import type { Deadlines } from "./orderRestores.js";
import { listOrders, orderByDueTime } from "./orderRestores.js";

/** The strategies that each tier may have, and what they cost in a year. */
export interface ProtectionOptions {
  /** For each tier, from the slowest to the fastest. */
  readonly strategies: readonly (readonly TierStrategy[])[];
  priceTier(tier: number, strategy: TierStrategy): number;
  /** Prices what the tiers share. Deciding on a further tier never lowers it. */
  priceShared(decided: readonly (TierStrategy | undefined)[]): number;
}

/** The cheapest schedule that a search has found. */
export interface ProtectionChoice extends RecoverySchedule {
  readonly cost: number;
}

/** The search tries every order of up to five tiers, and otherwise that by due time. */
const MAX_ORDERS = 120;
/** The search ends when the schedules that it has tried have this many tiers in all. */
const MAX_WORK = 200_000;

/**
 * Finds the cheapest strategies with which every tier meets its deadline, by branch and bound. A tier that is not decided yet
 * has its fastest strategy, so every branch that meets the deadlines leads to an answer.
 * @param limit only a choice that costs less is returned.
 */
export function chooseProtection(
  simulator: TierSimulator,
  options: ProtectionOptions,
  deadlines: Deadlines,
  limit = Number.POSITIVE_INFINITY,
): { readonly best: ProtectionChoice | undefined; readonly isExhaustive: boolean; readonly work: number } {
  const { tiers } = simulator;
  const fastest = options.strategies.map((list) => list.at(-1)!);
  const slowest = options.strategies.map((list) => list[0]!);
  const cheapest = options.strategies.map((list, tier) => minBy(list, (strategy) => options.priceTier(tier, strategy)));
  const byDueTime = orderByDueTime(simulator, slowest, deadlines);
  const orders = listOrders(tiers, byDueTime, MAX_ORDERS);
  const decided = tiers.map((): TierStrategy | undefined => undefined);
  let best = undefined as ProtectionChoice | undefined;
  let work = 0;
  const visit = (order: readonly number[], depth: number): void => {
    const own = sumBy(decided, (strategy, tier) => options.priceTier(tier, strategy ?? cheapest[tier]!));
    const cost = own + options.priceShared(decided);
    if (cost >= (best?.cost ?? limit) * (1 - 1e-12) || work > MAX_WORK) return;
    work += tiers.length;
    const strategies = decided.map((strategy, tier) => strategy ?? fastest[tier]!);
    const getTier = simulator.simulate({ strategies, order });
    if (!order.every((tier) => getTier(tier).back.isWithin(deadlines[tier]))) return;
    const tier = order[depth];
    if (tier === undefined) {
      best = { strategies, order, cost };
      return;
    }
    for (const strategy of options.strategies[tier]!) {
      decided[tier] = strategy;
      visit(order, depth + 1);
    }
    decided[tier] = undefined;
  };
  for (const order of orders ?? [byDueTime]) visit(order, 0);
  return { best, isExhaustive: work <= MAX_WORK, work };
}
