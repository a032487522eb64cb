import {
  type ArchitectureTraits,
  isMultiSiteArchitecture,
  servesFromAllSites,
} from "../../../cluster/architectureTraits.js";
import { FACILITY_DOMAIN_KINDS, type FailureDomainKind } from "../../../cluster/failureDomains/failureDomainSpec.js";
import {
  countNodesInDomain,
  type FailureDomainFields,
  listFailureDomainNames,
} from "../../../cluster/failureDomains/sitesSection.js";
import type { LostPlace } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { evenSplitPartSize, listSubsets, unique } from "../../../kernel/collections.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import {
  findSpreadDomainKind,
  findWideDomainKind,
  listSpreadDomainKinds,
} from "../../request/environment/assumedHostingEnvironment.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { coversWholeSite, listCountedLosses, listPriceListNames } from "../../request/survivedPlace.js";
import { type DesignChoice, NO_CHANGE_DESIGN_CHOICE } from "./designChoice.js";
import type { DesignFeature } from "./designFeature.js";
import { countUsualZones } from "./platforms.js";
import { findMaxAllowedSites } from "./siteLimit.js";

/** Spreading over this many failure domains tolerates the loss of one. More are considered only if they save nodes. */
export const USUAL_SPREAD_DOMAIN_COUNT = 3;

/** The maximum number of failure domains whose combinations are tried. */
const MAX_DISTINCT_DOMAINS = 8;

/** An assignment of nodes to some of the available failure domains. */
export interface NodePlacement extends DesignChoice {
  /** The number of failure domains that hold nodes; 0 if none are specified. */
  readonly domainCount: number;
  /** True if the domains are too far apart for shared storage. */
  readonly spansFacilities: boolean;
  /** Meters that a write travels to another domain; absent if unspecified. */
  readonly distance?: number | undefined;
  /** True if the plan itself spreads the nodes over the zones or racks of its environment. */
  readonly isSpread?: boolean;
}

const UNPLACED: NodePlacement = { ...NO_CHANGE_DESIGN_CHOICE, domainCount: 0, spansFacilities: false };

/**
 * Lists the placements of a design's nodes. In the failure domains that the request describes, they are in one, or evenly
 * in two or three. Otherwise they are together, or in two or three of the places whose loss must be survived.
 * @param spread the number of domains that the nodes are sized for; above three, that many of the most reliable ones
 * are tried as well.
 */
export function listNodePlacements(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  nodes: number,
  spread = 0,
): readonly NodePlacement[] {
  const described = listDescribedDomains(context);
  if (described === null) return [{ ...UNPLACED, domainCount: nodes > 1 ? 2 : 1 }];
  const isMultiSite = isMultiSiteArchitecture(design);
  if (described.length > 0)
    return placeInDomains(context, design, described, { nodes, spread, min: isMultiSite ? 2 : 1 });
  const kinds = listKindsToSurvive(context);
  const stretched = kinds.flatMap((kind) =>
    placeInDomains(context, design, generateDomains(context, kind), { nodes, spread, min: 2 }),
  );
  return isMultiSite && kinds.length > 0 ? stretched : [UNPLACED, ...stretched];
}

