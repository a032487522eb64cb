import { formatForInput } from "../../../input/units/parseNumber.js";
import { MANAGED_PRODUCTS } from "../../../scenario/managed/managedServices.js";
import { parseInstanceName } from "../../../scenario/prices/instanceSizes.js";
import { createAssumedValue, type ImportedService, type ImportedValueWithOrigin } from "../../model/importedService.js";
import { CLOUD_VM_SCENARIO_FIELDS } from "../shared/replicaZonesAndFindings.js";
import type { ImportedSize } from "./attributes.js";
import type { TerraformMachineGroup } from "./machineGroup.js";
import { type CloudRegion, placeInRegion, placeInZones } from "./regions.js";

type ManagedForm = Pick<ImportedService, "design" | "fields" | "domains">;

/** Builds the fields and placement of a managed service that has no instances of its own. */
export function buildUsageBasedForm(managed: ImportedValueWithOrigin<string>, region: CloudRegion): ManagedForm {
  const { scope } = MANAGED_PRODUCTS.get(managed.value)!;
  const domains = scope === "zonal" ? placeInZones(region.defaultZones.slice(0, 1), region) : placeInRegion(region);
  return { fields: { managed, prices: CLOUD_VM_SCENARIO_FIELDS.prices }, domains: scope === "global" ? [] : domains };
}

/**
 * Builds the fields and placement of a managed service with instances.
 * @param zones the zones in which they can run.
 */
export function buildManagedForm(
  { managed, label, size, role }: TerraformMachineGroup,
  nodes: ImportedValueWithOrigin<number>,
  zones: readonly string[],
  region: CloudRegion,
): ManagedForm {
  const { zonal, redundant = zonal, takeover } = managed!;
  const spansZones = zones.length > 1;
  const name = spansZones ? redundant : zonal;
  const instances = managed!.instances ?? nodes;
  const { scope, instances: sold } = MANAGED_PRODUCTS.get(name)!;
  // A database in one zone has a single instance. Any others count toward its price, and shorten a failover.
  const max = spansZones || role === "containers" ? instances.value : scope === "zonal" ? sold!.count : 1;
  const isFolded = instances.value > max;
  return {
    fields: {
      managed: { value: name, origin: label, at: nodes.at },
      nodes: isFolded ? { ...instances, value: max } : instances,
      size: size?.value === undefined ? undefined : isFolded ? multiplySize(size, instances.value / max) : size,
      failover: takeover ?? (isFolded && nodes.value > 1 ? SAME_ZONE_FAILOVER : undefined),
      prices: CLOUD_VM_SCENARIO_FIELDS.prices,
    },
    domains: spansZones ? placeInRegion(region) : placeInZones(zones, region),
  };
}

const SAME_ZONE_FAILOVER = createAssumedValue("90s", "a failover within one zone takes as long as one between zones");

function multiplySize({ value, origin, at }: ImportedSize, factor: number): ImportedSize {
  const { cores, gigabytes } =
    typeof value === "string" ? parseInstanceName(value)! : { ...value!, gigabytes: Number.parseFloat(value!.memory) };
  return {
    value: { cores: cores * factor, memory: `${formatForInput(gigabytes * factor)}GB` },
    origin: `${origin}, for all instances together`,
    at,
  };
}
