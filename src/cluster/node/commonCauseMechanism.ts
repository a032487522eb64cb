import type { RandomSubsetChooser } from "../../kernel/assembly/modelMechanism.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { type CommonCauseShock, defineCommonCauseFaults } from "./commonCauseShockDefinitions.js";
import { orderNodesForSimultaneousFailure } from "./simultaneousFailureOrder.js";

const { IDLE } = NodeRole;

/** Recurring common-cause shocks, each of which takes down all working nodes at once or some of them. */
export const commonCauseMechanism: ClusterMechanism = {
  name: "commonCause",
  faults: defineCommonCauseFaults,
  build({ shocks, faultOrigin, config }) {
    if (shocks.length === 0) return undefined;
    // Fault injection also has a choice named "struck". These names seed random streams, so the name changes only if
    // both are present.
    const choice = config.experiment ? "shocked" : "struck";
    return {
      groups: [
        {
          name: "shock",
          size: shocks.length,
          classes: [...shocks.keys()],
          positions: shocks.map(({ position }) => position),
          fields: {},
        },
      ],
      activities: { shock: { of: "shock", clock: true } },
      /** Whether a shock hits this node. */
      choices: { [choice]: { of: "node" } },
      bind(context) {
        const clock = context.activity("shock");
        const drawVictims = context.subsetChoice(choice);
        const arm = (shock: number) => clock.start(shock, shocks[shock]!.every);
        return {
          onComplete: {
            shock(shock) {
              applyShock(context, drawVictims, shocks[shock]!);
              arm(shock);
            },
          },
          origins: { shock: (shock) => faultOrigin[shocks[shock]!.fault]! },
          onSignal: {
            begin() {
              for (const shock of shocks.keys()) arm(shock);
            },
          },
        };
      },
    };
  },
};

function applyShock(
  context: ClusterMechanismContext,
  drawVictims: RandomSubsetChooser,
  { fault, first, end, perNode }: CommonCauseShock,
): void {
  const { signals } = context;
  const working = orderNodesForSimultaneousFailure(context).filter((node) => node >= first && node < end);
  if (perNode === "as it ages")
    for (const node of drawByAgingRate(context, drawVictims, working)) signals.componentsFailed(node, fault);
  else for (const node of drawVictims(working, perNode)) signals.nodeFailed(node, fault);
}

/**
 * Draws the nodes hit by a shared failure. An idle node is hit less often, in proportion to its slower aging, and no
 * node is hit while clocks are paused.
 */
function drawByAgingRate(
  { cluster, nodes }: ClusterMechanismContext,
  drawVictims: RandomSubsetChooser,
  working: readonly NodeId[],
): readonly NodeId[] {
  if (nodes.suspended[0] === 1) return [];
  const isIdle = (node: NodeId) => nodes.role[node] === IDLE;
  const idle = drawVictims(working.filter(isIdle), cluster.config.standby.factor);
  return [...working.filter((node) => !isIdle(node)), ...idle];
}
