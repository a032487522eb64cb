import { countHostsForQuorum, type HostPool } from "../../../cluster/stack/pools/hostPool.js";
import type { PackingGroup, ResourceVector } from "../../../cluster/stack/pools/vectorPacking.js";
import { countMembers, packGroups, weighVector } from "../../../cluster/stack/pools/vectorPacking.js";
import { sumDisks, sumResources } from "../../../importers/inventory/inventoryTotals.js";
import type { DormantDisks, InventoryWorkload, Resources } from "../../../importers/inventory/inventoryTypes.js";
import { groupBy, maxBy, minBy, range, sumBy, unique } from "../../../kernel/collections.js";
import { bisectFirstTrueInteger } from "../../../kernel/math/bisection.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import { MAX_POOL_HOSTS } from "../../../scenario/stack/poolSchema.js";
import type { Redundancy } from "./chooseSize.js";
import { dropCrowdedMembers, listWithAntiAffinity } from "./keptApart.js";
import type { StorageLayout } from "./purchaseRequest.js";
import { findStorageAfterLoss, fitsWholeCopies } from "./storageCapacity.js";
import type { StorageRules } from "./storageRules.js";
import {
  countHostsToRebuild,
  countLossesWithQuorum,
  getStorageRules,
  PRODUCT_NAMES,
  survivesZoneLoss,
} from "./storageRules.js";

/** With the number of pods, which is absent where it has no limit. */
type PackedResources = Resources & { readonly pods?: number | undefined };

/** What a host offers to workloads, after its overhead and with its cores overcommitted. */
export interface UsableHost extends PackedResources {
  readonly zone?: string | undefined;
}

/** The most hosts that a product allows in one cluster. */
export interface ClusterLimit {
  readonly product: string;
  readonly hosts: number;
}

/** Workloads, the hosts that they have, and the one that is added when those are not enough. */
export interface FleetSpec {
  readonly workloads: readonly (PackedResources & Pick<InventoryWorkload, "count" | "antiAffinity" | "licenses">)[];
  /** What takes only space on the disks. It grows as the workloads do. */
  readonly dormant?: readonly DormantDisks[] | undefined;
  readonly owned: readonly UsableHost[];
  readonly added: UsableHost;
  /** That host before overhead and overcommit, and the ratios of overcommit, if they are known. */
  readonly model?: Resources;
  readonly overcommit?: number;
  readonly memoryOvercommit?: number;
  /** The share of each resource that may be in use after a loss. */
  readonly maxUtilization: number;
  /** Absent if the hosts do not store the workloads' data. */
  readonly storage?: StorageLayout | undefined;
  /** Set if the workloads have data, even if they state no disks. */
  readonly hasData?: boolean;
  /** The zones that the data is spread over. */
  readonly storageZones?: number | undefined;
  readonly quorum?: HostPool["quorum"];
  /** Set if a vote outside the hosts breaks ties. */
  readonly hasWitness?: boolean;
  /** That of the hosts' platform, if it has one. */
  readonly largestCluster?: ClusterLimit | undefined;
  /** The equal clusters that the hosts form, if `buildFleet` creates the fleet. Default: 1. */
  readonly clusters?: number;
}

/** The resources that a workload needs on its own host, by their names in results. */
const PACKED = { cores: "cores", memory: "memoryBytes", gpus: "gpus" } as const;
export type ResourceName = keyof typeof PACKED | "storage";

const toVector = ({ cores, memoryBytes, gpus, pods = 0 }: PackedResources): number[] => [
  cores,
  memoryBytes,
  gpus,
  pods,
];
const ROUNDING = 1e-9;
/** With more workloads than this, or more sizes × hosts, those without room are not counted, but bounded. */
const MAX_SHORTAGE = { workloads: 2000, work: 20_000 } as const;

