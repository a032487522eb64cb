import type { ClusterDesign } from "../../architectures/architecture.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import type { ClusterSpec, DemandAndCapacitySpec } from "../../cluster/clusterSpec.js";
import type { QuorumSpec } from "../../cluster/quorum/quorumSpec.js";
import type { RequestQueueingSpec } from "../../cluster/workload/requestQueueingSection.js";
import { p99LatencyObjective } from "../../objectives/latencyP99.js";
import type { PeakLoadMetrics } from "../../results/planResultSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { computeSteadyP99Latency } from "../../study/workload/headroomAndLatencyTrackers.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";

/**
 * Computes utilization and p99 latency at the planned peak demand, from steady-state queues with
 * Poisson arrivals. The mean service time is `requests.takes`, or by default that of a node that handles one request at
 * a time. Not modeled: network round trips, replication waits, cold caches and failover time. Returns null for a job,
 * or if no demand is specified.
 */
export function computePeakLoadMetrics({ spec }: Scenario, { model }: ClusterDesign): PeakLoadMetrics | null {
  if (!spec.load || spec.checkpoints || !isClusterModel(model)) return null;
  const { slots, room = 1, membership } = model.cluster.config;
  const { count } = model.services;
  const load = { ...spec.load, capacityPerNode: spec.load.capacityPerNode / room };
  const metricsFor = (serving: number) => ({
    utilisation: load.demand / (serving * load.capacityPerNode),
    latencyP99: finiteOrNull(computeSteadyP99Latency(serving, getRequestQueueing(spec, spec.load!), load)),
  });
  const serving = slots / count;
  const others = spec.nodes === 2 && membership && losesQuorumAtHalf(membership.quorum) ? 0 : spec.nodes - 1;
  const left = Math.min(serving, Math.floor((others * room) / count));
  return { ...metricsFor(serving), oneLost: left > 0 ? metricsFor(left) : null };
}

/** Whether one of two nodes lacks quorum on its own, which it does without a witness or tie-breaker. */
const losesQuorumAtHalf = ({ policy, whenLost, witness, tieBreaker }: QuorumSpec): boolean =>
  policy === "majority" && whenLost !== "ignore" && !witness && tieBreaker === undefined;

/** Returns how requests queue. By default a node works on one at a time. */
export const getRequestQueueing = (
  { requests }: ClusterSpec,
  { capacityPerNode }: DemandAndCapacitySpec,
): RequestQueueingSpec => requests ?? { takes: 1 / capacityPerNode };

/** Null stands for an unstable queue. */
const finiteOrNull = (seconds: number): number | null => (seconds < Number.POSITIVE_INFINITY ? seconds : null);

/** With this many times the nodes that carry the demand, queueing is negligible. */
const NO_QUEUE_FACTOR = 10;

/**
 * Counts the nodes that one service needs to meet its p99 latency target. If no number does, returns the nodes that
 * carry the demand.
 */
export function countNodesForLatency(
  { base: { spec }, needs, nodesPerService }: ParsedPlanRequest,
  load = spec.load,
  serving = nodesPerService,
): number {
  const latency = p99LatencyObjective.readTarget({ needs, spec });
  if (!load || latency === undefined) return serving;
  const meetsLatency = (nodes: number) =>
    computeSteadyP99Latency(nodes, getRequestQueueing(spec, load), load) <= latency;
  if (!meetsLatency(NO_QUEUE_FACTOR * serving)) return serving;
  let nodes = serving;
  while (!meetsLatency(nodes)) nodes++;
  return nodes;
}
