import { isSeparateSiteKind, listSeparateSites } from "../../cluster/failureDomains/separateSites.js";
import type { Purchase, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findCountedLoss } from "../siteLoss/planRecovery.js";
import { countUnpaidCabinets } from "./placeOfRecovery.js";
import { listStaffHoursForSites, nameForRecovery, SHARED_RECOVERY_PURCHASES } from "./recoveryCosts.js";

/** The server that stands ready for the restore of any that dies. */
export const SPARE_SERVER = "spareServer";

/** The purchases that serve every cluster in the same sites. A stack pays for them once. */
export const SHARED_SITE_PURCHASES: readonly string[] = [
  "siteLine",
  "siteBackupLine",
  "siteNetwork",
  "siteSpace",
  SPARE_SERVER,
  ...SHARED_RECOVERY_PURCHASES,
];

/** Returns a name that is equal for purchases of the same thing, for a site with nodes or for a place of recovery. */
export const identifySharedPurchase = ({ name }: Pick<Purchase, "name">): string =>
  ["siteNetwork", "siteSpace"].find((item) => name === nameForRecovery(item)) ?? name;

/** Returns how often several clusters in the same sites buy an item. */
export const countPayingClusters = ({ name }: Pick<Purchase, "name">, clusters: number): number =>
  SHARED_SITE_PURCHASES.includes(name) ? 1 : clusters;

/**
 * Counts the sites with nodes, besides the first. Where the user leases the links between them, each zone is a building
 * that has to be equipped and run, and so counts as a site.
 */
function countAdditionalSites({ spec, prices }: Scenario): number {
  const ownsZones = "siteLine" in prices.items;
  const sites = listSeparateSites(spec.sites, (kind) => isSeparateSiteKind(kind) || (ownsZones && kind === "zone"));
  return Math.max(0, sites.length - 1);
}

/**
 * Returns the quantities of the price items that nodes at several sites need, whatever the architecture.
 * @param linePrice the price of a link that carries the writes, as a multiple of the listed one.
 */
export function countSitePurchases(scenario: Scenario, linePrice: number): Readonly<Record<string, number>> {
  const additional = countAdditionalSites(scenario);
  // A site that is to outlive the first is in another facility, which may rent no less than a cabinet.
  const cabinets = findCountedLoss(scenario) ? additional : 0;
  return {
    siteNetwork: additional,
    siteSpace: cabinets * countUnpaidCabinets(scenario.prices, Math.floor(scenario.spec.nodes / (additional + 1))),
    siteBackupLine: linePrice * additional,
    trafficSteering: listSeparateSites(scenario.spec.sites).length > 0 ? 1 : 0,
    // These are durations, which `listSiteStaffHours` prices.
    siteUpkeep: 0,
    siteFailoverTests: 0,
  };
}

/** Lists the staff hours for running additional sites and testing the failover to them. */
export function listSiteStaffHours(scenario: Scenario): Purchase[] {
  const additional = countAdditionalSites(scenario);
  return additional === 0 ? [] : listStaffHoursForSites(scenario, additional);
}
