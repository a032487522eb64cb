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
 * How busy the nodes that serve are at the most demand that a plan is for, and how soon they answer then: a steady M/M/c queue (Erlang C)
 * of requests that come by chance and take `requests.takes` on average, or, where nobody says, as long as for a node that works on one at a
 * time. Left out: the way there and back, what a write waits for a copy, caches that are cold, and the time until what a lost node served
 * is taken over. Null where nothing is said of the demand, and for a job.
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

/** Of two nodes one alone has no majority, unless something else votes for it. */
const isHalfTooFew = ({ policy, whenLost, witness, tieBreaker }: QuorumSpec): boolean =>
  policy === "majority" && whenLost !== "ignore" && !witness && tieBreaker === undefined;

/** Seconds that a node works on a request. */
export const takesOf = ({ requests }: ClusterSpec, { capacityPerNode }: LoadSpec): number =>
  requests?.takes ?? 1 / capacityPerNode;

/** Null for a queue that only grows. */
const finite = (seconds: number): number | null => (seconds < Number.POSITIVE_INFINITY ? seconds : null);

/** Nodes so many times as many as carry the demand have no queue any more. */
const IDLE = 10;

/** The nodes that one service takes together to answer as soon as is asked; where no number does, those that carry the demand. */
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
