import { partitionsOf } from "./faultInjection/divisions.js";
import { type Experiment, SUSPICION } from "./faultInjection/strike.js";
import { type ClusterModel, clusterModel } from "./model.js";
import type { Plant } from "./plant.js";

/** A cluster model extended for fault injection. */
export interface DrillModel extends ClusterModel {
  readonly experiment: Experiment;
  /**
   * The activities that inject a fault and clear it again. Their subject is the index of the injected fault. Only a
   * schedule starts them.
   */
  readonly STRIKE: number;
  readonly LIFT: number;
}

/**
 * Builds the model for a fault-injection experiment: the usual nodes and handlers, plus injected faults, individual
 * heartbeats and the state that requests encounter. The load is fixed at its peak.
 */
export function drillModel(plant: Plant, asked: Experiment): DrillModel {
  const { heartbeats } = asked;
  const experiment = heartbeats ? { ...asked, strikes: [...asked.strikes, SUSPICION] } : asked;
  const membership = plant.membership && {
    ...plant.membership,
    struck: partitionsOf(asked),
    beats: heartbeats !== undefined,
  };
  const model = clusterModel({ ...plant, pattern: undefined, membership, experiment });
  const numberOf = (wanted: string) => model.activities.findIndex(({ name }) => name === wanted);
  return { ...model, experiment, STRIKE: numberOf("strike"), LIFT: numberOf("lift") };
}
