import type { ClusterModel } from "./clusterModel.js";
import type { ClusterWorld } from "./clusterWorld.js";
import type { CompiledCluster } from "./compiledCluster.js";
import { isNodeInDomain, listAlternativeDomains, listSitesWithNodes } from "./failureDomains/failureDomainSpec.js";
import { isNodeLocatedIn } from "./failureDomains/launchElsewhere.js";
import { NO_DOWNTIME_ORIGIN, NODE_ROLE_COUNT, NodeRole } from "./nodeRolesAndEventKinds.js";
import { buildCrewPools } from "./repair/repair.js";
import { CopyState } from "./storage/copiesOnNodes.js";
import { mergeOtherGroupOutages } from "./storage/otherStorageGroups.js";
import { StorageDeviceState } from "./storage/storageDeviceFailures.js";

const {
  IDLE,
  ACTIVE,
  TAKING_OVER,
  MANUAL,
  STOPPED,
  CLAIMING,
  RIVAL_WRITER,
  RECONCILING,
  LOST,
  BROKEN,
  LATENT,
  RESTARTING,
} = NodeRole;
const REBUILDING_ROLES: readonly number[] = [NodeRole.DECLARING, NodeRole.PROVISIONING, NodeRole.RESTORING];
const ROLES_WITH_SLOT: readonly number[] = [ACTIVE, TAKING_OVER, MANUAL, STOPPED, RECONCILING, ...REBUILDING_ROLES];
const ROLES_WITHOUT_SLOT: readonly number[] = [IDLE, LATENT, CLAIMING, RIVAL_WRITER];

/**
 * Asserts one invariant. `index` is the number of the node, slot or other member that the name of the invariant begins
 * with.
 */
type Assert = (invariant: string, holds: boolean, index?: number) => void;

/**
 * Wraps a cluster model so that its invariants are asserted at the start and after every handler; results do not
 * change. This is for tests: each check scans the whole state, and a model that is not wrapped pays nothing. To check a
 * stack, wrap the models of its services.
 * @throws Error from a handler. It names the activity, each violated invariant, and the node or slot that violates it.
 */
export function withInvariantChecks<M extends ClusterModel>(model: M): M {
  const checked: Pick<ClusterModel, "begin" | "fire"> = {
    begin(world, scheduler) {
      model.begin(world, scheduler);
      assertInvariants(model.cluster, world, "at the start");
    },
    fire(activity, subject, world, scheduler) {
      const result = model.fire(activity, subject, world, scheduler);
      const { name, group } = model.activities[activity]!;
      assertInvariants(model.cluster, world, `after "${name}" of ${model.layout.groups[group]!.name} ${subject}`);
      return result;
    },
  };
  return { ...model, ...checked };
}

function assertInvariants(cluster: CompiledCluster, world: ClusterWorld, when: string): void {
  const violations: string[] = [];
  const assert: Assert = (invariant, holds, index) => {
    if (!holds) violations.push(index === undefined ? invariant : invariant.replace(":", ` ${index}:`));
  };
  for (const check of CHECKS) check(cluster, world, assert);
  if (violations.length > 0) throw new Error(`Invariant violated ${when}:\n${violations.join("\n")}`);
}

const CHECKS = [
  checkSlots,
  checkNodes,
  checkRepairs,
  checkPods,
  checkMembership,
  checkSites,
  checkStorage,
  checkCopiesOnNodes,
];

function checkSlots({ config }: CompiledCluster, { nodes, work, view }: ClusterWorld, assert: Assert): void {
  const [slots, roles] = config.room ? [view("place", "slot"), view("place", "state")] : [nodes.slotOf, nodes.role];
  const holders = new Int32Array(config.slots);
  for (const [holder, slot] of slots.entries()) {
    if (slot < 0) continue;
    holders[slot]!++;
    assert(
      "slot: has a cause of loss unless served",
      (roles[holder] === ACTIVE) === (work.origin[slot] === NO_DOWNTIME_ORIGIN),
      slot,
    );
  }
  for (const [slot, ticket] of work.waitingTurn.entries()) {
    assert("slot: has one holder, or waits for one", holders[slot] === (ticket > 0 ? 0 : 1), slot);
    assert("slot: is not served while it waits", ticket === 0 || work.origin[slot] !== NO_DOWNTIME_ORIGIN, slot);
  }
  for (let role = 0; role < NODE_ROLE_COUNT; role++) {
    assert("role: counts its nodes", nodes.count[role] === countWhere(nodes.role, (other) => other === role), role);
    const held = countWhere(roles, (other, holder) => other === role && slots[holder]! >= 0);
    assert("role: counts the slots held in it", nodes.slotsByRole[role] === held, role);
  }
  for (const [origin, lost] of work.lostBy.entries())
    assert("cause of loss: counts its slots", lost === countWhere(work.origin, (other) => other === origin), origin);
  assert(
    "slot queue: counts the waiting slots",
    work.waiting[0] === countWhere(work.waitingTurn, (ticket) => ticket > 0),
  );
  assert("slot queue: has distinct, issued tickets", hasValidTickets(work.waitingTurn, work.tickets[0]!));
}

