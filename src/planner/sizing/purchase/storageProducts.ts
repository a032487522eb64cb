// The defaults of each storage product, from `hosts.storage` in the presets.

import type { ScenarioWarning } from "../../../cluster/scenarioSection.js";
import type { InventoryHost } from "../../../importers/inventory/inventoryTypes.js";
import { buildDistribution } from "../../../input/distributions/buildFromNotation.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { formatPlatformName } from "../../../platforms/productNames.js";
import type { PlatformName } from "../../../platforms/registry.js";
import type { StorageProduct } from "../../../results/hostDesignSchema.js";
import type { PurchaseRequest, StatedStorage, StorageLayout, StorageProfile } from "./purchaseRequest.js";
import { takesWitness, warnOfMissingLayout } from "./storageLayouts.js";
import { PRODUCT_NAMES } from "./storageRules.js";

/** The products of each platform, the usual one first. */
const PRODUCTS_BY_PLATFORM: Partial<Record<PlatformName, readonly StorageProduct[]>> = {
  vsphere: ["vsan", "nutanix"],
  proxmox: ["ceph", "zfs"],
  windows: ["s2d", "nutanix"],
  ceph: ["ceph"],
};

const ONLY_PLATFORMS: Partial<Record<StorageProduct, PlatformName>> = {
  vsan: "vsphere",
  s2d: "windows",
  zfs: "proxmox",
};

/** Returns the platform that the stated storage or reserve is a part of, if any. */
export function findImpliedPlatform({ storage, hostOverhead }: PurchaseRequest): PlatformName | undefined {
  if (typeof hostOverhead === "string") return "kubernetes";
  return typeof storage === "object" ? storage.product && ONLY_PLATFORMS[storage.product] : undefined;
}

/** What decides how hosts store their data. */
export interface StorageContext {
  readonly request: PurchaseRequest;
  readonly platform: PlatformName | undefined;
  readonly defaults: PresetDefaultsTracker;
}

const getStated = ({ request: { storage } }: StorageContext): StatedStorage =>
  typeof storage === "object" ? storage : {};

/** Lists the products that a request allows. A layout without a product is one of the platform's usual product. */
function listProducts(context: StorageContext): readonly StorageProduct[] {
  const { product, width } = getStated(context);
  const ofPlatform = (context.platform && PRODUCTS_BY_PLATFORM[context.platform]) ?? [];
  return product ? [product] : width ? ofPlatform.slice(0, 1) : ofPlatform;
}

/** Finds the product that can keep the data on just two hosts, if the request allows that. */
export function findProductForPair(context: StorageContext): StorageProduct | undefined {
  const {
    request: { witness, witnessKind, zones = 1, storage },
    defaults,
  } = context;
  const { width = 2, product: stated } = getStated(context);
  if (witness === false || zones > 2 || width !== 2 || typeof storage === "string") return undefined;
  return listProducts(context).find(
    (product) =>
      Number(defaults.rawValue(`hosts.storage.${product}.fewestHosts`)) === 2 &&
      (stated || takesWitness(product, witnessKind)),
  );
}

/** Says so if the stated product is not one of the platform. */
function warnOfForeignProduct(context: StorageContext): ScenarioWarning[] {
  const { product } = getStated(context);
  const { platform } = context;
  if (!product || !platform || PRODUCTS_BY_PLATFORM[platform]?.includes(product) !== false) return [];
  return [
    {
      code: "platform-lacks-mode",
      text: `${formatPlatformName(platform)} does not offer ${PRODUCT_NAMES[product]}, so hasim can confirm no target. If an add-on provides that, leave out the platform`,
    },
  ];
}

/** Warns of what a design asks for that does not exist. Its figures stand, but it meets no target. */
export const warnOfUnbuildable = (
  context: StorageContext,
  { storage, hasWitness }: { readonly storage?: StorageLayout | undefined; readonly hasWitness?: boolean },
): ScenarioWarning[] => [
  ...warnOfForeignProduct(context),
  ...warnOfMissingLayout(storage, context.request, hasWitness),
];

