// Puts the times that a scenario states in the place of a platform's own.
import type { ClusterSpec, FailoverTimingVariant, FailureModeSpec, TakeoverSpec } from "../../cluster/clusterSpec.js";
import { addStartTime, resolveFailoverTime } from "../../cluster/node/statedTimes.js";
import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { FaultKind } from "../../platforms/platformFailoverModel.js";
import { getPlatform } from "../../platforms/registry.js";
import type { ResolvedPlatform, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type {
  FailoverTimeDistributions,
  FaultNeverDetected,
} from "../../solvers/simulation/drill/failoverTimeDistributions.js";
import { distillFault, launchesNodes, meanIncidentTime } from "./platformFaultTiming.js";
import { findStatedRerouting } from "./statedRerouting.js";

/** Returns the time to restart the application, if the scenario states it. */
export const findStatedRestart = ({ classes }: ClusterSpec): Distribution | undefined =>
  classes.flatMap(({ modes }) => modes).find(({ isRestartStated }) => isRestartStated)?.repair;

/** Checks whether settings describe the clients. Their delay then follows a stated time, which otherwise includes it. */
export const describesClients = ({ given }: Pick<ResolvedPlatform, "given">): boolean =>
  given.some((path) => path.startsWith("clients"));

/** Returns the mean seconds by which the clients that a scenario describes recover after the server. */
function findClientDelay({ objectives }: Scenario, platform: ResolvedPlatform, fault: FaultKind): number {
  if (objectives.rtoAt === "server" || !describesClients(platform)) return 0;
  const [server, clients] = (["server", "clients"] as const).map((at) =>
    meanIncidentTime(distillFault(platform, fault, at)),
  );
  return server === undefined || clients === undefined ? 0 : Math.max(0, clients - server);
}

/** Extends the stated failover and restart times by the delay of the clients that a scenario describes. */
export function addClientDelayToStatedTimes(scenario: Scenario, platform: ResolvedPlatform): Scenario {
  if (!describesClients(platform)) return scenario;
  const { spec } = scenario;
  const getDelay = (fault: FaultKind) => deterministic({ value: findClientDelay(scenario, platform, fault) });
  const extendRestart = (mode: FailureModeSpec): FailureModeSpec => {
    const fault = mode.isRestartStated && platform.faults[mode.name];
    return fault && getPlatform(platform.name).inPlace?.includes(fault)
      ? { ...mode, repair: sumDistributions([mode.repair, getDelay(fault)]) }
      : mode;
  };
  const { stated } = spec.takeover;
  const takeover = { ...spec.takeover, ...(stated && { stated: sumDistributions([stated, getDelay("hostLoss")]) }) };
  const classes = spec.classes.map((kind) => ({ ...kind, modes: kind.modes.map(extendRestart) }));
  return { ...scenario, spec: { ...spec, takeover, classes } };
}

/** Returns a platform's times for a fault, with any stated time to reroute clients as part of the detection. */
export function distillWithRerouting(
  scenario: Scenario,
  platform: ResolvedPlatform,
  fault: FaultKind,
): FailoverTimeDistributions | FaultNeverDetected {
  const times = distillFault(platform, fault, scenario.objectives.rtoAt);
  const stated = findStatedRerouting(scenario);
  if (!stated || typeof times === "string") return times;
  const protocol = getPlatform(platform.name);
  if (protocol.inPlace?.includes(fault) && !launchesNodes(protocol)) return times;
  const detection = sumDistributions([times.detection, stated]);
  return { ...times, detection, classes: times.classes.map((incident) => ({ ...incident, detection })) };
}

/** Lists the courses of a platform's failover. A stated time replaces all that follows detection, even an eviction delay. */
export function listFailoverIncidents(
  { detection, classes }: FailoverTimeDistributions,
  takeover: TakeoverSpec,
): readonly FailoverTimingVariant[] {
  if (takeover.stated && classes[0])
    return [{ share: 1, detection, recovery: resolveFailoverTime(classes[0].recovery, takeover) }];
  if (!takeover.start) return classes;
  return classes.map((incident) => ({ ...incident, recovery: addStartTime(incident.recovery, takeover) }));
}
