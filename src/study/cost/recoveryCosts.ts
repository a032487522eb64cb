import type { ClusterDesign } from "../../architectures/architecture.js";
import { listOccupiedPlaces } from "../../cluster/failureDomains/separateSites.js";
import { isPlacePrepared, keepsReplica } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { HOUR, YEAR } from "../../input/units/timeConstants.js";
import type { PriceListItem, Purchase, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { SecondSite } from "../siteLoss/asRecoveryStrategy.js";
import { countOwnedLinks, findSentRate, sizeRecoveryLink, sumDataSize } from "../siteLoss/recoveryLink.js";
import { countRecoveryNodes } from "../siteLoss/recoveryNodes.js";
import { staysInRegion } from "../siteLoss/standby.js";
import { countServerHours } from "./staffHours.js";

const TERABYTE = 1e12;

/** The name of a purchase for the place of recovery. */
export const nameForRecovery = (item: string): string => `${item} for recovery`;

const UPKEEP = "staffHour for other sites";
const TESTS = "staffHour for DR tests";

/** The purchases for a place of recovery that serve every cluster there. */
export const SHARED_RECOVERY_PURCHASES: readonly string[] = [
  ...["siteNetwork", "siteSpace", "cloudNetwork"].map(nameForRecovery),
  UPKEEP,
  TESTS,
];

/** The items of a price list that only a place of recovery needs. */
export const RECOVERY_ONLY_PRICES = [
  "cloudNetwork",
  "cloudInstance",
  "cloudStorage",
  "replicaReceiver",
  "vmReplication",
  "standbyUpkeep",
] as const;

type StoredDesign = Pick<ClusterDesign, "buys" | "recoveryPoint"> & Partial<Pick<ClusterDesign, "model">>;
type Quantities = Readonly<Record<string, number>>;

/**
 * Whether a recovery strategy has a price. The link for a mere
 * backup is counted only if the targets depend on it.
 */
function paysForRecovery({ siteLoss: { recovery }, spec, objectives }: Scenario, { buys }: StoredDesign): boolean {
  if (recovery.strategy === "none" || spec.recovery) return false;
  const [lostPlace] = objectives.lostPlaces ?? [];
  const hasBackup = spec.backup.isKept === true || buys.backup;
  return (
    recovery.isStated || (lostPlace !== undefined && hasBackup && listOccupiedPlaces(spec, lostPlace).length === 0)
  );
}

/** Returns the share of a cabinet that this many servers leave unpaid, since each already pays for its own space. */
export function countUnpaidCabinets({ prices: { items } }: Pick<Scenario, "prices">, servers: number): number {
  const { siteSpace, colocation } = items;
  return siteSpace?.amount ? Math.max(0, 1 - (servers * (colocation?.amount ?? 0)) / siteSpace.amount) : 0;
}

/** Lists the staff hours for testing a recovery at another site, and for running this many of them. */
export function listStaffHoursForSites({ prices }: Pick<Scenario, "prices">, running: number): Purchase[] {
  const { staffHour: price, siteUpkeep, siteFailoverTests } = prices.items;
  if (!price) return [];
  return [
    { name: UPKEEP, quantity: (running * (siteUpkeep?.amount ?? 0)) / HOUR, price, duration: siteUpkeep },
    { name: TESTS, quantity: (siteFailoverTests?.amount ?? 0) / HOUR, price, duration: siteFailoverTests },
  ];
}

/**
 * Lists what a recovery strategy costs before any loss. What is rented on the day is not included.
 * @param secondSite given if the strategy stands for an architecture's second site.
 */
export function listRecoveryPurchases(scenario: Scenario, design: StoredDesign, secondSite?: SecondSite): Purchase[] {
  if (!paysForRecovery(scenario, design)) return [];
  const { items } = scenario.prices;
  const { recovery } = scenario.siteLoss;
  const isPrepared = isPlacePrepared(recovery);
  const place = secondSite ?? describePlace(scenario, design);
  const quantities = {
    ...countTransfer(scenario, design, place),
    ...(isPrepared && countPlace(scenario, design, place)),
  };
  const prices: Readonly<Record<string, PriceListItem>> = {
    ...items,
    hardwareSupport: scenario.repairPrices.support.price,
  };
  const purchases = Object.entries(quantities).flatMap(([item, quantity]): Purchase[] => {
    const price = prices[item];
    const duration = item === "server" ? items.writtenOff : undefined;
    return price ? [{ name: nameForRecovery(item), quantity, price, lifetime: duration?.amount, duration }] : [];
  });
  const needsUpkeep = keepsReplica(recovery.strategy) && !place.isInRegion;
  return [...purchases, ...(isPrepared ? listStaffHoursForSites(scenario, needsUpkeep ? 1 : 0) : [])];
}

function describePlace(scenario: Scenario, design: StoredDesign): SecondSite {
  const isFullSize = scenario.siteLoss.recovery.strategy === "hot-standby";
  const servers = isFullSize ? scenario.spec.nodes : countRecoveryNodes({ scenario, design });
  return { servers, isInRegion: staysInRegion(scenario), isSynchronous: false };
}

function countTransfer(
  scenario: Scenario,
  design: StoredDesign,
  { isInRegion, isSynchronous }: SecondSite,
): Quantities {
  if (scenario.state === "stateless") return {};
  const { priceFactor } = sizeRecoveryLink(scenario, design, isSynchronous);
  const traffic = isInRegion ? "crossZoneTraffic" : "crossRegionTraffic";
  return {
    siteLine: priceFactor * (1 - countOwnedLinks(scenario)),
    siteBackupLine: keepsReplica(scenario.siteLoss.recovery.strategy) ? priceFactor : 0,
    [traffic]: (findSentRate(scenario, design) * YEAR) / TERABYTE,
  };
}

function countPlace(scenario: Scenario, design: StoredDesign, { servers, isInRegion }: SecondSite): Quantities {
  const { prices, siteLoss } = scenario;
  const { strategy, place, automatic } = siteLoss.recovery;
  const hasReplica = keepsReplica(strategy);
  const terabytes = sumDataSize(scenario, design) / TERABYTE;
  const running = strategy === "hot-standby" ? servers : strategy === "warm-standby" ? 1 : 0;
  const isFar = !isInRegion;
  const isOwn = place === "second-site" && "server" in prices.items;
  const common = {
    staffHour: countServerHours(running),
    loadBalancer: isOwn || running > 0 ? design.buys.loadBalancers : 0,
    trafficSteering: hasReplica && isFar ? 1 : 0,
    witness: automatic ? 1 : 0,
    softwareLicence: running,
  };
  if (isOwn)
    return {
      ...common,
      siteNetwork: 1,
      siteSpace: countUnpaidCabinets(scenario, servers),
      server: servers,
      colocation: servers,
      hardwareSupport: servers,
      power: running,
      replicaReceiver: strategy === "pilot-light" && terabytes > 0 ? 1 : 0,
      dataStorage: terabytes,
    };
  const [network, instance, storage] =
    "instance" in prices.items
      ? ["siteNetwork", "instance", "dataStorage"]
      : ["cloudNetwork", "cloudInstance", "cloudStorage"];
  return {
    ...common,
    [network]: isFar ? 1 : 0,
    [instance]: running,
    volume: running,
    replicaReceiver: strategy === "pilot-light" && terabytes > 0 ? 1 : 0,
    [storage]: hasReplica ? terabytes : 0,
  };
}