function checkNodes(cluster: CompiledCluster, { nodes, work, bound }: ClusterWorld, assert: Assert): void {
  const { config, components, firstComponent, faults, hasSpares, membership } = cluster;
  const evictsAtOnce = hasSpares && !membership && !config.evictions && !faults.some(({ held }) => held);
  const anySpareTakesOver = !membership && !config.recovery && !config.room;
  for (const [node, role] of nodes.role.entries()) {
    const needsSlot = ROLES_WITH_SLOT.includes(role) || (role === BROKEN && !hasSpares && !config.recovery);
    const allowsNoSlot = ROLES_WITHOUT_SLOT.includes(role) || (role === BROKEN && evictsAtOnce);
    assert("node: holds a slot as its role requires", nodes.slotOf[node]! < 0 ? !needsSlot : !allowsNoSlot, node);
    assert("node: has a fault exactly while it is down", role >= LOST === nodes.fault[node]! >= 0, node);
    const isSpare = anySpareTakesOver && role === IDLE && !bound.gates.lacksLatestWrites(node);
    assert("node: is not idle while a slot waits", !isSpare || work.waiting[0] === 0, node);
    if (role >= LOST) continue;
    const failed = nodes.failed.subarray(firstComponent[node], firstComponent[node + 1]);
    const own = components.slice(firstComponent[node], firstComponent[node + 1]);
    const countWorking = (fault: number): number => countWhere(failed, (is, i) => is === 0 && own[i]!.fault === fault);
    assert(
      "node: is up only with enough components",
      own.every(({ fault, mode }) => countWorking(fault) >= mode.parts.need),
      node,
    );
  }
}

function checkRepairs(cluster: CompiledCluster, { nodes, work, bound, view }: ClusterWorld, assert: Assert): void {
  const { crews, poolOf, specialistPool } = buildCrewPools(cluster);
  const tickets = view("node", "turn");
  const busy = view("pool", "busy");
  const queued = view("pool", "queued");
  const poolNeeded = nodes.fault.map((fault, node) => {
    const isRepairable =
      (nodes.role[node] === BROKEN || nodes.role[node] === RESTARTING) && bound.gates.mayRepair(node);
    const needsCrew = isRepairable && cluster.faults[fault]?.needsCrew === true;
    assert("node: queues only if it needs a crew", needsCrew || tickets[node] === 0, node);
    return !needsCrew ? -1 : specialistPool[fault]! < 0 ? poolOf[node]! : specialistPool[fault]!;
  });
  for (const [pool, size] of crews.entries()) {
    const waiting = countWhere(poolNeeded, (needed, node) => needed === pool && tickets[node]! > 0);
    const inRepair = countWhere(poolNeeded, (needed) => needed === pool) - waiting;
    assert("crew pool: has one crew in use for each repair", busy[pool] === inRepair && inRepair <= size, pool);
    assert("crew pool: counts the nodes in its queue", queued[pool] === waiting, pool);
    const isFree = busy[pool]! < size && bound.gates.hasSparePart();
    assert("crew pool: has no queue while a crew and a part are free", !isFree || queued[pool] === 0, pool);
  }
  assert("crew queue: has distinct, issued tickets", hasValidTickets(tickets, work.tickets[0]!));
  if (cluster.config.spareParts) assert("stock: is not negative", view("shelf", "left")[0]! >= 0);
}

function checkPods({ config }: CompiledCluster, { nodes, work, view }: ClusterWorld, assert: Assert): void {
  const { room, spread } = config;
  if (!room) return;
  const slots = view("place", "slot");
  const states = view("place", "state");
  const cordoned = view("node", "cordoned");
  for (const [node, held] of view("node", "held").entries()) {
    const isUp = nodes.role[node]! < LOST;
    const own = slots.subarray(node * room, (node + 1) * room);
    assert("node: counts its pods", held === countWhere(own, (slot) => slot >= 0), node);
    assert(
      "node: is up exactly while its pods are",
      own.every((slot, i) => slot < 0 || isUp === states[node * room + i]! < LOST),
      node,
    );
    const isSchedulable = isUp && held < room && cordoned[node] === 0 && spread !== "required";
    assert("node: has no room while a pod waits", !isSchedulable || work.waiting[0] === 0, node);
  }
}

