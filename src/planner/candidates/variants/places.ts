import { domainNames, nodesIn, type WrittenDomain } from "../../../cluster/site/sitesSection.js";
import type { DomainKind } from "../../../cluster/site/sitesSpec.js";
import { servesEverywhere, type Traits } from "../../../cluster/traits.js";
import { listSubsets, splitEvenly } from "../../../kernel/collections.js";
import type { Objectives } from "../../../objectives/asked.js";
import { timesIn } from "../../../objectives/byClass.js";
import type { Scenario } from "../../../scenario/scenario.js";
import { listSpreadKinds } from "../../environment/assumeEnvironment.js";
import type { Asked } from "../../question.js";
import { mostSites } from "./mostSites.js";
import { AS_IT_IS, type Varied, type Way } from "./way.js";

export const whereNodesStand: Varied = {
  varies: "in which racks, zones, regions or sites nodes stand, and which of two sites serves",
  costs: "`siteLine`, `rack`",
  keptBy: "`sites.max`, `sites.distances`",
};

/** Spreading over this many failure domains tolerates the loss of one. More are considered only if they save nodes. */
export const MOST_PLACES = 3;

/** The maximum number of failure domains whose combinations are tried. */
const MOST_COMBINED = 8;

/** An assignment of nodes to some of the available failure domains. */
export interface Placement extends Way {
  /** The number of failure domains that hold nodes; 0 if none are specified. */
  readonly places: number;
  /** True if the domains are too far apart for shared storage. */
  readonly isFar: boolean;
  /** Meters that a write travels to another domain; absent if unspecified. */
  readonly distance?: number | undefined;
  /** True if the plan itself spreads the nodes over the zones or racks of its environment. */
  readonly isSpread?: boolean;
}

const NOWHERE: Placement = { ...AS_IT_IS, places: 0, isFar: false };

/** The kinds of failure domain that are separate facilities, which cannot share storage. */
export const FAR: readonly DomainKind[] = ["region", "zone", "site"];

/**
 * Lists the placements of a design's nodes: in one failure domain, or evenly over two or three. Of equivalent domains
 * only one selection is tried.
 * @param spread the number of domains that the nodes are sized for; above three, that many of the most reliable ones
 * are tried as well.
 */
export function placements(asked: Asked, design: Traits, nodes: number, spread = 0): readonly Placement[] {
  const places = placesIn(asked);
  if (places === null) return [{ ...NOWHERE, places: nodes > 1 ? 2 : 1 }];
  if (places.length === 0) return [NOWHERE];
  const most = design.secondSite ? 2 : MOST_PLACES;
  const least = most === 2 || servesEverywhere(design) ? 2 : 1;
  const allowed = mostSites(asked, design).most;
  const distances = distancesIn(asked, places);
  const isOpen = (chosen: readonly WrittenDomain[]): boolean =>
    chosen.length >= least &&
    (chosen.length <= allowed || !areApart(chosen)) &&
    // Distances are known only from the first domain.
    (chosen.length === 1 || distances.size === 0 || chosen.includes(places[0]!));
  const found = new Map<string, Placement>();
  const nearest = nearestFirst(places, distances);
  const wide = spread > MOST_PLACES && !design.secondSite ? [mostReliable(nearest, asked.base).slice(0, spread)] : [];
  for (const chosen of [...subsets(worthwhile(nearest, asked.base), Math.min(most, nodes)), ...wide]) {
    if (!isOpen(chosen)) continue;
    // If two sites differ, either may be the primary.
    for (const order of design.secondSite ? [chosen, chosen.toReversed()] : [chosen]) {
      const alike = order.map(nameless);
      const likeness = JSON.stringify(design.secondSite ? alike : alike.sort());
      if (found.has(likeness)) continue;
      const sites = design.secondSite ? order : places;
      const one = { ...placed(sites, order, nodes, places), distance: distanceAmong(chosen, distances, design) };
      found.set(likeness, asked.document.sites ? one : asAsked(one, asked.base, allowed));
    }
  }
  return [...found.values()];
}

/**
 * Spreads nodes over the zones or racks of the environment, unless the request has its own failure domains: over two,
 * or three for a quorum.
 * @param enough if several nodes must serve, the sizes that survive the loss of one domain, fewest domains first. A
 * smaller cluster is not spread, since that would only add ways to fail.
 */
