import type { DisruptionClass } from "../../../cluster/disruption/disruptionClass.js";
import {
  type HostFailureMode,
  mixDistributions,
  type PoolFailures,
} from "../../../cluster/stack/pools/poolFailures.js";
import { maxBy, sumBy } from "../../../kernel/collections.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { listBinomialProbabilities, solveMachineRepair } from "../../../kernel/math/machineRepair.js";
import { memoize } from "../../../kernel/memoize.js";
import { listRestartTimes, mixRestartTimes, type RestartTime } from "./restartTimes.js";

/** The failure modes of a host that need a crew, or those that do not, taken together. */
export interface HostFailureGroup {
  /** Failures per second of a host that is up. */
  readonly rate: number;
  readonly repair: Distribution;
  readonly disruption: DisruptionClass;
  /** The outage of a replica that finds room elsewhere: its courses, and their mixture. */
  readonly restarts: readonly RestartTime[];
  readonly restart: Distribution;
  /** The mean seconds of a repair before the host's replicas are released. */
  readonly heldSeconds: number;
}

function combineModes(modes: readonly HostFailureMode[]): HostFailureGroup {
  const rate = sumBy(modes, (mode) => mode.rate);
  const restarts = modes.flatMap((mode) =>
    listRestartTimes(mode.timings, mode.repair).map((time) => ({ ...time, share: (time.share * mode.rate) / rate })),
  );
  return {
    rate,
    repair: mixDistributions(modes.map((mode) => ({ weight: mode.rate, distribution: mode.repair }))),
    disruption: modes.length > 0 ? maxBy(modes, (mode) => mode.rate).disruption : "node",
    restarts,
    restart: mixRestartTimes(restarts),
    heldSeconds: sumBy(restarts, ({ share, heldSeconds }) => share * heldSeconds),
  };
}

/** Returns the failures that need a crew and those that end with a reboot. The rate of either may be 0. */
export const groupHostFailures: (failures: PoolFailures) => readonly [HostFailureGroup, HostFailureGroup] = memoize(
  ({ hostModes }): readonly [HostFailureGroup, HostFailureGroup] => [
    combineModes(hostModes.filter(({ needsCrew }) => needsCrew)),
    combineModes(hostModes.filter(({ needsCrew }) => !needsCrew)),
  ],
  new WeakMap(),
);

/** The long-run probabilities that the capacity of 0, 1, 2… hosts is missing. */
export interface HostsDown {
  /** Counting only the hosts that need a crew, and counting all. */
  readonly broken: readonly number[];
  readonly all: readonly number[];
  /** The share of time in which a host is up. */
  readonly upShare: number;
}

/** The relative error of the waits for capacity if the queue for the crews is approximated, as seen in simulations. */
export const QUEUE_ERROR = 0.2;

/** Checks whether the queue for the crews has no exact solution: several crews, and repair times that are not exponential. */
export function isQueueApproximated(hosts: number, failures: PoolFailures): boolean {
  const [{ rate, repair }] = groupHostFailures(failures);
  return rate > 0 && failures.crews > 1 && failures.crews < hosts && repair.kind !== "exponential";
}

/** Counts less likely than this are left out. */
const NEGLIGIBLE = 1e-13;

/**
 * Computes how many hosts are down. A host counts from the release of its replicas, because the time before belongs to
 * their restart. Reboots do not queue, so their number is binomial.
 */
export function computeHostsDown(hosts: number, failures: PoolFailures): HostsDown {
  const [repairs, reboots] = groupHostFailures(failures);
  const rebooting = reboots.rate * reboots.repair.mean;
  const queue = solveMachineRepair(hosts, repairs.rate / (1 + rebooting), repairs.repair, failures.crews);
  const meanBroken = sumBy(queue, (probability, n) => probability * n);
  const upShare = (1 - meanBroken / hosts) / (1 + rebooting);
  const heldShare =
    meanBroken > 0 ? Math.min(1, (hosts * upShare * repairs.rate * repairs.heldSeconds) / meanBroken) : 0;
  const released = Math.max(0, rebooting - reboots.rate * reboots.heldSeconds) / (1 + rebooting);
  const broken = expand(queue, (n) => listBinomialProbabilities(n, 1 - heldShare), false);
  return { broken, all: expand(broken, (n) => listBinomialProbabilities(hosts - n, released), true), upShare };
}

/** Returns the distribution of a count that replaces another, or adds to it, given its distribution for each value. */
function expand(counts: readonly number[], given: (count: number) => number[], adds: boolean): number[] {
  const result: number[] = [];
  for (const [count, probability] of counts.entries()) {
    for (const [more, share] of given(count).entries()) {
      const total = adds ? count + more : more;
      result[total] = (result[total] ?? 0) + probability * share;
    }
  }
  return result.slice(0, result.findLastIndex((probability) => probability > NEGLIGIBLE) + 1);
}
