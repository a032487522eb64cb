import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import { countWorkSlotsNeededAtPeak } from "../../cluster/workload/loadPeriods.js";
import { groupBy, maxBy } from "../../kernel/collections.js";
import type { SweepPoint } from "../../results/sweepResultSchema.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";

/**
 * Counts the nodes that are left when the largest failure domain is lost, and those that the cluster needs. Of several
 * kinds of domain, it takes the most numerous. Undefined if no domain with nodes can fail.
 */
export function describeDomainLoss({ scenario, design: { model } }: ScenarioWithDesign): SweepPoint["domainLoss"] {
  const { sites = [], nodes, quorum } = scenario.spec;
  const fallible = sites.filter(({ fails, first, end }) => fails && end > first);
  if (fallible.length === 0 || !isClusterModel(model)) return undefined;
  const [kind, domains] = maxBy([...groupBy(fallible, (domain) => domain.kind)], ([, same]) => same.length);
  const { config } = model.cluster;
  const { majorityDecides } = createArchitectureTraitsLookup(scenario.architecture).design;
  const outsideVotes = quorum?.witness?.votes ?? 0;
  const majority = majorityDecides ? Math.floor((nodes + outsideVotes) / 2) + 1 - outsideVotes : 0;
  return {
    kind,
    domains: domains.length,
    nodesLeft: nodes - Math.max(...domains.map(({ first, end }) => end - first)),
    nodesNeeded: Math.max(majority, Math.ceil(countWorkSlotsNeededAtPeak(config) / (config.room ?? 1))),
  };
}