/** Hosts that are left after a loss. */
interface Survivors {
  readonly bins: readonly number[][];
  /** The share of each resource that today's workloads use. */
  readonly utilization: Partial<Record<ResourceName, number>>;
  /** The raw sizes of their disks, if each copy of a VM's data must fit on one host. */
  readonly pools: readonly number[] | undefined;
  /** The share of the limit on pods, to which no ceiling applies. */
  readonly pods: number;
  /** The most VMs that were found to fit, and the fewest that were found not to. */
  fitting: number;
  tooMany: number;
}

/**
 * Counts the hosts that workloads need as they grow. Growth adds whole workloads of each size; the remaining fractions
 * count toward the totals. A cluster of n hosts has the n smallest owned ones, and then added ones.
 */
export class HostFleet {
  readonly demand: Resources & { readonly count: number };
  /** The workloads of equal size together, the largest first. */
  readonly groups: readonly { readonly size: number[]; readonly count: number; readonly apart: PackingGroup[] }[];
  /** The most workloads that must each have a host of their own; 0 if none must stay apart. */
  readonly mostApart: number;
  readonly clusters: number;
  /** The lower limit of the platform and the storage. */
  readonly largestCluster: ClusterLimit | undefined;
  /** Absent if the hosts store no data. */
  readonly storage: (StorageLayout & StorageRules) | undefined;
  readonly maxHosts: number;
  private readonly owned: readonly UsableHost[];
  private readonly survivors = new Map<string, Survivors[]>();
  /** By redundancy and growth factor: the hosts that have room, with or without a quorum. */
  private readonly counts = new Map<string, Map<number, number>>();

  constructor(readonly spec: FleetSpec) {
    this.demand = { ...sumResources(spec.workloads), storageBytes: sumDisks(this.listDisks()) };
    // A layout needs its hosts even if the sizes of the VMs' disks are not known.
    const isUsed = this.demand.storageBytes > 0 || spec.storage?.product || spec.hasData;
    this.storage = spec.storage && isUsed ? { ...spec.storage, ...getStorageRules(spec.storage) } : undefined;
    this.maxHosts = this.storage?.isPair ? 2 : MAX_POOL_HOSTS;
    this.clusters = spec.clusters ?? 1;
    const { product, profile } = this.storage ?? {};
    const ofStorage = product && profile && { product: PRODUCT_NAMES[product], hosts: profile.mostHosts };
    const isLower = ofStorage && ofStorage.hosts < (spec.largestCluster?.hosts ?? Number.POSITIVE_INFINITY);
    this.largestCluster = isLower ? ofStorage : spec.largestCluster;
    this.mostApart = [...countMembers(spec.workloads).values()].reduce((most, count) => Math.max(most, count), 0);
    const totals = toVector(this.demand);
    this.groups = [...groupBy(spec.workloads, (workload) => toVector(workload).join()).values()]
      .map((alike) => {
        const size = toVector(alike[0]);
        const apart = alike.flatMap(({ count, antiAffinity }) => (antiAffinity ? { size, count, antiAffinity } : []));
        return { size, count: sumBy(alike, ({ count }) => count), apart };
      })
      .sort((a, b) => weighVector(b.size, totals) - weighVector(a.size, totals));
    this.owned = spec.owned.toSorted((a, b) => weighVector(toVector(a), totals) - weighVector(toVector(b), totals));
  }

  /** Lists the disks of all VMs, whether they run or not. */
  listDisks(): DormantDisks[] {
    return [...this.spec.workloads, ...(this.spec.dormant ?? [])];
  }

  /** The cluster that has the least room, by itself. */
  get fullest(): HostFleet {
    return this;
  }

  /** Lists each cluster by itself. */
  listClusters(): readonly HostFleet[] {
    return [this];
  }

  listHosts = (hosts: number): UsableHost[] => range(hosts).map((host) => this.owned[host] ?? this.spec.added);

