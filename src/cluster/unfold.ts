import { ofOneShape } from "../kernel/assembly/assemble.js";
import type { Cluster } from "./cluster.js";
import type { ClusterPart, Origin } from "./clusterPart.js";
import { loadPeriods, neededAtMost } from "./demands/loadPeriods.js";
import { classNumber } from "./disruption/disruptionClass.js";
import type { FaultId, NodeId, OriginId } from "./ids.js";
import { type Membership, standings, unfoldMembership } from "./membership/membership.js";
import { asMet, type Fault, faultOfMode, numberFaults } from "./node/fault.js";
import { numberParts } from "./node/nodeParts.js";
import { shocksOf } from "./node/shocks.js";
import type { Plant } from "./plant.js";
import { innermost, type SitesSpec } from "./site/sitesSpec.js";
import { ROLES, Role } from "./vocabulary.js";

/**
 * Assigns indices to the nodes, components, faults and origins of a configuration. `mechanisms` are those that its
 * model may use.
 */
export function unfold(plant: Plant, parts: readonly ClusterPart[]): Cluster {
  const numbered = numberParts(plant.classes);
  const modes = plant.classes.flatMap((kind) => kind.modes);
  const own = modes.map((mode) => faultOfMode(mode, plant));
  const brought = parts.flatMap((part) =>
    (part.faults?.(plant) ?? []).map((fault) => ({ part: part.name, fault: asMet(fault, plant) })),
  );
  const plans = [...own, ...brought.map(({ fault }) => fault)];
  const nodes = numbered.kindOf.length;
  const hasSpares = nodes > plant.slots || plant.room !== undefined;
  const mayHold = hasSpares && !plant.membership && !plant.recovery;
  const [faults, incidents] = numberFaults(plans, plant.takeover, mayHold);
  const further = parts.flatMap((part) => part.origins?.(plant) ?? []);
  const origins = distinct([...plans, ...further]);
  const originNamed = (name: string): OriginId => origins.findLastIndex((origin) => origin.name === name);
  const faultOf = (part: string): FaultId => {
    const first = brought.findIndex((one) => one.part === part);
    return first < 0 ? -1 : own.length + first;
  };
  const membership = plant.membership
    ? unfoldMembership(plant.membership, faults, faultOf("fencing"), originNamed)
    : null;
  const periods = loadPeriods(plant);
  return {
    plant,
    nodes,
    nodeClass: classesOf(numbered.kindOf, membership, plant.sites),
    parts: numbered.parts,
    firstPart: numbered.firstPart,
    faults: faults.map(ofOneShape),
    incidents,
    shocks: shocksOf(plant, faultOf("commonCause")),
    origins: origins.map(({ name }) => name),
    classOf: Int32Array.from(origins, ({ disruption }) => classNumber(disruption)),
    originOf: Int32Array.from(faults, ({ mode }) => origins.findIndex((origin) => isSame(origin, plans[mode]!))),
    hasSpares,
    mayHold,
    followsServers: hasSpares && followsServers(plant, faults),
    redundantParts: modes.some((mode) => mode.parts.count > 1),
    periods,
    needed: Int32Array.from(periods?.periods.map(({ needed }) => needed) ?? [neededAtMost(plant)]),
    speedIn: Float64Array.from({ length: ROLES }, (_, role) => speedIn(role, plant)),
    membership,
    forgetsIdleTime:
      !plant.survivorsFailWhileDown &&
      plant.restart !== undefined &&
      modes.every(({ life }) => life.kind === "exponential"),
    faultOf,
    originNamed,
  };
}

/**
 * Returns whether a server's return matters during a takeover: either the takeover loses the replication lag, or it can
 * fail and the returning server ends the outage.
 */
function followsServers({ takeover, replication }: Plant, faults: readonly Fault[]): boolean {
  const mayFail = takeover.coverage < 1 || faults.some((fault) => fault.takeover === takeover.manual);
  return replication?.lag !== undefined || (mayFail && !takeover.waitsForPerson);
}

const isSame = (a: Origin, b: Origin): boolean => a.name === b.name && a.disruption === b.disruption;

/**
 * Removes duplicate origins. Origins with the same name but different classes are distinct, since a failure mode may
 * have the same name as a mechanism's origin.
 */
const distinct = (all: readonly Origin[]): Origin[] =>
  all.filter((origin, i) => all.findIndex((other) => isSame(other, origin)) === i);

function speedIn(role: number, { standby }: Plant): number {
  if (role >= Role.LOST) return 0;
  return role === Role.IDLE ? standby.factor : 1;
}

/**
 * Returns the equivalence class of each node. Nodes are interchangeable only if they share their class and failure
 * domain and, if membership is modeled, their rack and votes.
 */
function classesOf(
  kindOf: readonly number[],
  membership: Membership | null,
  sites: SitesSpec | undefined,
): readonly number[] {
  if (membership === null && !sites) return kindOf;
  const standing = membership && standings(membership);
  const domain = sites && innermost(sites, kindOf.length);
  const kinds = kindOf.map((kind, node: NodeId) => `${kind} ${standing?.[node] ?? ""} ${domain?.[node] ?? ""}`);
  return kinds.map((kind) => kinds.indexOf(kind));
}
