import type { Cluster } from "../cluster.js";
import type { Nodes } from "../node/nodes.js";
import type { Gates } from "../signals.js";
import { PHASES, type Phase, Role } from "../vocabulary.js";
import type { Work } from "./work.js";

// Destructured into module constants so that the compiler can inline their values.
const { TAKING, MANUAL, LOST, RESTARTING, DECLARING, PROVISIONING, RESTORING, ACTIVE, BROKEN } = Role;

/** Returns the names of the causes of downtime: the recovery phases, then the faults that start an outage. */
export function causeNames(cluster: Cluster): string[] {
  return [...PHASES.map((phase) => `phase:${phase}`), ...cluster.origins.map((origin) => `origin:${origin}`)];
}

export const PHASE_OF_ROLE: Readonly<Partial<Record<number, Phase>>> = {
  [TAKING]: "failover",
  [MANUAL]: "manualRecovery",
  [LOST]: "detection",
  [RESTARTING]: "restart",
  [DECLARING]: "manualRecovery",
  [PROVISIONING]: "capacityLost",
  [RESTORING]: "storage",
};
/** The roles in which a node holds a slot without serving it, and the phase index of each. */
const HOLDING = Int32Array.from(Object.keys(PHASE_OF_ROLE), Number);
const HOLDING_PHASE = Int32Array.from(HOLDING, (role) => PHASES.indexOf(PHASE_OF_ROLE[role]!));
const FAILOVER = PHASES.indexOf("failover");
const MANUAL_RECOVERY = PHASES.indexOf("manualRecovery");
const CAPACITY_LOST = PHASES.indexOf("capacityLost");
const RESTART = PHASES.indexOf("restart");
const OVERLOAD = PHASES.indexOf("overload");

/** The cluster state that downtime attribution reads. */
export interface AtWork {
  readonly cluster: Cluster;
  readonly nodes: Nodes;
  readonly work: Work;
  readonly gates: Gates;
}

/** This must be an error. Otherwise a result's causes would silently add up to less than its downtime. */
const UNCHARGED =
  "a part halts the work that nodes serve, and does not say what the downtime is due to: it answers the gate attribute, and stands there in WIRING";

/** Attributes downtime: each unserved slot gets an equal share, assigned to its phase and to its origin. */
export function attribute(at: AtWork, seconds: number, sums: Float64Array, from: number): true {
  const { cluster, nodes, work, gates } = at;
  const { plant } = cluster;
  const { slotsIn } = nodes;
  const { lostBy, waiting, halted } = work;
  const serving = slotsIn[ACTIVE]!;
  const lost = plant.slots - serving;
  if (lost === 0 && halted[0]! > 0) throw new Error(UNCHARGED);
  const share = seconds / lost;
  const staying = slotsIn[BROKEN]!;
  const moving = staying > 0 ? gates.slotsHeld(false) : 0;
  const untold = staying > 0 ? gates.slotsHeld(true) : 0;
  const held = moving + untold;
  sums[from + FAILOVER]! += share * moving;
  if (untold > 0) {
    const returning = findReturnPhase(at, 0, cluster.nodes, plant.takeover.manual.mean);
    sums[from + (returning ?? MANUAL_RECOVERY)]! += share * untold;
  }
  const unplaced = waiting[0]! + staying - held;
  if (unplaced > 0) sums[from + (plant.load && serving > 0 ? OVERLOAD : CAPACITY_LOST)]! += share * unplaced;
  for (let i = 0, left = lost - unplaced - held; left > 0 && i < HOLDING.length; i++) {
    const there = slotsIn[HOLDING[i]!]!;
    if (there === 0) continue;
    const racesPrimary = HOLDING[i] === MANUAL && cluster.followsServers && !plant.takeover.waitsForPerson;
    const returning = racesPrimary ? findReturnPhase(at, 0, cluster.nodes, plant.takeover.manual.mean) : undefined;
    // Without a spare there is nothing to fail over to: the repaired node starts its own service again.
    const phase = HOLDING[i] === TAKING && !hasSpareCapacity(cluster) ? RESTART : HOLDING_PHASE[i]!;
    sums[from + (returning ?? phase)]! += share * there;
    left -= there;
  }
  chargeOrigins(lostBy, lost, seconds, sums, from + PHASES.length);
  return true;
}

const hasSpareCapacity = ({ nodes, plant }: Cluster): boolean => nodes > 1 && nodes * (plant.room ?? 1) > plant.slots;

/**
 * Returns the phase for a wait that ends when an operator acts or a failed node returns, according to which is expected
 * first.
 * @param first with `end`, the range of nodes whose return would end the wait.
 * @param operatorSeconds the mean time until the operator would end it.
 * @returns the phase index of a restart or a repair, or undefined if the operator is expected first.
 */
export function findReturnPhase(
  { cluster, nodes, gates }: Omit<AtWork, "work">,
  first: number,
  end: number,
  operatorSeconds: number,
): number | undefined {
  let phase: number | undefined;
  for (let node = first; node < end; node++) {
    const role = nodes.role[node];
    if ((role !== BROKEN && role !== RESTARTING) || nodes.fault[node]! < 0 || !gates.mayRepair(node)) continue;
    const { repair, needsCrew } = cluster.faults[nodes.fault[node]!]!;
    if (repair.mean >= operatorSeconds) continue;
    if (!needsCrew) return RESTART;
    phase = CAPACITY_LOST;
  }
  return phase;
}

/** Attributes downtime by origin: each of the `lost` slots gets an equal share, assigned to what caused its loss. */
export function chargeOrigins(
  lostBy: Int32Array,
  lost: number,
  seconds: number,
  sums: Float64Array,
  from: number,
): void {
  const share = seconds / lost;
  for (let origin = 0, left = lost; left > 0 && origin < lostBy.length; origin++) {
    const charged = lostBy[origin]!;
    if (charged === 0) continue;
    sums[from + origin]! += share * charged;
    left -= charged;
  }
}