export function spreadOut(
  asked: Asked,
  design: Traits,
  nodes: number,
  enough: readonly { readonly nodes: number; readonly places?: number }[],
): Placement[] {
  const usual = Math.min(nodes, design.majorityDecides ? MOST_PLACES : 2);
  const count = enough.length === 0 ? usual : (enough.find((size) => size.nodes <= nodes)?.places ?? 0);
  if (placesOf(asked) > 0) return [];
  return listSpreadKinds(asked, design)
    .filter((kind) => count > 1 && (!FAR.includes(kind) || count <= mostSites(asked, design).most))
    .map((kind) => {
      const domains = ORDINALS.slice(0, count).map((which) => ({ name: `${which} ${kind}`, kind }));
      return { ...placed(domains, domains, nodes, domains), isSpread: true };
    });
}

/**
 * Counts the domains that a design can be spread over: those of the request, or else the zones or racks of its
 * environment.
 */
export function countSpreadDomains(asked: Asked, design: Traits): number {
  const kinds = placesOf(asked) === 0 ? listSpreadKinds(asked, design) : [];
  const available = kinds.length > 0 ? MOST_PLACES : placesOf(asked);
  return kinds.includes("rack") ? available : Math.min(available, mostSites(asked, design).most);
}

/** Counts the failure domains to choose from. Nested domains stay as written and count as two. */
export const placesOf = (asked: Asked): number => placesIn(asked)?.length ?? 2;

/**
 * Lists the failure domains to choose from, whether or not they hold nodes. Returns null for nested domains, which stay
 * as written.
 */
function placesIn({ document, base, needs }: Asked): WrittenDomain[] | null {
  const written = document.sites as readonly WrittenDomain[] | undefined;
  if (written) return written.some(({ inside }) => inside) ? null : [...written];
  const { max = 1, distances } = needs.sites ?? {};
  const kind = kindsAsked(base.objectives)[0] ?? (max > 1 || distances ? "site" : undefined);
  const others = distances?.length ?? MOST_PLACES;
  return kind ? ORDINALS.slice(0, 1 + others).map((which) => ({ name: `${which} ${kind}`, kind })) : [];
}

const ORDINALS = ["first", "second", "third"] as const;

/** Lists the kinds of failure domain for which an RTO or RPO is given, largest first. */
export function kindsAsked({ rto, rpo }: Pick<Objectives, "rto" | "rpo">): DomainKind[] {
  const asked = [...timesIn(rto), ...timesIn(rpo)].map(({ of }) => of);
  return (["region", "zone"] as const).filter((one) => asked.includes(one));
}

/**
 * Shapes generated failure domains to match the objectives. If both zones and regions are targeted, each region gets
 * zones, and nodes in a single region are spread over them. An RPO for the loss of a domain implies that it does not
 * come back, so a domain that holds all nodes of a cluster destroys its data. (A single server is restored from backup
 * anyway.)
 */
function asAsked(placement: Placement, { objectives, state }: Scenario, mostZones: number): Placement {
  const sites = placement.changes.sites as readonly WrittenDomain[];
  const nodes = sites.reduce((sum, site) => sum + nodesIn(site), 0);
  const hasZones = kindsAsked(objectives).length > 1;
  const zones = hasZones && sites.length === 1 ? Math.min(nodes, MOST_PLACES, mostZones) : 1;
  const lost = nodes > 1 && state === "stateful" ? kindsAsked({ rpo: objectives.rpo }) : [];
  const meant = (site: WrittenDomain): WrittenDomain =>
    nodesIn(site) === nodes && lost.includes(site.kind!) ? { ...site, destroys: true } : site;
  const zoned = ({ nodes: held = 0, ...region }: WrittenDomain): WrittenDomain => ({
    ...region,
    inside: ORDINALS.slice(0, zones).map((which, i) =>
      meant({ name: `${which} zone of ${region.name}`, kind: "zone", nodes: splitEvenly(held, zones, i) }),
    ),
  });
  return {
    ...placement,
    ...(zones > 1 && { words: `in ${zones} zones of 1 region`, isFar: true }),
    changes: { sites: (hasZones ? sites.map(zoned) : sites).map(meant) },
  };
}

