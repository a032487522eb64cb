import { everyDomain, nodesIn, twoSites, type WrittenDomain } from "../../cluster/site/sitesSection.js";
import type { DomainKind } from "../../cluster/site/sitesSpec.js";
import type { Traits } from "../../cluster/traits.js";
import { spansSites } from "../../cluster/traits.js";
import type { Written } from "../schema.js";
import type { EnvironmentName } from "./environmentSchema.js";

/** The name of any environment other than `none`. */
export type Surroundings = Exclude<EnvironmentName, "none">;

/** Ranks the kinds of failure domain by size. */
const WIDTH: Readonly<Record<DomainKind, number>> = {
  host: 0,
  rack: 1,
  power: 1,
  room: 2,
  zone: 2,
  site: 3,
  region: 3,
};

/** A failure domain that contains every cluster in an environment. */
export interface Enclosure {
  /** The cause under which its downtime is reported. */
  readonly cause: string;
  /** The kind of domain whose presets apply. */
  readonly kind: DomainKind;
  /** Kinds of domains and disruptions that describe the same failures, and so replace it. */
  readonly replacedBy: readonly string[];
}

const BUILDING = ["zone", "room", "overheating", "first-year"];

/** The failure domains of each environment, the wider one first. */
const ENCLOSURES: Readonly<Record<Surroundings, readonly [Enclosure, Enclosure]>> = {
  cloud: [
    { cause: "region", kind: "region", replacedBy: ["region", "site"] },
    { cause: "zone", kind: "zone", replacedBy: BUILDING },
  ],
  datacenter: [
    { cause: "facility", kind: "zone", replacedBy: BUILDING },
    { cause: "rack", kind: "rack", replacedBy: ["rack", "power", "first-year"] },
  ],
  "server-room": [
    { cause: "room", kind: "room", replacedBy: BUILDING },
    { cause: "power", kind: "power", replacedBy: ["power", "first-year"] },
  ],
};

/** Where the nodes are in an environment. */
export interface Placement {
  /** Domains that the scenario does not describe and that hold all nodes. */
  readonly enclosures: readonly Enclosure[];
  /** True if the nodes are in several zones (racks outside a cloud), which have separate networks. */
  readonly isSpread: boolean;
  /** `sites:` with the domains that the environment adds inside them; undefined if it adds none. */
  readonly sites?: readonly WrittenDomain[] | undefined;
}

/**
 * Places a cluster or a stack in an environment. Nodes are in one zone and one rack unless `sites` spreads them.
 * @param described the kinds of the scenario's own disruptions.
 */
export function placeInEnvironment(
  environment: Surroundings,
  sites: readonly WrittenDomain[],
  described: readonly string[],
): Placement {
  const domains = everyDomain(sites).map(({ domain }) => domain);
  const kinds = [...described, ...domains.map(({ kind = "site" }) => kind)];
  const missing = ENCLOSURES[environment].filter(({ replacedBy }) => !replacedBy.some((kind) => kinds.includes(kind)));
  const isSplit = (kind: DomainKind) => countOccupied(sites, WIDTH[kind]) > 1;
  const perSite = missing.find(({ kind }) => WIDTH[kind] === WIDTH.zone && isSplit("site"));
  return {
    enclosures: missing.filter(({ kind }) => !isSplit(kind)),
    isSpread: isSplit(ENCLOSURES[environment][1].kind),
    sites: perSite && sites.map((domain) => encloseNodes(domain, perSite)),
  };
}

/** Lists a cluster's sites: its own, or the default two of a multi-site design, which are regions in a cloud. */
export function listSites(written: Written, design: Traits, nodes: number, environment: Surroundings): WrittenDomain[] {
  if (written.sites || !spansSites(design)) return written.sites ?? [];
  return twoSites(nodes).map((site) => (environment === "cloud" ? { ...site, kind: "region" } : site));
}

/** Counts the separate domains of at least this width that hold nodes. The domains of a stack name no nodes, and all count. */
function countOccupied(sites: readonly WrittenDomain[], width: number): number {
  return sites.reduce((count, { kind = "site", nodes, inside }) => {
    const inner = inside ? countOccupied(inside, width) : 0;
    const isEmpty = inside ? countOccupied(inside, 0) === 0 : nodes === 0;
    return count + (inner || (WIDTH[kind] >= width && !isEmpty ? 1 : 0));
  }, 0);
}

/** Puts the contents of each innermost site or region into one domain of the enclosure's kind. */
function encloseNodes(domain: WrittenDomain, enclosure: Enclosure): WrittenDomain {
  const { nodes, inside, crews, ...outer } = domain;
  if (nodesIn(domain) === 0 || WIDTH[domain.kind ?? "site"] < WIDTH.site) return domain;
  if (inside && countOccupied(inside, WIDTH.site) > 0)
    return { ...domain, inside: inside.map((inner) => encloseNodes(inner, enclosure)) };
  return {
    ...outer,
    inside: [{ name: `${domain.name}/${enclosure.cause}`, kind: enclosure.kind, nodes, inside, crews }],
  };
}
