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

/** Nodes in so many places are one loss away from the others. Further places are considered only where they save nodes. */
export const MOST_PLACES = 3;

/** Different places to choose from. */
const MOST_COMBINED = 8;

/** Nodes that stand in some of the places there are. */
export interface Placement extends Way {
  /** How many places hold nodes; 0 where nothing is said of places. */
  readonly places: number;
  /** True where these are too far apart for storage that both reach. */
  readonly isFar: boolean;
  /** Metres that a write goes to another place; absent where nobody says. */
  readonly distance?: number | undefined;
  /** True if the plan itself spreads the nodes over the zones or racks of its environment. */
  readonly isSpread?: boolean;
}

const NOWHERE: Placement = { ...AS_IT_IS, places: 0, isFar: false };

/** Places that are facilities of their own: between them no storage is shared. */
export const FAR: readonly DomainKind[] = ["region", "zone", "site"];

/**
 * Where a design's nodes could stand: in one place, or spread evenly over two or three. Which of several places that are alike
 * makes no difference, so that only one choice of them is tried.
 * @param spread a number of places that the nodes are sized for; if it is above three, the most reliable ones are tried as well.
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
    // How far two others are from one another nobody says.
    (chosen.length === 1 || distances.size === 0 || chosen.includes(places[0]!));
  const found = new Map<string, Placement>();
  const nearest = nearestFirst(places, distances);
  const wide = spread > MOST_PLACES && !design.secondSite ? [mostReliable(nearest, asked.base).slice(0, spread)] : [];
  for (const chosen of [...subsets(worthwhile(nearest, asked.base), Math.min(most, nodes)), ...wide]) {
    if (!isOpen(chosen)) continue;
    // Of two unlike sites either may be the one that serves.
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
 * Spreads nodes over the zones or racks of the environment, unless the question has places of its own: over two, or three for a quorum.
 * @param enough where several nodes must serve, the sizes that outlast the loss of one of so many domains, fewest domains first. A smaller
 * cluster is not spread, since that would only add ways to fail.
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

/** How many domains a design can be spread over: those of the question, or else the zones or racks of its environment. */
export function countSpreadDomains(asked: Asked, design: Traits): number {
  const kinds = placesOf(asked) === 0 ? listSpreadKinds(asked, design) : [];
  const available = kinds.length > 0 ? MOST_PLACES : placesOf(asked);
  return kinds.includes("rack") ? available : Math.min(available, mostSites(asked, design).most);
}

/** How many places there are to choose from; where they lie in one another, those that stay as they are written. */
export const placesOf = (asked: Asked): number => placesIn(asked)?.length ?? 2;

/** Places of the scenario, each with nodes or free; null where they lie in one another, and stay as they are written. */
function placesIn({ document, base, needs }: Asked): WrittenDomain[] | null {
  const written = document.sites as readonly WrittenDomain[] | undefined;
  if (written) return written.some(({ inside }) => inside) ? null : [...written];
  const { max = 1, distances } = needs.sites ?? {};
  const kind = kindsAsked(base.objectives)[0] ?? (max > 1 || distances ? "site" : undefined);
  const others = distances?.length ?? MOST_PLACES;
  return kind ? ORDINALS.slice(0, 1 + others).map((which) => ({ name: `${which} ${kind}`, kind })) : [];
}

const ORDINALS = ["first", "second", "third"] as const;

/** The places whose loss is asked about, the largest first. */
export function kindsAsked({ rto, rpo }: Pick<Objectives, "rto" | "rpo">): DomainKind[] {
  const asked = [...timesIn(rto), ...timesIn(rpo)].map(({ of }) => of);
  return (["region", "zone"] as const).filter((one) => asked.includes(one));
}

/**
 * Places that the scenario does not name, as the objectives mean them. Where both are asked about a region has zones, and in a single
 * region nodes are spread over these. Who asks what data is left after the loss of a place does not count on its return: where a cluster
 * has all its nodes there, it is destroyed. (A lone server goes back to its backup anyhow.)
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

/** Are some of these facilities of their own? */
const areApart = (chosen: readonly WrittenDomain[]): boolean =>
  chosen.length > 1 && chosen.some(({ kind = "site" }) => FAR.includes(kind));

/** Of places that are alike as many as could be used at once, and no more in all than can be combined: those that are down least. */
function worthwhile(places: readonly WrittenDomain[], scenario: Scenario): WrittenDomain[] {
  const seen = new Map<string, number>();
  const some = places.filter((place) => {
    const alike = (seen.get(nameless(place)) ?? 0) + 1;
    seen.set(nameless(place), alike);
    return alike <= MOST_PLACES;
  });
  return mostReliable(some, scenario).slice(0, MOST_COMBINED);
}

/** Sorts places by their unavailability, lowest first. */
function mostReliable(places: readonly WrittenDomain[], { spec: { sites = [] } }: Scenario): WrittenDomain[] {
  const down = (place: WrittenDomain): number => {
    const fails = sites.find(({ name }) => name === place.name)?.fails;
    return fails ? fails.repair.mean / fails.life.mean : 0;
  };
  return places.toSorted((a, b) => down(a) - down(b));
}

/** Every choice of one to `most` places, the smaller ones first. */
function subsets(places: readonly WrittenDomain[], most: number): WrittenDomain[][] {
  const all = listSubsets(places).slice(1);
  return all.filter(({ length }) => length <= most).sort((a, b) => a.length - b.length);
}

const nameless = (place: WrittenDomain): string => JSON.stringify({ ...place, name: "", nodes: 0 });

/** @param all places there are: only where these differ is it told which were chosen. */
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

/** Metres from the first place to each other one, by name; none where nobody says. */
type Distances = ReadonlyMap<string, number>;

/** As the needs have them: in the order of the places listed, or, where none are, the nearest first. */
function distancesIn({ document, needs }: Asked, places: readonly WrittenDomain[]): Distances {
  const { distances = [] } = needs.sites ?? {};
  const inOrder = document.sites ? distances : distances.toSorted((a, b) => a - b);
  return new Map(places.slice(1).flatMap(({ name }, i) => (inOrder[i] === undefined ? [] : [[name, inOrder[i]]])));
}

/** Of places that are alike the nearest are to be chosen. */
function nearestFirst(places: readonly WrittenDomain[], distances: Distances): WrittenDomain[] {
  const far = ({ name }: WrittenDomain): number => distances.get(name) ?? 0;
  return places.toSorted((a, b) => far(a) - far(b));
}

/** How far a write goes: to the nearest other place, or, where all of them serve, to the farthest. */
function distanceAmong(chosen: readonly WrittenDomain[], distances: Distances, design: Traits): number | undefined {
  const others = chosen.length === 1 ? [] : chosen.flatMap(({ name }) => distances.get(name) ?? []);
  if (others.length === 0) return undefined;
  return servesEverywhere(design) ? Math.max(...others) : Math.min(...others);
}
