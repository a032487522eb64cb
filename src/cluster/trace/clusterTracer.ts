import type { ClusterModel } from "../clusterModel.js";
import type { ClusterWorld } from "../clusterWorld.js";
import type { CompiledCluster } from "../compiledCluster.js";
import { EvictionHoldState } from "../failover/evictionDelay.js";
import { NodeReachabilityFromClients } from "../membership/platformPartitions/partitionHandlingState.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import type { WorkSlotStates } from "../service/workSlotStates.js";
import { formatPodName, PodTracer, traceServiceWideDisruption } from "./podTracer.js";
import { QuorumDecisionTracer } from "./quorumTracer.js";
import { type ClusterTraceEvent, formatNodeName } from "./traceEvent.js";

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
  DECLARING,
  PROVISIONING,
  RESTORING,
} = NodeRole;

/**
 * Reports what an activity changed and why, by comparing the world before and after it, so that handlers need no
 * tracing code. `reason` explains why a node is declared down.
 */
export class ClusterTracer {
  private readonly cluster: CompiledCluster;
  private readonly activities: ClusterModel["activities"];
  private readonly reason: (world: ClusterWorld, node: number) => string;
  private readonly decisions: QuorumDecisionTracer;
  private readonly pods: PodTracer;
  /** How the current activity fenced a node, or "" if it did not. */
  private fencedBy = "";
  private readonly role: Int32Array;
  private readonly slotOf: Int32Array;
  private readonly faultOf: Int32Array;
  private readonly waitingTurn: Int32Array;
  private readonly failed: Int32Array;
  private readonly repairTurn: Int32Array;
  private period = 0;

  constructor(
    { cluster, activities }: ClusterModel,
    reason: (world: ClusterWorld, node: number) => string = () => "its detection time is over",
  ) {
    this.cluster = cluster;
    this.activities = activities;
    this.reason = reason;
    this.decisions = new QuorumDecisionTracer(cluster);
    this.pods = new PodTracer(cluster);
    this.role = new Int32Array(cluster.nodes);
    this.slotOf = new Int32Array(cluster.nodes);
    this.faultOf = new Int32Array(cluster.nodes);
    this.waitingTurn = new Int32Array(cluster.config.slots);
    this.failed = new Int32Array(cluster.components.length);
    this.repairTurn = new Int32Array(cluster.nodes);
  }

  /** Takes a snapshot of the world. */
  before(world: ClusterWorld): void {
    this.decisions.before(world);
    this.pods.before(world);
    this.role.set(world.nodes.role);
    this.slotOf.set(world.nodes.slotOf);
    this.faultOf.set(world.nodes.fault);
    this.waitingTurn.set(world.work.waitingTurn);
    this.failed.set(world.nodes.failed);
    this.repairTurn.set(world.view("node", "turn"));
    this.period = world.work.period[0]!;
  }

  /** Returns the events that describe what has changed since the snapshot. */
  after(activity: number, subject: number, world: ClusterWorld): ClusterTraceEvent[] {
    const { name } = this.activities[activity]!;
    const events: ClusterTraceEvent[] = [
      ...this.traceComponents(name, subject, world),
      ...traceJob(name, subject, world),
      ...traceServiceWideDisruption(this.cluster, name, subject, world),
      ...this.decisions.after(name, subject, world),
    ];
    this.fencedBy = this.describeFencing(name);
    for (const [node, old] of this.role.entries()) {
      const now = world.nodes.role[node]!;
      if (now !== old)
        events.push({ subject: formatNodeName(node), ...this.describeRoleChange(node, old, now, world) });
      else if (now === RESTARTING && world.nodes.fault[node] !== this.faultOf[node])
        events.push({ what: "restart", subject: formatNodeName(node), detail: this.describeRetry(node, world) });
    }
    events.push(...this.pods.after(world));
    for (const [slot, turn] of this.waitingTurn.entries()) {
      if (turn === 0 && world.work.waitingTurn[slot]! > 0)
        events.push({ what: "waits", subject: this.slotName(slot), detail: "no healthy node is free to take it over" });
    }
    if (name === "givenUp")
      events.unshift({
        what: "given up",
        subject: formatNodeName(subject),
        detail: "a person says that it is gone for good",
      });
    if (name === "tolerated")
      events.unshift({
        what: "given up",
        subject: formatNodeName(subject),
        detail: "it is not back in time: what it had leaves it",
      });
    return [...events, ...this.traceCrews(world.view("node", "turn")), ...this.demand(world.work)];
  }

