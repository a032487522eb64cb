import { packGroups } from "../../../cluster/stack/pools/vectorPacking.js";
import { groupBy, range, sum, sumBy } from "../../../kernel/collections.js";
import { bisect } from "../../../kernel/math/bisection.js";
import type { StorageLayout } from "./purchaseRequest.js";
import { countLossesWithQuorum, getStorageRules } from "./storageRules.js";

/** Returns the share of the raw disks of one pool that is left for data and copies. */
export const findNetShare = ({ profile }: StorageLayout, hosts: number): number =>
  profile ? (1 - Math.min(1, profile.reservedDisks / hosts) / profile.disks) / (1 + profile.spaceOverhead) : 1;

/** Returns the data that hosts can store if no two copies or fragments of it share a host. */
export function computeUsableStorage(capacities: readonly number[], { width, data }: StorageLayout): number {
  const sorted = capacities.toSorted((a, b) => b - a);
  // The j largest hosts hold at most one fragment of each stripe, and the others hold the rest.
  // So three copies on hosts with 20, 10 and 10 TB hold min(40 / 3, 20 / 2, 10 / 1) = 10 TB.
  return data * Math.min(...range(width).map((j) => sum(sorted.slice(j)) / (width - j)));
}

/**
 * Whether a multiple of some VMs fits if each copy of a VM's data stays on one host, as with ZFS replication.
 * @param capacities the raw disks of the hosts.
 */
export function fitsWholeCopies(
  workloads: readonly { readonly storageBytes: number; readonly count: number }[],
  factor: number,
  capacities: readonly number[],
  layout: StorageLayout,
): boolean {
  const copies = Math.min(layout.width, capacities.length);
  const groups = [...groupBy(workloads, ({ storageBytes }) => storageBytes)]
    .filter(([bytes]) => bytes > 0)
    .sort(([a], [b]) => b - a)
    .map(([bytes, alike]) => ({
      size: [bytes],
      count: copies * Math.floor(factor * sumBy(alike, ({ count }) => count)),
    }));
  const pools = capacities.map((bytes) => [bytes * findNetShare(layout, capacities.length)]);
  return packGroups(groups, pools) !== undefined;
}

/**
 * Returns the data that hosts can store if it is to survive the loss of a zone, so that each zone holds only its part of a
 * stripe. Returns 0 if too few zones have a host.
 * @param zones the capacities of the hosts in each.
 */
function computeUsableStorageInZones(zones: readonly (readonly number[])[], layout: StorageLayout): number {
  const { width, data, product } = layout;
  const hasWitnesses = product === "vsan" && zones.length > 2;
  if (hasWitnesses && zones.filter(({ length }) => length > 0).length < getStorageRules(layout).rebuildHosts) return 0;
  if (layout.isMirrored && zones.some(({ length }) => 2 * length < getStorageRules(layout).rebuildHosts)) return 0;

  const perZone = Math.ceil(width / zones.length);
  // With fragments of a given total size, a host holds at most that much, and a zone its share of them.
  const isTooMuch = (size: number): boolean =>
    sumBy(zones, (hosts) =>
      Math.min(
        perZone * size,
        sumBy(hosts, (capacity) => Math.min(capacity, size)),
      ),
    ) <
    width * size * (1 - 1e-12);
  const { low } = bisect([0, sum(zones.flat())], isTooMuch, { maxSteps: 40 });
  return data * low;
}

/**
 * Returns the data that fits once it is rebuilt on the hosts that are left. Too few hosts cannot rebuild it; it then stays
 * degraded where it is, which counts only for a pair or if `mayDegrade` is set. Returns 0 if the loss is not survived.
 * @param zones the raw capacities of the hosts in each zone that the data is spread over.
 * @param left those of the hosts that are left.
 */
export function findStorageAfterLoss(
  layout: StorageLayout,
  zones: readonly (readonly number[])[],
  left: readonly number[],
  mayDegrade: boolean,
): number {
  const { minHosts, rebuildHosts, tolerated } = getStorageRules(layout);
  const all = zones.flat();
  const lost = all.length - left.length;
  const canRebuild = left.length >= rebuildHosts;
  const staysDegraded = mayDegrade || layout.isPair;
  if (
    left.length + tolerated < minHosts ||
    lost > countLossesWithQuorum(layout, all.length) ||
    !(canRebuild || staysDegraded)
  )
    return 0;
  if (zones.length === 1) {
    const disks = canRebuild ? left : all.toSorted((a, b) => a - b).slice(0, rebuildHosts);
    return computeUsableStorage(disks, layout) * findNetShare(layout, disks.length);
  }
  const afterLoss = zones.map((zone, i) =>
    computeUsableStorageInZones(zones.with(i, zone.toSorted((a, b) => b - a).slice(lost)), layout),
  );
  const whole = staysDegraded ? computeUsableStorageInZones(zones, layout) : 0;
  return (
    Math.min(...afterLoss.map((usable) => usable || whole)) *
    findNetShare(layout, left.length / (layout.isMirrored ? 2 : 1))
  );
}
