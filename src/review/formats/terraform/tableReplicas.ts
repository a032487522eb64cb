import { listKnownNames } from "./attributes.js";
import type { TerraformInventory } from "./parseResources.js";
import { createTranslatedResource } from "./translatedResource.js";
import { formatResourceReference } from "./valueMarkers.js";

export const TABLE_REPLICA = "aws_dynamodb_table_replica";

/** Adds a resource for each `replica` block of a DynamoDB table, so that both ways to write a global table are alike. */
export function addTableReplicas(inventory: TerraformInventory): TerraformInventory {
  const replicas = inventory.resources
    .filter(({ type, isData }) => type === "aws_dynamodb_table" && !isData)
    .flatMap(({ address, values }) =>
      values.get("replica").items.flatMap((block) =>
        listKnownNames(block.get("region_name")).map((region) =>
          createTranslatedResource({
            address: `${address}.${region}`,
            name: `${address}.${region}`,
            type: TABLE_REPLICA,
            at: block.at,
            syntax: "hcl",
            attributes: { region, global_table_arn: formatResourceReference(address, "arn") },
          }),
        ),
      ),
    );
  return replicas[0] ? { ...inventory, resources: [...inventory.resources, ...replicas] } : inventory;
}
