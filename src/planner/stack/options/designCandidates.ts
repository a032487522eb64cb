import type { Architecture } from "../../../architectures/architecture.js";
import { ARCHITECTURES } from "../../../architectures/registry.js";
import { isMultiSiteArchitecture, servesFromAllSites } from "../../../cluster/architectureTraits.js";
import { countNodesInDomain, type FailureDomainFields } from "../../../cluster/failureDomains/sitesSection.js";
import { groupBy, omitUndefined } from "../../../kernel/collections.js";
import { readBlock } from "../../../scenario/scenarioFields.js";
import { buildCandidate } from "../../designs/buildCandidate.js";
import type { DesignChoice } from "../../designs/choices/designChoice.js";
import { listAllowedPlatforms } from "../../designs/choices/platforms.js";
import { explainArchitectureExclusion, explainMultiWriterExclusion } from "../../designs/designExclusionRules.js";
import { listDesignChoices } from "../../designs/listDesignChoices.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { isRefusal } from "../../designs/refusal.js";
import { explainOverloadExclusion } from "../../designs/safeSizes.js";
import { hostsMultipleServices } from "../../designs/servicesPerArchitecture.js";
import { lacksConsent, losesWritesBetweenSites } from "../../judgment/designRisks.js";
import { createExternalOutageSources } from "../../request/environment/externalOutageProfile.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../../request/planRequest.js";
import { readNamedConsent } from "../../request/riskLimits.js";
import { type DesignSize, listDesignSizes } from "./designSizes.js";
import type { ServiceAlone } from "./serviceAlone.js";
import { isEqual } from "./serviceOption.js";
import {
  areSeparateFacilities,
  getDomainKind,
  listDomainsWithinReach,
  listOccupiedDomains,
} from "./servicePlacement.js";

/** A candidate of the cluster planner for a service of a stack, with the request that it was built for. */
export interface DesignCandidate {
  readonly context: ParsedPlanRequest;
  readonly architecture: Architecture;
  readonly candidate: PlanCandidate;
}

/**
 * Lists the cluster planner's candidates that are worth evaluating for a service of a stack, today's design among them.
 * The planner's lists of architectures and design choices are used as they are, and only thinned out.
 */
export function listDesignCandidates(service: ServiceAlone): DesignCandidate[] {
  const { architectures, downgrades = false } = service.stack.needs.constraints ?? {};
  const resized = createResizingRequest(service);
  if (!resized) return [];
  const redesigned = createRedesignRequest(service, resized);
  // The constraint only filters: naming active-active for a web tier must not allow it for a database.
  const considered = ARCHITECTURES.filter(({ name }) => architectures?.includes(name) ?? true);
  const { today } = service;
  const resizing = listResizingRequests(service, resized, redesigned);
  const designs = considered.flatMap((architecture) => {
    if (architecture === service.architecture)
      return buildSizes(service, architecture, listDesignSizes(service, resized, architecture), resizing);
    const excluded =
      explainArchitectureExclusion(redesigned, architecture) ?? explainMultiWriterExclusion(redesigned, architecture);
    if (excluded !== undefined || !(downgrades || mayImprove(service, architecture))) return [];
    const sizes = listDesignSizes(service, redesigned, architecture).filter(
      ({ nodes }) => downgrades || today.nodes === 1 || nodes > today.nodes || isMultiSiteArchitecture(architecture),
    );
    // Designs that share spares among several services differ only in how many they have.
    if (resized.services > 1) return buildSizes(service, architecture, sizes, resizing);
    const built = buildSizes(service, architecture, sizes, [{ context: redesigned, accepts: () => true }]);
    // Nobody changes the architecture of a redundant service and leaves it in fewer failure domains than it could use.
    return downgrades || today.nodes === 1 ? built : keepWidest(built);
  });
  return designs.filter((design) => !isDominatedStandbySite(design, designs));
}

function keepWidest(designs: readonly DesignCandidate[]): DesignCandidate[] {
  const countDomains = ({ candidate }: DesignCandidate): number => listOccupiedDomains(candidate.changes).length;
  const widest = Math.max(...designs.map(countDomains));
  return designs.filter((design) => countDomains(design) === widest);
}

/** Whether a design keeps its second site on standby, although serving from both sites would cost no more. */
const isDominatedStandbySite = (
  { architecture, candidate }: DesignCandidate,
  designs: readonly DesignCandidate[],
): boolean =>
  architecture.secondSite !== undefined &&
  designs.some(
    (other) => servesFromAllSites(other.architecture) && other.candidate.infrastructure <= candidate.infrastructure,
  );

