import { getOrCompute } from "../../../kernel/memoize.js";
import type { StackServiceSpec } from "../../../scenario/resolvedScenarioTypes.js";
import type { ServiceFields } from "../../../scenario/scenarioFields.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import { getServiceFields } from "../applyStackPatches.js";
import type { StackChange } from "../stackChange.js";
import type { ParsedStackPlanRequest } from "../stackPlanRequest.js";
import { listDesignOptions } from "./designOptions.js";
import { listManagedOptions } from "./managedOptions.js";
import { listPoolChanges } from "./poolChanges.js";
import { listPracticeChanges } from "./practiceChanges.js";
import { listPodOptions, listPooledReplicaOptions } from "./replicaOptions.js";
import { isolateService } from "./serviceAlone.js";
import { type ServiceOption, toStackChange } from "./serviceOption.js";
import { listRepairContractOptions, listSettingOptions } from "./settingOptions.js";

/** Lists the changes that the planner itself proposes for a stack: to its services, its pools and its practices. */
export function listPlannerChanges(request: ParsedStackPlanRequest): StackChange[] {
  const { keep = [] } = request.needs.constraints ?? {};
  if (keep === "all") return [];
  const { stack, clusters } = request.today;
  const entries = getServiceFields(request.document);
  const byEntry = new Map<string, readonly ServiceOption[]>();
  const forServices = stack.members.flatMap((member, index) => {
    const { name } = member;
    const isCopy = stack.members[index - 1]?.name === name;
    if (isCopy || keep.includes(name) || !Object.hasOwn(entries, name)) return [];
    const { dependsOn: _, count = 1, ...entry } = entries[name]!;
    const options = getOrCompute(byEntry, JSON.stringify(entry), () =>
      listServiceOptions(request, member, entry, clusters[index] ?? null),
    );
    return options.map((option) => toStackChange(name, Number(count), option));
  });
  const pools = (stack.pools ?? []).filter(({ name }) => !keep.includes(name));
  return [...forServices, ...pools.flatMap((pool) => listPoolChanges(request, pool)), ...listPracticeChanges(request)];
}

function listServiceOptions(
  request: ParsedStackPlanRequest,
  member: StackServiceSpec,
  entry: ServiceFields,
  cluster: ScenarioWithDesign | null,
): ServiceOption[] {
  if (entry.managed !== undefined) return listManagedOptions(entry);
  if (entry.pool !== undefined) return listPooledReplicaOptions(entry, member.price);
  const service = cluster && isolateService(request, member, entry, cluster);
  if (!service) return [];
  return [listDesignOptions, listPodOptions, listRepairContractOptions, listSettingOptions].flatMap((list) =>
    list(service),
  );
}
