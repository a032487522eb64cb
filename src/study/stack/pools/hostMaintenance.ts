import type { PoolFailures } from "../../../cluster/stack/pools/poolFailures.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { sumBy } from "../../../kernel/collections.js";
import { groupHostFailures } from "./hostsDown.js";

/** How often each host is patched, and how long it is then out of service. */
export interface HostPatching {
  readonly every: number;
  readonly takes: number;
}

export const getHostPatching = (defaults: PresetDefaultsTracker): HostPatching => ({
  every: defaults.seconds("patching.every", "maintenance.patching.every"),
  takes: defaults.seconds("patching.takes", "hosts.patchTime"),
});

/**
 * Returns the mean loss that patching one host at a time adds. It begins only while all hosts are up, and moves their
 * workloads without downtime if there is room. A failure meanwhile leaves two hosts down until either is back; the rest
 * of the patch, half of it on average, and the repair are taken to be exponential.
 * @param getLoss the loss, such as the share of VMs without room, while a number of hosts is down.
 */
export function estimatePatchingLoss(
  hosts: number,
  failures: PoolFailures,
  { every, takes }: HostPatching,
  getLoss: (down: number) => number,
): number {
  const overlap = sumBy(groupHostFailures(failures), ({ rate, repair }) =>
    rate > 0 ? ((hosts - 1) * rate) / (1 / repair.mean + 2 / takes) : 0,
  );
  const one = getLoss(1);
  const two = getLoss(Math.min(2, hosts));
  return Math.min(1, (hosts * takes) / every) * (one + Math.min(1, overlap) * (two - one));
}
