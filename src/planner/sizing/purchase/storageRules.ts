// What a storage product asks of the hosts that hold its data. docs/reference/inventories.md cites the sources.

import type { ScenarioWarning } from "../../../cluster/scenarioSection.js";
import { advice, flag, say, setFlag, toTypedText } from "../../../input/format/messages/message.js";
import { range, sum, sumBy } from "../../../kernel/collections.js";
import { bisect } from "../../../kernel/math/bisection.js";
import type { StorageLayout, StorageProduct } from "./purchaseRequest.js";

/** The hosts that a layout of data takes. */
export interface StorageRules {
  /** The fewest on which it can be set up, with witnesses and metadata. */
  readonly minHosts: number;
  /** The fewest that must be left to restore its redundancy. */
  readonly rebuildHosts: number;
  /** The hosts of one stripe that can be down while it is read and written. */
  readonly tolerated: number;
}

/** Ceph's monitors need a majority too. */
const MIN_VOTERS = 3;

/** A product that is not known gets the rules of Ceph, which needs no witnesses. */
export function getStorageRules({ width, data, product }: StorageLayout): StorageRules {
  const redundant = width - data;
  // A mirror that tolerates n failures has 2n + 1 votes.
  const votes = data === 1 ? 2 * redundant + 1 : width;
  if (product === "vsan") return { minHosts: votes, rebuildHosts: votes, tolerated: redundant };
  if (product === "nutanix")
    return { minHosts: data === 1 ? votes : width + redundant, rebuildHosts: width, tolerated: redundant };
  // Writes stop below min_size: half of the copies, or one fragment more than the data.
  const tolerated = data === 1 ? Math.floor(width / 2) : Math.max(1, redundant - 1);
  return { minHosts: redundant > 0 ? Math.max(MIN_VOTERS, width) : 1, rebuildHosts: width, tolerated };
}

/** Whether the data stays available when one of several zones is lost. In two zones, that takes a witness in a third place. */
export function survivesZoneLoss(layout: StorageLayout, zones: number): boolean {
  const { width, data, product } = layout;
  if (zones === 2) return data === 1 && width % 2 === 0;
  const { minHosts, tolerated } = getStorageRules(layout);
  // These place each component in a fault domain of its own.
  if (product === "vsan" || product === "nutanix") return tolerated > 0 && zones >= minHosts;
  return Math.ceil(width / zones) <= tolerated;
}

/** Returns the data that hosts can store if no two copies or fragments of it share a host. */
export function computeUsableStorage(capacities: readonly number[], { width, data }: StorageLayout): number {
  const sorted = capacities.toSorted((a, b) => b - a);
  // The j largest hosts hold at most one fragment of each stripe, and the others hold the rest.
  return data * Math.min(...range(width).map((j) => sum(sorted.slice(j)) / (width - j)));
}

/**
 * Returns the data that hosts can store if it is to survive the loss of a zone, so that each zone holds only its part of a
 * stripe. Returns 0 if too few zones have a host.
 * @param zones the capacities of the hosts in each.
 */
export function computeUsableStorageInZones(zones: readonly (readonly number[])[], layout: StorageLayout): number {
  const { width, data, product } = layout;
  const hasWitnesses = product === "vsan" && zones.length > 2;
  if (hasWitnesses && zones.filter(({ length }) => length > 0).length < getStorageRules(layout).rebuildHosts) return 0;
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

const PRODUCT_NAMES: Readonly<Record<StorageProduct, string>> = { vsan: "vSAN", ceph: "Ceph", nutanix: "Nutanix" };

/** Names a layout: "2 copies of the data in vSAN". */
export function describeStorage({ width, data, product }: StorageLayout): string {
  const layout =
    data > 1
      ? `data in ${data}+${width - data} erasure coding`
      : `${width} ${width > 1 ? "copies" : "copy"} of the data`;
  return product ? `${layout} on ${PRODUCT_NAMES[product]}` : layout;
}

/** Warns of what a layout does not survive, and of what it takes for granted. */
export function listStorageWarnings(layout: StorageLayout, zones: number | undefined): ScenarioWarning[] {
  const name = describeStorage(layout);
  if (layout.width === 1)
    return [
      {
        code: "storage-not-redundant",
        ...toTypedText(
          say`With ${name}, VMs stop while their host is down, and lose their data with it.${advice` ${setFlag("--storage", "copies=2", "Use")}.`}`,
        ),
      },
    ];
  if (!zones) return [];
  if (survivesZoneLoss(layout, zones))
    return zones === 2
      ? [
          {
            code: "storage-needs-witness",
            text: "In 2 zones, the storage needs a witness in a third place, which is not priced.",
          },
        ]
      : [];
  const enough = range(50, zones + 1).find((more) => survivesZoneLoss(layout, more));
  const mirror = survivesZoneLoss({ ...layout, width: 2, data: 1 }, zones)
    ? say`, or ${flag("--storage", "copies=2")}`
    : "";
  return [
    {
      code: STORAGE_LOST_WITH_ZONE,
      ...toTypedText(
        say`With ${name} in ${zones} zones, losing a zone stops the data, whatever the number of hosts.${advice` ${setFlag("--zones", enough!, "Use")}${mirror}.`}`,
      ),
    },
  ];
}

/** The code of the warning that the zones which were asked for are not survived. */
export const STORAGE_LOST_WITH_ZONE = "storage-lost-with-zone";

/** Returns the fewest hosts that can restore the redundancy of their data after losing one. */
export function countHostsToRebuild(layout: StorageLayout): number {
  const { minHosts, rebuildHosts } = getStorageRules(layout);
  return Math.max(minHosts, rebuildHosts + 1);
}
