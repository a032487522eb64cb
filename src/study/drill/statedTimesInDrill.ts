// Applies the failover, restart and start times of a scenario to the trials of a platform's drill.
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import type { FaultKind } from "../../platforms/platformFailoverModel.js";
import { getPlatform } from "../../platforms/registry.js";
import type { DrillSpec, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { launchesNodes } from "../platform/platformFaultTiming.js";
import { describesClients, findStatedRestart } from "../platform/platformStatedTimes.js";

/** Times in seconds from the fault, per trial; +Infinity if the event never occurred. */
export interface TrialTimes {
  readonly detected: Float64Array;
  readonly restored: Float64Array;
  /** The seconds for which the service was down. */
  readonly down: Float64Array;
  readonly reached: Float64Array;
  /** 1 if the faulted node kept the service, and otherwise 0. */
  readonly kept: Float64Array;
}

interface StatedRecovery {
  /** Replaces the platform's time after detection. */
  readonly afterDetection?: Distribution | undefined;
  readonly start?: Distribution | undefined;
}

/** The faults after which the application has to start again, even on the same node. */
const STOPPING_FAULTS: readonly FaultKind[] = ["kill", "databaseKill", "hostLoss", "stop"];

function selectStatedRecovery({ spec }: Scenario, { platform, fault }: DrillSpec, isKept: boolean): StatedRecovery {
  const { stated, start } = spec.takeover;
  if (isKept) return STOPPING_FAULTS.includes(fault) ? { start } : {};
  const protocol = getPlatform(platform);
  if (launchesNodes(protocol)) return { afterDetection: stated, start };
  if (protocol.inPlace?.includes(fault)) {
    const restart = findStatedRestart(spec);
    return restart ? { afterDetection: restart } : { start };
  }
  // Where all nodes share the load, the survivors are running already.
  return { afterDetection: stated, start: protocol.runs.includes("sharesLoad") ? undefined : start };
}

/** Returns the trials of a drill with the scenario's own times. Trials without an outage or a recovery stay as they are. */
export function applyStatedTimes<Trials extends TrialTimes>(
  scenario: Scenario,
  drill: DrillSpec,
  trials: Trials,
): Trials {
  const recoveries = [false, true].map((isKept) => selectStatedRecovery(scenario, drill, isKept));
  const random = new NamedRandomStreams(deriveRngKeyFromSeed(scenario.seed), ["stated times"]).stream(0);
  const restored = trials.restored.slice();
  const reached = trials.reached.slice();
  const down = trials.down.slice();
  const hasOwnClients = describesClients(drill);
  for (const [trial, own] of trials.restored.entries()) {
    const { afterDetection, start } = recoveries[trials.kept[trial]!]!;
    if (!(afterDetection ?? start) || own === 0 || own === Number.POSITIVE_INFINITY) continue;
    const stated = afterDetection ? Math.min(own, trials.detected[trial]!) + afterDetection.sample(random) : own;
    // No stated time shortens the wait for an absent member.
    const end = (drill.absences.length > 0 ? Math.max(own, stated) : stated) + (start?.sample(random) ?? 0);
    const clientDelay = reached[trial]! - own;
    const includesClients = afterDetection && !hasOwnClients && Number.isFinite(clientDelay);
    restored[trial] = end;
    reached[trial] = includesClients ? end : end + clientDelay;
    down[trial] = Math.max(0, down[trial]! + end - own);
  }
  return { ...trials, restored, reached, down };
}

/** Says which of the scenario's times a drill uses. */
export function describeStatedTimes(scenario: Scenario, drill: DrillSpec): string[] {
  const { afterDetection, start } = selectStatedRecovery(scenario, drill, false);
  const kind = afterDetection === scenario.spec.takeover.stated ? "failover" : "restart";
  const clients = describesClients(drill)
    ? ""
    : " Without clients.* settings, it includes the recovery of the clients.";
  return [
    ...(afterDetection ? [`The scenario's ${kind} time replaces the platform's time after detection.${clients}`] : []),
    ...(start ? ["The time to recover includes the application's start (startTime)."] : []),
  ];
}