  /** Returns the fewest hosts for a multiple of today's workloads; +Infinity if that is more than a pool can have. */
  countHosts(factor: number, redundancy: Redundancy): number {
    const isWithinTotals = (hosts: number) =>
      this.listSurvivors(hosts, redundancy).every(
        ({ utilization, pods }) =>
          Math.max(
            pods,
            ...Object.entries(utilization).map(([name, share]) => share / this.getCeiling(name, redundancy.mayFill)),
          ) *
            factor <=
          1 + ROUNDING,
      );
    const fits = (hosts: number) => this.listSurvivors(hosts, redundancy).every((left) => this.fits(left, factor));
    // Earlier answers bracket this one, which saves most of the packing when the factor is bisected.
    const known = getOrCompute(this.counts, JSON.stringify(redundancy), () => new Map<number, number>());
    let least = Math.max(
      redundancy.spares + Math.max(1, this.mostApart),
      redundancy.zones ?? 1,
      this.storage?.minHosts ?? 1,
    );
    let most = this.maxHosts + 1;
    for (const [other, count] of known) {
      if (other <= factor) least = Math.max(least, count);
      if (other >= factor) most = Math.min(most, count);
    }
    if (this.storage && redundancy.spares > countLossesWithQuorum(this.storage, this.maxHosts))
      return Number.POSITIVE_INFINITY;
    if (least > this.maxHosts) return Number.POSITIVE_INFINITY;
    let hosts = findFirst(findFirst(least, isWithinTotals, most), fits, most);
    known.set(factor, hosts);
    const countLost = () => hosts - Math.min(...this.listSurvivors(hosts, redundancy).map(({ bins }) => bins.length));
    while (hosts <= this.maxHosts && !this.hasQuorum(hosts, countLost())) hosts++;
    return hosts <= this.maxHosts ? hosts : Number.POSITIVE_INFINITY;
  }

  /** Returns the share of a resource that may be in use: by the rules or, with `mayFill`, at all. */
  getCeiling(resource: string, mayFill = false): number {
    const profile = resource === "storage" ? this.storage?.profile : undefined;
    return mayFill ? (profile?.fullAt ?? 1) : (profile?.maxFill ?? this.spec.maxUtilization);
  }

  /** Counts the hosts that can fail while today's workloads all find room. */
  countSpares = (hosts: number): number =>
    findFirst(1, (spares) => this.countHosts(1, { spares, mayFill: true }) > hosts, hosts / this.clusters) - 1;

  /** Counts the fewest hosts that can rebuild the data after losing one, however large their disks. */
  countHostsToRebuild(): number {
    const canRebuild = (hosts: number) =>
      this.listSurvivors(hosts, { spares: 1 }).every(({ utilization }) => Number.isFinite(utilization.storage));
    return findFirst(countHostsToRebuild(this.storage!), canRebuild, MAX_POOL_HOSTS);
  }

  /** Returns the share of each resource in use after the worst loss of some hosts or of one of `zones`, and the resource with the highest. */
  measureUtilization(
    hosts: number,
    spares: number,
    zones?: number,
  ): { limit: ResourceName | null; isLimitedByPods?: true; utilization: Record<string, number> } {
    const survivors = this.listSurvivors(hosts, { spares, zones, mayFill: true });
    const all = survivors.map(({ utilization }) => utilization);
    const pods = Math.max(...survivors.map((left) => left.pods));
    const names = Object.keys(all[0]!) as ResourceName[];
    const getShare = (name: ResourceName) => Math.max(...all.map((shares) => shares[name]!));
    const utilization = names.map((name) => [name, getShare(name)] as const);
    return {
      limit: names.length > 0 ? maxBy(names, (name) => getShare(name) / this.getCeiling(name)) : null,
      ...(utilization.every(([name, share]) => pods > share / this.getCeiling(name)) &&
        pods > 0 && { isLimitedByPods: true }),
      utilization: Object.fromEntries(
        [...utilization, ...(pods > 0 ? [["pods", pods] as const] : [])].filter(([, share]) => Number.isFinite(share)),
      ),
    };
  }