  /** Reports a change of load period, which matters when fewer nodes serve than the peak needs. */
  private demand({ period }: WorkSlotStates): ClusterTraceEvent[] {
    if (period[0] === this.period || period[0] === 0) return [];
    const { neededSlots, config } = this.cluster;
    const detail = `at this time ${neededSlots[period[0]!]!} of its ${config.slots} shares must be served`;
    return [{ what: "demand", subject: "the service", detail }];
  }

  /** Reports nodes that start to wait for a repair crew, and those that get one. */
  private traceCrews(repairTurn: Int32Array): ClusterTraceEvent[] {
    return [...repairTurn.entries()].flatMap(([node, turn]): ClusterTraceEvent[] => {
      const before = this.repairTurn[node]!;
      const subject = formatNodeName(node);
      if (before === 0 && turn > 0) return [{ what: "waits", subject, detail: "for a repair crew: all are at work" }];
      return before > 0 && turn === 0 ? [{ what: "repair", subject, detail: "a crew is free and begins" }] : [];
    });
  }

  /** Reports a component that fails without its node, or is swapped. */
  private traceComponents(activity: string, component: number, world: ClusterWorld): ClusterTraceEvent[] {
    if (activity !== "fail" && activity !== "swap") return [];
    const { node, mode } = this.cluster.components[component]!;
    const subject = formatNodeName(node);
    if (activity === "swap") {
      const swapped = mode.parts.nodeDown
        ? `a new part (${mode.name}) is there, and goes in with the node down`
        : `its failed part (${mode.name}) has been swapped`;
      return [{ what: "part", subject, detail: swapped }];
    }
    if (world.nodes.role[node] !== this.role[node]) return [];
    const reason = `${mode.parts.need} of its ${mode.parts.count} parts are enough`;
    return [{ what: "part", subject, detail: `a part fails (${mode.name}), and the node runs on: ${reason}` }];
  }

  private describeRoleChange(
    node: number,
    old: number,
    now: number,
    world: ClusterWorld,
  ): Omit<ClusterTraceEvent, "subject"> {
    const slot = world.nodes.slotOf[node]!;
    const work = (now === BROKEN || now === RESTARTING) && this.plannedWork(world.nodes.fault[node]!);
    if (work) return { what: "planned", detail: `is taken down by plan (${work})` };
    switch (now) {
      case LOST:
        return { what: "fault", detail: `${this.fault(world, node)}${this.describeLoss(node, old)}` };
      case LATENT:
        return { what: "fault", detail: `${this.fault(world, node)}; it stood by, and nobody sees it` };
      case STOPPED:
        return { what: "stopped", detail: this.stopped(old, slot, world.membership?.isolation?.reach[node]) };
      case CLAIMING:
        return {
          what: "takeover",
          detail: `begins to take over ${this.claimedSlotName()}: its group goes on, and no node of it serves`,
        };
      case RIVAL_WRITER:
        if (world.membership?.isolation?.stale[node] === 1)
          return { what: "stale", detail: "acts as a primary while it is cut off: nothing fences it" };
        return {
          what: "restored",
          detail: `serves ${this.claimedSlotName()} too: its group cannot see that another node does`,
        };
      case RECONCILING:
        return { what: "reconciles", detail: "two writers met again: their data is reconciled" };
      case BROKEN:
        return old === RESTARTING && !this.fencedBy
          ? { what: "given up", detail: "restarts in place did not help: its work may leave it" }
          : {
              what: "declared",
              detail: `${this.explainDeclaration(old, world, node)}${this.describeHold(node, slot, world)}`,
            };
      case RESTARTING:
        return { what: "declared", detail: `${this.reason(world, node)}; it is restarted in place` };
      case TAKING_OVER:
        return { what: "takeover", detail: this.takeover(node, old, slot) };
      case MANUAL:
        return {
          what: "takeover",
          detail: this.describeManualTakeover(old, slot),
        };
      case ACTIVE:
        return { what: "restored", detail: this.restored(old, slot) };
      case IDLE:
        return { what: "back", detail: this.back(old) };
      case DECLARING:
        return {
          what: "declared",
          detail: `${this.reason(world, node)}; a person decides to rebuild it`,
        };
      case PROVISIONING:
        return { what: "rebuild", detail: "the rebuild is decided; a new machine is made ready" };
      case RESTORING:
        return { what: "rebuild", detail: "the machine is ready; the last backup is restored" };
      default:
        return { what: "changed", detail: "" };
    }
  }

