import type { ArchitectureTraits } from "../../cluster/architectureTraits.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import type { FailureDomainKind } from "../../cluster/failureDomains/failureDomainSpec.js";
import {
  countNodesInDomain,
  flattenFailureDomains,
  type RawFailureDomain,
  splitNodesAcrossTwoSites,
} from "../../cluster/failureDomains/sitesSection.js";
import type { RawScenario } from "../schema.js";
import type { HostingEnvironmentName } from "./environmentSchema.js";

/** The name of any environment other than `none`. */
export type EnvironmentNameExceptNone = Exclude<HostingEnvironmentName, "none">;

/** Ranks the kinds of failure domain by size. */
const DOMAIN_WIDTH: Readonly<Record<FailureDomainKind, number>> = {
  host: 0,
  rack: 1,
  power: 1,
  room: 2,
  zone: 2,
  site: 3,
  region: 3,
};

/** A failure domain that contains every cluster in an environment. */
export interface FailureDomainHoldingAllNodes {
  /** The cause under which its downtime is reported. */
  readonly cause: string;
  /** The kind of domain whose presets apply. */
  readonly kind: FailureDomainKind;
  /** Kinds of domains and disruptions that describe the same failures, and so replace it. */
  readonly replacedBy: readonly string[];
}

const BUILDING_KINDS = ["zone", "room", "overheating", "first-year"];

/** The failure domains of each environment, the wider one first. */
const ENCLOSING_DOMAINS: Readonly<
  Record<EnvironmentNameExceptNone, readonly [FailureDomainHoldingAllNodes, FailureDomainHoldingAllNodes]>
> = {
  cloud: [
    { cause: "region", kind: "region", replacedBy: ["region", "site"] },
    { cause: "zone", kind: "zone", replacedBy: BUILDING_KINDS },
  ],
  datacenter: [
    { cause: "facility", kind: "zone", replacedBy: BUILDING_KINDS },
    { cause: "rack", kind: "rack", replacedBy: ["rack", "power", "first-year"] },
  ],
  "server-room": [
    { cause: "room", kind: "room", replacedBy: BUILDING_KINDS },
    { cause: "power", kind: "power", replacedBy: ["power", "first-year"] },
  ],
};

/** The failure domain that each cause of an environment's outages is confined to. Releases and overload have none. */
const EXTENT_BY_CAUSE: ReadonlyMap<string, FailureDomainKind> = new Map([
  ...Object.values(ENCLOSING_DOMAINS).flatMap((domains) => domains.map(({ cause, kind }) => [cause, kind] as const)),
  ["network", "rack"],
  ["storage", "rack"],
]);

/** Whether the environment's outages of this cause spare a second failure domain of this kind. */
export function isOutageConfinedTo(cause: string, kind: FailureDomainKind): boolean {
  const extent = EXTENT_BY_CAUSE.get(cause);
  return extent !== undefined && DOMAIN_WIDTH[extent] <= DOMAIN_WIDTH[kind];
}

/** Where the nodes are in an environment. */
export interface NodePlacementInEnvironment {
  /** Domains that the scenario does not describe and that hold all nodes. */
  readonly enclosures: readonly FailureDomainHoldingAllNodes[];
  /** True if the nodes are in several zones (racks outside a cloud), which have separate networks. */
  readonly isSpread: boolean;
  /** `sites:` with the domains that the environment adds inside them; undefined if it adds none. */
  readonly sites?: readonly RawFailureDomain[] | undefined;
}

/**
 * Places a cluster or a stack in an environment. Nodes are in one zone and one rack unless `sites` spreads them.
 * @param described the kinds of the scenario's own disruptions.
 */
export function placeNodesInEnvironment(
  environment: EnvironmentNameExceptNone,
  sites: readonly RawFailureDomain[],
  described: readonly string[],
): NodePlacementInEnvironment {
  const domains = flattenFailureDomains(sites).map(({ domain }) => domain);
  const kinds = [...described, ...domains.map(({ kind = "site" }) => kind)];
  const missing = ENCLOSING_DOMAINS[environment].filter(
    ({ replacedBy }) => !replacedBy.some((kind) => kinds.includes(kind)),
  );
  const isSplit = (kind: FailureDomainKind) => countOccupied(sites, DOMAIN_WIDTH[kind]) > 1;
  const perSite = missing.find(({ kind }) => DOMAIN_WIDTH[kind] === DOMAIN_WIDTH.zone && isSplit("site"));
  return {
    enclosures: missing.filter(({ kind }) => !isSplit(kind)),
    isSpread: isSplit(ENCLOSING_DOMAINS[environment][1].kind),
    sites: perSite && sites.map((domain) => encloseNodes(domain, perSite)),
  };
}

/**
 * Lists the sites that a cluster serves from: its own, or the default two of a multi-site design, which are regions in a
 * cloud. A standby site does not count, because it only ends the long outages of the primary one.
 */
export function listClusterSites(
  raw: RawScenario,
  design: ArchitectureTraits,
  nodes: number,
  environment: EnvironmentNameExceptNone,
): RawFailureDomain[] {
  if (design.secondSite) return raw.sites?.filter((site) => countNodesInDomain(site) > 0).slice(0, 1) ?? [];
  if (raw.sites || !isMultiSiteArchitecture(design)) return raw.sites ?? [];
  const sites = splitNodesAcrossTwoSites(nodes);
  return environment === "cloud" ? sites.map(({ name, nodes }) => ({ name, nodes, kind: "region" })) : sites;
}

/**
 * Counts the separate domains of at least this width that hold nodes. The domains of a stack name no nodes, and all
 * count.
 */
function countOccupied(sites: readonly RawFailureDomain[], width: number): number {
  return sites.reduce((count, { kind = "site", nodes, inside }) => {
    const inner = inside ? countOccupied(inside, width) : 0;
    const isEmpty = inside ? countOccupied(inside, 0) === 0 : nodes === 0;
    return count + (inner || (DOMAIN_WIDTH[kind] >= width && !isEmpty ? 1 : 0));
  }, 0);
}

/** Puts the contents of each innermost site or region into one domain of the enclosure's kind. */
function encloseNodes(domain: RawFailureDomain, enclosure: FailureDomainHoldingAllNodes): RawFailureDomain {
  const { nodes, inside, crews, ...outer } = domain;
  if (countNodesInDomain(domain) === 0 || DOMAIN_WIDTH[domain.kind ?? "site"] < DOMAIN_WIDTH.site) return domain;
  if (inside && countOccupied(inside, DOMAIN_WIDTH.site) > 0)
    return { ...domain, inside: inside.map((inner) => encloseNodes(inner, enclosure)) };
  return {
    ...outer,
    inside: [{ name: `${domain.name}/${enclosure.cause}`, kind: enclosure.kind, nodes, inside, crews }],
  };
}
