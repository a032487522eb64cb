import { listDataThreats } from "../../cluster/disruption/dataThreatSections.js";
import { listEnclosingDomains, listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import { advice, flag, forTerminal, say } from "../../input/format/messages/message.js";
import { unique } from "../../kernel/collections.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import {
  explainOverriddenDefaults,
  explainUnusedDataPrices,
  explainUnusedSimulationFields,
  explainUnusedStackQualifiers,
} from "../../study/stack/stackInputs.js";
import { findUnusedInputs, type UnusedInput } from "../../study/unusedInputs/findUnusedInputs.js";
import { listRequestInputs } from "../request/requestInputs.js";
import { describesSeveralSites, isSite, type ParsedStackPlanRequest } from "./stackPlanRequest.js";

const NO_SITES = say`the plan for a stack adds no site${forTerminal(". Describe the sites under stack.sites, or plan one service with --service")}`;
const NO_DISTANCES = say`a stack has no distances between its sites${advice`. Plan one service with ${flag("--service")}`}`;

const USED_BY_RECOVERY = ["objectives.compliance", "objectives.rtoFrom", "needs.constraints.automaticSiteFailover"];

/** Explains why a limit on sites is not enforced, if the nodes of the planned stack are in more. */
function explainExcessSites(
  { stack, clusters }: ServiceStackWithDesigns,
  limit = Number.POSITIVE_INFINITY,
): string | false {
  const ofClusters = clusters.flatMap((cluster) => listSitesWithNodes(cluster?.scenario.spec.sites ?? []));
  const ofPools = (stack.pools ?? []).flatMap(({ pool }) =>
    pool.sites.map((site) => listEnclosingDomains(stack.sites, site).at(-1)!),
  );
  const { length } = unique([...ofClusters, ...ofPools].filter(isSite).map(({ name }) => name));
  return length > limit && `it limits only each new design that the plan proposes, and the stack is in ${length} sites`;
}

/** Explains why a limit on nodes is not enforced, if a cluster or a pool of the planned stack has more. */
function explainExcessNodes(
  { stack, clusters }: ServiceStackWithDesigns,
  limit = Number.POSITIVE_INFINITY,
): string | undefined {
  const above = [
    ...stack.members.map(({ name }, s) => ({ name, nodes: clusters[s]?.scenario.spec.nodes ?? 0 })),
    ...(stack.pools ?? []).map(({ name, pool }) => ({ name, nodes: pool.hosts })),
  ].find(({ nodes }) => nodes > limit);
  return above && `it limits only the changes that the plan proposes, and ${above.name} has ${above.nodes} nodes`;
}

/**
 * Lists the inputs of a request that cannot affect the plan for a stack, or that the plan does not enforce.
 * @param planned the stack with the recommended changes.
 */
export function listUnusedStackPlanInputs(
  { request, document, today, needs, hasRecovery }: ParsedStackPlanRequest,
  planned: ServiceStackWithDesigns,
): UnusedInput[] {
  const { max = 1 } = needs.sites ?? {};
  const hasOwnSites = describesSeveralSites(document, today);
  const hasThreat = today.clusters.some((cluster) => cluster && listDataThreats(cluster.scenario.spec).length > 0);
  // An upgrade may add a cluster.
  const hasClusters = today.clusters.some(Boolean) || needs.upgrades !== undefined;
  const noCluster = !hasClusters && "it applies to the designs of clusters, and this stack has none";
  const noThreat = !hasThreat && "in a stack it applies to ransomware and silent corruption, and no service has either";
  return findUnusedInputs(listRequestInputs(request), {
    // An upgrade may add a service that inherits them.
    ...(!needs.upgrades && explainOverriddenDefaults(today)),
    ...explainUnusedStackQualifiers(today),
    ...explainUnusedSimulationFields(hasClusters),
    "needs.sites.max":
      max > 1 && !hasOwnSites && !needs.survive ? NO_SITES : explainExcessSites(planned, needs.sites?.max),
    "needs.sites.third": needs.sites?.third && !hasOwnSites && NO_SITES,
    "needs.sites.distances": NO_DISTANCES,
    "needs.sites.writeWithin": NO_DISTANCES,
    "needs.constraints.maxNodes": explainExcessNodes(planned, needs.constraints?.maxNodes),
    "needs.constraints.architectures": noCluster,
    "needs.constraints.platforms": noCluster,
    "needs.constraints.automaticSiteFailover": noCluster,
    "needs.safeguards.required": noCluster,
    "needs.safeguards.waive": noCluster,
    standby: noCluster,
    ...explainUnusedDataPrices(today),
    "needs.immutableCopy": noThreat,
    horizon: !hasThreat && "the plan for a stack compares annual figures",
    slo: say`only ${forTerminal("hasim run", "the evaluation of one design")} reads it${advice` (a plan takes ${flag("--availability")})`}`,
    ...(hasRecovery && Object.fromEntries(USED_BY_RECOVERY.map((field) => [field, false]))),
  });
}