/** Whether there are several domains and any of them is a separate facility. */
const areApart = (chosen: readonly WrittenDomain[]): boolean =>
  chosen.length > 1 && chosen.some(({ kind = "site" }) => FAR.includes(kind));

/**
 * Keeps as many equivalent domains as could be used at once, and of the result the `MAX_DISTINCT_DOMAINS` most
 * reliable.
 */
function worthwhile(places: readonly WrittenDomain[], scenario: Scenario): WrittenDomain[] {
  const seen = new Map<string, number>();
  const some = places.filter((place) => {
    const alike = (seen.get(nameless(place)) ?? 0) + 1;
    seen.set(nameless(place), alike);
    return alike <= MOST_PLACES;
  });
  return mostReliable(some, scenario).slice(0, MOST_COMBINED);
}

/** Sorts failure domains by unavailability, lowest first. */
function mostReliable(places: readonly WrittenDomain[], { spec: { sites = [] } }: Scenario): WrittenDomain[] {
  const down = (place: WrittenDomain): number => {
    const fails = sites.find(({ name }) => name === place.name)?.fails;
    return fails ? fails.repair.mean / fails.life.mean : 0;
  };
  return places.toSorted((a, b) => down(a) - down(b));
}

/** Lists every subset of one to `max` domains, smallest first. */
function subsets(places: readonly WrittenDomain[], most: number): WrittenDomain[][] {
  const all = listSubsets(places).slice(1);
  return all.filter(({ length }) => length <= most).sort((a, b) => a.length - b.length);
}

const nameless = (place: WrittenDomain): string => JSON.stringify({ ...place, name: "", nodes: 0 });

/**
 * Spreads nodes evenly over the chosen domains.
 * @param all every available domain; the label names the chosen ones only if these differ.
 */
function placed(
  places: readonly WrittenDomain[],
  chosen: readonly WrittenDomain[],
  nodes: number,
  all: readonly WrittenDomain[],
): Placement {
  const held = (place: WrittenDomain): number => {
    const at = chosen.indexOf(place);
    return at < 0 ? 0 : splitEvenly(nodes, chosen.length, at);
  };
  const sites = places.map((place) => ({ ...place, nodes: held(place) }));
  const kinds = new Set(chosen.map(({ kind = "site" }) => kind));
  const alike = new Set(all.map(nameless)).size === 1;
  const [kind = "site"] = kinds;
  const what = alike ? `${chosen.length} ${kind}${chosen.length > 1 ? "s" : ""}` : domainNames(chosen).join(" and ");
  return {
    words: all.length === 1 ? null : `in ${what}`,
    changes: { sites: sites.filter((site) => nodesIn(site) > 0) },
    places: chosen.length,
    isFar: areApart(chosen),
  };
}

/** Meters from the first failure domain to each other one, by name; empty if unspecified. */
type Distances = ReadonlyMap<string, number>;

/**
 * Assigns the distances in the needs to failure domains: in the order in which the scenario lists these or, if it lists
 * none, nearest first.
 */
function distancesIn({ document, needs }: Asked, places: readonly WrittenDomain[]): Distances {
  const { distances = [] } = needs.sites ?? {};
  const inOrder = document.sites ? distances : distances.toSorted((a, b) => a - b);
  return new Map(places.slice(1).flatMap(({ name }, i) => (inOrder[i] === undefined ? [] : [[name, inOrder[i]]])));
}

/** Sorts failure domains nearest first, so that the nearest of equivalent ones are chosen. */
function nearestFirst(places: readonly WrittenDomain[], distances: Distances): WrittenDomain[] {
  const far = ({ name }: WrittenDomain): number => distances.get(name) ?? 0;
  return places.toSorted((a, b) => far(a) - far(b));
}

/** Returns how far a write travels: to the nearest other domain, or to the farthest if all sites serve. */
function distanceAmong(chosen: readonly WrittenDomain[], distances: Distances, design: Traits): number | undefined {
  const others = chosen.length === 1 ? [] : chosen.flatMap(({ name }) => distances.get(name) ?? []);
  if (others.length === 0) return undefined;
  return servesEverywhere(design) ? Math.max(...others) : Math.min(...others);
}
