import type { ConfigFinding } from "../../model/importedService.js";
import type { RuleCode } from "../../model/rules.js";
import { createFinding } from "../../rules/findings.js";
import { createFix, dropUnknown, getAttribute, readChoice } from "./attributes.js";
import type { TerraformResource } from "./parseResources.js";

/** Reports a store whose settings show that it is not redundant, although its figure, if it has one, does not. */
export function checkStoreRedundancy(resource: TerraformResource, name: string): ConfigFinding[] {
  const { type, values, isData } = resource;
  if (isData) return [];
  const report = (
    code: RuleCode,
    at: ConfigFinding["at"],
    problem: string,
    fix: Record<string, unknown>,
  ): ConfigFinding[] => [
    createFinding(code, { severity: "warning", at, text: `${name} ${problem}`, ...createFix(resource, fix) }),
  ];
  const noStandby = "has no standby, so it is down whenever its one instance or that zone fails.";
  const oneZone = "so it is down whenever one zone fails.";
  switch (type) {
    case "azurerm_storage_account": {
      const { text = "", at } = values.get("account_replication_type");
      const fix = { account_replication_type: text.replace(/L?RS$/, "ZRS") };
      return /^(?:LRS|(?:RA)?GRS)$/.test(text)
        ? report(
            "zonal-storage",
            at,
            `uses ${text}, ${oneZone} That comes on top of its estimate, which is based on Azure's SLA.`,
            fix,
          )
        : [];
    }
    case "azurerm_cosmosdb_account": {
      const [location, other] = values.get("geo_location").items;
      const { text = "false", at = resource.at } = location?.get("zone_redundant") ?? {};
      const problem = `is in one region without zone redundancy, so the outage of one zone can take it down. That comes on top of its estimate, which is based on Azure's SLA.`;
      return location && !other && text === "false"
        ? report("zonal-storage", at, problem, { zone_redundant: true })
        : [];
    }
    case "google_bigtable_instance": {
      const [cluster, other] = values.get("cluster").items;
      const text = `${name} has one cluster, ${oneZone}`;
      const change = "Add a `cluster` in another zone.";
      return cluster && !other ? [createFinding("zonal-storage", { at: cluster.at, text, change })] : [];
    }
    case "google_filestore_instance": {
      const { text = "", at } = values.get("tier");
      return /^(?:BASIC_(?:HDD|SSD)|STANDARD|PREMIUM|ZONAL|HIGH_SCALE_SSD)$/.test(text)
        ? report("zonal-storage", at, `is in the tier ${text}, ${oneZone}`, { tier: "REGIONAL" })
        : [];
    }
    case "aws_efs_file_system": {
      const { text, at = resource.at } = dropUnknown(values.get("availability_zone_name")) ?? {};
      if (!text) return [];
      const problem = `${name} uses One Zone storage, so it is down whenever that zone fails. That comes on top of its estimate, which is for a regional file system.`;
      const change = "Move the data to a Regional file system.";
      return [createFinding("zonal-storage", { at, text: problem, change })];
    }
    case "aws_mq_broker": {
      const { value, at } = readChoice(values.get("deployment_mode"), "SINGLE_INSTANCE");
      const isRabbit = /^rabbit/i.test(values.get("engine_type").text ?? "");
      const fix = { deployment_mode: isRabbit ? "CLUSTER_MULTI_AZ" : "ACTIVE_STANDBY_MULTI_AZ" };
      return at && value === "SINGLE_INSTANCE" ? report("no-standby", at, noStandby, fix) : [];
    }
    case "aws_opensearch_domain":
    case "aws_elasticsearch_domain": {
      const { text = "1", at } = getAttribute(values, "cluster_config", "instance_count");
      const fix = { instance_count: 2, zone_awareness_enabled: true };
      return text === "1" && values.get("cluster_config").items[0] ? report("no-standby", at, noStandby, fix) : [];
    }
    default:
      return [];
  }
}