function checkMembership({ config }: CompiledCluster, { nodes, membership }: ClusterWorld, assert: Assert): void {
  if (!membership) return;
  const { next, may, able, stopping, isolation } = membership;
  const { whenLost, commits } = config.membership!.quorum;
  for (const [node, role] of nodes.role.entries()) {
    const follower = nodes.role[next[node]!];
    assert("node: claims a slot only behind its holder", role !== CLAIMING || next.includes(node), node);
    assert(
      "node: is followed only by a claimant or rival",
      next[node]! < 0 || follower === CLAIMING || follower === RIVAL_WRITER,
      node,
    );
    assert(
      "node: has followers only while it holds or claims a slot",
      next[node]! < 0 || nodes.slotOf[node]! >= 0 || next.includes(node),
      node,
    );
    // A platform has its own rules for a node that is cut off.
    const mustStop = whenLost === "stop" && !isolation && (commits ? able : may)[node] === 0;
    assert(
      "node: serves without quorum only while stopping",
      role !== ACTIVE || !mustStop || stopping[node]! > 0,
      node,
    );
  }
}

function checkSites({ config }: CompiledCluster, { nodes, work, view }: ClusterWorld, assert: Assert): void {
  const { sites, recovery, rebuild, autoscaling } = config;
  if (!sites) return;
  const down = view("domain", "down");
  const dark = view("node", "dark");
  const vacated = rebuild && view("domain", "vacated");
  const canMove = autoscaling && listAlternativeDomains(sites, recovery !== undefined).flat().length > 0;
  const launchedIn = canMove ? view("node", "launchedIn") : undefined;
  const serving =
    recovery &&
    !recovery.isPlaceOutsideCluster &&
    view("recovery", "stage")[0] === 0 &&
    listSitesWithNodes(sites)[view("recovery", "charge")[0]!];
  for (const [node, role] of nodes.role.entries()) {
    const failedDomains = countWhere(
      down,
      (isDown, domain) => isDown === 1 && vacated?.[domain] !== 1 && isNodeLocatedIn(sites, launchedIn, domain, node),
    );
    assert("node: counts the failed domains around it", dark[node] === failedDomains, node);
    assert("node: is down in a failed domain", failedDomains === 0 || role >= LOST, node);
    if (serving && isNodeInDomain(serving, node))
      assert("node: is not idle while a slot waits", role !== IDLE || work.waiting[0] === 0, node);
    else if (recovery && !recovery.isPlaceOutsideCluster)
      assert("node: serves only at the site in charge", role !== ACTIVE, node);
  }
}

function checkStorage({ config }: CompiledCluster, { work, view }: ClusterWorld, assert: Assert): void {
  if (!config.storage) return;
  const read = (field: string): number => view("storage", field)[0]!;
  const countUnits = (state: number): number => countWhere(view("unit", "lost"), (other) => other === state);
  const gone = countUnits(StorageDeviceState.LOST);
  const out = countUnits(StorageDeviceState.OUT);
  const down = countUnits(StorageDeviceState.DOWN);
  assert("storage: counts its missing units", read("gone") === gone && read("missing") === gone + out + down);
  assert(
    "storage: counts the units in its queue",
    read("waiting") === countWhere(view("unit", "turn"), (turn) => turn > 0),
  );
  assert("storage: rebuilds or queues every lost unit", read("rebuilding") + read("waiting") === gone + out);
  const isOtherDown = mergeOtherGroupOutages(config.storage).length > 0 && view("otherGroups", "down").includes(1);
  const isUnavailable = read("headDown") + read("dataLost") + read("dark") > 0 || isOtherDown;
  assert("storage: halts the service while it is unavailable", !isUnavailable || work.halted[0]! > 0);
}

function checkCopiesOnNodes(cluster: CompiledCluster, { nodes, view }: ClusterWorld, assert: Assert): void {
  const { storage, requiredNodes } = cluster.config;
  if (!storage?.nodeRebuild || !requiredNodes?.copies?.layout) return;
  const copies = view("node", "copies");
  const away = [...copies.keys()].filter((node) => copies[node] !== CopyState.ON_NODE);
  assert("storage: counts the nodes without their copies", view("whole", "nodesWithoutCopies")[0] === away.length);
  for (const node of away) assert("node: has its copies unless it is down", nodes.role[node]! >= LOST, node);
}

function hasValidTickets(queue: Int32Array, issued: number): boolean {
  const tickets = queue.filter((ticket) => ticket > 0);
  return new Set(tickets).size === tickets.length && tickets.every((ticket) => ticket <= 1 + issued);
}

function countWhere(cells: Int32Array, matches: (value: number, index: number) => boolean): number {
  let total = 0;
  for (let i = 0; i < cells.length; i++) if (matches(cells[i]!, i)) total++;
  return total;
}
