import type { ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import { anyOf } from "../network/partitions.js";
import { faultOfMode } from "../node/fault.js";
import { Mark, Role } from "../vocabulary.js";
import { divide, divides, isStruck, type Strikes } from "./divisions.js";
import { type Selector, SUSPICION } from "./strike.js";

const { LOST, LATENT, BROKEN, RESTARTING } = Role;

/** Injects the faults of an experiment and clears them. Only a schedule starts these activities. */
export const strikes: ClusterPart = {
  name: "strikes",
  faults: (plant) =>
    (plant.experiment?.strikes ?? []).map(({ mode }) => ({ ...faultOfMode(mode, plant), lifts: true })),
  build({ plant, nodes, faultOf, originOf, membership }) {
    const { experiment } = plant;
    if (!experiment) return undefined;
    const { length } = experiment.strikes;
    const first = faultOf("strikes");
    const suspicion = experiment.strikes.indexOf(SUSPICION);
    return {
      groups: [
        { name: "strike", size: length, fields: {} },
        { name: "struck", size: length * nodes, fields: { on: "value" } },
      ],
      activities: { strike: { of: "strike" }, lift: { of: "strike" } },
      choices: { struck: { of: "strike" } },
      bind(bench) {
        const own: Strikes = {
          experiment,
          first,
          struck: bench.view("struck", "on"),
          choose: bench.choice("struck"),
          ...bench,
        };
        return {
          ends: { strike: (strike) => hits(own, strike), lift: (strike) => lifted(own, strike) },
          blames: { strike: (strike) => originOf[first + strike]! },
          // With centralized failover, a live node that is suspected to be dead is excluded until it is heard again.
          hears: membership
            ? {}
            : {
                suspected: (node) => strikeNode(own, suspicion, node),
                heardAgain: (node) => liftFrom(own, suspicion, node),
              },
          answers: {
            ...(membership === null && { isSuspected: (node) => isStruck(own, suspicion, node) }),
            isSilent: (node) => isSilent(own, node),
            beatsKept: (node) => beatsKept(own, node),
          },
        };
      },
    };
  },
};

/** Injects a fault into its target nodes. */
function hits(own: Strikes, strike: number): void {
  for (const node of targetsOf(own, strike)) strikeNode(own, strike, node);
  if (divides(own.experiment.strikes[strike]!)) divide(own);
}

/** Injects a fault into one node. A node that has already failed cannot be taken down again. */
function strikeNode({ experiment, nodes, signals, mark, struck, first }: Strikes, strike: number, node: NodeId): void {
  const { takesDown, delay } = experiment.strikes[strike]!;
  if (takesDown && nodes.role[node]! >= LOST) return;
  struck[strike * nodes.role.length + node] = 1;
  mark(Mark.STRUCK, node);
  if (takesDown) signals.nodeFails(node, first + strike);
  else signals.beatsDelayed(node, delay);
}

/** Clears a fault from all affected nodes, which return to their previous state and rejoin. */
function lifted(own: Strikes, strike: number): void {
  for (let node = 0; node < own.cluster.nodes; node++) if (isStruck(own, strike, node)) liftFrom(own, strike, node);
  if (divides(own.experiment.strikes[strike]!)) divide(own);
}

/** Clears a fault from one node. */
function liftFrom(own: Strikes, strike: number, node: NodeId): void {
  const { nodes, signals } = own;
  own.struck[strike * nodes.role.length + node] = 0;
  signals.beatsDelayed(node, 0);
  if (strikeThatTook(own, node) !== strike) return;
  const role = nodes.role[node]!;
  if (role === LOST || role === LATENT) unnoticed(own, node);
  if (role === BROKEN || role === RESTARTING) signals.repairOff(node);
}

/**
 * Handles a fault that ended before it was detected. The node resumes its work, provided that its membership group, if
 * any, has quorum.
 */
function unnoticed({ nodes, work, signals, gates }: Strikes, node: NodeId): void {
  const holdsSlot = nodes.slotOf[node]! >= 0 || gates.load(node) > 0;
  const wasTaking = work.unfinished[node] === 1;
  signals.detectionOff(node);
  nodes.fault[node] = -1;
  work.unfinished[node] = 0;
  signals.nodeBack(node, holdsSlot && !wasTaking);
}

/** Returns the index of the injected fault that took a node down, or a negative number if none did. */
function strikeThatTook({ cluster, nodes, first }: Strikes, node: NodeId): number {
  const fault = nodes.fault[node]!;
  return fault < 0 ? -1 : cluster.faults[fault]!.mode - first;
}

/**
 * Returns whether a node sends no heartbeats. A failed node is silent unless its fault leaves heartbeats running or it
 * is a spare with a latent failure.
 */
function isSilent(own: Strikes, node: NodeId): boolean {
  const role = own.nodes.role[node]!;
  if (role < LOST || role === LATENT) return false;
  const strike = strikeThatTook(own, node);
  return strike < 0 || own.experiment.strikes[strike]!.silences;
}

/** Returns the fraction of a node's heartbeats that arrive. */
function beatsKept(own: Strikes, node: NodeId): number {
  let kept = 1;
  for (const [strike, { loss }] of own.experiment.strikes.entries()) if (isStruck(own, strike, node)) kept *= 1 - loss;
  return kept;
}

/** Returns the nodes that a fault hits now. If there is a choice, all subsets of the right size are equally likely. */
function targetsOf(own: Strikes, strike: number): NodeId[] {
  const { experiment, nodes, choose } = own;
  const { target } = experiment.strikes[strike]!;
  if (typeof target !== "string") return [...target];
  const among = candidates(own, target);
  return anyOf(among, Math.min(wanted(target, nodes.role.length), among.length), (weights) => choose(strike, weights));
}

function candidates({ nodes: { role }, gates }: Strikes, target: Selector): NodeId[] {
  const serves = (node: NodeId) => role[node] === Role.ACTIVE || (role[node] === Role.IDLE && gates.load(node) > 0);
  const nodes = [...role.keys()];
  if (target === "one") return nodes.filter((node) => role[node]! < Role.LOST);
  if (target.startsWith("primar")) return nodes.filter(serves);
  if (target.startsWith("spare")) return nodes.filter((node) => role[node] === Role.IDLE && !serves(node));
  return nodes;
}

function wanted(target: Selector, nodes: number): number {
  if (target === "one" || target === "primary" || target === "spare") return 1;
  if (target === "majority") return Math.floor(nodes / 2) + 1;
  return target === "minority" ? Math.ceil(nodes / 2) - 1 : nodes;
}