  /** Returns the name of the maintenance that a fault represents, or undefined if it is not maintenance. */
  private plannedWork(fault: number): string | undefined {
    const { config, findFirstFault } = this.cluster;
    return config.maintenance?.[fault - findFirstFault("maintenance")]?.origin;
  }

  private describeRetry(node: number, { nodes: { fault } }: ClusterWorld): string {
    const isLast = !this.cluster.faults[fault[node]!]!.isRestart;
    return isLast
      ? "the last restart did not help: it is repaired in place"
      : "the restart did not help; it is tried again";
  }

  private back(old: number): string {
    if (this.cluster.config.room !== undefined) return "works again, and has room";
    if (old === STOPPED && this.cluster.membership?.config.handling) return "is replaced by another node";
    return old >= LOST ? "works again and stands by" : "stands by";
  }

  private fault({ nodes: { fault } }: ClusterWorld, node: number): string {
    return (
      INJECTED_FAULT_TEXTS[this.cluster.faults[fault[node]!]!.name] ??
      `fails (${this.cluster.faults[fault[node]!]!.name})`
    );
  }

  private describeLoss(node: number, old: number): string {
    const slot = this.slotOf[node]!;
    if (slot < 0) return this.cluster.config.room === undefined ? "; it only stood by" : "";
    if (old === ACTIVE) return `; ${this.slotName(slot)} is lost with it`;
    return old === TAKING_OVER || old === MANUAL ? `, in the middle of taking over ${this.slotName(slot)}` : "";
  }

  private stopped(old: number, slot: number, reach: number = NodeReachabilityFromClients.REACHABLE): string {
    if (old < LOST && reach !== NodeReachabilityFromClients.REACHABLE)
      return `is cut off: clients no longer reach ${this.slotName(slot)}`;
    if (old >= LOST) return `works again; whether it may serve ${this.slotName(slot)} its group decides`;
    return `stops serving ${this.slotName(slot)}: its group has no quorum`;
  }

  /** Returns the name of the slot that a node takes over while another still holds it. */
  private claimedSlotName(): string {
    return this.cluster.config.slots === 1 ? "the service" : "a service";
  }

  private explainDeclaration(old: number, world: ClusterWorld, node: number): string {
    if (this.fencedBy) return this.fencedBy;
    return old === LATENT ? "it had failed long ago, unseen, and is needed or tested now" : this.reason(world, node);
  }

  private describeFencing(activity: string): string {
    const { membership } = this.cluster;
    if (!membership?.config.fencing) return "";
    const { watchdog } = membership.config.fencing;
    if (watchdog && activity === "watchdog") return "its own watchdog resets it: it was at work without quorum";
    if (watchdog && activity === "aim") return "the others rely on its watchdog: it is off by now";
    if (activity !== "fence" && activity !== "confirm") return "";
    return "the others have switched it off, so that it can do no harm";
  }

