import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatSettings, readNodeCount } from "./attributes.js";
import { SPREAD_FIX } from "./awsCompute.js";
import { findSubnetZones } from "./awsNetwork.js";
import { readWebApp } from "./azure.js";
import type { TerraformMachineGroup } from "./machineGroup.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { readDatabaseModule } from "./remoteDatabases.js";
import { findTaskCount, guessModuleKind } from "./remoteModules.js";

const isWebAppModule = (module: TerraformResource, inventory: TerraformInventory): boolean =>
  ["service_plan_id", "app_service_plan_id"].some((key) => module.values.get(key).text) &&
  guessModuleKind(module, inventory)?.kind === "application";

/** Reads a remote module whose name and inputs show that it is an ECS service, an Azure web app or a database. */
export function readRemoteModule(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup[] {
  if (isWebAppModule(resource, inventory)) {
    const assumed = ["a remote module that is given an App Service plan is one web app on that plan"];
    return [{ ...readWebApp(resource, inventory), assumed }];
  }
  const count = findTaskCount(resource, inventory);
  if (!count) return flattenAndDropFalsy(readDatabaseModule(resource, inventory));
  const isFargate = resource.values.get("launch_type").text !== "EC2";
  const subnets = resource.values.keyedEntries.find(([key]) => /subnet(?:s|_ids)$/.test(key))?.[0];
  const group: TerraformMachineGroup = {
    label: isFargate ? "ECS on Fargate" : "ECS on EC2",
    role: "containers",
    nodes: readNodeCount(count),
    zones: subnets ? findSubnetZones(inventory, resource, subnets) : [],
    managed: { zonal: isFargate ? "aws-ecs-fargate" : "aws-ecs", unit: "task" },
    isReplaced: true,
    assumed: ["a remote module that is named after ECS, and is given a number of tasks, is one ECS service"],
    fix: `Set ${formatSettings(resource, { [count.key]: 2 })}.`,
    spreadFix: SPREAD_FIX,
  };
  return [group];
}
