import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { createFix, readCount, readNodeCount } from "./attributes.js";
import { SPREAD_FIX } from "./awsCompute.js";
import { findSubnetZones } from "./awsNetwork.js";
import { readWebApp } from "./azure.js";
import { ZONES_PER_REGION } from "./googleCloud.js";
import { countAutoscaledInstances, type TerraformMachineGroup } from "./machineGroup.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { readDatabaseModule } from "./remoteDatabases.js";
import { findTaskCount, guessModuleKind } from "./remoteModules.js";

const isWebAppModule = (module: TerraformResource, inventory: TerraformInventory): boolean =>
  ["service_plan_id", "app_service_plan_id"].some((key) => module.values.get(key).text) &&
  guessModuleKind(module, inventory)?.kind === "application";

/** Reads a remote module that is named after Cloud Run and is given an image. */
function readCloudRunModule(
  module: TerraformResource,
  inventory: TerraformInventory,
): TerraformMachineGroup | undefined {
  const guess = module.translatedFrom ? undefined : guessModuleKind(module, inventory);
  const find = (pattern: RegExp) => module.values.entries.find(({ key, exists }) => exists && pattern.test(key));
  if (guess?.kind !== "application" || !/cloud-run(?!.*job)/.test(guess.words) || !find(/image|^containers$/))
    return undefined;
  const [min, max] = [/^min_(?:instance|scale)/, /^max_(?:instance|scale)/].map(find);
  return {
    label: "Cloud Run",
    role: "containers",
    nodes: countAutoscaledInstances(min && readCount(2, min), max && readCount(2, max)),
    zones: ZONES_PER_REGION,
    managed: { zonal: "gcp-cloud-run" },
    isReplaced: true,
    assumed: ["a remote module that is named after Cloud Run, and is given an image, is one Cloud Run service"],
    fix: `Raise \`${max?.key}\` to 2 or more.`,
  };
}

/** Reads a remote module whose name and inputs show that it is a container service, an Azure web app or a database. */
export function readRemoteModule(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup[] {
  if (isWebAppModule(resource, inventory)) {
    const assumed = ["a remote module that is given an App Service plan is one web app on that plan"];
    return [{ ...readWebApp(resource, inventory), assumed }];
  }
  const count = findTaskCount(resource, inventory);
  if (!count)
    return flattenAndDropFalsy(readDatabaseModule(resource, inventory) ?? readCloudRunModule(resource, inventory));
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
    fix: createFix(resource, { [count.key]: 2 }),
    spreadFix: SPREAD_FIX,
  };
  return [group];
}