/** Places nodes in at least `min` of some domains. Of equivalent domains only one selection is tried. */
function placeInDomains(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  domains: readonly FailureDomainFields[],
  { nodes, spread, min }: { readonly nodes: number; readonly spread: number; readonly min: number },
): NodePlacement[] {
  const max = design.secondSite ? 2 : USUAL_SPREAD_DOMAIN_COUNT;
  const allowed = countAllowedDomains(context, design, domains[0]!.kind);
  const distances = assignFailureDomainDistances(context, domains);
  const isAllowed = (chosen: readonly FailureDomainFields[]): boolean =>
    chosen.length >= min &&
    (chosen.length <= allowed || !spansFacilities(chosen)) &&
    // Distances are known only from the first domain.
    (chosen.length === 1 || distances.size === 0 || chosen.includes(domains[0]!));
  const byKey = new Map<string, NodePlacement>();
  const nearest = sortDomainsByDistance(domains, distances);
  const wide =
    spread > USUAL_SPREAD_DOMAIN_COUNT && !design.secondSite
      ? [sortByReliability(nearest, context.base).slice(0, spread)]
      : [];
  for (const chosen of [...subsets(selectUsefulDomains(nearest, context.base), Math.min(max, nodes)), ...wide]) {
    if (!isAllowed(chosen)) continue;
    // If two sites differ, either may be the primary.
    for (const order of design.secondSite ? [chosen, chosen.toReversed()] : [chosen]) {
      const alike = order.map(equivalenceKey);
      const key = JSON.stringify(design.secondSite ? alike : alike.sort());
      if (byKey.has(key)) continue;
      const sites = design.secondSite ? order : domains;
      const distance = findWriteReplicationDistance(chosen, distances, design);
      byKey.set(key, { ...buildPlacement(sites, order, nodes, domains), distance });
    }
  }
  return [...byKey.values()];
}

/**
 * Spreads nodes over the zones or racks of the environment, unless the request has its own failure domains: over two,
 * or three for a quorum. It also spreads them over as many regions or buildings, and over the zones of a described region.
 * @param enough if several nodes must serve, the sizes that survive the loss of one domain, fewest domains first. A
 * smaller cluster is not spread, since that would only add ways to fail.
 */
export function listZoneOrRackPlacements(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  nodes: number,
  enough: readonly { readonly nodes: number; readonly domainCount?: number }[],
): NodePlacement[] {
  const defaultCount = Math.min(
    nodes,
    design.majorityDecides ? USUAL_SPREAD_DOMAIN_COUNT : countUsualZones(context) || 2,
  );
  const count = enough.length === 0 ? defaultCount : (enough.find((size) => size.nodes <= nodes)?.domainCount ?? 0);
  const near = listSpreadDomainKinds(
    context,
    design,
    findSpreadDomainKind,
    countUsualZones(context) > 0 ? "cloud" : undefined,
  );
  if (context.document.sites)
    return near.includes("zone") && count > 1 ? spreadWithinRegions(context, design, nodes, count) : [];
  // Designs that are stretched over sites to survive the loss of one leave no need for others.
  const spreadsWide = context.spreadsWide && !coversWholeSite(context);
  const wide = spreadsWide ? listSpreadDomainKinds(context, design, findWideDomainKind) : [];
  return unique([...near, ...wide])
    .filter((kind) => !listKindsToSurvive(context).includes(kind))
    .filter(
      (kind) =>
        count > 1 && (!FACILITY_DOMAIN_KINDS.includes(kind) || count <= countAllowedDomains(context, design, kind)),
    )
    .map((kind) => {
      return { ...spreadEvenly(kind, count, nodes), isSpread: near.includes(kind) };
    });
}

function spreadEvenly(kind: FailureDomainKind, count: number, nodes: number): NodePlacement {
  const domains = ORDINALS.slice(0, count).map((ordinal) => ({ name: `${ordinal} ${kind}`, kind }));
  return buildPlacement(domains, domains, nodes, domains);
}

/** Spreads nodes over the zones of one of the regions that a request describes. Naming regions does not take their zones away. */
function spreadWithinRegions(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  nodes: number,
  zones: number,
): NodePlacement[] {
  if (context.needs.sites?.max === 1) return [];
  const inZones = spreadEvenly("zone", zones, nodes);
  return listNodePlacements(context, design, nodes).flatMap(({ changes: { sites = [] }, features }) => {
    if (sites.length !== 1 || sites[0]!.kind !== "region") return [];
    const { nodes: _, ...region } = sites[0]!;
    return {
      ...inZones,
      features: [...features.filter(({ kind }) => kind === "namedDomains"), ...inZones.features],
      changes: { sites: [{ ...region, inside: [...inZones.changes.sites!] }] },
      isSpread: true,
    };
  });
}

