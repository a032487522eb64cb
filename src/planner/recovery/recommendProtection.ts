import { groupBy, minBy, sumBy } from "../../kernel/collections.js";
import { lazily } from "../../kernel/memoize.js";
import type { Purchase } from "../../scenario/resolvedScenarioTypes.js";
import { annualize } from "../../study/cost/annualCost.js";
import type { RecoverySchedule, TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import { ROUNDING } from "../portfolio/localSearch.js";
import { type BudgetedPlan, findCheapestPlan, planWithinBudget } from "../portfolio/planWithinBudget.js";
import { type Deadlines, type MeasuredPlan, measurePlan } from "../portfolio/portfolio.js";
import { searchPlans } from "../portfolio/searchPlans.js";
import { findBestOrder } from "./orderRestores.js";
import type { PricingContext, Replicas } from "./protectionCosts.js";
import type { ProtectionOffer } from "./protectionOffer.js";
import { findChoice, resolveTargets } from "./protectionTargets.js";
import { LEVELS, type TierOption } from "./tierOptions.js";

/** The recommended protection of all tiers at one place of recovery. */
export interface Protection extends RecoverySchedule {
  /** Its tiers, and those of `pricing`, are as the protection changes them. */
  readonly simulator: TierSimulator;
  readonly pricing: PricingContext;
  readonly chosen: MeasuredPlan<TierOption>;
  readonly replicas: Replicas;
  /** The speed of the link, and that of the one that hasim would buy. */
  readonly speed: number;
  readonly sizedSpeed: number;
  /** What it adds to today's, and the yearly cost of that. */
  readonly purchases: readonly Purchase[];
  readonly cost: number;
  /** The expected loss of a year. */
  readonly loss: number;
  /** No protection at its place that keeps the same targets has a lower `cost` plus `loss`. */
  readonly lowerBound: number;
  /** False if a better choice, or a better order, may have been missed. */
  readonly isExhaustive: boolean;
  /** The RTOs that it keeps, or for a tier that cannot meet its own, the best time that it can have. */
  readonly deadlines: Deadlines;
  /** For each tier that has targets, whether it meets its RTO and its RPO. The tightest RTO comes first. */
  readonly met: ReadonlyMap<number, readonly boolean[]>;
  /** The tiers whose targets it gives up for the budget. */
  readonly dropped: ReadonlySet<number>;
  /** The work of its search, in simulated tiers. */
  readonly work: number;
}

/** The protections at one place. */
export interface PlaceProtections {
  /** The best without a budget. */
  readonly unlimited: Protection;
  /** Finds the plan with the lowest total if no target counts, and the tiers that then fall short. */
  findWithoutTargets(): { readonly best: MeasuredPlan<TierOption>; readonly short: readonly number[] };
  /** Finds the least that keeping the same targets adds to today's cost. */
  findLeastCost(): number;
  /**
   * Finds the best that adds at most a budget to today's cost.
   * @param ideal the best protection at any place. The targets that only it can meet get no money here.
   */
  limitTo(budget: number, ideal: Protection): Protection;
}

/** Returns the offer that a plan was chosen from. */
export const getOffer = ({ problem }: MeasuredPlan<TierOption>): ProtectionOffer =>
  problem.portfolio as ProtectionOffer;

/** Orders protections by the more urgent targets that they meet, the best first. */
export function compareTargets(a: Protection, b: Protection): number {
  const [own, other] = [a, b].map(({ met }) => [...met.values()].flat()) as [boolean[], boolean[]];
  const differing = own.findIndex((isMet, i) => isMet !== other[i]);
  return differing < 0 ? 0 : own[differing] ? -1 : 1;
}

/** Orders protections by those targets, and then by their total. */
export const compareProtections = (a: Protection, b: Protection): number =>
  compareTargets(a, b) || a.cost + a.loss - (b.cost + b.loss);

/** Finds the cheapest plan in which each tier has what it has today, and its backups as they are. */
export function findToday(offers: readonly ProtectionOffer[]): MeasuredPlan<TierOption> {
  const problems = offers.map((offer) => ({
    portfolio: offer,
    deadlines: offer.options.map(() => undefined),
    options: offer.options.map((own, i) => {
      const alike = own.filter(
        (option) =>
          !option.recovery.changesBackups && findChoice(option) === (offer.site.applications?.today[i] ?? "neither"),
      );
      return alike.length > 0 ? alike : own;
    }),
  }));
  const cheapest = problems[0]!.options.map((own) => minBy(own, ({ cost }) => cost));
  return cheapest.every(({ recovery }) => recovery.level === LEVELS.unprepared)
    ? measurePlan(problems[0]!, cheapest)
    : findCheapestPlan(problems);
}

const listPurchases = (measured: MeasuredPlan<TierOption>): Purchase[] => [
  ...getOffer(measured).findShared(measured.plan).purchases,
  ...measured.plan.flatMap(({ purchases }) => purchases),
];

/** Lists what a plan buys beyond what is paid today. What it makes unnecessary has a negative quantity. */
function subtractPurchases(planned: readonly Purchase[], today: readonly Purchase[]): readonly Purchase[] {
  if (today.length === 0) return planned;
  const all = [...planned, ...today.map((one) => ({ ...one, quantity: -one.quantity }))];
  return [...groupBy(all, ({ name, price }) => `${name} ${price.amount}`).values()]
    .map((alike) => ({ ...alike[0], quantity: sumBy(alike, ({ quantity }) => quantity) }))
    .filter(({ quantity }) => Math.abs(quantity) > ROUNDING);
}

/** Adds the bill and the best order of the restores to a plan. */
function completePlan(
  chosen: MeasuredPlan<TierOption>,
  today: MeasuredPlan<TierOption>,
): Omit<Protection, "met" | "dropped" | "lowerBound" | "work"> {
  const offer = getOffer(chosen);
  const { plan, problem } = chosen;
  const { simulator, strategies, order: known, isExact } = offer.recover(plan, problem.deadlines);
  const { order, isExhaustive } = isExact
    ? { order: known, isExhaustive: true }
    : findBestOrder(simulator, strategies, problem.deadlines, { findKnown: () => known });
  const { replicas, sizedSpeed } = offer.findShared(plan);
  const purchases = subtractPurchases(listPurchases(chosen), listPurchases(today));
  const hasNoPlace =
    simulator.tiers.some((tier) => tier.isUnprepared) &&
    plan.every(({ recovery }) => recovery.level === LEVELS.unprepared);
  return {
    simulator,
    strategies,
    order,
    pricing: {
      ...offer.pricing,
      tiers: simulator.tiers,
      ...(hasNoPlace && { place: "new-hardware", decisionHours: 0 }),
    },
    chosen,
    replicas,
    sizedSpeed,
    speed: offer.pricing.link.stated ?? sizedSpeed,
    purchases,
    cost: sumBy(purchases, annualize),
    loss: chosen.loss,
    isExhaustive,
    deadlines: problem.deadlines,
  };
}

/**
 * Finds the protection at one place with the lowest cost plus expected loss, among those that meet the targets.
 * @param offers from the slowest way to decide to the fastest.
 */
export function recommendProtection(
  offers: readonly ProtectionOffer[],
  today: MeasuredPlan<TierOption>,
): PlaceProtections {
  const { byUrgency, attainable, pose } = resolveTargets(offers);
  const describe = ({ best, lowerBound, kept }: BudgetedPlan<TierOption>): Protection => {
    const completed = completePlan(best, today);
    return {
      ...completed,
      lowerBound: lowerBound - today.cost,
      isExhaustive: completed.isExhaustive && lowerBound === best.cost + best.loss,
      met: new Map(byUrgency.map((tier) => [tier, attainable[tier]!.map((isMet) => isMet && kept.includes(tier))])),
      dropped: new Set(byUrgency.filter((tier) => !kept.includes(tier))),
      work: sumBy(offers, (offer) => offer.measureWork()),
    };
  };
  const all = pose(byUrgency);
  const { best, lowerBound } = searchPlans(all, { weighsLoss: true, budget: Number.POSITIVE_INFINITY });
  const getCheapest = lazily(() => minBy([findCheapestPlan(all), best!], ({ cost }) => cost));
  return {
    unlimited: describe({ best: best!, lowerBound, kept: byUrgency }),
    findWithoutTargets() {
      const free = searchPlans(pose([]), { weighsLoss: true, budget: Number.POSITIVE_INFINITY }).best!;
      // The search for the cheapest plan counts the recoveries that `all` has yet to simulate, so this one must not add to them.
      const strict = pose(byUrgency).find(({ portfolio }) => portfolio === free.problem.portfolio);
      if (!strict) return { best: free, short: byUrgency };
      const times = measurePlan(strict, free.plan).recovery.listRequiredTimes();
      const fallsShort = (option: TierOption, tier: number): boolean =>
        !strict.options[tier]!.includes(option) || times[tier]! > (strict.deadlines[tier] ?? Number.POSITIVE_INFINITY);
      return { best: free, short: free.plan.flatMap((option, tier) => (fallsShort(option, tier) ? tier : [])) };
    },
    findLeastCost: () => getCheapest().cost - today.cost,
    limitTo(budget, ideal) {
      const countMet = (verdicts: readonly boolean[]): number => verdicts.filter(Boolean).length;
      // Money goes to the targets that it can meet before it brings others closer.
      const byPriority = byUrgency
        .filter((tier) => countMet(attainable[tier]!) >= countMet(ideal.met.get(tier)!))
        .sort((a, b) => Number(attainable[b]!.every(Boolean)) - Number(attainable[a]!.every(Boolean)));
      return describe(planWithinBudget(pose, byPriority, today.cost + budget, getCheapest()));
    },
  };
}
