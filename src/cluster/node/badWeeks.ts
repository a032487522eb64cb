import { exponential } from "../../kernel/distributions/exponential.js";
import { memoize } from "../../kernel/memoize.js";
import type { ClusterMechanism } from "../clusterMechanism.js";
import type { BadWeeksSpec, ClusterSpec, FailureModeSpec } from "../clusterSpec.js";
import type { NodeId } from "../ids.js";
import { getNodeAgingRate } from "./nodeStates.js";

/**
 * Returns the failure rates in calm and in bad weeks, as multiples of the mean rate. A bad period is assumed to affect the
 * whole cluster at any size, although it was observed on only 400 servers.
 */
export function listRateFactors({ share, factor }: BadWeeksSpec): [calm: number, bad: number] {
  const calm = 1 / (1 + share * (factor - 1));
  return [calm, calm * factor];
}

/** Returns the mean lengths of a calm and of a bad period, in seconds. */
export const listPeriodLengths = ({ share, length }: BadWeeksSpec): [calm: number, bad: number] => [
  (length * (1 - share)) / share,
  length,
];

/** Finds the failure mode that has bad weeks. All classes of node share these. */
export const findModeWithBadWeeks = ({ classes }: Pick<ClusterSpec, "classes">): FailureModeSpec | undefined =>
  classes.flatMap(({ modes }) => modes).find(({ badWeeks }) => badWeeks);

/** Alternates calm and bad weeks, beginning with calm ones. Lifetimes are exponential, so each change draws them anew. */
export const badWeeksMechanism: ClusterMechanism = {
  name: "badWeeks",
  build({ config, components, firstComponent, nodes: size }) {
    const spec = findModeWithBadWeeks(config)?.badWeeks;
    if (!spec || config.experiment) return undefined;
    const periods = listPeriodLengths(spec).map((mean) => exponential({ mean }));
    const getLifetimes = memoize((mean: number) =>
      listRateFactors(spec).map((factor) => exponential({ mean: mean / factor })),
    );
    const lifetimes = components.map(({ mode }) => mode.badWeeks && getLifetimes(mode.life.mean));
    return {
      keepsHistory: true,
      fields: { whole: { isBadWeek: "value" } },
      activities: { failureRateChanges: { of: "whole", clock: true } },
      bind({ nodes, view, activity }) {
        const isBad = view("whole", "isBadWeek");
        const change = activity("failureRateChanges");
        const restartClocks = (node: NodeId): void => {
          for (let component = firstComponent[node]!; component < firstComponent[node + 1]!; component++) {
            const life = lifetimes[component]?.[isBad[0]!];
            if (life && nodes.failed[component] === 0) nodes.fail.start(component, life, getNodeAgingRate(nodes, node));
          }
        };
        const beginPeriod = (): void => {
          change.start(0, periods[isBad[0]!]!);
          for (let node = 0; node < size; node++) restartClocks(node);
        };
        return {
          onComplete: {
            failureRateChanges() {
              isBad[0] = 1 - isBad[0]!;
              beginPeriod();
            },
          },
          onSignal: {
            begin: beginPeriod,
            componentsRenewed: restartClocks,
            modeRenewed: restartClocks,
            nodeRenewed: restartClocks,
          },
        };
      },
    };
  },
};
