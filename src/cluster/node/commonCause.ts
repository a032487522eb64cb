import type { Lot } from "../../kernel/assembly/part.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import { Role } from "../vocabulary.js";
import { type Shock, shockFaults } from "./shocks.js";
import { strikingOrder } from "./strikingOrder.js";

const { IDLE } = Role;

/** Recurring common-cause shocks, each of which takes down all working nodes at once or some of them. */
export const commonCause: ClusterPart = {
  name: "commonCause",
  faults: shockFaults,
  build({ shocks, originOf, plant }) {
    if (shocks.length === 0) return undefined;
    // Fault injection also has a choice named "struck". These names seed random streams, so the name changes only if
    // both are present.
    const choice = plant.experiment ? "shocked" : "struck";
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
      bind(bench) {
        const clock = bench.activity("shock");
        const struck = bench.lot(choice);
        const arm = (shock: number) => clock.start(shock, shocks[shock]!.every);
        return {
          ends: {
            shock(shock) {
              strike(bench, struck, shocks[shock]!);
              arm(shock);
            },
          },
          blames: { shock: (shock) => originOf[shocks[shock]!.fault]! },
          hears: {
            begin() {
              for (const shock of shocks.keys()) arm(shock);
            },
          },
        };
      },
    };
  },
};

function strike(bench: ClusterBench, struck: Lot, { fault, first, end, perNode }: Shock): void {
  const { signals } = bench;
  const working = strikingOrder(bench).filter((node) => node >= first && node < end);
  if (perNode === "as it ages") for (const node of ageing(bench, struck, working)) signals.partsFail(node, fault);
  else for (const node of struck(working, perNode)) signals.nodeFails(node, fault);
}

/**
 * Draws the nodes hit by a shared failure. An idle node is hit less often, in proportion to its slower aging, and no
 * node is hit while clocks are paused.
 */
function ageing({ cluster, nodes }: ClusterBench, struck: Lot, working: readonly NodeId[]): readonly NodeId[] {
  if (nodes.suspended[0] === 1) return [];
  const isIdle = (node: NodeId) => nodes.role[node] === IDLE;
  const idle = struck(working.filter(isIdle), cluster.plant.standby.factor);
  return [...working.filter((node) => !isIdle(node)), ...idle];
}
