import { formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { maxBy, unique } from "../../../kernel/collections.js";
import { assumeOverridableCount, type ImportedPool, type ImportedService } from "../../model/importedService.js";
import { withHosts } from "../../scenario/pooledServices.js";
import { ASSUMED_SWARM_NODE_COUNT, type ComposeContainer } from "./containers.js";
import { findSwarmPlacementConstraint } from "./findings.js";
import { HEARTBEAT, HOST_FAILURES, SWARM_RESTART } from "./groupToService.js";

const MAX_SWARM_NODES = 1_000;

/** Puts the services of all stack files on the nodes of one swarm, so that a node's failure and price count once. */
export function placeOnSwarm(
  services: readonly ImportedService[],
  containers: readonly ComposeContainer[],
): ImportedService[] {
  const isPooled = ({ isGuest, stub, fields }: ImportedService): boolean =>
    !isGuest && !stub && Number((fields["pods.count"] ?? fields.nodes)!.value) <= MAX_SWARM_NODES;
  const pooled = services.filter(isPooled);
  if (pooled.length < 2) return [...services];
  const named = unique(containers.flatMap((one) => findSwarmPlacementConstraint(one)?.text?.replace(/\s/g, "") ?? []));
  const widest = maxBy(pooled, ({ fields }) => Number(fields.nodes!.value))!;
  const count = Math.min(MAX_SWARM_NODES, Math.max(named.length, Number(widest.fields.nodes!.value)));
  const pool = resizeSwarm(
    {
      name: "Swarm nodes",
      at: pooled[0]!.at,
      summary: "",
      fields: { ...HOST_FAILURES, "node.failures.application": SWARM_RESTART, detection: HEARTBEAT },
    },
    count > ASSUMED_SWARM_NODE_COUNT.value
      ? assumeOverridableCount(count, `a ${count}-node swarm, as the placement of its services needs`)
      : ASSUMED_SWARM_NODE_COUNT,
  );
  return services.map((service) => (isPooled(service) ? { ...service, pool } : service));
}

export const resizeSwarm = (pool: ImportedPool, hosts: Parameters<typeof withHosts>[1]): ImportedPool => ({
  ...withHosts(pool, hosts),
  summary: formatCountWithNoun(hosts.value, "swarm node"),
});
