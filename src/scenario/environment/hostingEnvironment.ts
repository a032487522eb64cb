import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import type { DisruptionSpec } from "../../cluster/disruption/serviceWideDisruptionSpec.js";
import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import type { HostingEnvironmentName } from "./environmentSchema.js";
import type { OutageCalibrationFactors } from "./outageCalibration.js";

/** The environment of a cluster or stack: the sources of outages that its scenario does not describe itself. */
export interface HostingEnvironment {
  /** The environment's name. Default: cloud for rented machines, otherwise datacenter. */
  readonly name: HostingEnvironmentName;
  /**
   * True if the scenario names it, which makes it part of the model. Otherwise it counts only in the production
   * forecast.
   */
  readonly isModeled: boolean;
  /**
   * Outages of the whole service that are part of the model: all if `isModeled`, otherwise only the releases of
   * `changes:`.
   */
  readonly modeledOutages: readonly DisruptionSpec[];
  /** Outages of the whole service that count only in the production forecast. */
  readonly otherOutages: readonly DisruptionSpec[];
  /**
   * Causes whose effect depends on the design, so that they have to be simulated: partitions, and the zone of each of
   * several sites.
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
  isModeled: true,
  modeledOutages: [],
  otherOutages: [],
  simulatedCauses: [],
  rangeFactor: 1,
  assumptions: [],
};
