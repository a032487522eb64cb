import { type Activity, type Choice, oneOf } from "../../kernel/assembly/part.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { NodeId, SlotId } from "../ids.js";
import { become } from "../node/nodes.js";
import type { Near } from "../signals.js";
import { Mark, Role } from "../vocabulary.js";

const { LATENT, IDLE, BROKEN } = Role;

interface Spares extends ClusterBench {
  readonly test: Activity;
  readonly latent: Choice;
  readonly target: Choice;
  readonly turn: Choice;
  /** True if failures can recur after a repair, in which case spares that look alike are not equivalent. */
  readonly flaps: boolean;
  readonly seenOrLatent: readonly number[];
}

/** Manages idle nodes: which one takes over, and what happens to those with undetected failures. */
export const spares: ClusterPart = {
  name: "spares",
  build: ({ plant: { standby }, parts }) => ({
    /** A test finds a spare with an undetected failure. */
    activities: { test: { of: "node" } },
    choices: {
      /** Whether an idle spare's failure is detected: 0 yes, 1 no. */
      latent: { of: "node", mayFail: true },
      /** Which apparently idle spare is chosen: 0 a working one, 1 one with an undetected failure. */
      target: { of: "slot" },
      /** Which of several working spares is chosen. */
      turn: { of: "slot" },
    },
    bind(bench) {
      const own: Spares = {
        test: bench.activity("test"),
        latent: bench.choice("latent"),
        target: bench.choice("target"),
        turn: bench.choice("turn"),
        flaps: parts.some(({ mode }) => mode.repeats !== undefined),
        seenOrLatent: [1 - standby.latent, standby.latent],
        ...bench,
      };
      return {
        ends: { test: (node) => found(own, node) },
        hears: { detectionOff: (node) => own.test.cancel(node) },
        answers: {
          staysUnseen: (node) => standby.latent > 0 && failsUnseen(own, node),
          spareFor: (slot, near) => spareFor(own, slot, near),
        },
      };
    },
  }),
};

/** Draws whether a spare's failure goes undetected. If it does, schedules the test that will find it. */
function failsUnseen({ cluster, latent, seenOrLatent, test }: Spares, node: NodeId): boolean {
  if (latent(node, seenOrLatent) === 0) return false;
  test.start(node, cluster.plant.standby.test);
  return true;
}

/**
 * Returns a working idle node for a slot, or −1 if there is none that has all writes. The cluster cannot recognize a
 * spare with an undetected failure, so it may try that one first and discover the failure.
 */
function spareFor(own: Spares, slot: SlotId, near: Near): NodeId {
  for (let latent = near.count(LATENT); latent > 0; latent = near.count(LATENT)) {
    const idle = near.count(IDLE);
    if (own.target(slot, [idle / (idle + latent), latent / (idle + latent)]) === 0) break;
    found(own, near.pick(LATENT));
  }
  const spare = own.flaps ? (oneOf(own.turn, slot, near.alike(IDLE)) ?? -1) : near.pick(IDLE);
  return spare >= 0 && own.gates.isBehind(spare) ? -1 : spare;
}

/** Handles the discovery, by a test or a takeover, that an idle spare failed earlier. */
function found({ nodes, signals, mark, test }: Spares, node: NodeId): void {
  test.cancel(node);
  mark(Mark.DETECTED, node);
  become(nodes, node, BROKEN);
  signals.toRepair(node);
}
