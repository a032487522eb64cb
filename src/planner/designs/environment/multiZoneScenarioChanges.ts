import type { ArchitectureTraits } from "../../../cluster/architectureTraits.js";
import type { FailureDomainFields } from "../../../cluster/failureDomains/sitesSection.js";
import { omitUndefined } from "../../../kernel/collections.js";
import { listClusterSites, placeNodesInEnvironment } from "../../../scenario/environment/failureDomainPlacement.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import type { RawScenario } from "../../../scenario/schema.js";
import { resolveHostingEnvironment } from "../../request/environment/assumedHostingEnvironment.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { NodePlacement } from "../choices/nodePlacement.js";
import { createPlanPresetReader } from "../settings/planPresetReader.js";

/**
 * Returns the scenario changes that spell out the zones that the environment puts inside each of several sites. Another
 * site can take over from a lost zone, so these zones must be part of the candidate's cluster model.
 */
export function expandSiteZones(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  nodes: number,
  changes: ScenarioFields,
): ScenarioFields {
  const name = resolveHostingEnvironment(context, context.base.prices.name);
  if (name === undefined || name === "none") return {};
  const raw = { ...context.document, ...changes } as RawScenario;
  const described = (raw.disruptions ?? []).map(({ kind }) => kind);
  const { sites } = placeNodesInEnvironment(name, listClusterSites(raw, design, nodes, name), described);
  return sites ? { sites: sites.map(toScenarioDomain) } : {};
}

/**
 * Charges staff hours for each additional cloud zone that the plan itself adds. On premises the price list has a WAN link
 * or a rack for that, and a standby site has its own hours. Every command charges for additional regions and sites.
 */
export function addMultiZoneStaffHours(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  placement: NodePlacement,
): NodePlacement {
  const { sites = [] } = placement.changes;
  const [first, ...further] = sites[0]?.inside ?? sites;
  const isAdded = placement.isSpread || !context.document.sites;
  const isCloud = placement.isSpread || resolveHostingEnvironment(context, context.base.prices.name) === "cloud";
  const isPriced = first?.kind === "zone";
  if (!isCloud || !isPriced || further.length === 0 || !isAdded || design.secondSite) return placement;
  const hours = createPlanPresetReader(context).count("hours a year for a further zone", "settings.places.zone.hours");
  const staffHours = Number(context.document.staffHours ?? 0) + further.length * hours;
  return { ...placement, changes: { ...placement.changes, staffHours } };
}

/** The environment's domain names contain a slash, which a scenario does not allow. */
const toScenarioDomain = ({ name, inside, ...domain }: FailureDomainFields): FailureDomainFields => ({
  name: name.split("/").toReversed().join(" of "),
  ...omitUndefined(domain),
  ...(inside && { inside: inside.map(toScenarioDomain) }),
});
