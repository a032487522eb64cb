// Translates a platform's rules for gray failures into the cuts, elections and waits that the cluster model simulates.

import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import type { FaultEffect, FaultInjectionExperiment } from "../../cluster/faultInjection/injectedFault.js";
import { separatesNodes } from "../../cluster/faultInjection/injectedPartitions.js";
import { majoritySize } from "../../cluster/quorum/majority.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import { mixture } from "../../kernel/distributions/composite/mixture.js";
import { shiftDistribution } from "../../kernel/distributions/composite/shifted.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { exp, log } from "../../kernel/math/deterministicMath.js";
import {
  CLIENT_PATH_CHECKERS,
  type GrayFailureRules,
  getGrayFailureRules,
} from "../../platforms/clusterRules/grayFailures.js";
import { getIsolatedWriteRule } from "../../platforms/clusterRules/isolatedWrites.js";
import { getPlatform } from "../../platforms/registry.js";
import type { ExperimentFault } from "../../scenario/drill/experimentSpec.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findDemotionRule } from "../platform/isolatedWrites.js";
import { distillFault } from "../platform/platformFaultTiming.js";
import { listFailoverIncidents } from "../platform/platformStatedTimes.js";

const findRules = ({ platform, spec }: Scenario): GrayFailureRules | undefined =>
  platform && spec.nodes > 1 ? getGrayFailureRules(platform.name, platform.settings) : undefined;

/** Lists what a fault that takes no node down does to the protocol of a scenario's cluster. */
export function listProtocolEffects(scenario: Scenario, fault: ExperimentFault): FaultEffect[] {
  const rules = findRules(scenario);
  const effects = listDirectEffects(scenario, rules, fault);
  const campaigns = rules?.oneWay.actsAs === "raft" && !rules.oneWay.hasPreVote;
  const lasts = campaigns && (fault.lasts ?? Number.POSITIVE_INFINITY) > rules.timeout && findElectionTime(scenario);
  if (!lasts) return effects;
  // A member that heard no leader returns with a higher term. One that was only unheard has not campaigned.
  const disruptsOnEnd = (effect: FaultEffect) => separatesNodes(effect) && effect.ifHitsMajority !== false;
  return [
    ...effects.map((effect) => ({ ...effect, disruptsOnEnd: disruptsOnEnd(effect) })),
    { kind: "election", followsCut: true, lasts },
  ];
}

function listDirectEffects(
  { platform, spec }: Scenario,
  rules: GrayFailureRules | undefined,
  fault: ExperimentFault,
): FaultEffect[] {
  if (fault.kind === "partition")
    return rules && fault.shape === "one-way" ? listOneWayEffects(rules) : [{ kind: "cut" }];
  if (fault.kind === "clientCut")
    return platform && spec.nodes > 1 && CLIENT_PATH_CHECKERS.includes(platform.name) ? [{ kind: "isolation" }] : [];
  if (!rules) return [];
  if (fault.kind === "latency") return listLatencyEffects(rules, fault.delay);
  if (fault.kind === "loss") return listLossEffects(rules, fault.loss);
  const { dropsSlowMemberAfter: limit } = rules;
  return limit === undefined
    ? []
    : [{ kind: "outOfSync", ifHitsPrimary: false, after: deterministic({ value: limit }) }];
}

/** The targets hear the other nodes but are not heard. If they are a majority, it is the others that are left out. */
function listOneWayEffects({ oneWay, timeout, heartbeat }: GrayFailureRules): FaultEffect[] {
  if (oneWay.actsAs === "cut") return [{ kind: "cut" }];
  if (oneWay.actsAs === "cutOfUnheardPrimary") return [{ kind: "cut", ifHitsPrimary: true }];
  // The second quorum check after the fault fails, and only then do the followers miss their leader.
  const stepDown = 1.5 * timeout;
  const deafLeader = { ifHitsMajority: true, ifHitsPrimary: false };
  return [
    { kind: "cut", ifHitsMajority: false },
    { kind: "cut", ifHitsMajority: true, ifHitsPrimary: true },
    { kind: "cut", ...deafLeader, after: deterministic({ value: stepDown }) },
    { kind: "election", ...deafLeader, lasts: deterministic({ value: stepDown + heartbeat }) },
  ];
}

