import type { ClusterDesign } from "../../architectures/architecture.js";
import { listArchitectureNames } from "../../architectures/registry.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { COST_WEIGHTED_DOWNTIME_REWARD } from "../../cluster/workload/downtimeCostProfile.js";
import { defineReplayableFactory } from "../../kernel/tasks/replayableFactories.js";
import { resolveServiceHours } from "../../objectives/availability.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { CostWeightedDowntimeTracker } from "../../solvers/simulation/observers/timeOfDayDowntimeCost.js";
import type { WorkloadTracker } from "../../solvers/simulation/observers/workProgressTracker.js";
import { getHourlyDowntimeCostProfile } from "../cost/outageCost.js";
import { createBatchDeadlineTracker } from "./batchDeadlineTracker.js";
import { createCheckpointedWorkTracker } from "./checkpoints/savedWorkTracker.js";
import { buildDemandProfile } from "./demandProfile.js";
import { createCapacityHeadroomTracker, createRequestLatencyTracker } from "./headroomAndLatencyTrackers.js";
import { createServiceHoursTracker, repairsOnlyInWorkingHours } from "./serviceHoursDowntime.js";
import { createStreamBacklogTracker } from "./streamBacklogTracker.js";

/** Builds a tracker for each thing that a scenario measures about its workload beyond availability. */
export const buildWorkloadTrackers = defineReplayableFactory(
  "accounts",
  (scenario: Scenario, { model }: ClusterDesign): WorkloadTracker[] => {
    const hours = resolveServiceHours(scenario.objectives);
    const inHours = hours && repairsOnlyInWorkingHours(scenario) ? [createServiceHoursTracker(hours)] : [];
    const hourly = model.levels.includes(COST_WEIGHTED_DOWNTIME_REWARD)
      ? getHourlyDowntimeCostProfile(scenario)
      : undefined;
    // This needs a tracker because no state of the model records how long an outage has lasted.
    const priced = hourly && scenario.downtimeCost?.later ? [new CostWeightedDowntimeTracker(model, hourly)] : [];
    return [...inHours, ...priced, ...buildDemandTrackers(scenario, model)];
  },
);

function buildDemandTrackers({ spec }: Scenario, model: ClusterDesign["model"]): WorkloadTracker[] {
  const { checkpoints, stream, batch, requests, pattern } = spec;
  const demand = buildDemandProfile(pattern);
  const { slots, room = 1 } = isClusterModel(model) ? model.cluster.config : { slots: 1 };
  // If several pods share a node, each has its share of the capacity, and a lost node takes all its pods down.
  const load = spec.load && { ...spec.load, capacityPerNode: spec.load.capacityPerNode / room };
  const pool = { slots, lostAtOnce: room > 1 ? Math.ceil(slots / spec.nodes) : 1 };
  if (model.services.count > 1) return [];
  return [
    ...(checkpoints ? [createCheckpointedWorkTracker(checkpoints, model)] : []),
    ...(stream && load ? [createStreamBacklogTracker(stream, load, demand, slots, model)] : []),
    ...(batch ? [createBatchDeadlineTracker(batch, model)] : []),
    ...(requests && load ? [createRequestLatencyTracker(requests, load, demand, pool, model)] : []),
    ...(pattern && pattern.growth > 0 && load ? [createCapacityHeadroomTracker(pattern.growth, load, pool)] : []),
  ];
}

/** Warns of workload requirements that this design cannot evaluate or meet. */
export function listWorkloadWarnings({ spec }: Scenario, { model }: ClusterDesign): ScenarioWarning[] {
  const { stream, batch, requests, load, pattern } = spec;
  const { count } = model.services;
  const requested = Object.entries({ stream, batch, requests }).flatMap(([name, section]) => (section ? [name] : []));
  if (requested.length > 0 && count > 1) {
    const text = `${requested.join(", ")}: queueing is modeled only for a single service, but this design runs ${count}. Use a single-service architecture (${listArchitectureNames(({ standbysFollow }) => standbysFollow).join(", ")})`;
    return [{ code: "several-services", text }];
  }
  const usesHours = stream || requests || model.levels.includes(COST_WEIGHTED_DOWNTIME_REWARD);
  if (buildDemandProfile(pattern).mean < 1 && !usesHours && isClusterModel(model) && model.cluster.periods === null) {
    const text = "the hourly load pattern has no effect, because one node serves all the load in this architecture";
    return [{ code: "pattern-without-shared-load", text }];
  }
  const slots = isClusterModel(model) ? model.cluster.config.slots : 1;
  if (!stream || !load || slots * load.capacityPerNode > buildDemandProfile(pattern).mean * load.demand) return [];
  const text = "total capacity does not exceed the incoming load, so the backlog from an outage never clears";
  return [{ code: "never-caught-up", text }];
}
