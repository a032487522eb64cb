import type { FailureModeSpec } from "../clusterSpec.js";

/**
 * Returns the rate per second at which a failure mode takes a node down. Hot-swapped redundant components and
 * successful restarts lower it.
 */
export function nodeLossRate({ life, parts: { count, need, swap, nodeDown }, restarts = [] }: FailureModeSpec): number {
  let rate = count / life.mean;
  for (let failed = 1; failed <= count - need && nodeDown === undefined; failed++) {
    const next = (count - failed) / life.mean;
    rate *= next / (next + failed / swap.mean);
  }
  return restarts.reduce((left, { helps }) => left * (1 - helps), rate);
}
