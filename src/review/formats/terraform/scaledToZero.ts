// What an ECS service or an Auto Scaling group runs if the files give it a size of 0.
import type { ImportedValueWithOrigin } from "../../model/importedService.js";
import { assumeUnknown, formatLocalName, getResourceName, readCount } from "./attributes.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { findReferringResources } from "./references.js";
import { findRegion } from "./regions.js";

export const isAutoScalingGroup = ({ type }: TerraformResource): boolean => type === "aws_autoscaling_group";

/**
 * Returns the size of a service or group. Each apply restores a stated size of 0, unless `ignore_changes` leaves the size
 * to a pipeline. Behind a load balancer, any other 0 is only the size at its creation too.
 * @param balancer its target group or Classic Load Balancer.
 */
export function countRunningNodes(
  count: ImportedValueWithOrigin<number>,
  resource: TerraformResource,
  balancer: TerraformResource | undefined,
  inventory: TerraformInventory,
): ImportedValueWithOrigin<number> {
  if (count.value !== 0 || isIdleTwin(resource, inventory) || scalesOnDemand(resource, inventory)) return count;
  const { values, ignoredChanges } = resource;
  const isIgnored = ignoredChanges?.some((name) => /^(?:all$|desired_)/.test(name));
  const isEnforced =
    ignoredChanges && ["desired_count", "desired_capacity"].some((key) => values.get(key).text === "0");
  const max = readCount(2, values.get("max_size"));
  if (max?.value === 0 || !(isIgnored || (balancer && !isEnforced))) return count;
  if (max?.value === 1) return max;
  const cause = `${count.origin} is 0 when it is created, and the files do not show its later size`;
  return assumeUnknown(`the size of ${getResourceName(resource)}`, isAutoScalingGroup(resource) ? 2 : 1, cause);
}

/** Whether the other half of a blue/green pair is running, or the same service in another region is. */
export function isIdleTwin(service: TerraformResource, inventory: TerraformInventory): boolean {
  const swapped = service.address.replace(/blue|green/g, (color) => (color === "blue" ? "green" : "blue"));
  const isCopy = (other: TerraformResource): boolean =>
    findRegion(other) !== findRegion(service) &&
    (formatLocalName(other) === formatLocalName(service) ||
      other.values.get("name").text === service.values.get("name").text);
  const isRunning = ({ values }: TerraformResource): boolean =>
    (values.get("desired_count").text ?? values.get("desired_capacity").text ?? values.get("min_size").text) !== "0";
  return inventory.resources.some(
    (other) => other.type === service.type && isRunning(other) && (other.address === swapped || isCopy(other)),
  );
}

/** Whether an autoscaler starts an ECS service or an Auto Scaling group that no load balancer sends requests to. */
export function scalesOnDemand(resource: TerraformResource, inventory: TerraformInventory): boolean {
  const { type, values } = resource;
  if (["load_balancer", "target_group_arns"].some((key) => values.get(key).items.length > 0)) return false;
  return type === "aws_ecs_service"
    ? findReferringResources(inventory, resource, /^aws_appautoscaling_target$/, "resource_id").some(
        (scaler) => scaler.values.get("max_capacity").text !== "0",
      )
    : isAutoScalingGroup(resource) &&
        values.get("max_size").text !== "0" &&
        findReferringResources(inventory, resource, /^aws_autoscaling_policy$/, "autoscaling_group_name").length > 0;
}
