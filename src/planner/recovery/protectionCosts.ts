import type { RecoveryPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { keepsReplica } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { HOUR, YEAR } from "../../input/units/timeConstants.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { PriceList, Purchase, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { countUnpaidCabinets } from "../../study/cost/recoveryCosts.js";
import { staysInRegion } from "../../study/siteLoss/standby.js";
import type { RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import { countSystems } from "../../study/siteLoss/tiers/recoveryTier.js";
import { countReplicas } from "./runningStandbys.js";
import type { LinkTerms } from "./siteLink.js";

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
  /** True if the purchases leave out the power of a server that runs. */
  readonly areOff: boolean;
}

/** What the price of a protection depends on. */
export interface PricingContext {
  readonly tiers: readonly RecoveryTier[];
  readonly scenario: Pick<Scenario, "prices" | "objectives">;
  readonly place: RecoveryPlace;
  readonly hosts: RecoveryHosts;
  readonly link: LinkTerms;
  /** The staff hours a year for a written rule that shortens the decision; 0 without one. */
  readonly decisionHours: number;
  readonly isAutomatic: boolean;
}

const TERABYTE = 1e12;

/** Turns quantities of the items of a price list into purchases. Items that the list lacks cost nothing. */
export function buyFromPriceList({ items }: PriceList, quantities: Readonly<Record<string, number>>): Purchase[] {
  return Object.entries(quantities).flatMap(([name, quantity]): Purchase[] => {
    const [price, duration] = [items[name], name === "server" ? items.writtenOff : undefined];
    if (!price || quantity * price.amount === 0) return [];
    if (price.unit !== "seconds") return [{ name, quantity, price, lifetime: duration?.amount, duration }];
    return [{ name, quantity: (quantity * price.amount) / HOUR, price: items.staffHour!, duration: price }];
  });
}

/** Lists what one tier adds to the cost of the place. */
export function listTierPurchases(context: PricingContext, tier: RecoveryTier, strategy: TierStrategy): Purchase[] {
  if (tier.failover || !keepsReplica(strategy)) return [];
  const { prices } = context.scenario;
  const { running, off } = countReplicas(tier, strategy);
  // A cloud keeps each disk on a volume of its full size.
  const terabytes =
    sumBy(tier.systems, ({ count, bytes, provisionedBytes = 0 }) => count * Math.max(bytes, provisionedBytes)) /
    TERABYTE;
  const isInCloud = context.place === "cloud";
  const [instance, storage] = prices.name === "cloud" ? ["instance", "dataStorage"] : ["cloudInstance", "cloudStorage"];
  const ofMachines = [...groupBy(tier.systems, (system) => system.prices)].flatMap(([own, alike]) => {
    const machines = (running / countSystems(tier)) * sumBy(alike, ({ count, machines }) => count * machines);
    return buyFromPriceList(
      { ...prices, items: { ...prices.items, ...own } },
      {
        ...(isInCloud ? { [instance]: machines } : { power: context.hosts.areOff ? machines : 0 }),
        softwareLicence: own?.softwareLicence ? machines : 0,
      },
    );
  });
  const ofData = { vmReplication: off, standbyUpkeep: running, [storage]: isInCloud ? terabytes : 0 };
  return [...buyFromPriceList(prices, ofData), ...ofMachines];
}

/**
 * Lists what all tiers share: the place, the link, the backups and the tests. What is rented on the day is not included.
 * @param linkPrice the price of the link as a multiple of one of 1 Gbit/s.
 */
export function listSharedPurchases(context: PricingContext, hasReplica: boolean, linkPrice: number): Purchase[] {
  const { tiers, scenario, place, hosts, link } = context;
  const { prices } = scenario;
  if (tiers.every(({ failover }) => failover)) return [];
  const isFar = !staysInRegion(scenario);
  const terabytes = link.bytes / TERABYTE;
  const ofPlace = {
    "new-hardware": {},
    cloud: { [prices.name === "cloud" ? "siteNetwork" : "cloudNetwork"]: Number(isFar) },
    "second-site": {
      siteNetwork: 1,
      siteSpace: countUnpaidCabinets(scenario, hosts.count),
      dataStorage: hosts.storeData ? 0 : terabytes,
    },
  }[place];
  const lines = terabytes > 0 ? linkPrice : 0;
  return [
    ...(place === "second-site" ? hosts.purchases : []),
    ...buyFromPriceList(prices, {
      ...ofPlace,
      backupStorage: terabytes,
      siteLine: link.stated === undefined ? lines : 0,
      siteBackupLine: hasReplica ? lines : 0,
      [isFar ? "crossRegionTraffic" : "crossZoneTraffic"]: (link.averageBitsPerSecond * YEAR) / 8 / TERABYTE,
      siteFailoverTests: Number(place !== "new-hardware"),
      siteUpkeep: Number(hasReplica && isFar),
      trafficSteering: Number(hasReplica && isFar),
      witness: Number(hasReplica && context.isAutomatic),
      staffHour: context.decisionHours,
    }),
  ];
}
