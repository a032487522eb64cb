import { isElsewhere, isMirrored } from "../../cluster/backupPlace.js";
import { type BackupSchedule, listCopies } from "../../cluster/backupSchedule.js";
import type { RecoveryPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { REPLICAS, type ReplicaKind } from "../../cluster/siteRecovery/replicaKind.js";
import { HOUR, YEAR } from "../../input/units/timeConstants.js";
import type { PriceList, Purchase, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findStoredShare, type RetainedBackup } from "../dataThreats/backupProtectionCost.js";

/** Turns quantities of the items of a price list into purchases. Items that the list lacks cost nothing. */
export function buyFromPriceList({ items }: PriceList, quantities: Readonly<Record<string, number>>): Purchase[] {
  return Object.entries(quantities).flatMap(([name, quantity]): Purchase[] => {
    const price = items[name];
    const duration = name === "server" ? items.writtenOff : undefined;
    if (!price || quantity * price.amount === 0) return [];
    if (price.unit !== "seconds") return [{ name, quantity, price, lifetime: duration?.amount, duration }];
    return [{ name, quantity: (quantity * price.amount) / HOUR, price: items.staffHour!, duration: price }];
  });
}

/** How much is bought of each item of a price list. */
export type Quantities = Readonly<Record<string, number>>;

/** What the bill for a place of recovery depends on, for one cluster or for a whole site. */
export interface PlaceNeeds {
  readonly place: RecoveryPlace;
  /** True if it is another zone of the same cloud region. */
  readonly isInRegion: boolean;
  /** The servers that a second site has, and the terabytes of disks that they lack. */
  readonly servers: number;
  readonly terabytes: number;
  /** The price of the link as a multiple of one of 1 Gbit/s; 0 if no data is sent. */
  readonly linkPrice: number;
  readonly isLinkOwned: boolean;
  readonly sentBytesPerSecond: number;
  readonly ownsSpace: boolean;
  /** The number of systems that have a replica there, and whether any of them runs. */
  readonly replicas: number;
  readonly isRunning: boolean;
  readonly isAutomatic: boolean;
  readonly isSynchronous?: boolean;
}

/** Returns the share of a cabinet that this many servers leave unpaid, since each already pays for its own space. */
export function countUnpaidCabinets({ items: { siteSpace, colocation } }: PriceList, servers: number): number {
  return siteSpace?.amount ? Math.max(0, 1 - (servers * (colocation?.amount ?? 0)) / siteSpace.amount) : 0;
}

/** One switch with 24 ports connects this many servers. */
const SERVERS_OF_SMALL_SITE = 8;

/** A replica that is off takes the staff time of a server, which is a sixth of that of a site. */
const REPLICAS_PER_UPKEEP = 6;

/** Returns the share of a site's upkeep that a place takes. Another zone takes that of one replica, as it does for a cluster. */
function findUpkeepShare({ isInRegion, isRunning, replicas }: PlaceNeeds): number {
  if (isRunning && !isInRegion) return 1;
  return Math.min(replicas, isInRegion ? 1 : REPLICAS_PER_UPKEEP) / REPLICAS_PER_UPKEEP;
}

/** Whether the service depends on the link from moment to moment, so that the link and the network must be redundant. */
const needsRedundancy = ({ replicas, isAutomatic, isSynchronous = false }: PlaceNeeds): boolean =>
  replicas > 0 && (isAutomatic || isSynchronous);

/** A cloud charges nothing for an idle network. Servers that run need its gateways, and a replica from your own site needs a VPN. */
function countNetwork({ name }: PriceList, needs: PlaceNeeds): Quantities {
  const { place, servers, replicas, isRunning, isInRegion } = needs;
  if (place === "second-site")
    return { [needsRedundancy(needs) || servers > SERVERS_OF_SMALL_SITE ? "siteNetwork" : "smallSiteNetwork"]: 1 };
  if (name === "cloud") return { siteNetwork: Number(isRunning && !isInRegion) };
  return isRunning ? { cloudNetwork: 1 } : { cloudVpn: Number(replicas > 0) };
}

/** Counts what all systems at a place of recovery share: the link, the network, the space and the tests. */
export function countPlaceItems(prices: PriceList, needs: PlaceNeeds): Quantities {
  const { place, isInRegion, servers, linkPrice, replicas } = needs;
  const transfer = {
    siteLine: needs.isLinkOwned ? 0 : linkPrice,
    siteBackupLine: needsRedundancy(needs) ? linkPrice : 0,
    [isInRegion ? "crossZoneTraffic" : "crossRegionTraffic"]: (needs.sentBytesPerSecond * YEAR) / 1e12,
  };
  if (place === "new-hardware") return transfer;
  const isAutomatic = replicas > 0 && needs.isAutomatic;
  return {
    ...transfer,
    ...countNetwork(prices, needs),
    ...(place === "second-site" && {
      siteSpace: needs.ownsSpace ? 0 : countUnpaidCabinets(prices, servers),
      dataStorage: needs.terabytes,
    }),
    trafficSteering: Number(isAutomatic && !isInRegion),
    witness: Number(isAutomatic),
    siteUpkeep: findUpkeepShare(needs),
    siteFailoverTests: 1,
  };
}

/** Counts what machines that run at a place of recovery need, besides their licenses. */
export const countRunningItems = ({ name }: PriceList, place: RecoveryPlace, machines: number): Quantities =>
  place === "cloud"
    ? { [name === "cloud" ? "instance" : "cloudInstance"]: machines, volume: machines }
    : { power: machines };

/**
 * Counts what replicas cost. A second site has disks for all the data anyway.
 * @param off the systems that are replicated without running.
 */
export function countReplicaItems(
  { name }: PriceList,
  place: RecoveryPlace,
  { kind, off, terabytes }: { readonly kind: ReplicaKind; readonly off: number; readonly terabytes: number },
): Quantities {
  if (terabytes === 0) return {};
  return {
    [REPLICAS[kind].price]: off,
    ...(place === "cloud" && {
      [name === "cloud" ? "dataStorage" : "cloudStorage"]: terabytes,
      replicaJournal: kind === "disk" && off > 0 ? terabytes : 0,
    }),
  };
}

/** A cloud keeps backups in their region, so a restore in another needs a copy of them, unless one is described. */
export const countRegionalCopy = (backup: RetainedBackup & BackupSchedule, terabytes: number): Quantities =>
  backup.copy || listCopies(backup).some((copy) => isElsewhere(copy) || isMirrored(copy))
    ? {}
    : { remoteBackupStorage: terabytes * findStoredShare(backup) };

/** Leaves out the rent for the space of servers, if their room is the user's own. */
export const omitOwnSpace = (purchases: readonly Purchase[], ownsSpace: boolean): Purchase[] =>
  purchases.filter(({ name }) => !(ownsSpace && name === "colocation"));

/** Lists what servers like those of a scenario cost at a second site while they are off. */
export const buyStandbyServers = ({ prices, repairPrices }: Scenario, count: number): Purchase[] =>
  buyFromPriceList(
    { ...prices, items: { ...prices.items, hardwareSupport: repairPrices.support.price } },
    { server: count, colocation: count, hardwareSupport: count },
  );
