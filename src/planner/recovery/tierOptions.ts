// The protections that one tier can have: a recovery from a lost site and, for an application, a local design.

import { maxBackupAge } from "../../cluster/backupSchedule.js";
import { findSpeedForWrites, isSaturated } from "../../cluster/linkLoad.js";
import { isStandby, keepsReplica } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { findDataPrices, priceLostWrites, priceTotalLoss } from "../../scenario/prices/dataPrices.js";
import type { Purchase } from "../../scenario/resolvedScenarioTypes.js";
import { annualize } from "../../study/cost/annualCost.js";
import {
  countSystems,
  findPriceForData,
  type RecoveryTier,
  sumTierBytes,
  type TierStrategy,
} from "../../study/siteLoss/tiers/recoveryTier.js";
import type { TierWork } from "../../study/siteLoss/tiers/tierQueues.js";
import { type RecoveryTiming, sumRestoredBytes, TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import type { Option, Recovery } from "../portfolio/portfolio.js";
import type { LocalDesign, RecoveryKind } from "./applicationOffers.js";
import { listTierPurchases, type PricingContext } from "./protectionCosts.js";
import { chooseStandby, getStatedStrategy } from "./runningStandbys.js";
import { findMeanDataLoss, findSpeedForTier, findTierDataLoss } from "./siteLink.js";
import { canRunTwice, listAllowedKinds } from "./tierReplicas.js";

/** What a recovery needs of the place, from nothing to two links, a witness and synchronous writes. */
export const LEVELS = { unprepared: 0, restore: 1, replica: 2, standby: 3, synchronous: 4, automatic: 5, stretched: 6 };

/** One way for a tier to come back. */
interface TierRecovery extends Recovery {
  /** Tells it from the other recoveries of its tier, at any place. */
  readonly name: string;
  /** The tier as this recovery changes it. */
  readonly tier: RecoveryTier;
  readonly strategy: TierStrategy;
  /** The seconds of writes that it loses; +Infinity if no copy is left. */
  readonly dataLoss: number;
  readonly changesBackups: boolean;
  /** What it asks of the place, of its link in bits per second, and of the queues. */
  readonly replicas: number;
  readonly servers: number;
  readonly linkSpeed: number;
  readonly work: TierWork;
  readonly transferTime: number;
}

/** One protection of a tier. */
export interface TierOption extends Option {
  readonly recovery: TierRecovery;
  readonly design: LocalDesign | undefined;
  /** The part of `dataCost` that a lost site causes. */
  readonly siteDataCost: number;
  readonly purchases: readonly Purchase[];
}

/** What the options of all tiers at one place have in common. */
export interface OptionTerms {
  readonly pricing: PricingContext;
  readonly timing: RecoveryTiming;
  readonly sitesLostPerYear: number;
  /** Converts the cost of downtime to the currency of the prices. */
  readonly exchangeRate: number;
}

/** How a tier of an inventory or a stack is recovered if the plan buys nothing for it. */
export const AS_TODAY: RecoveryKind = { strategy: "restore", traits: { isUnprepared: true, keepsBackups: true } };

/** Lists the ways in which a tier of an inventory or a stack can come back. */
export function listUsualKinds({ link, place }: PricingContext, tier: RecoveryTier): RecoveryKind[] {
  if (tier.failover) return [{ strategy: "restore" }];
  const stated = getStatedStrategy(tier);
  const strategies = flattenAndDropFalsy<TierStrategy>(
    "restore",
    !tier.replicaRuns && "pilot-light",
    (tier.replicaRuns || canRunTwice(link.replicas, tier)) && chooseStandby(tier),
  );
  const offered: TierStrategy[] = place === "new-hardware" ? ["restore"] : stated ? [stated] : strategies;
  return [AS_TODAY, ...offered.map((strategy) => ({ strategy }))];
}

function findLevel({ strategy, traits = {} }: RecoveryKind, tier: RecoveryTier): number {
  if (tier.failover || traits.isUnprepared) return LEVELS.unprepared;
  if (traits.isAutomatic) return traits.isSynchronous ? LEVELS.stretched : LEVELS.automatic;
  if (traits.isSynchronous) return LEVELS.synchronous;
  return isStandby(strategy) ? LEVELS.standby : keepsReplica(strategy) ? LEVELS.replica : LEVELS.restore;
}

/** Lists a tier with a copy for its RPO, with the cheapest copy, and with one that loses less if that has a price. */
function listCopies(
  { link }: PricingContext,
  tier: RecoveryTier,
  strategy: TierStrategy,
  isPriced: boolean,
): RecoveryTier[] {
  const [logs] = listAllowedKinds(link.replicas, tier).includes("database") ? link.logSchedules : [];
  const least = keepsReplica(strategy) ? 0 : logs && maxBackupAge(logs);
  return flattenAndDropFalsy(
    tier,
    tier.rpo !== undefined && { ...tier, plannedRpo: Number.POSITIVE_INFINITY },
    isPriced && least !== undefined && least < (tier.rpo ?? Number.POSITIVE_INFINITY) && { ...tier, plannedRpo: least },
  );
}

/** Lists the options of a tier, in the order of its kinds of recovery. */
export function listTierOptions(terms: OptionTerms, given: RecoveryTier, kinds: readonly RecoveryKind[]): TierOption[] {
  const { pricing, timing, sitesLostPerYear, exchangeRate } = terms;
  const { link, scenario } = pricing;
  // No choice helps on a link that is too slow for the changes, so it is made for one that is not.
  const { stated = Number.POSITIVE_INFINITY } = link;
  const speed = isSaturated(link, stated) ? Number.POSITIVE_INFINITY : stated;
  const priced = { ...scenario, ...given.dataCosts };
  const dataPrices = findDataPrices(priced, {
    downtimeCost: exchangeRate * findPriceForData(pricing.tiers, given),
    dataLossCost: priced.dataLossCost,
  });
  const priceSiteLoss = (seconds: number | null): number =>
    dataPrices
      ? sitesLostPerYear * (seconds === null ? priceTotalLoss(dataPrices, 0) : priceLostWrites(dataPrices, seconds))
      : 0;
  const usable = kinds.filter(({ traits }) => !traits?.isSynchronous || stated >= findSpeedForWrites(link));
  return usable.flatMap((kind) => {
    const { strategy, traits, standbys } = kind;
    const copies = listCopies(pricing, traits ? { ...given, ...traits } : given, strategy, dataPrices !== undefined);
    const distinct = groupBy(copies, (tier) => JSON.stringify(findTierDataLoss(link, tier, strategy, speed)));
    return [...distinct].flatMap(([copyName, [tier]]) => {
      const copy = findTierDataLoss(link, tier, strategy, speed);
      const alone = new TierSimulator([{ ...tier, after: [] }], timing);
      const { back, isRestored, getMeanStartTime } = alone.simulate({ strategies: [strategy], order: [0] })(0);
      const level = findLevel(kind, given);
      const recovery: TierRecovery = {
        name: `${level} ${strategy} ${copyName}`,
        tier,
        strategy,
        level,
        isAllOrNone: kind === AS_TODAY,
        meanTime: back.mean,
        requiredTime: back.required,
        startTime: getMeanStartTime(),
        dataLoss: copy.dataLoss ?? Number.POSITIVE_INFINITY,
        changesBackups: copy.backsUpMoreOften || copy.newLogInterval !== undefined,
        replicas: level >= LEVELS.replica ? countSystems(tier) : 0,
        servers: standbys?.count ?? 0,
        linkSpeed: Math.max(findSpeedForTier(link, tier, strategy), kind.linkSpeed ?? 0),
        work: alone.findWork(0, strategy),
        transferTime: isRestored ? sumRestoredBytes(tier, timing) / timing.restoreRate : 0,
      };
      const ofRecovery =
        kind === AS_TODAY ? [] : [...listTierPurchases(pricing, tier, strategy), ...(standbys?.purchases ?? [])];
      const ofSite = sumTierBytes(given) > 0 ? priceSiteLoss(findMeanDataLoss(link, tier, strategy, speed)) : 0;
      return (kind.listDesigns?.(copy, pricing.decisionHours > 0) ?? [undefined]).map((design): TierOption => {
        const purchases = [...(design?.purchases ?? []), ...ofRecovery];
        return {
          recovery,
          design,
          purchases,
          cost: sumBy(purchases, annualize),
          ownDowntime: design?.ownDowntime ?? 0,
          commonDowntime: design?.commonDowntime ?? [],
          listOwnOutages: design?.listOwnOutages,
          siteDataCost: ofSite,
          dataCost: ofSite + (design?.dataCost ?? 0),
        };
      });
    });
  });
}
