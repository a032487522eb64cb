import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { explainUnknownAttribute } from "./attributes.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { findReferencedResources } from "./references.js";
import { getOriginalKey } from "./translatedResource.js";
import { hasMissingInput } from "./valueMarkers.js";

/** The settings that can confine a resource to one zone or one instance, and that raise no finding if they are unknown. */
const REDUNDANCY_SETTING =
  /^(?:(?:availability_)?zones|availability_zone(?:_name)?|node_locations|preferred_cache_cluster_azs|subnets|vpc_zone_identifier|zone_(?:redundant|balancing_enabled|redundancy_enabled)|max_instance_count|account_replication_type)$/;

/** The resources that decide the zones of those that refer to them. */
const PLACEMENT_TYPE = /^(?:azurerm_(?:service_plan|container_app_environment)|aws_subnet)$/;

/** Two nested blocks, each of which is a list with one item. */
const MAX_DEPTH = 5;

/** Lists an assumption for each redundancy setting of a resource, or of its plan or subnets, whose variable has no value. */
export const listUnknownRedundancySettings = (resource: TerraformResource, inventory: TerraformInventory): string[] =>
  [resource, ...findReferencedResources(inventory, resource, PLACEMENT_TYPE)].flatMap(({ type, values }) =>
    search(values, type, 0),
  );

function search(node: YamlConfigNode, type: string, depth: number): string[] {
  // The location of a GKE cluster is either a region or a zone.
  if (!REDUNDANCY_SETTING.test(node.key) && !(node.key === "location" && type.startsWith("google_container_")))
    return depth < MAX_DEPTH ? [...node.entries, ...node.items].flatMap((child) => search(child, type, depth + 1)) : [];
  // A value that is computed at apply time, such as a subnet ID, is not worth a note.
  const missing = [node, ...node.items].find(({ text = "" }) => hasMissingInput(text));
  const cause = missing && explainUnknownAttribute(missing);
  return cause ? [`no loss of redundancy from ${getOriginalKey(node)}, which is unknown because ${cause}`] : [];
}
