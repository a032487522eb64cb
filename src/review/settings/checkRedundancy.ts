import { findArchitecture, listArchitectureNames } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import type { SourceLocation } from "../../input/configFiles/configFileText.js";
import { MANAGED_PRODUCTS } from "../../scenario/managed/managedServices.js";
import type { ConfigFinding } from "../model/importedService.js";
import { reportSingleInstance } from "../rules/redundancy.js";
import type { RepositorySettings } from "./parseSettings.js";

/** Reports a service that hasim.yaml describes as one server or one managed instance. */
export function checkRedundancy(name: string, settings: RepositorySettings): ConfigFinding[] {
  const { architecture, managed } = settings.values.services![name]!;
  const locate = (key: string): SourceLocation => settings.locate(["services", name, key]);
  if (architecture) return checkArchitecture(name, architecture, locate("architecture"));
  return managed ? checkManagedProduct(name, managed, locate("managed")) : [];
}

function checkArchitecture(name: string, architectureName: string, at: SourceLocation): ConfigFinding[] {
  const architecture = findArchitecture(architectureName);
  if (!architecture || runsSingleJob(architecture) || !["none", "dr"].includes(architecture.strategy)) return [];
  const [withStandby] = listArchitectureNames(({ standbysFollow }) => standbysFollow);
  const change = `Add a standby with automatic failover, and then set \`architecture: ${withStandby}\`.`;
  return [
    reportSingleInstance({ name, at, unit: "server" }, { change }, { fields: { architecture: withStandby, nodes: 2 } }),
  ];
}

function checkManagedProduct(name: string, product: string, at: SourceLocation): ConfigFinding[] {
  if (MANAGED_PRODUCTS.get(product)?.instances?.count !== 1) return [];
  const [multiZone] =
    [...MANAGED_PRODUCTS].find(([id, { scope }]) => id.startsWith(`${product}-`) && scope === "multi-zone") ?? [];
  if (!multiZone) return [];
  const change = `Add a standby in another zone, and then set \`managed: ${multiZone}\`.`;
  return [
    reportSingleInstance(
      { name, at, unit: "instance", place: "zone", needsStandby: true },
      { change },
      { fields: { managed: multiZone } },
    ),
  ];
}