/** Whether another architecture could be better than today's, other than by being cheaper. */
function mayImprove({ architecture: own, today }: ServiceAlone, other: Architecture): boolean {
  if (isMultiSiteArchitecture(other)) return true;
  if (isMultiSiteArchitecture(own)) return false;
  if (other.majorityDecides && today.scenario.state === "stateless") return false;
  if (today.nodes === 1) return true;
  // Within a site, only a design that waits for a standby to take over can be improved by another.
  return other.strategy === "ha" && own.failsOver === true;
}

/** Returns the request for other sizes and placements of today's design, which get no safeguards that it lacks. */
function createResizingRequest(service: ServiceAlone): ParsedPlanRequest | undefined {
  const { context, architecture, stack } = service;
  const { maxNodes, cloud, automaticSiteFailover } = stack.needs.constraints ?? {};
  const { max, third } = stack.needs.sites ?? {};
  const sites = listDomainsWithinReach(service) ?? context.document.sites;
  // The spares that several services share follow from the number of nodes.
  const sharesSpares = hostsMultipleServices(architecture, context.base) && context.base.spec.spares !== undefined;
  const placed = deriveCandidateScenario(context, { sites });
  if ("problems" in placed) return undefined;
  const load = sharesSpares && { service: { ...context.document.service, spares: undefined } };
  // Where the stack has no sites to choose from, a design may be spread over the environment's racks or zones.
  const { name, scope } = stack.today.scenario.environment;
  const maySpread = name !== "none" && scope !== "cluster" && stack.today.stack.sites.length === 0 && !sites;
  return {
    ...context,
    // The stack counts the environment's outages, so the candidates need only its name.
    ...(maySpread && { environment: createExternalOutageSources(name, "cluster") }),
    document: { ...context.document, sites, ...load },
    base: { ...context.base, spec: { ...placed.spec, ...(sharesSpares && { spares: undefined }) } },
    needs: {
      ...context.needs,
      constraints: omitUndefined({ maxNodes, cloud, automaticSiteFailover }),
      // Without domains to choose from, a limit would make the planner invent some.
      sites: omitUndefined({ max: sites || max === 1 ? max : undefined, third }),
    },
  };
}

/**
 * Returns the request for new designs. They keep the service's platform, and get the safeguards that the cluster
 * planner would add. Their backup is billed, but the disks of their replica are not.
 */
function createRedesignRequest({ stack, today }: ServiceAlone, resized: ParsedPlanRequest): ParsedPlanRequest {
  const { required = stack.document.environment !== "none", waive = [] } = stack.needs.safeguards ?? {};
  const { platform, state } = today.scenario;
  const listed = state === "stateful" ? stack.needs.constraints?.platforms : undefined;
  const { constraints } = resized.needs;
  return {
    ...resized,
    needs: {
      ...resized.needs,
      safeguards: { required, waive },
      constraints: { ...constraints, platforms: platform ? [platform.name] : listed },
    },
  };
}

/** A request, and the placements to take from it. */
interface RequestForPlacements {
  readonly context: ParsedPlanRequest;
  accepts(domains: readonly FailureDomainFields[]): boolean;
}

/**
 * Today's design keeps its data as it does today, unless it shares storage and is spread over separate facilities for
 * the first time. It then needs a replica, and what else the cluster planner would add. With the key `safeguards`, every
 * size gets those.
 */
function listResizingRequests(
  { architecture, document, today }: ServiceAlone,
  resized: ParsedPlanRequest,
  redesigned: ParsedPlanRequest,
): RequestForPlacements[] {
  const sharesStorage =
    today.scenario.state === "stateful" &&
    today.design.recoveryPoint === "shared" &&
    !architecture.sharesLoad &&
    !areSeparateFacilities(listOccupiedDomains(document));
  const needsReplica = (domains: readonly FailureDomainFields[]) => sharesStorage && areSeparateFacilities(domains);
  // The planner makes no choices about the data of a stateless service.
  const withoutData: ParsedPlanRequest = { ...resized, base: { ...resized.base, state: "stateless" } };
  const { constraints } = redesigned.needs;
  const canKeepPlatform = today.scenario.platform && listAllowedPlatforms(redesigned, architecture)?.length;
  const replicated = canKeepPlatform
    ? redesigned
    : { ...redesigned, needs: { ...redesigned.needs, constraints: { ...constraints, platforms: undefined } } };
  if (today.scenario.needs?.safeguards?.required) return [{ context: replicated, accepts: () => true }];
  return [
    { context: withoutData, accepts: (domains) => !needsReplica(domains) },
    ...(sharesStorage ? [{ context: replicated, accepts: needsReplica }] : []),
  ];
}

