import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import type { HostingEnvironment } from "../environment/hostingEnvironment.js";
import { coversEnvironment } from "../environment/scope.js";
import type { RawScenario } from "../schema.js";

/**
 * A target for the site asks to survive its loss, as it does in a plan, unless the scenario describes the outages of a region.
 * So does a target for a zone, which includes sites, if the only ones are those of the architecture.
 */
export function findImpliedLoss(
  { objectives = {}, stack, sites: stated }: RawScenario,
  { sites = [], disruptions = [], checkpoints }: ClusterSpec,
  { modeledOutages, scope }: HostingEnvironment,
  isCloud: boolean,
): LostPlace | undefined {
  const targeted = [objectives.rto, objectives.rpo].flatMap(listRtoRpoTargets).map(({ of }) => of);
  const hasDefaultSites = !stated && sites.some(({ lossDetection }) => lossDetection);
  const isTargeted = targeted.includes("region") || (targeted.includes("zone") && hasDefaultSites);
  const coversOutages = coversEnvironment(objectives, scope);
  const isDescribed =
    ((stated ?? coversOutages) && sites.some(({ kind }) => kind === "region")) ||
    [...disruptions, ...(coversOutages ? modeledOutages : [])].some(({ disruption }) => disruption === "region");
  if (!isTargeted || isDescribed || stack || checkpoints) return undefined;
  return isCloud ? "region" : "site";
}
