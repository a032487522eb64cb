// The tiers of a site as a portfolio: their options at one place, what they share there, and their recovery together.

import { findSpeedForWrites } from "../../cluster/linkLoad.js";
import { isStandby } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { findRoughExchangeRate } from "../../input/units/roughExchangeRates.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { BoundedCache, getOrCompute, memoize } from "../../kernel/memoize.js";
import { addOutagePrices } from "../../scenario/prices/outagePrice.js";
import type { Purchase } from "../../scenario/resolvedScenarioTypes.js";
import { annualize } from "../../study/cost/annualCost.js";
import { findCheapestLink, SITE_LINE_BITS_PER_SECOND } from "../../study/siteLoss/recoveryLink.js";
import {
  countSystems,
  listAwaitedTiers,
  orderByUrgency,
  sumTierBytes,
} from "../../study/siteLoss/tiers/recoveryTier.js";
import type { TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import type { Deadlines, Plan, Portfolio } from "../portfolio/portfolio.js";
import { MAX_EXHAUSTIVE_APPLICATIONS } from "../portfolio/searchPlans.js";
import type { TieredSite } from "./buildTiers.js";
import { listStepTimes, orderByCost, orderByDueTime } from "./orderRestores.js";
import { listSharedPurchases, omitPaid, type PricingContext, type Replicas } from "./protectionCosts.js";
import type { RecoveryTerms } from "./recoveryTerms.js";
import { ScheduledRecovery } from "./scheduledRecovery.js";
import { findLeastSpeed } from "./siteLink.js";
import { AS_TODAY, LEVELS, listTierOptions, listUsualKinds, type TierOption } from "./tierOptions.js";

/** What all tiers share under a plan. */
interface SharedPurchases {
  readonly replicas: Replicas;
  /** The bits per second of the link that hasim would buy. */
  readonly sizedSpeed: number;
  readonly purchases: readonly Purchase[];
  readonly cost: number;
}

/** The protections of a site at one place, with one way to decide on a recovery. */
export interface ProtectionOffer extends Portfolio<TierOption> {
  readonly site: TieredSite;
  readonly terms: RecoveryTerms;
  readonly pricing: PricingContext;
  readonly simulator: TierSimulator;
  readonly options: readonly (readonly TierOption[])[];
  findShared(decided: readonly (TierOption | undefined)[], level?: number): SharedPurchases;
  recover(plan: Plan<TierOption>, deadlines: Deadlines): ScheduledRecovery;
  /** Measures all that it has done so far, in simulated tiers. */
  measureWork(): number;
}

/** A search tries every order of the restores of five tiers. In a larger site, it tries this many. */
const MAX_ORDERS = { ofSmallSite: 120, ofLargeSite: 6 };
/** The searches for other budgets meet the same plans again. Their recoveries keep the figures of this many tiers, and no samples. */
const MAX_KEPT_TIERS = 50_000;
/** The shared purchases that are kept for each speed of the link. */
const MAX_KEPT_PRICES = 2000;
/** Estimating a tier takes this share of the work of simulating it. */
const WORK_OF_ESTIMATE = 0.02;

function createSharedPricer(
  { applications, paidToday = [] }: TieredSite,
  pricing: PricingContext,
): ProtectionOffer["findShared"] {
  const { tiers, link } = pricing;
  const leastSpeeds = [false, true].map((carriesOnlyBackups) => findLeastSpeed(link, tiers, carriesOnlyBackups));
  const ofAnyReplica = tiers.every((tier) => sumTierBytes(tier) > 0) ? findSpeedForWrites(link) : 0;
  const unprepared: PricingContext = { ...pricing, place: "new-hardware", decisionHours: 0 };
  const mostReplicas = sumBy(tiers, countSystems);
  // A search asks this for every estimate, and a number is a much quicker key than a text.
  const getKnown = memoize((_speed: number) => new BoundedCache<SharedPurchases, number>(MAX_KEPT_PRICES));
  return (decided, least = LEVELS.unprepared) => {
    let level = least;
    let speed = least === LEVELS.synchronous || least === LEVELS.stretched ? SITE_LINE_BITS_PER_SECOND : 0;
    let replicas = 0;
    let servers = pricing.hosts.count;
    let isRunning = least === LEVELS.standby;
    for (const option of decided) {
      if (!option) continue;
      const { recovery } = option;
      level = Math.max(level, recovery.level);
      speed = Math.max(speed, recovery.linkSpeed);
      replicas += recovery.replicas;
      servers += recovery.servers;
      isRunning ||= isStandby(recovery.strategy);
    }
    const hasReplica = level >= LEVELS.replica;
    const key = ((servers * (mostReplicas + 1) + replicas) * (LEVELS.stretched + 1) + level) * 2 + Number(isRunning);
    return getOrCompute(getKnown(speed), key, () => {
      const needed = Math.max(speed, leastSpeeds[Number(!hasReplica)]!, hasReplica ? ofAnyReplica : 0);
      const { bitsPerSecond: sizedSpeed, priceFactor } = findCheapestLink(needed);
      const needs = {
        replicas: Math.max(replicas, Number(hasReplica)),
        servers,
        isRunning: isRunning || level >= LEVELS.automatic,
        isSynchronous: level >= LEVELS.synchronous,
        isAutomatic: pricing.isAutomatic || level >= LEVELS.automatic,
      };
      // Only a table of applications has the price of what exists today.
      const purchases =
        level > LEVELS.unprepared
          ? omitPaid(listSharedPurchases(pricing, needs, priceFactor), paidToday)
          : applications
            ? listSharedPurchases(unprepared, needs, applications.needsLinkToday ? priceFactor : 0)
            : [];
      return { replicas: needs, sizedSpeed, purchases, cost: sumBy(purchases, annualize) };
    });
  };
}

/** Orders all tiers as they would probably be restored. The RTO of a tier that no restore can meet does not count. */
function orderLikelyRestores(simulator: TierSimulator, stepTimes: readonly number[]): number[] {
  const { tiers, timing } = simulator;
  const deadlines = tiers.map((tier, i) =>
    stepTimes[i]! + sumTierBytes(tier) / timing.restoreRate <= (tier.rto ?? 0) ? tier.rto : undefined,
  );
  const { order, due } = orderByDueTime(simulator, stepTimes, deadlines);
  return orderByCost(simulator, order, due);
}

/** Creates the estimate of the waits: for the restores ahead in one fixed order, or for the starts and people of more urgent tiers. */
function createWaitEstimator(
  { tiers, timing }: TierSimulator,
  order: readonly number[],
): ProtectionOffer["estimateWaits"] {
  const byUrgency = orderByUrgency(tiers);
  return (plan) => {
    const waits = new Float64Array(plan.length);
    const queued = [0, 0];
    for (const tier of order) {
      const { level, transferTime } = plan[tier]!.recovery;
      if (transferTime === 0) continue;
      const queue = Number(level === LEVELS.unprepared);
      waits[tier] = queued[queue]!;
      queued[queue]! += transferTime;
    }
    let starts = 0;
    let checks = 0;
    for (const tier of byUrgency) {
      const { work, transferTime } = plan[tier]!.recovery;
      const forPeople = work.checkTime * Math.floor(checks / timing.people);
      const forStarts = work.starts > 0 ? starts / timing.startRate : 0;
      waits[tier] = Math.max(waits[tier]!, Math.max(forPeople, forStarts) - transferTime);
      starts += work.starts;
      checks += Math.sign(work.checkTime);
    }
    return waits;
  };
}

/** Lists the options of each tier at the place of a pricing. */
export function createOffer(
  { site, terms }: Pick<ProtectionOffer, "site" | "terms">,
  pricing: PricingContext,
  simulator: TierSimulator,
): ProtectionOffer {
  const { tiers, scenario, place } = pricing;
  const { applications, downtimeCurrency = scenario.prices.currency } = site;
  const coversSite = terms.survive.includes("site");
  const sitesLostPerYear = coversSite && applications?.countsSiteLoss !== false ? YEAR / scenario.siteLoss.mtbf : 0;
  const exchangeRate =
    findRoughExchangeRate(scenario.prices.currency).amount / findRoughExchangeRate(downtimeCurrency).amount;
  const optionTerms = { pricing, timing: simulator.timing, sitesLostPerYear, exchangeRate };
  const options = tiers.map((tier, i) => {
    const spanning = site.spanning?.get(tier.name);
    if (spanning) return listTierOptions(optionTerms, tier, [AS_TODAY, spanning]);
    const kinds = applications?.listKinds(i, place) ?? (coversSite ? listUsualKinds(pricing, tier) : [AS_TODAY]);
    return listTierOptions(optionTerms, tier, kinds);
  });
  const findShared = createSharedPricer(site, pricing);
  const stepTimes = listStepTimes(
    simulator,
    tiers.map(() => "restore"),
  );
  const maxOrders = tiers.length > MAX_EXHAUSTIVE_APPLICATIONS ? MAX_ORDERS.ofLargeSite : MAX_ORDERS.ofSmallSite;
  const scheduling = { simulator, maxOrders, stepTimes, exchangeRate };
  let simulated = tiers.length;
  let estimated = 0;
  let lastId = 0;
  const identify = memoize((_: TierOption["recovery"]): number => ++lastId, new WeakMap());
  const keptRecoveries = new BoundedCache<ScheduledRecovery>(MAX_KEPT_TIERS / tiers.length);
  const getPosed = memoize(
    (deadlines: Deadlines) => ({ key: deadlines.join(), recoveries: new BoundedCache<ScheduledRecovery>(200) }),
    new WeakMap(),
  );
  /** Each problem counts its own recoveries, so that a search ends at the same point whatever was searched before it. */
  const recover: ProtectionOffer["recover"] = (plan, deadlines) => {
    const { key, recoveries } = getPosed(deadlines);
    return getOrCompute(recoveries, plan.map(({ recovery }) => identify(recovery)).join(), (ofPlan) => {
      const recovery = getOrCompute(
        keptRecoveries,
        `${key} ${ofPlan}`,
        () => new ScheduledRecovery(scheduling, plan, deadlines),
      );
      simulated += recovery.countOrders() * tiers.length;
      return recovery;
    });
  };
  return {
    site,
    terms,
    pricing,
    simulator,
    options,
    findShared,
    applications: tiers.map((tier, i) => ({
      price: exchangeRate * tier.downtimeCost,
      rises: addOutagePrices([tier, exchangeRate]).costRises,
      after: tier.after,
      awaited: listAwaitedTiers(tiers)[i]!,
    })),
    commonOutages: applications?.commonOutages ?? [],
    sitesLostPerYear,
    priceShared(decided, level) {
      estimated += tiers.length;
      return findShared(decided, level).cost;
    },
    estimateWaits: createWaitEstimator(simulator, orderLikelyRestores(simulator, stepTimes)),
    recover,
    countSimulated: () => simulated,
    measureWork: () => simulated + WORK_OF_ESTIMATE * estimated,
  };
}
