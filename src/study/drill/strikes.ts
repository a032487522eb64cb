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

/** The strikes of an experiment on the cluster of a scenario: how each is found, taken over and repaired. */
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
 * Whether a partition is simulated as the loss of the nodes that it cuts off, at the platform's times. That is so where a scheduler or a
 * site decides, rather than groups of nodes.
 */
export function losesCutOffNodes({ platform, architecture }: Scenario): boolean {
  const { placesPods, secondSite } = designsFor(architecture).design;
  return platform !== undefined && (placesPods ?? secondSite) !== undefined;
}

/** Warnings for the faults of an experiment about which the platform's model says nothing, or not all. */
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

/** The failure mode that a strike is like, where the scenario has it: it is detected and repaired like that. */
const LIKE: Readonly<Partial<Record<StrikeKind, string>>> = {
  kill: "application",
  freeze: "application",
  shutdown: "hardware",
  zoneDown: "hardware",
};

/** What a strike is to the software that detects and takes over. */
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
 * How a strike is found. A farewell is heard at once; storage that is gone is found by a monitor, not by the heartbeats,
 * which go on; a frozen process says nothing, so that only heartbeats or a check find it, not a closed connection. Never:
 * heartbeats find it, one by one.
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