/** What of a host its storage depends on. */
export type StorageHost = Pick<InventoryHost, "cores" | "memoryBytes" | "disks">;

/** Fills in how hosts of a size store their data. Stated values win. */
export function resolveStorageLayout(context: StorageContext, host: StorageHost, isPair = false): StorageLayout {
  const { request, defaults } = context;
  const product = isPair ? findProductForPair(context) : listProducts(context)[0];
  const isStretched = request.zones === 2 && !isPair;
  const presets = [
    ...(isStretched ? [`hosts.storage.${product}.stretchedCopies`] : []),
    `hosts.storage.${product}.copies`,
    "hosts.dataCopies",
  ];
  const {
    width = isPair
      ? 2
      : defaults.count(
          "storage",
          presets.find((id) => defaults.has(id)),
        ),
    data = 1,
  } = getStated(context);
  if (!product) return { width, data };
  // The others spread their copies over both zones.
  const isMirrored =
    isStretched && (product === "vsan" ? data > 1 || width === 3 : product === "s2d" || product === "nutanix");
  const profile = resolveProfile(context, { width, data, product }, host);
  return { width: isMirrored ? 2 * width : width, data, product, isPair, isMirrored, profile };
}

/** A small host is taken to have at most one disk for this much of each. */
const HOST_PER_DISK = { cores: 4, memoryBytes: 32 * 1024 * 1024 * 1024 };

function resolveProfile(
  context: StorageContext,
  { width, data, product }: StorageLayout,
  host: StorageHost,
): StorageProfile {
  const { request, platform, defaults } = context;
  const stated = getStated(context);
  const read = (type: "count" | "data" | "fraction", key: string, otherwise = 0): number => {
    const preset = `hosts.storage.${product}.${key}`;
    return defaults.has(preset) ? defaults[type](preset) : otherwise;
  };
  const roomForDisks = Math.floor(
    Math.min(host.cores / HOST_PER_DISK.cores, host.memoryBytes / HOST_PER_DISK.memoryBytes),
  );
  const disks =
    stated.disks ?? host.disks ?? Math.max(1, Math.min(roomForDisks, defaults.count("hosts.storage.disks")));
  // A stated overhead is the whole one, and the daemons on Kubernetes are among its pods.
  const hasOwnOverhead = request.hostOverhead === undefined && platform !== "kubernetes";
  const isOlderVsan = product === "vsan" && width === 4 && data === 3;
  const rebuildsUpTo = read("fraction", "rebuildsUpTo", 1);
  const maxFill = Math.min(rebuildsUpTo, request.maxUtilization ?? read("fraction", "maxFill"));
  const coresPerDisk = hasOwnOverhead ? read("count", "coresPerDisk") : 0;
  const getUsualInterval = () => buildDistribution(defaults.law("replication.proxmox-zfs.lag")).mean * 2;
  return {
    spaceOverhead: isOlderVsan ? 0 : read("fraction", "spaceOverhead"),
    disks,
    hasDaemonPerDisk: coresPerDisk > 0,
    reservedDisks: read("count", "reservedDisks"),
    cores: hasOwnOverhead ? read("count", "cores") + disks * coresPerDisk : 0,
    memoryBytes: hasOwnOverhead ? read("data", "memory") + disks * read("data", "memoryPerDisk") : 0,
    maxFill,
    rebuildsUpTo,
    fullAt: Math.max(maxFill, read("fraction", "fullAt", 1)),
    mostHosts:
      (request.zones === 2 && read("count", "mostStretchedHosts")) ||
      read("count", "mostHosts", Number.POSITIVE_INFINITY),
    interval: product === "zfs" ? (stated.interval ?? getUsualInterval()) : 0,
  };
}
