import type { Law } from "../../kernel/distributions/law.js";
import type { DisruptionClass } from "../disruption/disruptionClass.js";
import type { NodeId } from "../ids.js";

/** What a failure domain is: a region down to a host on which several nodes run, or what feeds some of these with power. */
export const DOMAIN_KINDS = ["region", "zone", "site", "room", "rack", "power", "host"] as const;
export type DomainKind = (typeof DOMAIN_KINDS)[number];

/** What the loss of a domain is to those who state objectives: of whatever lies between a region and a host, a zone. */
export const DISRUPTION_OF: Readonly<Record<DomainKind, DisruptionClass>> = {
  region: "region",
  zone: "zone",
  site: "zone",
  room: "zone",
  rack: "zone",
  power: "zone",
  host: "node",
};

/** A place, or a supply, whose failure takes every node in it. Domains lie within one another, or apart. */
export interface DomainSpec {
  readonly name: string;
  readonly kind: DomainKind;
  /** Its nodes, by number: from `first` to before `end`. */
  readonly first: number;
  readonly end: number;
  /** The domain that it lies in, by number; −1 = none. */
  readonly within: number;
  /** Absent = it never fails as a whole. */
  readonly fails?: DomainFailure | undefined;
  /** Repair crews that work here alone; absent = those of the domain around it, or the cluster's. */
  readonly crews?: number | undefined;
}

export interface DomainFailure {
  readonly life: Law;
  readonly repair: Law;
  /** From its failure to the cluster's finding that a node in it is lost. */
  readonly detection: Law;
  /** From its return to a node in it working again. */
  readonly restart: Law;
  /** Where other sites serve too: from its loss being known to its clients having found them. */
  readonly redirect?: Law | undefined;
  /** True: what was in it is lost, and it comes back with everything new; false: it was only out of reach or without power. */
  readonly destroys: boolean;
}

/** The failure domains of a cluster, those around others first. */
export type SitesSpec = readonly DomainSpec[];

/** The domains that lie in no other. */
export const outermost = (sites: SitesSpec): DomainSpec[] => sites.filter(({ within }) => within < 0);

/** Of those the ones with nodes; in the others only a witness stands, or storage. */
export const sitesWithNodes = (sites: SitesSpec): DomainSpec[] =>
  outermost(sites).filter(({ first, end }) => end > first);

/** A domain and those around it, from the inside out. */
export function domainsAround(sites: SitesSpec, domain: number): DomainSpec[] {
  const around: DomainSpec[] = [];
  for (let at = domain; at >= 0; at = sites[at]!.within) around.push(sites[at]!);
  return around;
}

/** Of each node the innermost domain that it is in, by number; −1 = none. */
export function innermost(sites: SitesSpec, nodes: number): Int32Array {
  const at = new Int32Array(nodes).fill(-1);
  for (const [domain, { first, end }] of sites.entries()) at.fill(domain, first, end);
  return at;
}

/** Is a node in a domain? */
export const isIn = ({ first, end }: DomainSpec, node: NodeId): boolean => node >= first && node < end;

interface Placed {
  readonly sites?: SitesSpec | undefined;
  readonly storage?: { readonly domain?: number | undefined } | undefined;
}

/** Does all the data stand in a domain: the storage that all nodes work on, or, without one, every node? */
export function holdsData({ sites = [], storage }: Placed, nodes: number, domain: number): boolean {
  if (storage) return isWithin(sites, storage.domain, domain);
  const { first, end } = sites[domain]!;
  return end - first === nodes;
}

/** Is a domain another one, or somewhere in it? */
export const isWithin = (sites: SitesSpec, inner = -1, outer: number): boolean =>
  domainsAround(sites, inner).includes(sites[outer]!);

/** Of each node its zone, by number from 0 on; those that are in none are together. */
export function zonesOf(sites: SitesSpec = [], nodes: number): Int32Array {
  const zoneOf = new Int32Array(nodes).fill(-1);
  for (const [zone, { kind, first, end }] of sites.entries()) if (kind === "zone") zoneOf.fill(zone, first, end);
  const there = [...new Set(zoneOf)];
  return zoneOf.map((zone) => there.indexOf(zone));
}
