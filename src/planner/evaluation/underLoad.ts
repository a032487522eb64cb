import type { Design } from "../../architectures/architecture.js";
import { isClusterModel } from "../../cluster/model.js";
import type { QuorumSpec } from "../../cluster/quorum/quorumSpec.js";
import type { ClusterSpec, LoadSpec } from "../../cluster/spec.js";
import { latencyP99 } from "../../objectives/latencyP99.js";
import type { UnderLoad } from "../../results/plan.js";
import type { Scenario } from "../../scenario/scenario.js";
import { steadyP99 } from "../../study/work/pools.js";
import type { Asked } from "../question.js";

/**
 * Computes utilization and p99 latency at the planned peak demand, from a steady-state M/M/c queue (Erlang C) with
 * Poisson arrivals. The mean service time is `requests.takes`, or by default that of a node that handles one request at
 * a time. Not modeled: network round trips, replication waits, cold caches and failover time. Returns null for a job,
 * or if no demand is specified.
 */
export function underLoadOf({ spec }: Scenario, { model }: Design): UnderLoad | null {
  if (!spec.load || spec.checkpoints || !isClusterModel(model)) return null;
  const { slots, room = 1, membership } = model.cluster.plant;
  const { count } = model.services;
  const load = { ...spec.load, capacityPerNode: spec.load.capacityPerNode / room };
  const of = (serving: number) => ({
    utilisation: load.demand / (serving * load.capacityPerNode),
    latencyP99: finite(steadyP99(serving, takesOf(spec, spec.load!), load)),
  });
  const serving = slots / count;
  const others = spec.nodes === 2 && membership && isHalfTooFew(membership.quorum) ? 0 : spec.nodes - 1;
  const left = Math.min(serving, Math.floor((others * room) / count));
  return { ...of(serving), oneLost: left > 0 ? of(left) : null };
}

/** Whether one of two nodes lacks quorum on its own, which it does without a witness or tie-breaker. */
const isHalfTooFew = ({ policy, whenLost, witness, tieBreaker }: QuorumSpec): boolean =>
  policy === "majority" && whenLost !== "ignore" && !witness && tieBreaker === undefined;

/** Returns the seconds that a node works on one request. */
export const takesOf = ({ requests }: ClusterSpec, { capacityPerNode }: LoadSpec): number =>
  requests?.takes ?? 1 / capacityPerNode;

/** Null stands for an unstable queue. */
const finite = (seconds: number): number | null => (seconds < Number.POSITIVE_INFINITY ? seconds : null);

/** With this many times the nodes that carry the demand, queueing is negligible. */
const IDLE = 10;

/**
 * Counts the nodes that one service needs to meet its p99 latency target. If no number does, returns the nodes that
 * carry the demand.
 */
export function quickEnough(asked: Asked): number {
  const { base, nodesPerService } = asked;
  const { load } = base.spec;
  const latency = latencyP99.elsewhere({ needs: asked.needs, spec: base.spec });
  const isSoon = (nodes: number) =>
    latency === undefined || steadyP99(nodes, takesOf(base.spec, load!), load!) <= latency;
  if (!load || !isSoon(IDLE * nodesPerService)) return nodesPerService;
  let nodes = nodesPerService;
  while (!isSoon(nodes)) nodes++;
  return nodes;
}