/** Builds the candidates of an architecture in these sizes, leaving out those that do not fit. */
function buildSizes(
  service: ServiceAlone,
  architecture: Architecture,
  sizes: readonly DesignSize[],
  requests: readonly RequestForPlacements[],
): DesignCandidate[] {
  const occupied = listOccupiedDomains(service.document).length;
  const built = sizes.flatMap(({ nodes, domainCount = 0 }) => {
    const minDomains = Math.max(domainCount, Math.min(nodes, architecture.secondSite ? 2 : occupied, occupied));
    const drafts = requests.flatMap(({ context, accepts }) =>
      listDesignChoices(context, architecture, nodes, minDomains)
        .map((choice): Draft => ({ context, choice, domains: listOccupiedDomains(choice.changes) }))
        .filter(({ domains }) => accepts(domains) && isSensiblePlacement(service, architecture, domains)),
    );
    return keepNarrowestAndWidest(drafts).flatMap((draft) => {
      const { context } = draft;
      const choice = withUsualReplication(service, architecture, draft);
      const candidate = choice && buildCandidate(context, architecture, nodes, choice);
      if (!candidate || isRefusal(candidate) || candidate.copies !== 1) return [];
      // Within a site, the plan for a stack adds no replica that lags.
      if (
        !losesWritesBetweenSites(candidate) &&
        lacksConsent(candidate, {
          objectives: { ...context.base.objectives, rpo: undefined },
          consent: readNamedConsent(context),
        })
      )
        return [];
      const isUnsafeSize = nodes !== service.today.nodes && explainOverloadExclusion(context, candidate);
      return isUnsafeSize ? [] : [{ context, architecture, candidate }];
    });
  });
  return [...new Map(built.map((design) => [design.candidate.id, design])).values()];
}

/** A design choice before its candidate is built, which takes much longer than listing it. */
interface Draft {
  readonly context: ParsedPlanRequest;
  readonly choice: DesignChoice;
  readonly domains: readonly FailureDomainFields[];
}

/**
 * Whether a placement extends today's instead of moving the service, and suits the design. A design for several sites
 * is not meant for zones, no other reaches into another region except with a replica, and a quorum is spread only if
 * it then survives the loss of any domain.
 */
function isSensiblePlacement(
  { document, context }: ServiceAlone,
  architecture: Architecture,
  domains: readonly FailureDomainFields[],
): boolean {
  const today = listOccupiedDomains(document).map(({ name }) => name);
  const added = domains.filter(({ name }) => !today.includes(name));
  if (domains.length - added.length < Math.min(today.length, domains.length)) return false;
  if (isMultiSiteArchitecture(architecture))
    return (
      (domains[0] === undefined || today.includes(domains[0].name)) &&
      domains.every((domain) => ["region", "site"].includes(getDomainKind(domain)))
    );
  if (added.length === 0) return true;
  if (added.some(isRegion)) return architecture.standbysFollow === true && context.base.state === "stateful";
  const counts = domains.map(countNodesInDomain);
  return !architecture.majorityDecides || 2 * Math.max(...counts) < counts.reduce((sum, count) => sum + count);
}

const isRegion = (domain: FailureDomainFields): boolean => getDomainKind(domain) === "region";

/** Keeps one placement in the fewest failure domains, and one in the most. */
function keepNarrowestAndWidest(drafts: readonly Draft[]): Draft[] {
  const byWidth = [...groupBy(drafts, ({ domains }) => domains.length).values()];
  return byWidth
    .filter((_, i) => i === 0 || i === byWidth.length - 1)
    .flatMap((alike) => alike.filter(({ domains }) => isEqual(domains, alike[0].domains)));
}

/**
 * Returns a choice if it has today's replication mode, or else the usual one: asynchronous to a DR site or another
 * region, and synchronous otherwise. The modes cannot compete, because a plan for a stack does not price the writes
 * that an asynchronous replica loses in a failover.
 */
function withUsualReplication(
  { document, today }: ServiceAlone,
  architecture: Architecture,
  { context, choice, domains }: Draft,
): DesignChoice | undefined {
  const { replication, ...changes } = choice.changes;
  if (context.base.state !== today.scenario.state) return { ...choice, changes };
  const isDistant = isMultiSiteArchitecture(architecture) || domains.filter(isRegion).length > 1;
  const { mode = isDistant ? "async" : "sync" } = readBlock(document.replication);
  return (replication?.mode ?? mode) === mode ? choice : undefined;
}
