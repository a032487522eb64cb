// How often a split brain loses more writes than an RPO allows. It loses those of one side, for as long as it lasts.

import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import type { NetworkElementFailureSpec } from "../../cluster/network/networkSpec.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exp } from "../../kernel/math/deterministicMath.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { DataLossRates } from "../objectiveDefinition.js";
import { scaleIncidentRate } from "./lossModes.js";

/** A split brain whose mean length is at least this share of a network fault's is one that nothing stops before the repair. */
const UNSTOPPED_SHARE = 0.5;

/** The faults of one kind that can separate nodes. */
interface SeparatingFault {
  /** The rate of all elements of that kind together. */
  readonly perYear: number;
  readonly repair: Distribution;
  /** True if it separates nodes only together with another fault, whose repair may end the separation sooner. */
  readonly isRedundant: boolean;
}

function listSeparatingFaults({ network, nodes }: Pick<ClusterSpec, "network" | "nodes">): SeparatingFault[] {
  if (!network) return [];
  const { rings, racks, links, partitions = [] } = network;
  const describe = (element: NetworkElementFailureSpec | undefined, places: number, paths: number) =>
    element
      ? [{ perYear: (places * paths * YEAR) / element.life.mean, repair: element.repair, isRedundant: paths > 1 }]
      : [];
  return [
    ...partitions.flatMap((partition) => describe(partition, 1, 1)),
    ...links.flatMap((link) => describe(link, 1, link.paths * rings)),
    ...describe(network.switch, racks.length, rings),
    ...describe(network.nic, nodes, rings),
  ].filter(({ perYear }) => perYear > 0);
}

/** Averages the shares of the first faults in a list, until their rates add up to a limit. */
function averageFirst(faults: readonly { perYear: number; share: number }[], limitPerYear: number): number {
  let counted = 0;
  let weighted = 0;
  for (const { perYear, share } of faults) {
    const weight = Math.max(0, Math.min(perYear, limitPerYear - counted));
    counted += weight;
    weighted += weight * share;
  }
  return weighted / counted;
}

/**
 * Estimates the split brains a year that last longer than a time. A solver gives only their rate and their total length.
 * - If nothing stops them, each lasts as long as the network fault behind it. A fault causes at most one, so the long ones
 *   are most frequent if the longest faults cause them all, and rarest if the shortest do.
 * - Otherwise their total length bounds the number of long ones (Markov's inequality).
 */
export function countLongSplitBrains(
  spec: Pick<ClusterSpec, "network" | "nodes">,
  { splitBrains, splitBrainSeconds }: Pick<DataLossRates, "splitBrains" | "splitBrainSeconds">,
  seconds: number,
): Estimate {
  if (seconds === 0) return splitBrains;
  const bound = { ...splitBrains, mean: null, low: 0 };
  if (!splitBrains.mean || !splitBrainSeconds.mean) return bound;
  const faults = listSeparatingFaults(spec);
  const average = (read: (fault: SeparatingFault) => number): number =>
    sumBy(faults, (fault) => read(fault) * fault.perYear) / sumBy(faults, ({ perYear }) => perYear);
  const isUnstopped =
    faults.length > 0 &&
    splitBrainSeconds.mean / splitBrains.mean >= UNSTOPPED_SHARE * average(({ repair }) => repair.mean);
  const mostByLength = splitBrainSeconds.high / seconds;
  if (!isUnstopped) return { ...bound, high: Math.min(bound.high, mostByLength) };
  const findLongShare = ({ repair }: SeparatingFault): number => exp(-repair.cumulativeHazard(seconds));
  const shortestFirst = faults
    .map((fault) => ({ perYear: fault.perYear, share: findLongShare(fault) }))
    .sort((a, b) => a.share - b.share);
  const most = scaleIncidentRate(splitBrains, averageFirst(shortestFirst.toReversed(), splitBrains.mean));
  if (most.high === 0) return most;
  if (faults.some(({ isRedundant }) => isRedundant)) return { ...bound, high: Math.min(most.high, mostByLength) };
  return {
    ...most,
    mean: splitBrains.mean * average(findLongShare),
    low: splitBrains.low * averageFirst(shortestFirst, splitBrains.mean),
  };
}
