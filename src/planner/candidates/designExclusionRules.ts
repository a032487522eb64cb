import type { Architecture } from "../../architectures/architecture.js";
import {
  type ArchitectureTraits,
  isMultiSiteArchitecture,
  launchesServersOnDemand,
  runsSingleJob,
} from "../../cluster/architectureTraits.js";
import { requiresDataSafeguard } from "../../scenario/prices/dataSafeguardsSchema.js";
import type { ParsedPlanRequest } from "../planRequest.js";
import { findRequiredDataSafeguards } from "../safeguards/requiredSafeguards.js";
import { countPlacementFailureDomains, USUAL_SPREAD_DOMAIN_COUNT } from "./choices/nodePlacement.js";
import { allowsMultipleWriters, listAllowedPlatforms } from "./choices/platforms.js";
import { findMaxAllowedSites } from "./choices/siteLimit.js";
import { allNodesServeOneService, hostsMultipleServices } from "./servicesPerArchitecture.js";

/** Whether the request allows an architecture. All are allowed if it names none. */
export const isArchitectureAllowed = ({ needs, request }: ParsedPlanRequest, architecture: string): boolean =>
  (request.overrides?.architecture ?? architecture) === architecture &&
  (needs.constraints?.architectures?.includes(architecture) ?? true);

/** Explains why an architecture is not considered at all. Returns undefined if it is considered. */
export function explainArchitectureExclusion(
  context: ParsedPlanRequest,
  architecture: Architecture,
): string | undefined {
  const { needs, base, request, services } = context;
  const { name } = architecture;
  const { architectures: allowed, cloud, platforms = [] } = needs.constraints ?? {};
  const only = request.overrides?.architecture;
  if (only !== undefined && only !== name) return `the question is about ${only}`;
  if (allowed && !allowed.includes(name)) return "the constraints do not allow it";
  if (isTraining(context)) return runsSingleJob(architecture) ? undefined : NO_STANDBY_REASON;
  if (services === 1 && hostsMultipleServices(architecture, base))
    return "it shares a spare among several services, and there is one";
  const isNamed = only === name || allowed?.includes(name);
  if (runsSingleJob(architecture) && !isNamed) return "it does one job and serves nobody";
  if (architecture.majorityDecides && !isNamed && isLimitedToPair(context))
    return "a majority needs three members that hold the data, and fewer nodes are allowed";
  if (architecture.placesPods && !base.spec.pods && !isNamed) return "nothing is said of pods that share nodes (pods:)";
  if (listAllowedPlatforms(context, architecture)?.length === 0) return `it does not run on ${platforms.join(" or ")}`;
  if (cloud === false && launchesServersOnDemand(architecture))
    return "it launches servers when it needs them, which takes a cloud";
  if (isMultiSiteArchitecture(architecture)) {
    const { max, why } = findMaxAllowedSites(context, architecture);
    if (max < 2) return `it takes two sites: ${why}`;
    if (countPlacementFailureDomains(context) < 2 && !isNamed)
      return "it takes two sites, and nothing is said of sites that are lost: name it under constraints.architectures";
  }
  return undefined;
}

/**
 * Explains why an otherwise acceptable architecture is excluded for a stateful service: every node would have to write
 * the data. Returns undefined if that does not apply.
 */
export function explainMultiWriterExclusion(
  context: ParsedPlanRequest,
  architecture: Architecture,
): string | undefined {
  const { base, needs, request } = context;
  const { name } = architecture;
  const isNamed = request.overrides?.architecture === name || needs.constraints?.architectures?.includes(name);
  if (base.state === "stateless" || !allNodesServeOneService(architecture, base) || isNamed) return undefined;
  // A job does not share its data.
  if (runsSingleJob(architecture)) return undefined;
  if (isTwoSitePair(context, architecture) || allowsMultipleWriters(context, architecture)) return undefined;
  const isSpecified = base.assumptions.every(({ what }) => what !== "state");
  const premise = isSpecified
    ? "the service keeps data"
    : "nobody says that the service keeps no data (--state stateless)";
  return `${premise}, and every node would have to write it: name it under constraints.architectures if it can`;
}

/** Whether a plan that requires fencing or a witness may use no more than two nodes for a service. */
function isLimitedToPair(context: ParsedPlanRequest): boolean {
  const { needs, request, services } = context;
  const maxNodes = (needs.constraints?.maxNodes ?? Number.POSITIVE_INFINITY) / services;
  const isPair = Math.min(maxNodes, Number(request.overrides?.nodes ?? maxNodes)) < 3;
  return isPair && requiresDataSafeguard(findRequiredDataSafeguards(context), "fencing");
}

const NO_STANDBY_REASON =
  "a training job runs on all its nodes at once: there is nothing that a standby could take over";

/** Whether the workload is a training job. */
const isTraining = ({ needs: { services = [] } }: ParsedPlanRequest): boolean =>
  services.some(({ kind }) => kind === "training");

/** The traits of an active-passive pair. */
const PAIR_TRAITS: ArchitectureTraits = { strategy: "ha", failsOver: true };

/**
 * Whether a design has one server at each of two sites, for a stateful service with a single writer. This is considered
 * only if an ordinary pair may not span two sites with automatic failover.
 */
export const isTwoSitePair = (context: ParsedPlanRequest, design: ArchitectureTraits): boolean =>
  design.secondSite !== undefined &&
  context.base.state === "stateful" &&
  context.nodesPerService === 1 &&
  findMaxAllowedSites(context, PAIR_TRAITS).max === 1;

/** Lists the design choices that the needs rule out for an architecture that is otherwise considered. */
export function listExcludedDesignChoices(context: ParsedPlanRequest, architecture: Architecture): string[] {
  if (architecture.defaultNodes === 1) return [];
  const { max, why } = findMaxAllowedSites(context, architecture);
  const isLimited = max < Math.min(countPlacementFailureDomains(context), USUAL_SPREAD_DOMAIN_COUNT);
  const noWitness = context.needs.sites?.third === false && context.document.network !== undefined;
  return [
    ...(isLimited ? [`in more than ${max === 1 ? "one site" : `${max} sites`}: ${why}`] : []),
    ...(noWitness ? ["with a witness: there is no third place for it"] : []),
  ];
}
