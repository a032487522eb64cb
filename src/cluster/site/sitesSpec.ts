import type { Law } from "../../kernel/distributions/law.js";
import type { DisruptionClass } from "../disruption/disruptionClass.js";
import type { NodeId } from "../ids.js";

/** The kinds of failure domain, from a region down to a host that runs several nodes, and a shared power supply. */
export const DOMAIN_KINDS = ["region", "zone", "site", "room", "rack", "power", "host"] as const;
export type DomainKind = (typeof DOMAIN_KINDS)[number];

/** The disruption class of the loss of each kind of domain. Everything between a region and a host counts as a zone. */
export const DISRUPTION_OF: Readonly<Record<DomainKind, DisruptionClass>> = {
  region: "region",
  zone: "zone",
  site: "zone",
  room: "zone",
  rack: "zone",
  power: "zone",
  host: "node",
};

/** A location or supply whose failure takes down every node in it. Domains are either nested or disjoint. */
export interface DomainSpec {
  readonly name: string;
  readonly kind: DomainKind;
  /** Its nodes, from `first` up to but excluding `end`. */
  readonly first: number;
  readonly end: number;
  /** The index of the enclosing domain, or −1 if there is none. */
  readonly within: number;
  /** If absent, the domain never fails as a whole. */
  readonly fails?: DomainFailure | undefined;
  /** Repair crews dedicated to this domain. Defaults to those of the enclosing domain or the cluster. */
  readonly crews?: number | undefined;
}

export interface DomainFailure {
  readonly life: Law;
  readonly repair: Law;
  /** The time from the domain's failure until the cluster detects that a node in it is lost. */
  readonly detection: Law;
  /** The time from the domain's return until a node in it works again. */
  readonly restart: Law;
  /** If other sites serve too, the time from detecting the loss until its clients have moved to them. */
  readonly redirect?: Law | undefined;
  /**
   * If true, its contents are lost and it returns with everything new. If false, it was only unreachable or without
   * power.
   */
  readonly destroys: boolean;
}

/** The failure domains of a cluster, with enclosing domains first. */
export type SitesSpec = readonly DomainSpec[];

/** Returns the domains that are not inside any other. */
export const outermost = (sites: SitesSpec): DomainSpec[] => sites.filter(({ within }) => within < 0);

/** Returns the top-level domains that contain nodes. The others hold only a witness or storage. */
export const sitesWithNodes = (sites: SitesSpec): DomainSpec[] =>
  outermost(sites).filter(({ first, end }) => end > first);

/** Returns a domain and those that enclose it, from the inside out. */
export function domainsAround(sites: SitesSpec, domain: number): DomainSpec[] {
  const around: DomainSpec[] = [];
  for (let at = domain; at >= 0; at = sites[at]!.within) around.push(sites[at]!);
  return around;
}

/** Returns the index of each node's innermost domain, or −1 if it is in none. */
export function innermost(sites: SitesSpec, nodes: number): Int32Array {
  const at = new Int32Array(nodes).fill(-1);
  for (const [domain, { first, end }] of sites.entries()) at.fill(domain, first, end);
  return at;
}

/** Returns whether a node is in a domain. */
export const isIn = ({ first, end }: DomainSpec, node: NodeId): boolean => node >= first && node < end;

interface Placed {
  readonly sites?: SitesSpec | undefined;
  readonly storage?: { readonly domain?: number | undefined } | undefined;
}

/** Returns whether a domain holds all the data: the shared storage or, without one, every node. */
export function holdsData({ sites = [], storage }: Placed, nodes: number, domain: number): boolean {
  if (storage) return isWithin(sites, storage.domain, domain);
  const { first, end } = sites[domain]!;
  return end - first === nodes;
}

/** Returns whether `inner` is the domain `outer` or is nested in it. */
export const isWithin = (sites: SitesSpec, inner = -1, outer: number): boolean =>
  domainsAround(sites, inner).includes(sites[outer]!);

/** Returns each node's zone index, counted from 0. Nodes outside all zones share one index. */
export function zonesOf(sites: SitesSpec = [], nodes: number): Int32Array {
  const zoneOf = new Int32Array(nodes).fill(-1);
  for (const [zone, { kind, first, end }] of sites.entries()) if (kind === "zone") zoneOf.fill(zone, first, end);
  const there = [...new Set(zoneOf)];
  return zoneOf.map((zone) => there.indexOf(zone));
}
