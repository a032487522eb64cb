import { servesEverywhere, type Traits } from "../../../cluster/traits.js";
import type { Asked } from "../../question.js";

/** In how many sites a design may have nodes, and why in no more. */
interface MostSites {
  readonly most: number;
  readonly why: string;
}

/** In how many sites the needs let a design have nodes: regions, zones and sites of one's own are all sites here. */
export function mostSites({ needs, base }: Asked, design: Traits): MostSites {
  const { max = Number.POSITIVE_INFINITY, third } = needs.sites ?? {};
  const allowed = { most: max, why: `${max === 1 ? "one is" : `${max} are`} all there may be` };
  if (max === 1 || design.secondSite) return allowed;
  if (needs.constraints?.automaticSiteFailover === false)
    return {
      most: 1,
      why: "it would fail over between them by itself, where a person is to declare that a site is lost",
    };
  if (third !== false) return allowed;
  // Nobody has to decide who goes on when two sites do not hear each other: a majority does, or all do.
  const isSettled = design.majorityDecides || servesEverywhere(design);
  if (base.state === "stateful" && !isSettled)
    return { most: 1, why: "with no third place for a vote, each would take a cut line for the loss of the other one" };
  return { most: Math.min(max, 2), why: "there is no third place" };
}
