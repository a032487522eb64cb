import { type ArchitectureTraits, servesFromAllSites } from "../../../cluster/architectureTraits.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

/** The maximum number of sites that a design may span, and the reason for the limit. */
interface SiteLimit {
  readonly max: number;
  readonly why: string;
}

/** Returns how many sites the needs allow a design to span. Regions, zones and on-premises sites all count as sites. */
export function findMaxAllowedSites({ needs, base }: ParsedPlanRequest, design: ArchitectureTraits): SiteLimit {
  const { max = Number.POSITIVE_INFINITY, third } = needs.sites ?? {};
  const allowed = { max, why: `only ${max === 1 ? "one site is" : `${max} sites are`} allowed` };
  if (max === 1 || design.secondSite) return allowed;
  if (needs.constraints?.automaticSiteFailover === false)
    return {
      max: 1,
      why: "it would fail over between sites automatically, and you require an operator to decide",
    };
  if (third !== false) return allowed;
  // A partition between sites needs no arbiter if a majority decides or if all sites keep serving.
  const needsNoArbiter = design.majorityDecides || servesFromAllSites(design);
  if (base.state === "stateful" && !needsNoArbiter)
    return {
      max: 1,
      why: "without a witness at a third site, each site would mistake a WAN link failure for the loss of the other",
    };
  return { max: Math.min(max, 2), why: "there is no third site" };
}