  private takeover(node: number, old: number, slot: number): string {
    const what = this.slotName(slot);
    if (old === IDLE) return `begins to take over ${what}: it stood by and works`;
    const holder = this.slotOf.indexOf(slot);
    if (old >= LOST && holder >= 0 && holder !== node)
      return `works again, and takes ${what} back: ${formatNodeName(holder)} could not take it over`;
    if (old === CLAIMING) return `goes on taking over ${what}: nobody else holds it any more`;
    if (this.slotOf[node] === slot) return `begins to take up ${what} again, which it still holds`;
    return `works again and begins to take over ${what}, which has waited longest`;
  }

  /** Describes why a failed node's slot stays on it, if it could otherwise move. */
  private describeHold(node: number, slot: number, world: ClusterWorld): string {
    const { config, faults, mayDelayEviction } = this.cluster;
    if (slot < 0 || !mayDelayEviction) return "";
    const { held } = faults[world.nodes.fault[node]!]!;
    if (held !== config.takeover.manual && world.view("node", "stay")[node] === EvictionHoldState.HELD)
      return `; ${this.slotName(slot)} stays with it for now, as it may be back soon`;
    if (held === config.takeover.manual)
      return `; ${this.slotName(slot)} stays with it until it is back, or a person says that it is gone`;
    return `; so many nodes of its zone are lost that ${this.slotName(slot)} stays with it`;
  }

  private describeManualTakeover(old: number, slot: number): string {
    if (old === TAKING_OVER)
      return `the takeover of ${this.slotName(slot)} did not work: a person has to finish it${this.returnClause()}`;
    return `nothing takes over ${this.slotName(slot)} by itself: a person has to`;
  }

  private returnClause(): string {
    return this.cluster.config.takeover.waitsForPerson ? "" : ", unless a server is back first";
  }

  private restored(old: number, slot: number): string {
    const what = this.slotName(slot);
    if (old === MANUAL) return `${what} is served again: a person finished the takeover`;
    if (old === STOPPED && this.cluster.membership?.config.handling)
      return `${what} is served again, without a failover`;
    if (old === STOPPED) return `${what} is served again: its group may`;
    if (old === RECONCILING) return `${what} is served again by one node alone`;
    if (old === RIVAL_WRITER) return `${what} is its own now: the other node does not serve any more`;
    if (old === TAKING_OVER || old === CLAIMING) return `${what} is served again: the takeover is done`;
    if (old === RESTORING) return `${what} is served again from the last backup`;
    return `${what} is served again, in place`;
  }

  private slotName(slot: number): string {
    const { slots, hosting, room } = this.cluster.config;
    if (room !== undefined) return formatPodName(slot);
    if (slots === 1) return "the service";
    return hosting === "each" ? `service ${slot + 1}` : `share ${slot + 1}`;
  }
}

/** Descriptions of injected faults. Other faults use the names that the scenario gives them. */
const INJECTED_FAULT_TEXTS: Readonly<Record<string, string>> = {
  kill: "its process is killed",
  shutdown: "the server is gone",
  stop: "its process stops in good order, and says so",
  freeze: "its process freezes",
  storageDisconnect: "it loses its storage",
  zoneDown: "the server is gone with its zone",
  "false suspicion": "it works, but is taken for dead and shut out",
  commonCause: "a common cause takes it",
};

/** Reports that a multi-node job resumes, or waits for a slow node. */
function traceJob(activity: string, node: number, world: ClusterWorld): ClusterTraceEvent[] {
  if (activity === "restart")
    return [{ what: "restored", subject: "the job", detail: "goes on from its last checkpoint" }];
  if (activity !== "slowsDown" || world.view("node", "slow")[node] === 0) return [];
  return [{ what: "slow", subject: formatNodeName(node), detail: "slows down, and all others wait for it" }];
}
