import { nodesFor } from "../cluster/demands/loadPeriods.js";
import { untilServing } from "../cluster/failover/untilServing.js";
import { standstills } from "../cluster/maintenance/maintenanceSection.js";
import { partReplacements } from "../cluster/maintenance/partReplacements.js";
import { membershipPlan } from "../cluster/membership/membershipPlan.js";
import { clusterModel } from "../cluster/model.js";
import { asSaid, type Plant } from "../cluster/plant.js";
import { allowForFailedRestore } from "../cluster/repair/failedRestores.js";
import type { ClusterSpec } from "../cluster/spec.js";
import type { Model } from "../kernel/model.js";

/**
 * Builds a model of `slots` services, each on its own node, with the other nodes idle. By default it is down unless all
 * are served.
 */
export function hostedSlots(spec: ClusterSpec, slots: number, rebuild?: Plant["rebuild"]): Model {
  return clusterModel({ ...common(spec), slots, need: spec.need ?? slots, hosting: "each", rebuild });
}

/** Builds a model of one service that all nodes share. It is down when fewer than `need` serve. */
export const sharedByAll = (spec: ClusterSpec, need: number): Model =>
  clusterModel({ ...common(spec), slots: spec.nodes, need, hosting: "shared", load: spec.load });

/**
 * Returns how many nodes must serve a shared service: the scenario's `need`, or else what its minimum demand requires.
 * Undefined if it has neither.
 */
export const needAsked = ({ need, load }: ClusterSpec): number | undefined => need ?? (load && nodesFor(load));

/** Returns the fields of a `ClusterConfig` that all architectures derive from the specification in the same way. */
export function common(spec: ClusterSpec): Omit<Plant, "slots" | "need" | "hosting"> {
  const { storage, corruption, backup } = spec;
  return {
    ...asSaid(spec),
    storage: storage && { ...storage, restore: allowForFailedRestore(storage.restore, backup) },
    ...untilServing(spec),
    replay: spec.volume?.replay,
    membership: membershipPlan(spec),
    backupIn: spec.backup.domain,
    needAlways: spec.need,
    disruptions: [
      ...(corruption ? [{ ...corruption, mended: allowForFailedRestore(corruption.mended, backup) }] : []),
      ...(spec.disruptions ?? []),
      ...standstills(spec.maintenance),
    ],
    maintenance: [...(spec.maintenance ?? []).filter(({ rolling }) => rolling), ...partReplacements(spec.classes)],
  };
}
