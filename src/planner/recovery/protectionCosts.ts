import type { RecoveryPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { keepsReplica } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { Purchase, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import {
  buyFromPriceList,
  countPlaceItems,
  countRegionalCopy,
  countReplicaItems,
  countRunningItems,
  omitOwnSpace,
  type PlaceNeeds,
} from "../../study/cost/placeOfRecovery.js";
import { nameForRecovery } from "../../study/cost/recoveryCosts.js";
import { listBackupProtectionItems } from "../../study/dataThreats/backupProtectionCost.js";
import { staysInRegion } from "../../study/siteLoss/standby.js";
import type { RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import { countSystems } from "../../study/siteLoss/tiers/recoveryTier.js";
import { countReplicas } from "./runningStandbys.js";
import type { LinkTerms } from "./siteLink.js";
import { findTierDataLoss } from "./siteLink.js";

/** The hosts that carry all tiers at the place of recovery. */
export interface RecoveryHosts {
  readonly count: number;
  /** How many of them carry the load, without spares. Absent for a stack. */
  readonly minimum?: number;
  /** Absent for a stack, whose servers are like its present ones. */
  readonly model?: NonNullable<SiteRecovery["host"]>;
  /** What they cost at a second site. */
  readonly purchases: readonly Purchase[];
  /** True if they have the disks for the data. */
  readonly storeData: boolean;
  /** The bytes of the tiers whose own servers span both sites, and hold their data there. */
  readonly spanningBytes?: number;
  /** True if the purchases leave out the power of a server that runs. */
  readonly areOff: boolean;
}

/** What the price of a protection depends on. */
export interface PricingContext {
  readonly tiers: readonly RecoveryTier[];
  readonly scenario: Scenario;
  readonly place: RecoveryPlace;
  readonly hosts: RecoveryHosts;
  readonly link: LinkTerms;
  /** The staff hours a year for a written rule that shortens the decision; 0 without one. */
  readonly decisionHours: number;
  readonly isAutomatic: boolean;
}

const TERABYTE = 1e12;

/** Lists the terabytes of a tier for each way in which they are backed up. */
const groupByBackup = memoize(
  ({ systems, failover }: RecoveryTier) =>
    [...groupBy(failover ? [] : systems, ({ backup }) => backup)].map(
      ([backup, same]) => [backup, sumBy(same, ({ count, bytes }) => count * bytes) / TERABYTE] as const,
    ),
  new WeakMap(),
);

/** Lists the storage of today's backups. The items `backupRetention` and `immutableStorage` are for what a plan adds to them. */
const listBackupPurchases = memoize(
  ({ tiers, scenario: { spec, prices } }: PricingContext): Purchase[] =>
    [...groupBy(tiers.flatMap(groupByBackup), ([backup = spec.backup]) => backup)]
      .flatMap(([backup, same]) =>
        listBackupProtectionItems(
          { ...backup, immutable: undefined },
          sumBy(same, ([, size]) => size),
          prices,
        ),
      )
      .map((item) => (item.name === "backupRetention" ? { ...item, name: "backupStorage" } : item)),
  new WeakMap(),
);

/** What the tiers ask of their place. The last two replace those of the context. */
export type Replicas = Pick<PlaceNeeds, "replicas" | "isRunning" | "isSynchronous"> &
  Partial<Pick<PlaceNeeds, "servers" | "isAutomatic">>;

/** Lists what one tier adds to the cost of the place. */
export function listTierPurchases(context: PricingContext, tier: RecoveryTier, strategy: TierStrategy): Purchase[] {
  if (tier.failover) return [];
  const { scenario } = context;
  const { prices } = scenario;
  const { replica: kind = "vm", newLogInterval } = findTierDataLoss(context.link, tier, strategy);
  if (!keepsReplica(strategy))
    return [
      ...buyFromPriceList(prices, { logArchive: newLogInterval && !tier.backup.logs ? countSystems(tier) : 0 }),
      ...(staysInRegion(scenario) ? [] : groupByBackup(tier)).flatMap(([backup = scenario.spec.backup, size]) =>
        buyFromPriceList(prices, countRegionalCopy(backup, size)),
      ),
    ];
  const { running, off } = countReplicas(tier, strategy);
  // A cloud keeps each disk on a volume of its full size.
  const terabytes =
    sumBy(tier.systems, ({ count, bytes, provisionedBytes = 0 }) => count * Math.max(bytes, provisionedBytes)) /
    TERABYTE;
  const { place, hosts } = context;
  const ofMachines = [...groupBy(tier.systems, (system) => system.prices)].flatMap(([own, alike]) => {
    const machines = (running / countSystems(tier)) * sumBy(alike, ({ count, machines }) => count * machines);
    return buyFromPriceList(
      { ...prices, items: { ...prices.items, ...own } },
      {
        ...countRunningItems(prices, place, place === "cloud" || hosts.areOff ? machines : 0),
        softwareLicence: own?.softwareLicence ? machines : 0,
      },
    );
  });
  const ofData = { standbyUpkeep: running, ...countReplicaItems(prices, place, { kind, off, terabytes }) };
  return [...buyFromPriceList(prices, ofData), ...ofMachines];
}

/**
 * Lists what all tiers share: the place, the link, the backups and the tests. What is rented on the day is not included.
 * @param linkPrice the price of the link as a multiple of one of 1 Gbit/s.
 */
export function listSharedPurchases(context: PricingContext, replicas: Replicas, linkPrice: number): Purchase[] {
  const { tiers, scenario, place, hosts, link } = context;
  const { prices } = scenario;
  if (tiers.every(({ failover }) => failover)) return [];
  const terabytes = link.bytes / TERABYTE;
  const { ownsSpace } = scenario.siteLoss.recovery;
  const ofPlace = countPlaceItems(prices, {
    place,
    isInRegion: staysInRegion(scenario),
    servers: hosts.count,
    terabytes: hosts.storeData ? 0 : terabytes - (hosts.spanningBytes ?? 0) / TERABYTE,
    linkPrice: terabytes && linkPrice,
    isLinkOwned: link.stated !== undefined,
    sentBytesPerSecond: link.averageBitsPerSecond / 8,
    ownsSpace,
    isAutomatic: context.isAutomatic,
    ...replicas,
  });
  return [
    ...(place === "second-site" ? omitOwnSpace(hosts.purchases, ownsSpace) : []),
    ...listBackupPurchases(context),
    ...buyFromPriceList(prices, { ...ofPlace, staffHour: context.decisionHours }),
  ];
}

/** Reduces the purchases for a place of recovery by those that are already on the bill of a stack. */
export const omitPaid = (purchases: readonly Purchase[], paid: readonly Purchase[]): Purchase[] =>
  purchases.flatMap((purchase) => {
    const name = nameForRecovery(purchase.name);
    const quantity = purchase.quantity - sumBy(paid, (one) => (one.name === name ? one.quantity : 0));
    return quantity > 0 ? { ...purchase, quantity } : [];
  });
