import { type ArchitectureTraits, runsSingleJob } from "../architectureTraits.js";
import type { FailureDomainKind, FailureDomainList, FailureDomainSpec } from "./failureDomainSpec.js";

/** Returns whether a kind of domain has a network and addresses of its own. The zones of one region share both. */
export const isSeparateSiteKind = (kind: FailureDomainKind): boolean => kind === "region" || kind === "site";

/** Lists the innermost regions and sites that hold nodes. The list is empty unless there are several. */
export function listSeparateSites(domains: FailureDomainList = [], isSite = isSeparateSiteKind): FailureDomainSpec[] {
  const occupied = domains.filter(({ kind, first, end }) => end > first && isSite(kind));
  // Enclosing domains come first, so a site that contains another is followed by it.
  const innermost = occupied.filter(({ end }, i) => (occupied[i + 1]?.first ?? end) >= end);
  return innermost.length > 1 ? innermost : [];
}

/** Lists the places that hold nodes and would be lost one at a time. The list is empty unless there are several. */
export function listOccupiedPlaces(
  { sites = [] }: { readonly sites?: FailureDomainList | undefined },
  place: "site" | "region" | "zone",
): FailureDomainSpec[] {
  if (place === "zone") return listSeparateSites(sites, (kind) => kind === "zone" || isSeparateSiteKind(kind));
  const hasRegions = place === "region" && sites.some(({ kind }) => kind === "region");
  return listSeparateSites(sites, hasRegions ? (kind) => kind === "region" : isSeparateSiteKind);
}

/** The fields of a domain in a scenario that determine which nodes it holds. */
interface DomainLayout {
  readonly name: string;
  readonly kind?: FailureDomainKind | undefined;
  readonly nodes?: number | undefined;
  readonly inside?: readonly DomainLayout[] | undefined;
  /** Counts only once it is parsed. */
  readonly crews?: unknown;
}

/** Lays out the domains of a scenario, with enclosing domains first and without their failures. */
export function layOutFailureDomains(raw: readonly DomainLayout[] = []): FailureDomainSpec[] {
  const specs: FailureDomainSpec[] = [];
  let node = 0;
  const add = ({ name, kind = "site", nodes = 0, inside = [], crews: stated }: DomainLayout, within: number): void => {
    const crews = typeof stated === "number" ? stated : undefined;
    const index = specs.push({ name, kind, first: node, end: node, within, fails: undefined, crews }) - 1;
    node += nodes;
    for (const inner of inside) add(inner, index);
    specs[index] = { ...specs[index]!, end: node };
  };
  for (const domain of raw) add(domain, -1);
  return specs;
}

/**
 * Lists the separate sites between which a service moves by the rules of its own cluster. A design with a standby site
 * moves by its `recovery:` section instead, and a job has no clients.
 */
export const listStretchedSites = (design: ArchitectureTraits, domains?: FailureDomainList): FailureDomainSpec[] =>
  design.secondSite || design.strategy === "none" || runsSingleJob(design) ? [] : listSeparateSites(domains);

/** The kinds of domain whose loss leaves a site's network working, so that the other sites can see what happened. */
const EQUIPMENT_KINDS: readonly FailureDomainKind[] = ["rack", "power", "host"];

/** Returns whether the loss of a domain takes a whole site off the network. */
export const holdsWholeSite = (domain: FailureDomainSpec, site: FailureDomainSpec): boolean =>
  !EQUIPMENT_KINDS.includes(domain.kind) && domain.first <= site.first && site.end <= domain.end;

/**
 * Returns whether an operator must decide to fail over after the loss of a site. With two sites and no majority rule,
 * a lost site looks like a cut link, and its fence devices are unreachable too.
 */
export const needsOperatorDecision = (
  design: ArchitectureTraits,
  sites: readonly FailureDomainSpec[],
  { state, hasMajorityRule }: { readonly state: string | undefined; readonly hasMajorityRule: boolean },
): boolean => design.failsOver === true && sites.length === 2 && state !== "stateless" && !hasMajorityRule;
