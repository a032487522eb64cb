import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import type { HostingEnvironmentName } from "./environmentSchema.js";
import type { OutageCalibrationFactors } from "./outageCalibration.js";
import type { DowntimeScope, ScopedOutage } from "./scope.js";
import { isWithinScope } from "./scope.js";

/** The environment of a cluster or stack: the sources of outages that its scenario does not describe itself. */
export interface HostingEnvironment {
  /** The environment's name. Default: cloud for rented machines, otherwise datacenter. */
  readonly name: HostingEnvironmentName;
  /** The scope that decides. The model includes its causes, and those of wider scopes are added in closed form. */
  readonly scope: DowntimeScope;
  /** True if the scenario has `scope:`, so that naming the environment does not change it. */
  readonly isScopeStated?: boolean;
  /** True if the model includes the whole environment, so that production has nothing to add. */
  readonly isModeled: boolean;
  /** The outages of the whole service that the scope counts. They are part of the model. */
  readonly modeledOutages: readonly ScopedOutage[];
  /** The outages of the whole service that only wider scopes count. */
  readonly otherOutages: readonly ScopedOutage[];
  /**
   * Causes whose effect depends on the design, so that they have to be simulated: partitions, and the zone of each of
   * several sites. They are modeled unless the scope is the cluster, or `countsPartitions` leaves the partitions out.
   */
  readonly simulatedCauses: readonly string[];
  /**
   * The cluster with the environment's sites and partitions if they are not modeled, and without them if they are. No
   * outages are added.
   */
  readonly otherSpec?: ClusterSpec | undefined;
  /** The factors that adjust these outages to the service's own history. They are already applied. */
  readonly calibration?: OutageCalibrationFactors | undefined;
  /** 90% of real services should lie within this factor of a forecast that is based on presets. */
  readonly rangeFactor: number;
  /** The presets behind `otherOutages`. The presets of modeled outages are listed in the scenario's assumptions. */
  readonly assumptions: readonly AssumedDefault[];
}

/** The empty environment, for a scenario whose production forecast is not needed. */
export const NO_HOSTING_ENVIRONMENT: HostingEnvironment = {
  name: "none",
  scope: "cluster",
  isModeled: true,
  modeledOutages: [],
  otherOutages: [],
  simulatedCauses: [],
  rangeFactor: 1,
  assumptions: [],
};

/** Returns an environment in which another scope decides. The model that goes with it is not changed. */
export function changeScope(environment: HostingEnvironment, scope: DowntimeScope): HostingEnvironment {
  const all = [...environment.modeledOutages, ...environment.otherOutages];
  return {
    ...environment,
    scope,
    isModeled: scope === "production" || environment.name === "none",
    modeledOutages: all.filter((outage) => isWithinScope(outage.scope, scope)),
    otherOutages: all.filter((outage) => !isWithinScope(outage.scope, scope)),
  };
}
