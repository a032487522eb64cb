import type { ClusterMechanism } from "../clusterMechanism.js";

/**
 * Repairs that may fail. A failed node is restarted in place before its work moves; if the last restart fails, the
 * fault's normal recovery begins. Likewise, the launch of a new node may be refused and is then retried.
 */
export const repairRetriesMechanism: ClusterMechanism = {
  name: "restarts",
  build: ({ faults }) =>
    faults.some(({ otherwise }) => otherwise >= 0)
      ? {
          choices: {
            /** Whether a restart succeeds: 0 yes, 1 no. */
            restartHelps: { of: "node", mayFail: true },
            /** Whether a new node launches: 0 yes, 1 no. */
            launchWorks: { of: "node", mayFail: true },
          },
          bind({ nodes, signals, choice }) {
            const restartHelps = choice("restartHelps");
            const launchWorks = choice("launchWorks");
            return {
              onGate: {
                didRepairSucceed(node) {
                  const { isRestart, helps, otherwise } = faults[nodes.fault[node]!]!;
                  const works = isRestart ? restartHelps : launchWorks;
                  if (otherwise < 0 || works(node, [helps, 1 - helps]) === 0) return true;
                  nodes.fault[node] = otherwise;
                  if (isRestart && !faults[otherwise]!.isRestart) signals.restartsFailed(node);
                  else signals.repairRequested(node);
                  return false;
                },
              },
            };
          },
        }
      : undefined,
};
