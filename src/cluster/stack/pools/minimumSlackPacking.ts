import { groupBy, sum } from "../../../kernel/collections.js";
import type { CompiledPool } from "./hostPool.js";

/** The number of combinations tried for one host, and the number of different sizes beyond which none is. */
const SEARCH_LIMITS = { steps: 5000, sizes: 24 } as const;

/**
 * Fills one host after another with the combination of sizes that leaves the least unused, always including the largest
 * remaining replica (minimum bin slack: J. N. D. Gupta and J. C. Ho, Production Planning & Control 10, 1999). With few
 * different sizes this often needs fewer hosts than first-fit decreasing.
 * @returns the host of each replica; undefined if that takes more than `maxHosts`.
 */
export function packFullestHostsFirst(compiled: CompiledPool, maxHosts: number): Int32Array | undefined {
  const { cores, memory, hostCores, hostMemory, workloadOf, firstReplica, sizeOrder } = compiled;
  const sizes = [...groupBy(sizeOrder, (replica) => `${cores[replica]} ${memory[replica]}`).values()] as number[][];
  if (sizes.length > SEARCH_LIMITS.sizes) return undefined;
  // The scarcer resource counts for more.
  const coreWeight = sum(cores) / hostCores / hostCores;
  const memoryWeight = sum(memory) / hostMemory / hostMemory;
  const home = new Int32Array(sizeOrder.length).fill(-1);
  const countLater = (replica: number) => firstReplica[workloadOf[replica]! + 1]! - replica;
  for (let host = 0; host < maxHosts; host++) {
    // A host can take one replica of each workload. Those with the most replicas left go first.
    const candidates = sizes
      .map((replicas) => [...groupBy(replicas.filter(isUnplaced), (replica) => workloadOf[replica]).values()])
      .map((workloads) => workloads.map(([first]) => first).sort((a, b) => countLater(b) - countLater(a)))
      .filter((replicas) => replicas.length > 0);
    const counts = candidates.map(() => 0);
    let best = counts;
    let bestValue = -1;
    let steps = 0;
    const search = (size: number, usedCores: number, usedMemory: number): void => {
      if (size === candidates.length) {
        const value = usedCores * coreWeight + usedMemory * memoryWeight;
        if (value > bestValue) [best, bestValue] = [[...counts], value];
        steps++;
        return;
      }
      const replica = candidates[size]![0]!;
      const countFitting = (free: number, each: number) =>
        each > 0 ? Math.floor(free / each) : Number.POSITIVE_INFINITY;
      const room = Math.min(
        countFitting(hostCores - usedCores, cores[replica]!),
        countFitting(hostMemory - usedMemory, memory[replica]!),
      );
      const fewest = size === 0 ? 1 : 0;
      for (let n = Math.min(room, candidates[size]!.length); n >= fewest && steps < SEARCH_LIMITS.steps; n--) {
        counts[size] = n;
        search(size + 1, usedCores + n * cores[replica]!, usedMemory + n * memory[replica]!);
      }
    };
    search(0, 0, 0);
    for (const [size, replicas] of candidates.entries())
      for (const replica of replicas.slice(0, best[size])) home[replica] = host;
    if (!home.includes(-1)) return home;
  }
  return undefined;

  function isUnplaced(replica: number): boolean {
    return home[replica] === -1;
  }
}