  /**
   * Returns a function that gives the share of the workloads without room while a number of hosts is down. The hosts are
   * then filled completely. At most the workloads of the hosts beyond the spares wait.
   */
  createShortage(hosts: number, factor: number): (down: number) => number {
    const listLeft = (spares: number) => this.listSurvivors(hosts, { spares });
    const fits = (left: Survivors) => this.fits(left, factor);
    const spares = findFirst(1, (down) => !listLeft(down).every(fits), hosts) - 1;
    const groups = this.grow(factor);
    const count = sumBy(groups, (group) => group.count);
    return memoize((down: number) => {
      const { minHosts = 0, tolerated, isMirrored } = this.storage ?? {};
      if (!this.hasQuorum(hosts, down) || hosts - down < (isMirrored ? minHosts / 2 : minHosts - (tolerated ?? 0)))
        return 1;
      const withoutData = tolerated === 0 ? down / hosts : 0;
      if (down <= spares) return withoutData;
      const bound = (down - spares) / (hosts - spares);
      if (count > MAX_SHORTAGE.workloads || groups.length * hosts > MAX_SHORTAGE.work)
        return Math.max(withoutData, bound);
      const most = Math.ceil(bound * count);
      const placed = this.mostApart > hosts - down ? dropCrowdedMembers(groups, hosts - down) : groups;
      const crowded = count - sumBy(placed, (group) => group.count);
      const waiting = crowded + Math.max(...listLeft(down).map(({ bins }) => countLeftOut(placed, bins, most)));
      return Math.max(withoutData, Math.min(waiting / count, bound));
    });
  }

  /** Lists the hosts in each zone. Owned hosts keep theirs if they have that many; the others fill the emptiest. */
  listZones(hosts: number, count: number): UsableHost[][] {
    const names = unique(this.owned.map(({ zone }) => zone));
    const zones = range(count).map((): UsableHost[] => []);
    // Which of the owned hosts a smaller cluster would keep is open, so it is spread evenly.
    const keepsZones = names.length === count && hosts >= this.owned.length;
    for (const [i, host] of this.listHosts(hosts).entries()) {
      const own = keepsZones && i < this.owned.length ? zones[names.indexOf(host.zone)] : undefined;
      (own ?? minBy(zones, ({ length }) => length)).push(host);
    }
    return zones;
  }

  hasQuorum = (hosts: number, down: number): boolean =>
    hosts - down >=
    countHostsForQuorum({
      hosts,
      quorum: this.spec.quorum && this.spec.hasWitness ? { votes: hosts + 1 } : this.spec.quorum,
    });

  private grow = (factor: number): PackingGroup[] =>
    this.groups.flatMap(({ size, count, apart }) =>
      listWithAntiAffinity({ size, count: Math.floor(count * factor + ROUNDING) }, apart),
    );

  private fits(left: Survivors, factor: number): boolean {
    const count = sumBy(this.groups, (group) => Math.floor(group.count * factor + ROUNDING));
    if (count > left.fitting && count < left.tooMany) {
      if (packGroups(this.grow(factor), left.bins) && this.fitsPools(left, factor)) left.fitting = count;
      else left.tooMany = count;
    }
    return count <= left.fitting;
  }

  private fitsPools = ({ pools }: Survivors, factor: number): boolean =>
    !pools || fitsWholeCopies(this.listDisks(), factor, pools, this.storage!);

  /** Lists what is left after each of the worst losses. Data is rebuilt after the loss of hosts, but not of a zone. */
  private listSurvivors(hosts: number, { spares, zones, mayFill, mayDegrade = mayFill }: Redundancy): Survivors[] {
    const list = (key: string, getLeft: () => UsableHost[][], countsStorage = false) =>
      getOrCompute(this.survivors, `${hosts} ${key}`, () => {
        const distinct = groupBy(getLeft(), (left) => Object.values(sumResources(left)).join());
        return [...distinct.values()].map(([left]) =>
          this.describeSurvivors(left, countsStorage ? this.measureStorage(left, hosts, mayDegrade) : undefined),
        );
      });
    const keys = [...Object.values(PACKED), "storageBytes"] as const;
    const withoutLargest = (key: keyof Resources) =>
      this.listHosts(hosts)
        .sort((a, b) => a[key] - b[key])
        .slice(0, hosts - spares);
    const withoutZone = () => this.listZones(hosts, zones!).map((_, lost, all) => all.toSpliced(lost, 1).flat());
    const afterHosts = list(`${spares} ${Boolean(this.storage && mayDegrade)}`, () => keys.map(withoutLargest), true);
    return zones ? [...afterHosts, ...list(`${zones} zones`, withoutZone)] : afterHosts;
  }

