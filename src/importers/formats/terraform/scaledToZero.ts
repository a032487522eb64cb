// What an ECS service or an Auto Scaling group runs if the files give it a size of 0.
import { createAssumedValue, type ImportedValueWithOrigin } from "../../model/importedService.js";
import { assumeUnknown, formatLocalName, getResourceName, readCount } from "./attributes.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { findReferringResources } from "./references.js";
import { findRegion } from "./regions.js";

export const isAutoScalingGroup = ({ type }: TerraformResource): boolean => type === "aws_autoscaling_group";

const LISTENER = /^aws_a?lb_listener(?:_rule)?$/;

/**
 * Returns the size of a service or group. Behind a load balancer, 0 is usually only the size at its creation, which a
 * deployment pipeline then raises.
 * @param balancer its target group or Classic Load Balancer.
 */
export function countRunningNodes(
  count: ImportedValueWithOrigin<number>,
  resource: TerraformResource,
  balancer: TerraformResource | undefined,
  inventory: TerraformInventory,
): ImportedValueWithOrigin<number> {
  if (count.value !== 0 || isIdleTwin(resource, inventory)) return count;
  // Each apply restores a stated size of 0, unless `ignore_changes` leaves the size to a pipeline.
  const isEnforced = resource.ignoredChanges?.every((name) => !/^(?:all$|desired_)/.test(name));
  if (isEnforced && count.at && count.origin.startsWith("desired_")) return count;
  const assumeOneTask = (reason: string): ImportedValueWithOrigin<number> => ({
    ...createAssumedValue(1, `${getResourceName(resource)} runs 1 task although ${count.origin} is 0, since ${reason}`),
    whyUnknown: "the files do not show how many tasks a deployment starts",
  });
  if (!balancer)
    return isStartedWithOthers(resource, inventory) ? assumeOneTask("every service is created with 0 tasks") : count;
  if (!isAutoScalingGroup(resource)) return assumeOneTask("a load balancer sends it traffic");
  const getsRequests =
    balancer.type === "aws_elb" ||
    ["default_action", "action"].some((key) => findReferringResources(inventory, balancer, LISTENER, key).length > 0);
  const max = readCount(2, resource.values.get("max_size"));
  if (!getsRequests || max?.value === 0) return count;
  return max?.value === 1
    ? max
    : assumeUnknown(
        count.origin,
        2,
        "it starts with 0 instances behind a load balancer, and the files do not show its later size",
      );
}

/** Whether every ECS service is created without tasks, even one that gets requests. A deployment then starts them all. */
function isStartedWithOthers(resource: TerraformResource, inventory: TerraformInventory): boolean {
  const services = inventory.resources.filter(({ type }) => type === resource.type);
  return (
    services.every(({ values }) => values.get("desired_count").text === "0") &&
    services.some(({ values }) => values.get("load_balancer").items[0]) &&
    !scalesOnDemand(resource, inventory)
  );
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
