// What a storage product asks of the hosts that hold its data.
// Sources: Broadcom's KB 428941 and its vSAN planning guide, Red Hat's and Canonical's guides to Ceph pools (min_size),
// Microsoft's guide to pool quorum, and Nutanix's requirements for its redundancy factors and erasure coding strips.

import { majoritySize } from "../../../cluster/quorum/majority.js";
import type { ScenarioWarning } from "../../../cluster/scenarioSection.js";
import { advice, flag, say, setFlag, toTypedText } from "../../../input/format/messages/message.js";
import { range } from "../../../kernel/collections.js";
import type { StorageProduct } from "../../../results/hostDesignSchema.js";
import type { StorageLayout } from "./purchaseRequest.js";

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
export function getStorageRules({ width, data, product, isPair, isMirrored }: StorageLayout): StorageRules {
  if (isPair) return { minHosts: 2, rebuildHosts: 2, tolerated: 1 };
  if (isMirrored) {
    const local = getStorageRules({ width: width / 2, data, product, isPair: product === "s2d" && width === 4 });
    return { minHosts: 2 * local.minHosts, rebuildHosts: 2 * local.rebuildHosts, tolerated: local.tolerated + 1 };
  }
  const redundant = width - data;
  // A mirror that tolerates n failures has 2n + 1 votes.
  const votes = data === 1 ? 2 * redundant + 1 : width;
  if (product === "vsan") return { minHosts: votes, rebuildHosts: votes, tolerated: redundant };
  if (product === "nutanix")
    return { minHosts: data === 1 ? votes : width + redundant, rebuildHosts: width, tolerated: redundant };
  // S2D widens its stripe beyond 2+2 only once it has a host to spare. Its codes with three parities tolerate two.
  if (product === "s2d")
    return {
      minHosts: Math.max(MIN_VOTERS, width + Number(data > 2)),
      rebuildHosts: width,
      tolerated: Math.min(2, redundant),
    };
  if (product === "zfs") return { minHosts: Math.max(MIN_VOTERS, width), rebuildHosts: width, tolerated: redundant };
  // Writes stop below min_size: half of the copies, or one fragment more than the data.
  const tolerated = data === 1 ? Math.floor(width / 2) : Math.max(1, redundant - 1);
  return { minHosts: redundant > 0 ? Math.max(MIN_VOTERS, width) : 1, rebuildHosts: width, tolerated };
}

/** Counts the hosts that can be down, one after another, while the storage keeps its own quorum. vSAN votes for each object instead. */
export function countLossesWithQuorum({ product, isPair }: StorageLayout, hosts: number): number {
  if (isPair || !product || product === "vsan") return hosts - 1;
  const minority = hosts - majoritySize(hosts);
  return product === "s2d" ? Math.min(2, minority) : minority;
}

/** Whether the data stays available when one of several zones is lost. In two zones, that takes a witness in a third place. */
export function survivesZoneLoss(layout: StorageLayout, zones: number): boolean {
  const { width, data, product } = layout;
  if (zones === 2) return layout.isMirrored || (data === 1 && width % 2 === 0);
  const { minHosts, tolerated } = getStorageRules(layout);
  // These place each component in a fault domain of its own.
  if (product === "vsan" || product === "nutanix") return tolerated > 0 && zones >= minHosts;
  return Math.ceil(width / zones) <= tolerated;
}

export const PRODUCT_NAMES: Readonly<Record<StorageProduct, string>> = {
  vsan: "vSAN",
  ceph: "Ceph",
  nutanix: "Nutanix",
  s2d: "S2D",
  zfs: "ZFS",
};

/** Names a layout: "2 copies of the data in vSAN". */
export function describeStorage({ width, data, product, isMirrored }: StorageLayout): string {
  if (isMirrored) return `${describeStorage({ width: width / 2, data, product })} in each zone`;
  const layout =
    data > 1
      ? `data in ${data}+${width - data} erasure coding`
      : `${width} ${width > 1 ? "copies" : "copy"} of the data`;
  return product ? `${layout} on ${PRODUCT_NAMES[product]}` : layout;
}

/** Warns of what a layout does not survive. */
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
  if (!zones || survivesZoneLoss(layout, zones)) return [];
  const enough = range(50, zones + 1).find((more) => survivesZoneLoss(layout, more));
  const mirror = survivesZoneLoss({ ...layout, width: 2, data: 1 }, zones)
    ? say`, or ${flag("--storage", layout.product === "ceph" ? "ceph" : "copies=2")}`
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
  return Math.max(minHosts, rebuildHosts + (layout.isMirrored ? 2 : 1));
}
