import { inTurn } from "../../kernel/distributions/composite/sum.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { DisruptionClass } from "../disruption/disruptionClass.js";
import type { FaultId } from "../ids.js";
import type { Plant } from "../plant.js";
import type { ByPlatform, FailureModeSpec, IncidentClass, TakeoverSpec } from "../spec.js";
import type { RestartSpec } from "./repairSpec.js";

/** A way for a node to fail, as declared by the mechanism that causes it. */
export interface FaultPlan {
  /** The name of the fault, which is also the origin that downtime is attributed to. */
  readonly name: string;
  readonly disruption: DisruptionClass;
  /**
   * How the fault appears to a platform, which then applies its own response. If absent, the platform does not
   * recognize it.
   */
  readonly looksLike?: keyof ByPlatform | undefined;
  readonly detection: Law;
  readonly repair: Law;
  /** If `needsCrew`, the repair waits for a crew. If `aroundTheClock`, that crew also works outside working hours. */
  readonly needsCrew: boolean;
  readonly aroundTheClock?: boolean | undefined;
  /** Crews dedicated to this fault. Defaults to the crews that repair the node. */
  readonly crews?: number | undefined;
  /** If true, the node keeps its slot during the repair. */
  readonly inPlace?: boolean;
  /** If true, the fault may be cleared before it is detected, as an injected fault can be. */
  readonly lifts?: boolean;
  /** If true, the fault ends by itself, whether or not it is detected. */
  readonly passes?: boolean;
  /** Incident classes, for when detection and takeover depend on each other. */
  readonly incidents?: readonly IncidentClass[] | undefined;
  /** Restarts in place that are tried first. */
  readonly restarts?: readonly RestartSpec[] | undefined;
  /**
   * For maintenance: how long the node's work pauses while another node takes it. Defaults to the usual takeover time.
   */
  readonly moves?: Law | undefined;
  /** If set, a new node is launched instead of repairing this one. */
  readonly launch?: Plant["autoscaling"];
}

/**
 * A compiled fault, as detection, takeover and repair see it. It may also stand for one incident class of a fault, or
 * for a restart attempt.
 */
export interface Fault {
  readonly name: string;
  /** The underlying fault. An incident class reverts to it once the node is declared down. */
  readonly mode: FaultId;
  readonly detection: Law;
  /** How long the node's work stays on it after it is declared down. If undefined, the work may move at once. */
  readonly held?: Law | undefined;
  /** The time from the release of the slot until it is served elsewhere. */
  readonly takeover: Law;
  readonly repair: Law;
  readonly needsCrew: boolean;
  readonly aroundTheClock?: boolean | undefined;
  readonly crews?: number | undefined;
  readonly inPlace: boolean;
  readonly lifts: boolean;
  readonly passes: boolean;
  /** The fault that this one becomes on detection if a restart is tried first, or −1 if none is. */
  readonly firstRestart: FaultId;
  readonly isRestart: boolean;
  /** If true, the node is replaced by a new one, with all components new. */
  readonly replaces: boolean;
  /**
   * For a restart or a launch: the probability of success (`helps`) and the fault that follows on failure
   * (`otherwise`). For other faults, 1 and −1.
   */
  readonly helps: number;
  readonly otherwise: FaultId;
}

/** Returns whether the repair of a fault pauses outside the crews' working hours. */
export const keepsHours = ({ needsCrew, aroundTheClock }: Fault): boolean => needsCrew && !aroundTheClock;

/** Where a fault's incident classes start in the list of faults, and the probability of each. */
export interface Incidents {
  readonly first: FaultId;
  readonly shares: readonly number[];
}

/**
 * Returns the fault definition for a failure mode. In designs that rebuild lost servers, a fault that needs no crew (a
 * reboot) is still repaired in place. A restart in place includes log replay, and a standby's restart is assumed to
 * take as long.
 */
export function faultOfMode(mode: FailureModeSpec, { rebuild, replay, autoscaling }: Plant): FaultPlan {
  const { name, disruption = "node", detection, repair, needsCrew, aroundTheClock, crews } = mode;
  const { recovery, incidents, restarts, passes = false } = mode;
  const inPlace = recovery === "in-place" || (rebuild !== undefined && !needsCrew);
  return {
    name,
    disruption,
    detection,
    repair: inPlace && replay && !passes ? inTurn([repair, replay]) : repair,
    needsCrew,
    aroundTheClock,
    crews,
    inPlace,
    passes,
    incidents,
    restarts,
    launch: needsCrew && recovery === "failover" ? autoscaling : undefined,
  };
}

