import { designsFor } from "../../architectures/registry.js";
import type { Strike, StrikeKind } from "../../cluster/faultInjection/strike.js";
import { NEVER, strikeMode } from "../../cluster/faultInjection/strike.js";
import type { Warning } from "../../cluster/section.js";
import type { FailureModeSpec } from "../../cluster/spec.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { FaultKind } from "../../platforms/protocol.js";
import { platformNamed } from "../../platforms/registry.js";
import type { ExperimentAsked, FaultAsked } from "../../scenario/drill/experiment.js";
import type { Scenario } from "../../scenario/scenario.js";
import { platformMode } from "../onPlatform.js";
import { NOT_FROM_PLATFORM } from "../platformNetwork.js";

/**
 * Builds the faults that an experiment injects into a scenario's cluster, with how each is detected, failed over and
 * repaired.
 */
export function strikesOf(scenario: Scenario, asked: ExperimentAsked): Strike[] {
  return asked.faults.map((fault) => {
    const { kind, whom, shape, speed, loss, delay } = fault;
    const takesDown = kind === "partition" ? losesCutOffNodes(scenario) : !DEGRADING.includes(kind);
    const mode = takesDown ? modeOf(scenario, asked, fault) : strikeMode(kind, {});
    return { kind, target: whom, shape, mode, takesDown, silences: kind !== "storageDisconnect", speed, loss, delay };
  });
}

/** Faults that leave a node running. */
const DEGRADING: readonly StrikeKind[] = ["slow", "latency", "loss"];

/**
 * Checks whether a partition is simulated as the loss of the nodes it cuts off, with the platform's timing. This
 * applies where a scheduler or a site decides, rather than groups of nodes.
 */
export function losesCutOffNodes({ platform, architecture }: Scenario): boolean {
  const { placesPods, secondSite } = designsFor(architecture).design;
  return platform !== undefined && (placesPods ?? secondSite) !== undefined;
}

/** Warns of an experiment's faults that the platform's model does not cover, or covers only in part. */
export function warnOfUnmodeledFaults(scenario: Scenario, { faults }: ExperimentAsked): Warning[] {
  const { platform, spec, architecture } = scenario;
  if (!platform || spec.nodes < 2) return [];
  const { name } = platform;
  const kinds = new Set(faults.filter(({ detection }) => !detection).map(({ kind }) => kind));
  const texts = [...kinds].flatMap((kind) => {
    const fault = TO_PLATFORM[kind];
    if (fault === undefined)
      return [
        `the model of ${name} does not cover ${kind}: requests feel it here, but it never causes a failover, which it might in ${name}`,
      ];
    if (!platformNamed(name).faults.includes(fault))
      return [
        `the model of ${name} does not cover ${kind}: detection and failover take the scenario's times, not those of ${name}`,
      ];
    if (kind === "partition" && losesCutOffNodes(scenario))
      return [
        `in the architecture ${architecture} a node that is cut off counts as lost, at the times of ${name}: two writers are not modeled`,
      ];
    return [];
  });
  return texts.map((text) => ({ code: NOT_FROM_PLATFORM, text }));
}

/**
 * The failure mode that an injected fault resembles. If the scenario has that mode, the fault is detected and repaired
 * like it.
 */
const LIKE: Readonly<Partial<Record<StrikeKind, string>>> = {
  kill: "application",
  freeze: "application",
  shutdown: "hardware",
  zoneDown: "hardware",
};

/** The fault that a platform sees for each kind of injected fault. */
const TO_PLATFORM: Readonly<Partial<Record<StrikeKind, FaultKind>>> = {
  kill: "kill",
  freeze: "freeze",
  stop: "stop",
  shutdown: "hostLoss",
  zoneDown: "hostLoss",
  storageDisconnect: "diskLoss",
  partition: "partition",
};

function modeOf(scenario: Scenario, asked: ExperimentAsked, fault: FaultAsked): FailureModeSpec {
  const { kind, lasts } = fault;
  const modes = scenario.spec.classes.flatMap((nodes) => nodes.modes);
  const like = modes.find(({ name }) => name === LIKE[kind]);
  const repaired = lasts === undefined && kind !== "stop" && kind !== "partition" ? (like ?? modes[0]) : undefined;
  const own = strikeMode(kind, {
    detection: detectionOf(asked, fault, like),
    ...(repaired && mendedAs(repaired)),
  });
  const platformFault = TO_PLATFORM[kind];
  if (fault.detection || platformFault === undefined) return own;
  return platformMode(scenario, own, platformFault);
}

const mendedAs = ({ repair, aroundTheClock, needsCrew, recovery, restarts }: FailureModeSpec) => ({
  repair,
  aroundTheClock,
  needsCrew,
  recovery,
  restarts,
});

/**
 * Returns the detection time of an injected fault. A graceful stop is known at once. Lost storage is found by a
 * monitor, since heartbeats continue. A frozen process is silent, so only heartbeats or a check find it, not a closed
 * connection. `INFINITE_TIME_DISTRIBUTION` means that individually simulated heartbeats detect it.
 */
function detectionOf(asked: ExperimentAsked, { kind, detection }: FaultAsked, like?: FailureModeSpec): Law {
  const { detection: general, heartbeats } = asked;
  if (detection !== undefined) return detection;
  if (kind === "stop") return immediate();
  if (kind === "storageDisconnect") return general;
  if (kind !== "freeze" && like && !alike(like.detection, general)) return like.detection;
  return heartbeats ? NEVER : general;
}

const alike = (a: Law, b: Law): boolean => a.kind === b.kind && a.mean === b.mean && a.variance === b.variance;
