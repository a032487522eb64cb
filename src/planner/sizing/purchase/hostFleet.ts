import { countHostsForQuorum, type HostPool } from "../../../cluster/stack/pools/hostPool.js";
import { packFirstFit, packGroups, weighVector } from "../../../cluster/stack/pools/vectorPacking.js";
import { sumResources } from "../../../importers/inventory/inventoryTotals.js";
import type { Resources } from "../../../importers/inventory/inventoryTypes.js";
import { groupBy, maxBy, minBy, range, sum, sumBy, unique } from "../../../kernel/collections.js";
import { bisectFirstTrueInteger } from "../../../kernel/math/bisection.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import { MAX_POOL_HOSTS } from "../../../scenario/stack/poolSchema.js";
import type { StorageLayout } from "./purchaseRequest.js";

/** What a host offers to workloads, after its overhead and with its cores overcommitted. */
export interface UsableHost extends Resources {
  readonly zone?: string | undefined;
}

/** Workloads, the hosts that they have, and the one that is added when those are not enough. */
export interface FleetSpec {
  readonly workloads: readonly (Resources & { readonly count: number })[];
  readonly owned: readonly UsableHost[];
  readonly added: UsableHost;
  /** The share of each resource that may be in use after a loss. */
  readonly maxUtilization: number;
  /** Absent if the hosts do not store the workloads' data. */
  readonly storage?: StorageLayout | undefined;
  readonly quorum?: HostPool["quorum"];
}

/** What a cluster must survive: the loss of its `spares` largest hosts, and that of any one of `zones`, if set. */
export interface Redundancy {
  readonly spares: number;
  readonly zones?: number | undefined;
  /** Lets the remaining hosts fill up completely, whatever the ceiling on their utilization. */
  readonly mayFill?: boolean;
}

/** The resources that a workload needs on its own host, by their names in results. */
const PACKED = { cores: "cores", memory: "memoryBytes", gpus: "gpus" } as const;
export type ResourceName = keyof typeof PACKED | "storage";

const toVector = (resources: Resources): number[] => Object.values(PACKED).map((key) => resources[key]);
const ROUNDING = 1e-9;
/** With more sizes × hosts than this, the workloads without room are not counted, but bounded. */
const MAX_SHORTAGE_WORK = 20_000;

/** Returns the data that hosts can store if no two copies or fragments of it share a host. */
export function computeUsableStorage(capacities: readonly number[], { width, data }: StorageLayout): number {
  const sorted = capacities.toSorted((a, b) => b - a);
  // The j largest hosts hold at most one fragment of each stripe, and the others hold the rest.
  return data * Math.min(...range(width).map((j) => sum(sorted.slice(j)) / (width - j)));
}

/** Hosts that are left after a loss. */
interface Survivors {
  readonly bins: readonly number[][];
  /** The share of each resource that today's workloads use. */
  readonly utilization: Partial<Record<ResourceName, number>>;
  readonly peak: number;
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
  readonly groups: readonly { readonly size: number[]; readonly count: number }[];
  private readonly owned: readonly UsableHost[];
  private readonly survivors = new Map<string, Survivors[]>();
  /** By redundancy and growth factor: the hosts that have room, with or without a quorum. */
  private readonly counts = new Map<string, Map<number, number>>();

  constructor(readonly spec: FleetSpec) {
    this.demand = sumResources(spec.workloads);
    const totals = toVector(this.demand);
    this.groups = [...groupBy(spec.workloads, (workload) => toVector(workload).join()).values()]
      .map((alike) => ({ size: toVector(alike[0]), count: sumBy(alike, ({ count }) => count) }))
      .sort((a, b) => weighVector(b.size, totals) - weighVector(a.size, totals));
    this.owned = spec.owned.toSorted((a, b) => weighVector(toVector(a), totals) - weighVector(toVector(b), totals));
  }

  listHosts = (hosts: number): UsableHost[] => range(hosts).map((host) => this.owned[host] ?? this.spec.added);

  /** Returns the fewest hosts for a multiple of today's workloads; +Infinity if that is more than a pool can have. */
  countHosts(factor: number, redundancy: Redundancy): number {
    const ceiling = redundancy.mayFill ? 1 : this.spec.maxUtilization;
    const isWithinTotals = (hosts: number) =>
      this.listSurvivors(hosts, redundancy).every(({ peak }) => peak * factor <= ceiling + ROUNDING);
    const fits = (hosts: number) => this.listSurvivors(hosts, redundancy).every((left) => this.fits(left, factor));
    // Earlier answers bracket this one, which saves most of the packing when the factor is bisected.
    const known = getOrCompute(this.counts, JSON.stringify(redundancy), () => new Map<number, number>());
    let [least, most] = [Math.max(redundancy.spares + 1, redundancy.zones ?? 1), MAX_POOL_HOSTS + 1];
    for (const [other, count] of known) {
      if (other <= factor) least = Math.max(least, count);
      if (other >= factor) most = Math.min(most, count);
    }
    let hosts = findFirst(findFirst(least, isWithinTotals, most), fits, most);
    known.set(factor, hosts);
    const countLost = () => hosts - Math.min(...this.listSurvivors(hosts, redundancy).map(({ bins }) => bins.length));
    while (hosts <= MAX_POOL_HOSTS && !this.hasQuorum(hosts, countLost())) hosts++;
    return hosts <= MAX_POOL_HOSTS ? hosts : Number.POSITIVE_INFINITY;
  }

