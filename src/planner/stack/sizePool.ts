import { countHostsNeeded } from "../../cluster/stack/pools/homePlacement.js";
import { countHostsForQuorum, type HostPool } from "../../cluster/stack/pools/hostPool.js";
import { minBy, range } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { PoolSize } from "../../results/poolCapacityResultSchema.js";
import type { ServiceStackSpec } from "../../scenario/resolvedScenarioTypes.js";
import { MAX_POOL_HOSTS } from "../../scenario/stack/poolSchema.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import type { HostPatching } from "../../study/stack/pools/hostMaintenance.js";
import { minNodesToSurviveZoneLoss, NEGLIGIBLE_GAIN } from "../designs/kOutOfN.js";
import { evaluatePoolSize } from "./evaluatePoolSize.js";

/** Returns the fewest hosts on which every replica runs, with a quorum, after the loss of some. */
export function countSafeHosts(pool: HostPool, spares = 1): number {
  let hosts = Math.max(countHostsNeeded(pool) + spares, pool.sites.length);
  while (hosts - spares < countHostsForQuorum({ ...pool, hosts })) hosts++;
  return hosts;
}

/** A cluster on a pool only takes room, so its downtime does not show what a spare host is worth. */
export const holdsClusters = ({ members }: ServiceStackSpec, pool: number): boolean =>
  members.some(({ own }) => own?.kind === "cluster" && own.pool === pool);

/** The numbers of spares that are always compared, and the most that are tried one by one. */
const SPARES = { shown: 3, searched: 30 } as const;
/** Without targets, downtime within this ratio of the least counts as nearly the least. */
const NEARLY_LEAST = 1.1;
/** The search ends when one more host shortens no service's downtime by more than this ratio. */
const NO_GAIN = 1.001;

/**
 * Compares sizes of a pool, from the smallest up, and chooses one.
 * @param safe the fewest hosts that may be chosen, unless `mayWeaken` is set and the cost of downtime justifies fewer.
 */
export function sizePool(
  today: ServiceStackWithDesigns,
  index: number,
  { safe, mayWeaken }: { readonly safe: number; readonly mayWeaken: boolean },
  patching: HostPatching,
): { readonly sizes: PoolSize[]; readonly chosen: PoolSize; readonly targets: number } {
  const { pool, isSized } = today.stack.pools![index]!;
  const evaluate = memoize((hosts: number) => evaluatePoolSize(today, index, hosts, patching));
  const getSize = (hosts: number): PoolSize => evaluate(hosts).size;
  const fewest = countSafeHosts(pool, 0);
  const { targets, size: smallest } = evaluate(fewest);
  const floor = mayWeaken && smallest.cost.downtime !== null && !holdsClusters(today.stack, index) ? fewest : safe;
  const counts = new Set([safe, ...(isSized ? [pool.hosts] : [])]);
  const listSizes = () => [...counts].sort((a, b) => a - b).map(getSize);
  const choose = () =>
    chooseSize(
      listSizes().filter(({ hosts }) => hosts >= floor),
      targets,
    );
  /** Adds sizes from `first` up, until one more host changes nothing or is no longer the best choice. */
  const search = (first: number, atLeast: number): void => {
    for (const hosts of range(SPARES.searched, first).filter((count) => count <= MAX_POOL_HOSTS)) {
      counts.add(hosts);
      if (hosts < first + atLeast) continue;
      const best = choose();
      const now = listDowntimes(getSize(hosts));
      const hasGained = listDowntimes(getSize(hosts - 1)).some((down, i) => down > NO_GAIN * now[i]!);
      if (!hasGained || (best.hosts < hosts && best.missed.length === 0)) return;
    }
  };
  search(fewest, SPARES.shown);
  search(safe, 1);
  // Surviving the loss of a site takes many more hosts at once.
  if (pool.sites.length > 1) search(minNodesToSurviveZoneLoss(countHostsNeeded(pool), pool.sites.length), 1);
  return { sizes: listSizes(), chosen: choose(), targets };
}

const listDowntimes = ({ services }: PoolSize): number[] =>
  Object.values(services).map(({ downtimePerYear }) => downtimePerYear);

/** @param sizes from the smallest up. */
function chooseSize(sizes: readonly PoolSize[], targets: number): PoolSize {
  const fewestMissed = Math.min(...sizes.map(({ missed }) => missed.length));
  const best = sizes.filter(({ missed }) => missed.length === fewestMissed);
  const isPriced = best[0]!.cost.downtime !== null;
  // A target that is out of reach gets no fewer hosts than one that is barely within it.
  const ratio = fewestMissed > 0 ? 1 + NEGLIGIBLE_GAIN : isPriced || targets > 0 ? undefined : NEARLY_LEAST;
  const least = listDowntimes(sizes.at(-1)!);
  const eligible = best.filter(
    (size) => !ratio || listDowntimes(size).every((down, i) => down <= ratio * least[i]! + 1),
  );
  return eligible.length > 0 ? minBy(eligible, ({ cost }) => cost.total) : best.at(-1)!;
}