/** Applies the platform's detection and takeover behavior to a fault, whatever its cause. */
export function asMet({ looksLike, ...plan }: FaultPlan, { byPlatform }: Plant): FaultPlan {
  const met = looksLike && byPlatform?.[looksLike];
  return met ? { ...plan, ...met, moves: plan.moves ?? met.moves } : plan;
}

const REPAIRED = { firstRestart: -1, isRestart: false, replaces: false, helps: 1, otherwise: -1 };

/**
 * Returns all faults and, for each fault with several incident classes, their range. The list holds the defined faults,
 * then their incident classes, then their restarts. A single incident class is merged into its fault. For
 * `mayDelayEviction`, see `CompiledCluster`.
 */
export function numberFaults(
  plans: readonly FaultPlan[],
  takeover: TakeoverSpec,
  mayHold: boolean,
): [Fault[], (Incidents | undefined)[]] {
  const lawsOf = (incident: IncidentClass) => classLaws(incident, takeover, mayHold);
  const faults = plans.map(({ incidents, restarts, launch, moves, ...plan }, mode): Fault => {
    const only = incidents?.length === 1 ? lawsOf(incidents[0]!) : {};
    const its = { ...only, ...(moves && { takeover: moves }) };
    return { inPlace: false, lifts: false, passes: false, ...plan, mode, takeover: takeover.law, ...REPAIRED, ...its };
  });
  const classes = plans.map(({ incidents = [] }, mode): Incidents | undefined => {
    if (incidents.length < 2) return undefined;
    const first = faults.length;
    faults.push(...incidents.map((incident) => ({ ...faults[mode]!, ...lawsOf(incident) })));
    return { first, shares: incidents.map(({ share }) => share) };
  });
  return [withLaunches(withRestarts(faults, plans), plans), classes];
}

/**
 * Appends a fault for each restart. It is repaired in place without a crew, and on failure becomes the next restart or
 * the original fault.
 */
function withRestarts(faults: readonly Fault[], plans: readonly FaultPlan[]): Fault[] {
  const all = [...faults];
  for (const [id, fault] of faults.entries()) {
    const { restarts = [] } = plans[fault.mode]!;
    if (restarts.length === 0) continue;
    const firstRestart = all.length;
    const tried = { ...fault, isRestart: true, inPlace: true, needsCrew: false };
    for (const [i, { takes, helps }] of restarts.entries()) {
      const otherwise = i + 1 < restarts.length ? firstRestart + i + 1 : id;
      all.push({ ...tried, repair: takes, helps, otherwise });
    }
    all[id] = { ...fault, firstRestart };
  }
  return all;
}

/**
 * Replaces repairs with launches where they apply. A refused launch becomes a fault of its own, which the next launch
 * may fix.
 */
function withLaunches(faults: readonly Fault[], plans: readonly FaultPlan[]): Fault[] {
  const all = [...faults];
  for (const [id, fault] of faults.entries()) {
    const { launch } = plans[fault.mode]!;
    if (!launch || fault.isRestart) continue;
    const refused = launch.works < 1 ? all.length : -1;
    const replaced = { ...fault, needsCrew: false, replaces: true, helps: launch.works, otherwise: refused };
    all[id] = { ...replaced, repair: launch.launch };
    if (refused >= 0) all.push({ ...replaced, repair: launch.retry });
  }
  return all;
}

/**
 * Returns the timing of an incident class. If evictions cannot be delayed, the wait is added to the takeover. If the
 * platform never recovers by itself, the work stays until an operator releases it.
 */
function classLaws({ detection, held, recovery }: IncidentClass, { law, manual }: TakeoverSpec, mayHold: boolean) {
  if (!mayHold) return { detection, takeover: held ? inTurn([held, recovery]) : recovery };
  return recovery === manual ? { detection, held: manual, takeover: law } : { detection, held, takeover: recovery };
}
