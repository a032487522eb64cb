import { advice, flag, forTerminal, say } from "../../input/format/messages/message.js";
import {
  explainUnusedFailoverFields,
  explainUnusedQualifiers,
  listUnusedNeeds,
} from "../unusedInputs/clusterInputs.js";
import { findUnusedInputs, type ReasonsForNoEffect, type UnusedInput } from "../unusedInputs/findUnusedInputs.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { findPlaceToSurvive, hasTargetForSiteLoss } from "./stackSiteLoss.js";

/** Explains the top-level defaults that no cluster or pool of a stack inherits. */
export function explainOverriddenDefaults({ stack, clusters }: ServiceStackWithDesigns): ReasonsForNoEffect {
  const reason =
    stack.pools || clusters.some(Boolean)
      ? say`every cluster and pool has its own value${forTerminal(" (change one with --set NAME.KEY=VALUE)")}`
      : "it applies to clusters and pools, and this stack has none";
  return Object.fromEntries((stack.unusedDefaults ?? []).map((field) => [field, reason]));
}

/** Explains the fields that say how an RTO or RPO is judged, if neither a stack nor its services have one. */
export const explainUnusedStackQualifiers = (query: ServiceStackWithDesigns): ReasonsForNoEffect => ({
  ...explainUnusedQualifiers([
    query.scenario.objectives,
    ...query.stack.members.flatMap(({ objectives }) => objectives ?? []),
  ]),
  "needs.survive": query.scenario.needs?.surviveRansomware
    ? say`it lists ransomware, and only ${forTerminal("hasim plan", "a plan")} recovers a whole stack from that`
    : findPlaceToSurvive(query) &&
      !hasTargetForSiteLoss(query) &&
      say`no RTO or RPO applies to that loss${advice` (see ${flag("--rto")} and ${flag("--rpo")})`}`,
});

/** Explains the fields of a simulation, for advice on a stack without clusters, which comes from formulas alone. */
export function explainUnusedSimulationFields(hasClusters: boolean): ReasonsForNoEffect {
  const reason = !hasClusters && "the downtime of hosts and outside services is calculated, not simulated";
  return { seed: reason, warmup: reason };
}

/** Explains the prices of data, if no cluster of a stack has any. */
export function explainUnusedDataPrices({ clusters }: ServiceStackWithDesigns): ReasonsForNoEffect {
  const hasData = clusters.some((cluster) => cluster?.scenario.state === "stateful");
  const reason = !hasData && "no cluster of this stack keeps data";
  return { dataLossCost: reason, dataValue: reason, "needs.dataLossCost": reason, "needs.dataValue": reason };
}

/** Explains the top-level fields that cannot affect a stack whose designs stay as they are. */
export function explainUnusedStackFields(query: ServiceStackWithDesigns): ReasonsForNoEffect {
  const byCluster = query.clusters.flatMap((one) =>
    one ? [explainUnusedFailoverFields(one.scenario, one.design)] : [],
  );
  const isUnusedByClusters = (field: string): boolean => byCluster.every((reasons) => reasons[field]);
  return {
    standby: isUnusedByClusters("standby") && "no service has a standby node",
    coverage:
      isUnusedByClusters("coverage") && !query.stack.pools && "no service fails over to a standby within its site",
    ...explainOverriddenDefaults(query),
    ...explainUnusedDataPrices(query),
    ...explainUnusedStackQualifiers(query),
  };
}

/** Lists the inputs of a stack's scenario that cannot affect its result. */
export const listUnusedStackInputs = (query: ServiceStackWithDesigns): UnusedInput[] => [
  ...findUnusedInputs(query.scenario.statedInputs, explainUnusedStackFields(query)),
  ...listUnusedNeeds(query.scenario.statedInputs),
];