  /** Returns the share of the storage in use after a loss. */
  private measureStorage(left: readonly UsableHost[], hosts: number, mayDegrade = false): number | undefined {
    const {
      storage,
      spec: { storageZones },
    } = this;
    if (!storage) return undefined;
    // If no size is known at all, only the number of hosts counts.
    const least = this.demand.storageBytes + this.spec.added.storageBytes > 0 ? 0 : 1;
    const toDisks = (some: readonly UsableHost[]) => some.map(({ storageBytes }) => storageBytes || least);
    const zones =
      storageZones && survivesZoneLoss(storage, storageZones)
        ? this.listZones(hosts, storageZones)
        : [this.listHosts(hosts)];
    const usable = findStorageAfterLoss(storage, zones.map(toDisks), toDisks(left), mayDegrade);
    return usable > 0 ? this.demand.storageBytes / usable : Number.POSITIVE_INFINITY;
  }

  private describeSurvivors(hosts: readonly UsableHost[], storage: number | undefined): Survivors {
    const { demand } = this;
    const total = sumResources(hosts);
    const shares = Object.entries(PACKED).flatMap(([name, key]) =>
      demand[key] > 0 ? [[name, demand[key] / total[key]]] : [],
    );
    if (storage !== undefined) shares.push(["storage", storage]);
    const pods = this.spec.added.pods === undefined ? 0 : demand.count / sumBy(hosts, (host) => host.pods!);
    const utilization: Survivors["utilization"] = Object.fromEntries(shares);
    const hasPools = storage && this.storage!.product === "zfs";
    const pools = hasPools ? hosts.map(({ storageBytes }) => storageBytes) : undefined;
    return { bins: hosts.map(toVector), utilization, pools, pods, fitting: 0, tooMany: Number.POSITIVE_INFINITY };
  }
}

/**
 * Estimates how many items find no room, trying to leave out up to `most`. The items of a failed host are of all sizes, so their share is at least
 * that of the scarcest resource which is missing. It is larger if the packing fails even without that many of the largest.
 */
function countLeftOut(groups: readonly PackingGroup[], bins: readonly ResourceVector[], most: number): number {
  const getDemand = (d: number) => sumBy(groups, ({ size, count }) => size[d]! * count);
  const getMissingShare = (d: number) =>
    getDemand(d) > 0 ? 1 - sumBy(bins, (bin) => bin[d]!) / getDemand(d) : -Infinity;
  const scarcest = maxBy(range(groups[0]!.size.length), getMissingShare);
  const order = groups.toSorted((a, b) => b.size[scarcest]! - a.size[scarcest]!);
  const fitsWithout = (items: number): boolean => {
    let rest = items;
    const omitted = new Map(
      order.map((group) => {
        const count = Math.min(rest, group.count);
        rest -= count;
        return [group, count];
      }),
    );
    return (
      packGroups(
        groups.map((group) => ({ ...group, count: group.count - omitted.get(group)! })),
        bins,
      ) !== undefined
    );
  };
  const inProportion = getMissingShare(scarcest) * sumBy(groups, ({ count }) => count);
  return Math.max(findFirst(0, fitsWithout, most), inProportion);
}

/** Finds the first number from `first` up for which a monotone condition holds. It is taken to hold at `last`. */
function findFirst(first: number, holds: (count: number) => boolean, last: number): number {
  let failed = first - 1;
  let count = first;
  for (let step = 1; count < last && !holds(count); step *= 2) [failed, count] = [count, Math.min(last, count + step)];
  return bisectFirstTrueInteger(failed, count, holds);
}
