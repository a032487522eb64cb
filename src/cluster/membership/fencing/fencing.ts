import type { Activity, Choice } from "../../../kernel/assembly/part.js";
import type { ClusterPart } from "../../clusterPart.js";
import type { FencingSpec } from "../../fencing/fencingSpec.js";
import { Shot } from "../../fencing/fencingSpec.js";
import type { NodeId, OriginId } from "../../ids.js";
import { become } from "../../node/nodes.js";
import { Mark, Role } from "../../vocabulary.js";
import { Few } from "../few.js";
import { type GroupsBench, withGroups } from "../groupsBench.js";

const { LOST, BROKEN } = Role;

interface Fencing extends GroupsBench {
  /** The nodes for which fencing is pending or in progress. */
  readonly targets: Few;
  readonly spec: FencingSpec;
  readonly aim: Activity;
  readonly fence: Activity;
  readonly confirm: Activity;
  readonly attempt: Choice;
  /**
   * Per node: its `FencingStage`, the number of failed attempts, and 0 or 1 + the origin of the fault that caused the
   * fencing.
   */
  readonly shot: Int32Array;
  readonly tries: Int32Array;
  readonly blame: Int32Array;
  /** One cell: the number of nodes being fenced. */
  readonly open: Int32Array;
  /** Probabilities that an attempt succeeds and that it fails. */
  readonly odds: readonly number[];
}

/**
 * Mechanism for fencing (STONITH): a group makes sure that a lost node is off before it takes over that node's work.
 */
export const fencing: ClusterPart = {
  name: "fencing",
  /** The fault of being fenced, after which the node reboots automatically. */
  faults({ membership }) {
    const reboot = membership?.fencing?.reboot;
    return reboot ? [{ name: "fencing", disruption: "node", detection: reboot, repair: reboot, needsCrew: false }] : [];
  },
  build({ membership }) {
    const spec = membership?.plan.fencing;
    if (!spec) return undefined;
    return {
      fields: { node: { shot: "value", tries: "value", blame: "value" }, whole: { shots: "label" } },
      activities: {
        /** The fencing delay ends, a fence action ends, and an operator confirms that the node is off. */
        aim: { of: "node", reaction: true },
        fence: { of: "node", reaction: true },
        confirm: { of: "node" },
      },
      /** Whether a fence action succeeds: 0 = yes, 1 = no. */
      choices: { fencing: { of: "node" } },
      bind(bench) {
        const shot = bench.view("node", "shot");
        const own: Fencing = {
          spec,
          aim: bench.activity("aim"),
          fence: bench.activity("fence"),
          confirm: bench.activity("confirm"),
          attempt: bench.choice("fencing"),
          shot,
          targets: new Few(shot.length, (node) => shot[node] !== Shot.NONE),
          tries: bench.view("node", "tries"),
          blame: bench.view("node", "blame"),
          open: bench.view("whole", "shots"),
          odds: [spec.success, 1 - spec.success],
          ...withGroups(bench),
        };
        return {
          ends: {
            aim: (node) => (spec.watchdog ? relyOnWatchdog(own, node) : fire(own, node)),
            fence: (node) => fenceEnded(own, node),
            confirm: (node) => switchedOff(own, node),
          },
          hears: { wantedOff: (wanted, origin) => aimAt(own, wanted, origin) },
          answers: { canFence: () => true, fencedNow: () => own.open[0]!, shotAt: (node) => own.shot[node]! },
        };
      },
    };
  },
};

/** Starts fencing the nodes that the groups want off, and cancels it for nodes that no remaining group wants off. */
function aimAt(own: Fencing, wanted: ReadonlySet<NodeId>, origin: OriginId): void {
  const { shot, targets, open } = own;
  for (const node of targets.all(open[0]!)) if (!wanted.has(node)) callOff(own, node);
  if (wanted.size === 0) return;
  for (const node of [...wanted].filter((one) => shot[one] === Shot.NONE).sort((a, b) => a - b)) {
    takeAim(own, node, origin);
    targets.note(node);
  }
}

function takeAim({ spec, nodes, aim, shot, blame, open }: Fencing, node: NodeId, origin: OriginId): void {
  const delay = nodes.slotOf[node]! >= 0 ? spec.delayIfServing : spec.delay;
  open[0]!++;
  shot[node] = Shot.AIMED;
  blame[node] = 1 + origin;
  aim.start(node, spec.watchdog?.wait ?? delay);
}

/** Cancels fencing, unless the fence action has already been issued. */
function callOff(own: Fencing, node: NodeId): void {
  if (own.shot[node] === Shot.FIRED) return;
  own.aim.cancel(node);
  own.confirm.cancel(node);
  settled(own, node);
}

function settled({ shot, tries, blame, open }: Fencing, node: NodeId): void {
  open[0]!--;
  shot[node] = Shot.NONE;
  tries[node] = 0;
  blame[node] = 0;
}

function fire({ spec, shot, fence }: Fencing, node: NodeId): void {
  shot[node] = Shot.FIRED;
  fence.start(node, spec.action);
}

/**
 * Handles the end of a fence action: the node is off, the action is retried, or after the last attempt an operator is
 * called.
 */
function fenceEnded(own: Fencing, node: NodeId): void {
  const { spec, nodes, membership, attempt, odds, tries } = own;
  const fault = nodes.fault[node]!;
  const isDead = fault >= 0 && membership.sharesPower[fault]!;
  if (!isDead && attempt(node, odds) === 0) return switchedOff(own, node);
  own.mark(Mark.FENCE_FAILED, node);
  tries[node]!++;
  if (tries[node]! < spec.attempts) return fire(own, node);
  askPerson(own, node);
}

/**
 * Handles the end of the wait for a node's watchdog. A dead or inquorate node is off by now. A node that also has
 * quorum does not self-fence, so an operator is called.
 */
function relyOnWatchdog(own: Fencing, node: NodeId): void {
  if (own.nodes.role[node]! >= LOST || own.state.may[node] === 0) return switchedOff(own, node);
  own.mark(Mark.FENCE_FAILED, node);
  askPerson(own, node);
}

function askPerson({ spec, shot, confirm }: Fencing, node: NodeId): void {
  shot[node] = Shot.ASKED;
  confirm.start(node, spec.confirm);
}

/** Records that a node is off and that all groups know it. It reboots if it had not failed. */
function switchedOff(own: Fencing, node: NodeId): void {
  const { nodes, work, signals, membership } = own;
  const origin = own.blame[node]! - 1;
  settled(own, node);
  own.mark(Mark.FENCED, node);
  if (nodes.role[node]! < LOST) {
    signals.workLeft(node, origin);
    nodes.fault[node] = membership.fenced;
    work.unfinished[node] = 0;
  }
  signals.nodeOff(node);
  if (nodes.role[node]! > LOST) return;
  signals.detectionOff(node);
  become(nodes, node, BROKEN);
  signals.toRepair(node);
}
