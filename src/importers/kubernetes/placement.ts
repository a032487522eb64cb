import { either } from "../../input/source/tree.js";
import { sumBy } from "../../kernel/collections.js";
import { dealtOut, groupsOf, SOME_ZONES } from "../description/replicas.js";
import { assumed, type Value } from "../description/service.js";
import { HOST_LABEL, type Node, ZONE_LABELS, zonesOf } from "./nodes.js";
import { type Amounts, amounts, RESOURCES } from "./objects.js";
import { ANY, confinedTo, fitting, type Rule, rulesOf, SLACK, takes } from "./rules.js";
import type { Workload } from "./workloads.js";

/** Where the pods of a workload can be scheduled. */
export interface Placement {
  /** The listed nodes that accept the pods. */
  readonly pool: readonly Node[];
  /** The number of nodes in the scenario, and the zone of each. */
  readonly nodes: Value<number>;
  readonly zones: readonly string[];
  readonly perNode: Value<number>;
  /** How many pods fit on the listed nodes; infinite if none are listed. */
  readonly places: number;
  /** The resource of which all pods there request more than remains without the largest node. */
  readonly scarce: keyof Amounts | undefined;
  readonly rules: readonly Rule[];
}

/**
 * Creates a function that computes the placement of each workload sharing these nodes. A workload's pods are assumed to
 * be distributed over its nodes in proportion to their size.
 */
export function placing(workloads: readonly Workload[], all: readonly Node[]): (workload: Workload) => Placement {
  const pools = new Map(workloads.map((one) => [one, all.filter((node) => takes(node, one))]));
  const asked = new Map(all.map((node) => [node, amounts(() => 0)]));
  const ofDaemons = new Map(asked);
  for (const [{ manifest, replicas, requests }, pool] of pools) {
    const size = amounts((of) => sumBy(pool, ({ room }) => room[of]));
    const sums = manifest.kind === "DaemonSet" ? ofDaemons : asked;
    for (const node of pool) {
      const pods = (of: keyof Amounts) => (sums === ofDaemons ? 1 : (replicas.value * node.room[of]) / size[of] || 0);
      sums.set(
        node,
        amounts((of) => sums.get(node)![of] + requests[of] * pods(of)),
      );
    }
  }
  const roomOf = (node: Node) => amounts((of) => node.room[of] - ofDaemons.get(node)![of]);
  return (workload) => {
    const { requests, replicas } = workload;
    const [pool, rules] = [pools.get(workload)!, rulesOf(workload)];
    const free = amounts((of) => sumBy(pool, (node) => roomOf(node)[of] - asked.get(node)![of]));
    const forIt = amounts((of) => (free[of] + replicas.value * requests[of]) / pool.length);
    const { nodes, zones } = pool.length > 0 ? listed(workload, pool) : unlisted(workload, rules);
    const exclusive = rules.find(({ force }) => force === "exclusive");
    const apart = exclusive?.isOfZones ? new Set(zonesOf(pool)).size || pool.length : pool.length;
    const places = exclusive ? apart : sumBy(pool, ({ room }) => fitting(requests, room));
    return {
      pool,
      nodes,
      zones,
      rules,
      perNode: exclusive
        ? { value: 1, why: "podAntiAffinity", at: exclusive.at }
        : perNodeOf(workload, nodes.value, pool.length > 0 ? fitting(requests, forIt) : ANY, places || ANY),
      places: all.length > 0 ? places : ANY,
      scarce: RESOURCES.find((of) => requests[of] > 0 && pool.some((node) => roomOf(node)[of] > free[of] + SLACK)),
    };
  };
}

/**
 * Computes the pod limit per node. Room for more than four times a node's share is never used, and would only slow the
 * simulation.
 */
function perNodeOf({ replicas, container }: Workload, nodes: number, fit: number, places: number): Value<number> {
  const share = Math.ceil(Math.min(replicas.value, places) / nodes);
  const ample = Math.min(replicas.value, 4 * share, 250);
  if (fit >= ample) return { value: ample, why: "as many as could come to be there" };
  return {
    value: Math.max(share, fit),
    why: "its requests, beside those of the others",
    at: container.get("resources").at,
  };
}

type Nodes = Pick<Placement, "nodes" | "zones">;

/** Whether all the workload's pods use a single volume. */
const hasOneVolume = ({ volume, replicas }: Workload): boolean =>
  Boolean(volume && (volume.isShared || replicas.value === 1));

/** Finds what pins all the workload's pods to one node. */
function tieOf(workload: Workload): Value<number> | undefined {
  const { pod, volume, manifest, at } = workload;
  if (manifest.kind === "Pod") return { value: 1, why: "a Pod that nothing makes anew", at };
  if (volume?.isLocal && hasOneVolume(workload)) return { value: 1, why: "a local volume", at: volume.at };
  const tie = either(pod.get("nodeName"), pod.get("nodeSelector"), pod.get("affinity"));
  const isTied = pod.get("nodeName").text || confinedTo(pod, [HOST_LABEL]).length === 1;
  return isTied ? { value: 1, why: tie.key, at: tie.at } : undefined;
}

function listed(workload: Workload, pool: readonly Node[]): Nodes {
  const byZone = groupsOf(pool, ({ zone }) => zone);
  const isZonal = hasOneVolume(workload) && byZone.length > 1 && pool[0]!.isRented;
  const near = isZonal
    ? (byZone.find((same) => same.some(({ name }) => name === workload.runsOn[0])) ?? byZone[0]!)
    : pool;
  const enough = Math.max(6, 2 * workload.replicas.value);
  const counted =
    near.length > enough
      ? assumed(enough, "of many nodes a service uses 6, or twice as many as it has pods")
      : { value: near.length, why: isZonal ? "the zone of its volume" : "nodes that take its pods", at: near[0]!.at };
  const nodes = tieOf(workload) ?? counted;
  const inTurn = groupsOf(zonesOf(near), String)
    .flatMap((same) => same.map((zone, turn) => ({ zone, turn })))
    .sort((a, b) => a.turn - b.turn);
  return { nodes, zones: inTurn.slice(0, nodes.value).map(({ zone }) => zone) };
}

function unlisted(workload: Workload, rules: readonly Rule[]): Nodes {
  const named = confinedTo(workload.pod, ZONE_LABELS);
  const isSpread = named.length === 0 && rules.some(({ isOfZones }) => isOfZones);
  const why = isSpread
    ? "pods that are spread over zones have three, with a node for each pod and one to spare"
    : "a node for each pod and one to spare, 3 at least, in no zones (add: kubectl get nodes -o json)";
  const nodes = tieOf(workload) ?? assumed(Math.max(3, workload.replicas.value + 1), why);
  return { nodes, zones: dealtOut(nodes.value, isSpread ? SOME_ZONES : named) };
}
