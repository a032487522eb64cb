import { resolveDesignOrThrow } from "../../../jobs/requests/resolveScenarioDesigns.js";
import { listSurvival } from "../../../jobs/survive.js";
import { buildSurvivalGrid, type SurvivalGrid } from "../../../report/comparison/survivalGrid.js";
import { parseScenarioOrThrow } from "../parseScenarioText.js";
import type { ComparedCluster } from "./compare.js";

/** Puts each cluster of a comparison through its faults. */
export function tabulateClusters(clusters: readonly ComparedCluster[]): SurvivalGrid {
  const designs = clusters.map(({ name, design = name, scenario, splitBrain, serverTime }) => {
    const cluster = resolveDesignOrThrow(parseScenarioOrThrow(scenario));
    return {
      name: design,
      nodes: cluster.scenario.spec.nodes,
      splitBrain,
      serverTime,
      survival: listSurvival(cluster)!,
    };
  });
  return buildSurvivalGrid(designs);
}
