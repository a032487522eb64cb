import { isClusterModel } from "../../cluster/clusterModel.js";
import type { ClusterSpec, FailureModeSpec } from "../../cluster/clusterSpec.js";
import type { CompiledCluster } from "../../cluster/compiledCluster.js";
import { listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import { serviceToleratesWorkSlotLoss } from "../../cluster/service/workSlotStates.js";
import { sumBy } from "../../kernel/collections.js";
import { countNodesForStatedQuorum, findNodeRequirement } from "../../platforms/clusterRules/nodesNeeded.js";
import type { MeanStep, ServerSteps } from "../../results/arithmeticSchemas.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { toPlatformCluster } from "../platform/platformQuorum.js";
import type { RecoveryPhases } from "../siteLoss/planRecovery.js";
import type { ScenarioWithDesign } from "./scenarioWithDesign.js";

/** Returns the failure mode that stands for a dead server: the one that needs a technician, or else the first. */
export function findHardwareMode({ classes }: Pick<ClusterSpec, "classes">): FailureModeSpec {
  const { modes } = classes[0]!;
  return modes.find(({ needsCrew }) => needsCrew) ?? modes[0]!;
}

/** Lists the steps of a recovery at another place, with their mean times. */
export const listMeanSteps = ({ detect, declare, steps, manual }: RecoveryPhases): MeanStep[] =>
  dropInstantSteps([
    { name: "detect", seconds: detect.mean },
    { name: "declare", seconds: declare.mean },
    ...steps.map(({ name, takes }) => ({ name, seconds: takes.mean })),
    { name: "failedSteps", seconds: sumBy(steps, ({ success, rush = success }) => (1 - rush) * manual.mean) },
  ]);

export const dropInstantSteps = (steps: readonly MeanStep[]): MeanStep[] =>
  steps.filter(({ seconds }) => seconds > 0 && Number.isFinite(seconds));

/** Whether the votes or the copies of a cluster leave it no node to lose. */
export function needsEveryNode(
  scenario: Scenario,
  { nodes, config: { membership, recovery } }: CompiledCluster,
): boolean {
  const { platform } = scenario;
  const needed = platform
    ? findNodeRequirement(toPlatformCluster(scenario, platform)).needed
    : membership && countNodesForStatedQuorum(nodes, membership.quorum);
  return nodes > 1 && !recovery && (needed ?? 1) >= nodes;
}

/** Lists the steps from the death of an active server until its service is back, if all of them succeed. */
export function listServerSteps({ scenario, design: { model } }: ScenarioWithDesign): ServerSteps | undefined {
  if (!isClusterModel(model) || scenario.spec.checkpoints) return undefined;
  const { cluster } = model;
  const { takeover, rebuild, recovery, membership, autoscaling, slots, need } = cluster.config;
  const mode = findHardwareMode(cluster.config);
  const step = (name: string, time: { readonly mean: number } | undefined): MeanStep => ({
    name,
    seconds: time?.mean ?? 0,
  });
  const after = (steps: readonly MeanStep[], success = 1): ServerSteps => ({
    steps: dropInstantSteps([step("detect", mode.detection), ...steps]),
    success,
    ...(success < 1 && { operator: takeover.manual.mean }),
  });
  const start = step("start", takeover.law);
  const repaired = after([step("repair", mode.repair), start]);
  if (needsEveryNode(scenario, cluster)) return repaired;
  const [site] = listSitesWithNodes(cluster.config.sites ?? []);
  const local = site?.end ?? 1;
  // Clients follow the service to another site if its own has no server left.
  const redirect = step("redirect", local === 1 ? site?.redirect : undefined);
  if (serviceToleratesWorkSlotLoss(cluster)) return after([redirect]);
  if (recovery && (recovery.isPlaceOutsideCluster || local <= Math.min(slots, need)))
    return {
      steps: listMeanSteps(recovery),
      success: 1,
      ...(recovery.isPlaceOutsideCluster && { repair: mode.repair.mean }),
    };
  if (rebuild)
    return after([
      step("declare", rebuild.declare),
      step("provision", rebuild.provision),
      step("restore", rebuild.restore),
    ]);
  if (!cluster.hasSpares) return autoscaling ? undefined : repaired;
  const onPlatform = mode.incidents && {
    mean: sumBy(mode.incidents, ({ share, held, recovery: time }) => share * ((held?.mean ?? 0) + time.mean)),
  };
  const fencing = membership?.fencing;
  return after(
    [step("fence", fencing?.watchdog?.wait ?? fencing?.action), step("takeOver", onPlatform ?? takeover.law), redirect],
    takeover.coverage,
  );
}