/** Counts the facilities of a kind that a design may use. If a region can be lost, or a provider runs the cluster, zones are not sites of their own. */
function countAllowedDomains(context: ParsedPlanRequest, design: ArchitectureTraits, kind?: FailureDomainKind): number {
  const { max } = context.needs.sites ?? {};
  // Beside targets for a zone alone, a limit on the sites is one on the zones.
  const limitsZones = max !== undefined && context.base.objectives.lostPlaces?.[0] === "zone";
  const hasRegions = listKindsToSurvive(context).includes("region") && !limitsZones;
  const isWithinSite = kind === "zone" && max !== 1 && (hasRegions || countUsualZones(context) > 0);
  return isWithinSite ? USUAL_SPREAD_DOMAIN_COUNT : findMaxAllowedSites(context, design).max;
}

/**
 * Counts the domains that a design can be spread over: those of the request, or else the zones or racks of its
 * environment and the places whose loss it must survive.
 */
export function countDomainsToSpreadOver(context: ParsedPlanRequest, design: ArchitectureTraits): number {
  const near = context.document.sites ? [] : listSpreadDomainKinds(context, design);
  return Math.max(
    Math.min(countPlacementFailureDomains(context), findMaxAllowedSites(context, design).max),
    ...near.map((kind) =>
      Math.min(
        USUAL_SPREAD_DOMAIN_COUNT,
        kind === "rack" ? Number.POSITIVE_INFINITY : countAllowedDomains(context, design, kind),
      ),
    ),
  );
}

/** Counts the failure domains to choose from. Nested domains stay as written and count as two. */
export function countPlacementFailureDomains(context: ParsedPlanRequest): number {
  const [kind] = listKindsToSurvive(context);
  return kind ? generateDomains(context, kind).length : (listDescribedDomains(context)?.length ?? 2);
}

/**
 * Lists the failure domains that the request describes, whether or not they hold nodes. Returns null for nested domains,
 * which stay as written.
 */
function listDescribedDomains({ document }: ParsedPlanRequest): readonly FailureDomainFields[] | null {
  const raw = document.sites ?? [];
  return raw.some(({ inside }) => inside) ? null : raw;
}

/**
 * Lists the kinds of domain that the plan may stretch a design over to survive the loss of one; none if the request
 * describes its own. What is a region in a cloud is a site elsewhere.
 */
export function listKindsToSurvive(
  context: ParsedPlanRequest,
  priceLists = listPriceListNames(context),
): FailureDomainKind[] {
  const lostPlaces = context.document.sites ? [] : listCountedLosses(context);
  const toKinds = (place: LostPlace): FailureDomainKind[] =>
    place === "zone" ? [place] : priceLists.map((list) => (list === "cloud" ? "region" : "site"));
  return unique(lostPlaces.flatMap(toKinds));
}

/** Generates identical domains of a kind. Their outages count only if those of a cluster in one of them do. */
function generateDomains({ needs, environment }: ParsedPlanRequest, kind: FailureDomainKind): FailureDomainFields[] {
  const count = 1 + (needs.sites?.distances?.length ?? USUAL_SPREAD_DOMAIN_COUNT);
  const outages = environment?.name === undefined && kind !== "site" && { fails: false };
  return ORDINALS.slice(0, count).map((ordinal) => ({ name: `${ordinal} ${kind}`, kind, ...outages }));
}

const ORDINALS = ["first", "second", "third"] as const;

/** Whether there are several domains and any of them is a separate facility. */
const spansFacilities = (chosen: readonly FailureDomainFields[]): boolean =>
  chosen.length > 1 && chosen.some(({ kind = "site" }) => FACILITY_DOMAIN_KINDS.includes(kind));

/**
 * Keeps as many equivalent domains as could be used at once, and of the result the `MAX_DISTINCT_DOMAINS` most
 * reliable.
 */
