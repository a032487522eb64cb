import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ConfigFinding } from "../../model/importedService.js";
import { createFinding } from "../../rules/findings.js";
import { formatLocalName, getAttribute } from "./attributes.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { findReferencedResources, findReferringResources } from "./references.js";

/** Checks the failover group of an Azure SQL database, if it has one. */
export function checkFailoverGroup(
  database: TerraformResource,
  name: string,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): ConfigFinding[] {
  const [group] = findReferringResources(inventory, database, /^azurerm_(?:ms)?sql_failover_group$/, "databases");
  if (!group) return [];
  const groupName = formatLocalName(group);
  notes.omit(group.at, `Failover to the partner server of ${groupName}. The figures are for the primary server alone.`);
  const mode = getAttribute(group.values, "read_write_endpoint_failover_policy", "mode");
  const [server] = findReferencedResources(inventory, database, /sql_server$/, "server_id");
  const references = inventory.resources.flatMap((resource) => resource.references ?? []);
  const direct = references.find(
    ({ address, attribute }) => address === server?.address && attribute === "fully_qualified_domain_name",
  );
  const usesListener = references.some(({ address, path }) => address === group.address && path[0] !== "depends_on");
  return flattenAndDropFalsy<ConfigFinding>(
    direct &&
      !usesListener &&
      createFinding("listener-bypassed", {
        at: direct.at,
        text: `${name} is in a failover group, but this address names its primary server. After a failover, clients still connect to that server, which is then down or read-only.`,
        change: `Connect to the group's listener, \`\${${groupName}.name}.database.windows.net\`.`,
      }),
    mode.text === "Manual" &&
      createFinding("manual-region-failover", {
        at: mode.at,
        text: `${name} moves to its partner server only when someone starts the failover, so an outage of its region lasts until then.`,
      }),
  );
}
