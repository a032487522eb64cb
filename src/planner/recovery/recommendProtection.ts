import { isSaturated } from "../../cluster/linkLoad.js";
import { sumBy } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import type { Purchase } from "../../scenario/resolvedScenarioTypes.js";
import { annualize } from "../../study/cost/annualCost.js";
import { findCheapestLink } from "../../study/siteLoss/recoveryLink.js";
import type { RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { RecoverySchedule, TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import type { ProtectionOptions } from "./chooseProtection.js";
import { chooseProtection } from "./chooseProtection.js";
import { type Deadlines, findBestOrder } from "./orderRestores.js";
import type { PricingContext } from "./protectionCosts.js";
import { listSharedPurchases, listTierPurchases, summarizeReplicas } from "./protectionCosts.js";
import { chooseStandby, getStatedStrategy } from "./runningStandbys.js";
import { createLinkSizer, findTierDataLoss } from "./siteLink.js";
import { canRunTwice } from "./tierReplicas.js";

/** The recommended protection of all tiers at one place of recovery. */
export interface Protection extends RecoverySchedule {
  readonly simulator: TierSimulator;
  readonly pricing: PricingContext;
  /** The speed of the link, and that of the one that hasim would buy. */
  readonly speed: number;
  readonly sizedSpeed: number;
  readonly purchases: readonly Purchase[];
  readonly cost: number;
  /** False if a cheaper choice, or a better order, may have been missed. */
  readonly isExhaustive: boolean;
  /** The RTOs, or for a tier that cannot meet its own, the best time that it can have. */
  readonly deadlines: Deadlines;
  /** The tiers of all schedules that the search has tried. */
  readonly work: number;
}

/** Lists the strategies that meet a tier's RPO, from the cheapest to the fastest; or else those that lose least. */
function listStrategies({ link, place }: PricingContext, tier: RecoveryTier): TierStrategy[] {
  if (tier.failover || place === "new-hardware") return ["restore"];
  const required = getStatedStrategy(tier);
  if (required) return [required];
  const all: TierStrategy[] = [
    "restore",
    ...(tier.replicaRuns ? [] : ["pilot-light" as const]),
    ...(tier.replicaRuns || canRunTwice(link.replicas, tier) ? [chooseStandby(tier)] : []),
  ];
  // No choice helps on a link that is too slow for the changes, so it is made for one that is not.
  const { stated = Number.POSITIVE_INFINITY } = link;
  const speed = isSaturated(link, stated) ? Number.POSITIVE_INFINITY : stated;
  const losses = all.map(
    (strategy) => findTierDataLoss(link, tier, strategy, speed).dataLoss ?? Number.POSITIVE_INFINITY,
  );
  const allowed = Math.max(Math.min(...losses), tier.rpo ?? Number.MAX_VALUE);
  return all.filter((_, i) => losses[i]! <= allowed);
}

function createOptions(pricing: PricingContext) {
  const { tiers, link } = pricing;
  const findSpeed = createLinkSizer(link, tiers);
  const known = new Map<string, { purchases: Purchase[]; cost: number; sizedSpeed: number }>();
  const findShared = (decided: readonly (TierStrategy | undefined)[]) => {
    const speed = findSpeed(decided);
    const kept = summarizeReplicas(tiers, decided);
    return getOrCompute(known, `${speed} ${kept.replicas} ${kept.isRunning}`, () => {
      const { bitsPerSecond: sizedSpeed, priceFactor } = findCheapestLink(speed);
      const purchases = listSharedPurchases(pricing, kept, priceFactor);
      return { purchases, cost: sumBy(purchases, annualize), sizedSpeed };
    });
  };
  const prices = tiers.map((tier) =>
    memoize((strategy: TierStrategy) => sumBy(listTierPurchases(pricing, tier, strategy), annualize)),
  );
  const options: ProtectionOptions = {
    strategies: tiers.map((tier) => listStrategies(pricing, tier)),
    priceTier: (tier, strategy) => prices[tier]!(strategy),
    priceShared: (decided) => findShared(decided).cost,
  };
  return { options, findShared };
}

/** A way to decide on a recovery: as today, or by a written rule. */
export interface DecisionOption {
  readonly simulator: TierSimulator;
  readonly decisionHours: number;
}

/**
 * Finds the cheapest protection that meets all targets. A tier whose RTO nothing meets is brought back as soon as it can be.
 * @param decisions from the slowest to the fastest.
 */
export function recommendProtection(
  context: Omit<PricingContext, "decisionHours">,
  decisions: readonly DecisionOption[],
): Protection {
  const { tiers, link } = context;
  const variants = decisions.map(({ simulator, decisionHours }) => {
    const pricing = { ...context, decisionHours };
    return { simulator, pricing, ...createOptions(pricing) };
  });
  const quickest = variants.at(-1)!;
  const fastest = quickest.options.strategies.map((list) => list.at(-1)!);
  const rtos = tiers.map(({ rto }) => rto);
  const soonest = findBestOrder(quickest.simulator, fastest, rtos);
  const getSoonest = quickest.simulator.simulate({ strategies: fastest, order: soonest.order });
  const deadlines = rtos.map((rto, tier) => (rto === undefined ? rto : Math.max(rto, getSoonest(tier).back.required)));
  let chosen = { variant: quickest, choice: { strategies: fastest, order: soonest.order } as RecoverySchedule };
  let limit = Number.POSITIVE_INFINITY;
  let isExhaustive = true;
  let work = 0;
  for (const variant of variants) {
    const search = chooseProtection(variant.simulator, variant.options, deadlines, limit);
    isExhaustive &&= search.isExhaustive;
    work += search.work;
    if (search.best) [chosen, limit] = [{ variant, choice: search.best }, search.best.cost];
  }
  const { simulator, pricing, findShared } = chosen.variant;
  const { strategies } = chosen.choice;
  const ordered = findBestOrder(simulator, strategies, deadlines, chosen.choice.order);
  const { purchases: shared, sizedSpeed } = findShared(strategies);
  const purchases = [...shared, ...tiers.flatMap((tier, i) => listTierPurchases(pricing, tier, strategies[i]!))];
  return {
    ...{ simulator, pricing, strategies, order: ordered.order, purchases, cost: sumBy(purchases, annualize) },
    ...{ sizedSpeed, speed: link.stated ?? sizedSpeed, isExhaustive: isExhaustive && ordered.isExhaustive },
    deadlines,
    work,
  };
}
