import { servesEverywhere, type Traits } from "../../../cluster/traits.js";
import type { Asked } from "../../question.js";

/** The maximum number of sites that a design may span, and the reason for the limit. */
interface MostSites {
  readonly most: number;
  readonly why: string;
}

/** Returns how many sites the needs allow a design to span. Regions, zones and on-premises sites all count as sites. */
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
  // A partition between sites needs no arbiter if a majority decides or if all sites keep serving.
  const isSettled = design.majorityDecides || servesEverywhere(design);
  if (base.state === "stateful" && !isSettled)
    return { most: 1, why: "with no third place for a vote, each would take a cut line for the loss of the other one" };
  return { most: Math.min(max, 2), why: "there is no third place" };
}