  /** Counts the hosts that can fail while today's workloads all find room. */
  countSpares = (hosts: number): number =>
    findFirst(1, (spares) => this.countHosts(1, { spares, mayFill: true }) > hosts, hosts) - 1;

  /** Returns the share of each resource in use after the worst loss of some hosts, and the resource with the highest. */
  measureUtilization(
    hosts: number,
    spares: number,
  ): { limit: ResourceName | null; utilization: Record<string, number> } {
    const all = this.listSurvivors(hosts, { spares }).map(({ utilization }) => utilization);
    const names = Object.keys(all[0]!) as ResourceName[];
    const getShare = (name: ResourceName) => Math.max(...all.map((shares) => shares[name]!));
    const utilization = names.map((name) => [name, getShare(name)] as const);
    return {
      limit: names.length > 0 ? maxBy(names, getShare) : null,
      utilization: Object.fromEntries(utilization.filter(([, share]) => Number.isFinite(share))),
    };
  }

  /**
   * Returns a function that gives the share of the workloads without room while a number of hosts is down. The hosts are
   * then filled completely. As in a pool, the smallest workloads wait, and at most those of the hosts beyond the spares.
   */
  createShortage(hosts: number, factor: number): (down: number) => number {
    const listLeft = (spares: number) => this.listSurvivors(hosts, { spares });
    const fits = (left: Survivors) => this.fits(left, factor);
    const spares = findFirst(1, (down) => !listLeft(down).every(fits), hosts) - 1;
    const groups = this.grow(factor);
    const count = sumBy(groups, (group) => group.count);
    return memoize((down: number) => {
      if (!this.hasQuorum(hosts, down)) return 1;
      if (down <= spares) return 0;
      const bound = (down - spares) / (hosts - spares);
      if (groups.length * hosts > MAX_SHORTAGE_WORK) return bound;
      const waiting = Math.max(...listLeft(down).map(({ bins }) => packFirstFit(groups, bins).left));
      return Math.min(waiting / count, bound);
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

  private hasQuorum = (hosts: number, down: number): boolean =>
    hosts - down >= countHostsForQuorum({ hosts, quorum: this.spec.quorum });

  private grow = (factor: number) =>
    this.groups.map(({ size, count }) => ({ size, count: Math.floor(count * factor + ROUNDING) }));

  private fits(left: Survivors, factor: number): boolean {
    const count = sumBy(this.groups, (group) => Math.floor(group.count * factor + ROUNDING));
    if (count > left.fitting && count < left.tooMany) {
      if (packGroups(this.grow(factor), left.bins)) left.fitting = count;
      else left.tooMany = count;
    }
    return count <= left.fitting;
  }

  /** Lists what is left after each of the worst losses. Data is rebuilt after the loss of hosts, but not of a zone. */
  private listSurvivors(hosts: number, { spares, zones }: Redundancy): Survivors[] {
    const list = (key: string, getLeft: () => UsableHost[][], storage?: StorageLayout) =>
      getOrCompute(this.survivors, `${hosts} ${key}`, () => {
        const distinct = groupBy(getLeft(), (left) => Object.values(sumResources(left)).join());
        return [...distinct.values()].map(([left]) => this.describeSurvivors(left, storage));
      });
    const keys = [...Object.values(PACKED), "storageBytes"] as const;
    const withoutLargest = (key: keyof Resources) =>
      this.listHosts(hosts)
        .sort((a, b) => a[key] - b[key])
        .slice(0, hosts - spares);
    const withoutZone = () => this.listZones(hosts, zones!).map((_, lost, all) => all.toSpliced(lost, 1).flat());
    const afterHosts = list(`${spares}`, () => keys.map(withoutLargest), this.spec.storage);
    return zones ? [...afterHosts, ...list(`${zones} zones`, withoutZone)] : afterHosts;
  }

  private describeSurvivors(hosts: readonly UsableHost[], storage: StorageLayout | undefined): Survivors {
    const { demand } = this;
    const total = sumResources(hosts);
    const shares = Object.entries(PACKED).flatMap(([name, key]) =>
      demand[key] > 0 ? [[name, demand[key] / total[key]]] : [],
    );
    const disks = hosts.map(({ storageBytes }) => storageBytes);
    if (storage && demand.storageBytes > 0)
      shares.push(["storage", demand.storageBytes / computeUsableStorage(disks, storage)]);
    const utilization: Survivors["utilization"] = Object.fromEntries(shares);
    const peak = Math.max(0, ...Object.values(utilization));
    return { bins: hosts.map(toVector), utilization, peak, fitting: 0, tooMany: Number.POSITIVE_INFINITY };
  }
}

/** Finds the first number from `first` up for which a monotone condition holds. It is taken to hold at `last`. */
function findFirst(first: number, holds: (count: number) => boolean, last: number): number {
  let [failed, count] = [first - 1, first];
  for (let step = 1; count < last && !holds(count); step *= 2) [failed, count] = [count, Math.min(last, count + step)];
  return bisectFirstTrueInteger(failed, count, holds);
}
