import {
  type ActivityHandle,
  chooseUniformly,
  type WeightedBranchChooser,
} from "../../kernel/assembly/modelMechanism.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeId, WorkSlotId } from "../ids.js";
import type { SpareCandidates } from "../mechanismSignals.js";
import { setNodeRole } from "../node/nodeStates.js";
import { NodeRole, ObserverEventKind } from "../nodeRolesAndEventKinds.js";

const { LATENT, IDLE, BROKEN } = NodeRole;

interface Spares extends ClusterMechanismContext {
  readonly test: ActivityHandle;
  readonly latent: WeightedBranchChooser;
  readonly target: WeightedBranchChooser;
  readonly turn: WeightedBranchChooser;
  /** True if failures can recur after a repair, in which case spares that look alike are not equivalent. */
  readonly flaps: boolean;
  readonly latentWeights: readonly number[];
}

/** Manages idle nodes: which one takes over, and what happens to those with undetected failures. */
export const spareNodesMechanism: ClusterMechanism = {
  name: "spares",
  build: ({ config: { standby }, components }) => ({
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
    bind(context) {
      const self: Spares = {
        test: context.activity("test"),
        latent: context.choice("latent"),
        target: context.choice("target"),
        turn: context.choice("turn"),
        flaps: components.some(({ mode }) => mode.repeats !== undefined),
        latentWeights: [1 - standby.latent, standby.latent],
        ...context,
      };
      return {
        onComplete: { test: (node) => revealLatentFailure(self, node) },
        onSignal: { detectionCanceled: (node) => self.test.cancel(node) },
        onGate: {
          isFailureLatent: (node) => standby.latent > 0 && drawLatentFailure(self, node),
          findSpare: (slot, candidates) => findSpare(self, slot, candidates),
        },
      };
    },
  }),
};

/** Draws whether a spare's failure goes undetected. If it does, schedules the test that will find it. */
function drawLatentFailure({ cluster, latent, latentWeights, test }: Spares, node: NodeId): boolean {
  if (latent(node, latentWeights) === 0) return false;
  test.start(node, cluster.config.standby.test);
  return true;
}

/**
 * Returns a working idle node for a slot, or −1 if there is none that has all writes. The cluster cannot recognize a
 * spare with an undetected failure, so it may try that one first and discover the failure.
 */
function findSpare(self: Spares, slot: WorkSlotId, candidates: SpareCandidates): NodeId {
  for (let latent = candidates.count(LATENT); latent > 0; latent = candidates.count(LATENT)) {
    const idle = candidates.count(IDLE);
    if (self.target(slot, [idle / (idle + latent), latent / (idle + latent)]) === 0) break;
    revealLatentFailure(self, candidates.pick(LATENT));
  }
  const spare = self.flaps
    ? (chooseUniformly(self.turn, slot, candidates.listEquivalent(IDLE)) ?? -1)
    : candidates.pick(IDLE);
  return spare >= 0 && self.gates.lacksLatestWrites(spare) ? -1 : spare;
}

/** Handles the discovery, by a test or a takeover, that an idle spare failed earlier. */
function revealLatentFailure({ nodes, signals, mark, test }: Spares, node: NodeId): void {
  test.cancel(node);
  mark(ObserverEventKind.DETECTED, node);
  setNodeRole(nodes, node, BROKEN);
  signals.repairRequested(node);
}
