// Tiers, engines and topologies that differ from the one that a managed service's SLA and price are for.
import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import { getAttribute, listKnownNames } from "./attributes.js";
import type { TerraformResource } from "./parseResources.js";

/** Names a tier that has no SLA, although the figures of its service rest on one. */
export function findTierWithoutSla({ type, values }: TerraformResource): string | undefined {
  if (type === "azurerm_api_management" && values.get("sku_name").text?.startsWith("Developer_"))
    return "API Management in the Developer tier, which has no SLA";
  return type === "azurerm_lb" && values.get("sku").text === "Basic"
    ? "a Basic load balancer, which has no SLA"
    : undefined;
}

const LICENSED = "price and license";
const TIER = "price and SLA";

/** By resource type: a setting, its values that are not modeled, what they change, and what the figures are for. */
const OTHER_TIERS: readonly (readonly [type: RegExp, path: string, values: RegExp, changes: string, basis: string])[] =
  [
    [/^aws_db_instance$/, "engine", /sqlserver|oracle|db2/, LICENSED, "an open-source engine"],
    [/^azurerm_mssql_database$/, "sku_name", /^(?:BC_|HS_|GP_S_|P\d|DW)/, TIER, "provisioned General Purpose"],
    [/^azurerm_api_management$/, "sku_name", /^(?!Basic_1$|Developer_)/, TIER, "one unit of the Basic tier"],
    [/^azurerm_redis_cache$/, "sku_name", /^Premium$/, "price", "the Standard tier"],
    [/^azurerm_servicebus_namespace$/, "sku", /^Premium$/, "price", "light use of the Standard tier"],
    [/^azurerm_cdn_frontdoor_profile$/, "sku_name", /^Premium/, "price", "the Standard tier"],
    [/^azurerm_application_gateway$/, "sku.tier", /^(?!Standard_v2$)/, TIER, "Standard_v2"],
    [/^azurerm_service_plan$/, "sku_name", /^(?:F1|D1|SHARED)$/, TIER, "a dedicated plan"],
    [/^google_sql_database_instance$/, "database_version", /^SQLSERVER/, LICENSED, "an open-source engine"],
    [/^google_sql_database_instance$/, "settings.edition", /^ENTERPRISE_PLUS$/, TIER, "the Enterprise edition"],
    [/^google_spanner_instance$/, "num_nodes", /^(?!1$)/, "price", "one node"],
    [/^google_spanner_instance$/, "processing_units", /^(?!1000$)/, "price", "one node"],
    [/^google_bigtable_instance$/, "cluster.num_nodes", /^(?!1$)/, "price", "one node in each cluster"],
  ];

/** Lists what a resource's tier or engine changes that is not modeled, such as "price of Premium". */
export const listUnmodeledTiers = ({
  type,
  values,
}: TerraformResource): { at: SourceLocation; what: string; basis: string }[] =>
  OTHER_TIERS.flatMap(([types, path, pattern, changes, basis]) => {
    const setting = types.test(type) ? getAttribute(values, ...path.split(".")) : undefined;
    const [value] = setting ? listKnownNames(setting) : [];
    return value && pattern.test(value)
      ? { at: setting!.at, what: `${changes} of ${setting!.key} ${value}`, basis }
      : [];
  });
