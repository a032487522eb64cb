import type { ClusterDesign } from "../../architectures/architecture.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { serviceToleratesWorkSlotLoss } from "../../cluster/service/workSlotStates.js";
import { advice, flag, say, toTypedText } from "../../input/format/messages/message.js";
import { formatDuration } from "../../input/units/duration.js";
import { getRecoveryTargetForDisruption } from "../../objectives/rtoRpoTargets.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findStatedRerouting } from "../platform/statedRerouting.js";

/** Explains why a stated failover time that exceeds the RTO does not by itself miss it. */
export function warnOfFailoverWithoutOutage(scenario: Scenario, { model }: ClusterDesign): ScenarioWarning[] {
  const { stated } = scenario.spec.takeover;
  const rto = getRecoveryTargetForDisruption(scenario.objectives.rto, "node");
  if (!stated || rto === undefined || stated.mean <= rto || findStatedRerouting(scenario)) return [];
  if (!isClusterModel(model) || !serviceToleratesWorkSlotLoss(model.cluster)) return [];
  const remedy = scenario.platform ? "" : advice`. If clients wait that long, give it as ${flag("--detection")}`;
  const text = say`the failover time of ${formatDuration(stated.mean)} exceeds the RTO, but only delays the return of lost capacity, because the other nodes keep serving${remedy}`;
  return [{ code: "failover-without-outage", ...toTypedText(text) }];
}
