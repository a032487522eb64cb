import { inTurn } from "../../kernel/distributions/composite/sum.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { DisruptionClass } from "../disruption/disruptionClass.js";
import type { FaultId } from "../ids.js";
import type { Plant } from "../plant.js";
import type { ByPlatform, FailureModeSpec, IncidentClass, TakeoverSpec } from "../spec.js";
import type { RestartSpec } from "./repairSpec.js";

/** A way in which a node fails, as the part that brings it about declares it. */
export interface FaultPlan {
  /** Also the origin to which downtime is charged. */
  readonly name: string;
  readonly disruption: DisruptionClass;
  /** What it is to a platform, which then meets it in its own way; absent = nothing that it could tell. */
  readonly looksLike?: keyof ByPlatform | undefined;
  readonly detection: Law;
  readonly repair: Law;
  /** True: the repair waits for a crew; and whether that works though others have gone home. */
  readonly needsCrew: boolean;
  readonly aroundTheClock?: boolean | undefined;
  /** Crews that repair this and nothing else; absent = whoever repairs the node. */
  readonly crews?: number | undefined;
  /** True: the node keeps its slot while it is repaired. */
  readonly inPlace?: boolean;
  /** True: it may be lifted before anyone has noticed, as what an experiment does. */
  readonly lifts?: boolean;
  /** True: it is over by itself, whether or not anybody has seen it. */
  readonly passes?: boolean;
  /** Classes of its incidents, where detection and takeover depend on one another. */
  readonly incidents?: readonly IncidentClass[] | undefined;
  /** What is tried in place before all this. */
  readonly restarts?: readonly RestartSpec[] | undefined;
  /** Of planned work: how long what the node does stands still while another one takes it; absent = as in other faults. */
  readonly moves?: Law | undefined;
  /** A new node in the place of its repair. */
  readonly launch?: Plant["autoscaling"];
}

/** A fault, a class of its incidents, or what is left of it while a restart is tried, as detection, takeover and repair see it. */
export interface Fault {
  readonly name: string;
  /** The fault of the mode itself: a class of incidents is forgotten once it is declared. */
  readonly mode: FaultId;
  readonly detection: Law;
  /** From its declaration on what the node had stays with it for so long; undefined = it may leave at once. */
  readonly held?: Law | undefined;
  /** From there to the slot served elsewhere. */
  readonly takeover: Law;
  readonly repair: Law;
  readonly needsCrew: boolean;
  readonly aroundTheClock?: boolean | undefined;
  readonly crews?: number | undefined;
  readonly inPlace: boolean;
  readonly lifts: boolean;
  readonly passes: boolean;
  /** What it is once declared, where a restart is tried first; −1 = none is. */
  readonly firstRestart: FaultId;
  readonly isRestart: boolean;
  /** True: a new node comes in its place, every part of it new. */
  readonly replaces: boolean;
  /** Of a restart or a launch: the probability that it works, and what the fault is when it does not; else 1 and −1. */
  readonly helps: number;
  readonly otherwise: FaultId;
}

/** Does its repair stand still while crews are at home? */
export const keepsHours = ({ needsCrew, aroundTheClock }: Fault): boolean => needsCrew && !aroundTheClock;

/** Where the classes of a fault's incidents are among the faults, and how probable each is. */
export interface Incidents {
  readonly first: FaultId;
  readonly shares: readonly number[];
}

/**
 * Where lost servers are rebuilt, a fault that needs nobody (a reboot) is still repaired in place. What starts again in place has its
 * log to replay; the restart of a standby is taken to last as long.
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

/** A fault as the platform meets it, whatever brings it about. */
export function asMet({ looksLike, ...plan }: FaultPlan, { byPlatform }: Plant): FaultPlan {
  const met = looksLike && byPlatform?.[looksLike];
  return met ? { ...plan, ...met, moves: plan.moves ?? met.moves } : plan;
}

const REPAIRED = { firstRestart: -1, isRestart: false, replaces: false, helps: 1, otherwise: -1 };

/**
 * All faults there are, and of each the classes of its incidents where it has several: those stand behind the faults, and behind
 * them their restarts. One class alone is the fault itself. `mayHold`: see `Cluster`.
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

/** Each restart is a fault that is repaired in place, needs nobody, and may turn into the next one, or back into what it was. */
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

/** A refused launch is a fault that the next one mends, or not. */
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

/** Where nothing is held, waiting is a part of the takeover. What no platform ends by itself stays until a person lets it go. */
function classLaws({ detection, held, recovery }: IncidentClass, { law, manual }: TakeoverSpec, mayHold: boolean) {
  if (!mayHold) return { detection, takeover: held ? inTurn([held, recovery]) : recovery };
  return recovery === manual ? { detection, held: manual, takeover: law } : { detection, held, takeover: recovery };
}
