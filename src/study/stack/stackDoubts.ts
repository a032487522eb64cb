import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { say, toTypedText } from "../../input/format/messages/message.js";
import type { ObjectiveRow } from "../../objectives/objectiveResultSchemas.js";
import { judgeRoundTrip } from "../../objectives/writeLatency.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findSplitBrainRisk } from "../../scenario/safeguards/splitBrain.js";
import { listDesignDoubts } from "../assessment/designDoubts.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";

/** Lists the targets of a stack, and those of each of its services. */
export const listStackObjectives = ({ scenario, stack }: ServiceStackWithDesigns): Scenario["objectives"][] => [
  scenario.objectives,
  ...stack.members.flatMap(({ objectives }) => (objectives ? { ...scenario.objectives, ...objectives } : [])),
];

/** Whether a cluster of a stack can have split brain. */
export const canStackSplit = ({ clusters }: ServiceStackWithDesigns): boolean =>
  clusters.some((cluster) => cluster && findSplitBrainRisk(cluster.scenario));

/** Lists the warnings about the clusters of a stack that deny one of these objectives, each after its service. */
export function warnOfDeniedObjectives(
  query: ServiceStackWithDesigns,
  objectives: readonly string[],
): ScenarioWarning[] {
  const asked = listStackObjectives(query);
  const clusters = new Map(query.stack.members.map(({ name }, s) => [name, query.clusters[s]]));
  return [...clusters].flatMap(([name, cluster]) =>
    (cluster ? listDesignDoubts(cluster) : [])
      .filter((doubt) => asked.some((targets) => objectives.some((one) => doubt.denies(one, targets))))
      .map(({ warning }) => ({ code: warning.code, ...toTypedText(say`${name}: ${warning}`) })),
  );
}

/** Lists the limits on the latency of writes that the clusters of a stack state and miss, as they do by themselves. */
export function listMissedWriteLimits({ stack, clusters }: ServiceStackWithDesigns): ObjectiveRow[] {
  const replications = new Map(stack.members.map(({ name }, s) => [name, clusters[s]?.scenario.spec.replication]));
  return [...replications].flatMap(([name, replication]) =>
    replication?.writeWithin === undefined
      ? []
      : judgeRoundTrip(replication.writeWithin, replication.roundTrip)
          .rows()
          .flatMap((row) => (row.verdict === "missed" ? { ...row, got: `${row.got} for ${name}` } : [])),
  );
}
