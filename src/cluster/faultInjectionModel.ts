import type { ClusterConfig } from "./clusterConfig.js";
import { buildClusterModel, type ClusterModel } from "./clusterModel.js";
import { FALSE_SUSPICION_FAULT, type FaultInjectionExperiment } from "./faultInjection/injectedFault.js";
import { listInjectedPartitions } from "./faultInjection/injectedPartitions.js";

/** A cluster model extended for fault injection. */
export interface FaultInjectionModel extends ClusterModel {
  readonly experiment: FaultInjectionExperiment;
  /**
   * The activities that inject a fault and clear it again. Their subject is the index of the injected fault. Only a
   * schedule starts them.
   */
  readonly INJECT: number;
  readonly CLEAR: number;
  /** The activity that ends a fault's effects on the protocol, but not the fault. */
  readonly CALM: number;
  /** The activity of one node's heartbeat. */
  readonly BEAT: number;
  /** The activity after which heartbeats stop once nothing waits for them. */
  readonly END_BEATS: number;
}

/**
 * Builds the model for a fault-injection experiment: the usual nodes and handlers, plus injected faults, individual
 * heartbeats and the state that requests encounter. The load is fixed at its peak.
 */
export function buildFaultInjectionModel(
  config: ClusterConfig,
  requested: FaultInjectionExperiment,
): FaultInjectionModel {
  const { heartbeats } = requested;
  const experiment = heartbeats ? { ...requested, strikes: [...requested.strikes, FALSE_SUSPICION_FAULT] } : requested;
  const membership = config.membership && {
    ...config.membership,
    injected: listInjectedPartitions(requested),
    simulatesHeartbeats: heartbeats !== undefined,
  };
  const model = buildClusterModel({ ...config, pattern: undefined, membership, experiment });
  const findActivity = (wanted: string) => model.activities.findIndex(({ name }) => name === wanted);
  return {
    ...model,
    experiment,
    INJECT: findActivity("strike"),
    CLEAR: findActivity("lift"),
    CALM: findActivity("calm"),
    BEAT: findActivity("beat"),
    END_BEATS: findActivity("endBeats"),
  };
}