/** Heartbeats that expect no answer are only shifted by a delay, which leaves a single gap. */
function listLatencyEffects(rules: GrayFailureRules, delay: number): FaultEffect[] {
  const { timeout, requestTimeout = timeout, heartbeat, oneWay } = rules;
  if (delay < requestTimeout) return [];
  if (oneWay.actsAs !== "cutOfUnheardPrimary") return [{ kind: "isolation" }];
  return [{ kind: "isolation", lasts: deterministic({ value: delay + heartbeat }) }];
}

/** Cuts that are further apart than this on average are left out. */
const LONGEST_MEAN_GAP = 1000 * YEAR;

/**
 * A cut is a run of at least k lost heartbeats, where k + 1 intervals exceed the timeout. If each is lost independently
 * with probability p, such runs begin every 1 / ((1 − p)·pᵏ) intervals on average, and have k + p / (1 − p) losses.
 */
function listLossEffects({ heartbeat, timeout }: GrayFailureRules, loss: number): FaultEffect[] {
  if (loss === 0) return [];
  if (loss === 1) return [{ kind: "isolation" }];
  const misses = Math.max(1, Math.floor(timeout / heartbeat + 1e-9));
  const cycle = heartbeat / ((1 - loss) * exp(misses * log(loss)));
  if (cycle > LONGEST_MEAN_GAP) return [];
  const tail = exponential({ mean: (heartbeat * loss) / (1 - loss) });
  const lasts = shiftDistribution({ by: (misses + 1) * heartbeat, distribution: tail });
  const gap = exponential({ mean: Math.max(heartbeat, cycle - lasts.mean) });
  return [{ kind: "isolation", after: gap, lasts, gap }];
}

/** Returns how requests reach the node that serves, which other nodes a write needs, and who else accepts writes. */
export function describeWritePath(
  scenario: Scenario,
  { membership, replication, slots }: ClusterConfig,
): Pick<FaultInjectionExperiment, "acknowledgments" | "forwardsRequests" | "replicaLagLimit" | "demotion"> {
  const rules = findRules(scenario);
  const { standbysFollow } = createArchitectureTraitsLookup(scenario.architecture).design;
  const { copies: own = membership?.quorum.commits ? "majority" : 1, waitsForAll = false } = rules ?? {};
  const synchronous = standbysFollow && replication?.stall ? 2 : 1;
  const copies = Math.max(synchronous, own === "majority" ? majoritySize(scenario.spec.nodes) : own);
  const { platform } = scenario;
  const isolatedWrites = platform && getIsolatedWriteRule(platform.name, platform.settings);
  return {
    acknowledgments: copies > 1 || waitsForAll ? { copies, waitsForAll } : undefined,
    forwardsRequests: rules?.forwardsRequests,
    replicaLagLimit: typeof isolatedWrites === "number" ? deterministic({ value: isolatedWrites }) : undefined,
    demotion: slots === 1 ? findDemotionTime(scenario) : undefined,
  };
}

function findDemotionTime(scenario: Scenario): Distribution | undefined {
  const rule = findDemotionRule(scenario);
  if (rule?.by === "operator") return scenario.spec.takeover.manual;
  return rule?.by === "platform" ? rule.after : undefined;
}

/**
 * Returns the time that a consensus platform without a leader takes to serve again: as long as after its leader is
 * killed. Undefined for any other cluster.
 */
export function findElectionTime({ platform, spec, objectives }: Scenario): Distribution | undefined {
  if (!platform || spec.nodes < 2 || !getPlatform(platform.name).runs.includes("majorityDecides")) return undefined;
  const times = distillFault(platform, "kill", objectives.rtoAt);
  if (typeof times === "string" || times.classes.length === 0) return undefined;
  const parts = listFailoverIncidents(times, spec.takeover).map(({ share, detection, recovery }) => ({
    weight: share,
    distribution: sumDistributions([detection, recovery]),
  }));
  return parts.length === 1 ? parts[0]!.distribution : mixture({ parts });
}