function selectUsefulDomains(domains: readonly FailureDomainFields[], scenario: Scenario): FailureDomainFields[] {
  const seen = new Map<string, number>();
  const some = domains.filter((domain) => {
    const count = (seen.get(equivalenceKey(domain)) ?? 0) + 1;
    seen.set(equivalenceKey(domain), count);
    return count <= USUAL_SPREAD_DOMAIN_COUNT;
  });
  return sortByReliability(some, scenario).slice(0, MAX_DISTINCT_DOMAINS);
}

/** Sorts failure domains by unavailability, lowest first. */
function sortByReliability(
  domains: readonly FailureDomainFields[],
  { spec: { sites = [] } }: Scenario,
): FailureDomainFields[] {
  const down = (domain: FailureDomainFields): number => {
    const fails = sites.find(({ name }) => name === domain.name)?.fails;
    return fails ? fails.repair.mean / fails.life.mean : 0;
  };
  return domains.toSorted((a, b) => down(a) - down(b));
}

/** Lists every subset of one to `max` domains, smallest first. */
function subsets(domains: readonly FailureDomainFields[], max: number): FailureDomainFields[][] {
  const all = listSubsets(domains).slice(1);
  return all.filter(({ length }) => length <= max).sort((a, b) => a.length - b.length);
}

const equivalenceKey = (domain: FailureDomainFields): string => JSON.stringify({ ...domain, name: "", nodes: 0 });

/**
 * Spreads nodes evenly over the chosen domains.
 * @param all every available domain; the label names the chosen ones only if these differ.
 */
function buildPlacement(
  domains: readonly FailureDomainFields[],
  chosen: readonly FailureDomainFields[],
  nodes: number,
  all: readonly FailureDomainFields[],
): NodePlacement {
  const count = (domain: FailureDomainFields): number => {
    const at = chosen.indexOf(domain);
    return at < 0 ? 0 : evenSplitPartSize(nodes, chosen.length, at);
  };
  const sites = domains.map((domain) => ({ ...domain, nodes: count(domain) }));
  const kinds = new Set(chosen.map(({ kind = "site" }) => kind));
  const alike = new Set(all.map(equivalenceKey)).size === 1;
  const [kind = "site"] = kinds;
  const feature: DesignFeature = alike
    ? { kind: "spread", count: chosen.length, domain: kind }
    : { kind: "namedDomains", names: listFailureDomainNames(chosen) };
  return {
    features: all.length === 1 ? [] : [feature],
    changes: { sites: sites.filter((site) => countNodesInDomain(site) > 0) },
    domainCount: chosen.length,
    spansFacilities: spansFacilities(chosen),
  };
}

/** Meters from the first failure domain to each other one, by name; empty if unspecified. */
type Distances = ReadonlyMap<string, number>;

/**
 * Assigns the distances in the needs to failure domains: in the order in which the scenario lists these or, if it lists
 * none, nearest first.
 */
function assignFailureDomainDistances(
  { document, needs }: ParsedPlanRequest,
  domains: readonly FailureDomainFields[],
): Distances {
  const { distances = [] } = needs.sites ?? {};
  const inOrder = document.sites ? distances : distances.toSorted((a, b) => a - b);
  return new Map(domains.slice(1).flatMap(({ name }, i) => (inOrder[i] === undefined ? [] : [[name, inOrder[i]]])));
}

/** Sorts failure domains nearest first, so that the nearest of equivalent ones are chosen. */
function sortDomainsByDistance(domains: readonly FailureDomainFields[], distances: Distances): FailureDomainFields[] {
  const distance = ({ name }: FailureDomainFields): number => distances.get(name) ?? 0;
  return domains.toSorted((a, b) => distance(a) - distance(b));
}

/** Returns how far a write travels: to the nearest other domain, or to the farthest if all sites serve. */
function findWriteReplicationDistance(
  chosen: readonly FailureDomainFields[],
  distances: Distances,
  design: ArchitectureTraits,
): number | undefined {
  const others = chosen.length === 1 ? [] : chosen.flatMap(({ name }) => distances.get(name) ?? []);
  if (others.length === 0) return undefined;
  return servesFromAllSites(design) ? Math.max(...others) : Math.min(...others);
}
