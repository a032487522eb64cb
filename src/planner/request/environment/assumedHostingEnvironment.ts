import {
  type ArchitectureTraits,
  isMultiSiteArchitecture,
  runsSingleJob,
} from "../../../cluster/architectureTraits.js";
import type { FailureDomainKind } from "../../../cluster/failureDomains/failureDomainSpec.js";
import type { ValidationFinding } from "../../../input/diagnostics/inputProblem.js";
import type { HostingEnvironmentName } from "../../../scenario/environment/environmentSchema.js";
import { resolveWeighedScope } from "../../../scenario/environment/hazards.js";
import type { DowntimeScope } from "../../../scenario/environment/scope.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../planRequest.js";
import { listPriceListNames } from "../survivedPlace.js";
import { createExternalOutageSources } from "./externalOutageProfile.js";

/**
 * Decides which outages from outside the cluster a plan counts: those that its scope adds, of the environment that the
 * request names or else of a typical one, and always the bad releases of `changes:`. Candidates are then parsed without
 * these outages.
 */
export function chooseExternalOutageSources(context: ParsedPlanRequest): ParsedPlanRequest {
  const { document, base } = context;
  const specified = document.environment as HostingEnvironmentName | undefined;
  const scope = resolveWeighedScope(document);
  const name = specified === "none" || scope === "cluster" ? undefined : (specified ?? "typical");
  if (name === undefined && document.changes === undefined) return context;
  // `environment: cloud` also selects cloud prices, which the cluster must keep when it is parsed alone.
  const isRented = specified === "cloud" && document.prices === undefined && base.prices.name === specified;
  const separated: ParsedPlanRequest = {
    ...context,
    document: { ...document, ...(isRented && { prices: specified }) },
    environment: createExternalOutageSources(name, scope),
  };
  const cluster = deriveCandidateScenario(separated, {});
  return "problems" in cluster
    ? separated
    : { ...separated, base: { ...base, spec: cluster.spec, assumptions: cluster.assumptions } };
}

/** Returns the scope that decides a plan. */
export const getPlanScope = ({ environment, base }: ParsedPlanRequest): DowntimeScope =>
  (environment ?? base.environment).scope;

/** Reports an RTO or RPO that is meant to cover the environment's outages too, which a plan cannot design for. */
export function rejectRtoRpoOnExternalOutages({
  environment,
  base,
  document,
}: ParsedPlanRequest): ValidationFinding | undefined {
  const { covers, rto, rpo } = base.objectives;
  if (!environment || covers !== "all" || (rto ?? rpo) === undefined) return undefined;
  const isNeed = document.needs?.objectives?.covers !== undefined;
  return {
    path: [...(isNeed ? ["needs"] : []), "objectives", "covers"],
    message:
      '"all" is not supported in a plan, which applies the RTO and RPO only to cluster failures and to the failure classes that they name',
    suggestion: "cluster",
  };
}

/** Returns the environment that is typical of a price list. */
export const findEnvironmentForPriceList = (priceList: string | undefined): HostingEnvironmentName =>
  priceList === "cloud" ? "cloud" : "datacenter";

/** Returns the environment of candidates with a given price list; undefined if the plan assumes none. */
export const resolveHostingEnvironment = (
  { environment }: ParsedPlanRequest,
  priceList: string | undefined,
): HostingEnvironmentName | undefined =>
  environment?.name === "typical" ? findEnvironmentForPriceList(priceList) : environment?.name;

/** Returns the kind of failure domain that an environment offers for spreading nodes. */
export const findSpreadDomainKind = (name: HostingEnvironmentName): FailureDomainKind =>
  name === "cloud" ? "zone" : "rack";

/** Returns the kind of the failure domain that contains those: a region, or a building outside a cloud. */
export const findWideDomainKind = (name: HostingEnvironmentName): FailureDomainKind =>
  name === "cloud" ? "region" : "zone";

/**
 * Lists the kinds of failure domain over which a plan may spread a design, one for each environment that its price
 * lists imply.
 * @param otherwise the environment to take if the plan assumes none.
 */
export function listSpreadDomainKinds(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  findKind = findSpreadDomainKind,
  otherwise?: HostingEnvironmentName,
): FailureDomainKind[] {
  // Racks under `network:` already say where the nodes are.
  if (isMultiSiteArchitecture(design) || runsSingleJob(design) || context.document.network?.racks !== undefined)
    return [];
  return [
    ...new Set(
      listPriceListNames(context)
        .flatMap((list) => resolveHostingEnvironment(context, list) ?? otherwise ?? [])
        .map(findKind),
    ),
  ];
}
