import { type ArchitectureTraits, servesFromAllSites } from "../../../cluster/architectureTraits.js";
import type { ParsedPlanRequest } from "../../planRequest.js";

/** The maximum number of sites that a design may span, and the reason for the limit. */
interface SiteLimit {
  readonly max: number;
  readonly why: string;
}

/** Returns how many sites the needs allow a design to span. Regions, zones and on-premises sites all count as sites. */
export function findMaxAllowedSites({ needs, base }: ParsedPlanRequest, design: ArchitectureTraits): SiteLimit {
  const { max = Number.POSITIVE_INFINITY, third } = needs.sites ?? {};
  const allowed = { max, why: `${max === 1 ? "one is" : `${max} are`} all there may be` };
  if (max === 1 || design.secondSite) return allowed;
  if (needs.constraints?.automaticSiteFailover === false)
    return {
      max: 1,
      why: "it would fail over between them by itself, where a person is to declare that a site is lost",
    };
  if (third !== false) return allowed;
  // A partition between sites needs no arbiter if a majority decides or if all sites keep serving.
  const needsNoArbiter = design.majorityDecides || servesFromAllSites(design);
  if (base.state === "stateful" && !needsNoArbiter)
    return { max: 1, why: "with no third place for a vote, each would take a cut line for the loss of the other one" };
  return { max: Math.min(max, 2), why: "there is no third place" };
}
