import type { WrittenDomain } from "../../../cluster/site/sitesSection.js";
import { servesEverywhere, type Traits } from "../../../cluster/traits.js";
import type { Asked } from "../../question.js";

/** Metres from the first place to each other one, by name; none where nobody says. */
type Distances = ReadonlyMap<string, number>;

/** As the needs have them: in the order of the places listed, or, where none are, the nearest first. */
export function distancesIn({ document, needs }: Asked, places: readonly WrittenDomain[]): Distances {
  const { distances = [] } = needs.sites ?? {};
  const inOrder = document.sites ? distances : distances.toSorted((a, b) => a - b);
  return new Map(places.slice(1).flatMap(({ name }, i) => (inOrder[i] === undefined ? [] : [[name, inOrder[i]]])));
}

/** Of places that are alike the nearest are to be chosen. */
export function nearestFirst(places: readonly WrittenDomain[], distances: Distances): WrittenDomain[] {
  const far = ({ name }: WrittenDomain): number => distances.get(name) ?? 0;
  return places.toSorted((a, b) => far(a) - far(b));
}

/** How far a write goes: to the nearest other place, or, where all of them serve, to the farthest. */
export function distanceAmong(
  chosen: readonly WrittenDomain[],
  distances: Distances,
  design: Traits,
): number | undefined {
  const others = chosen.length === 1 ? [] : chosen.flatMap(({ name }) => distances.get(name) ?? []);
  if (others.length === 0) return undefined;
  return servesEverywhere(design) ? Math.max(...others) : Math.min(...others);
}
