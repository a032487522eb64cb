import { range, sumBy } from "../../../kernel/collections.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { ActivityScheduler } from "../../../kernel/stochasticModel.js";
import type { WorldState } from "../../../kernel/worldStateLayout.js";
import type { DisruptionClass } from "../../disruption/disruptionClass.js";
import { failureCauseIndex } from "../../disruption/failureCause.js";
import { IncidentEffectKind, incidentKindIndex } from "../../disruption/incidentEffectKind.js";
import { ObserverEventKind } from "../../nodeRolesAndEventKinds.js";
import { ServiceHealthState } from "../incrementalHealthPropagation.js";
import type { HostFailureMode, PoolFailures, RestartTiming } from "./poolFailures.js";
import type { PoolDomain } from "./poolSites.js";
import { type PlacementListener, type PlacementState, type ReplicaScheduler, WAITING } from "./replicaPlacement.js";

export const PoolActivity = {
  HOST_FAILS: 0,
  DOMAIN_FAILS: 1,
  DOMAIN_RECOVERS: 2,
  DETECTED: 3,
  RELEASED: 4,
  STARTED: 5,
  RETURNED: 6,
  RESUMED: 7,
  REPLICA_CRASHES: 8,
  REPLICA_RESTARTS: 9,
} as const;

/**
 * The state of a pool. A unit is what fails at once: a host, or a domain, which is numbered after the hosts.
 * A batch is the replicas on a unit that have the same restart settings. Those with the pool's have the unit's number.
 */
export interface PoolWorld extends WorldState, PlacementState {
  readonly unitsDown: Int32Array;
  readonly busyCrews: Int32Array;
  readonly queueLength: Int32Array;
  readonly rotation: Int32Array;
  /** Per unit: whether it is down, the index of its response, and its place in the queue for a crew. */
  readonly isDown: Int32Array;
  readonly response: Int32Array;
  readonly queued: Int32Array;
  /** Per batch: its `Phase`. */
  readonly phase: Int32Array;
  /** Per replica: 0 if it has started, otherwise what it waits for (`toEvent`, `CAPACITY`); whether it has crashed. */
  readonly awaits: Int32Array;
  readonly crashed: Int32Array;
  /** Per workload: the number of its replicas that do not serve, and its `ServiceHealthState`. */
  readonly missing: Int32Array;
  readonly health: Int32Array;
}

const { DETECTED, RELEASED, STARTED, RETURNED, RESUMED } = PoolActivity;
const Phase = { SETTLED: 0, UNDETECTED: 1, HELD: 2 } as const;
const NOTHING = 0;
const CAPACITY = -1;
const toEvent = (activity: number, batch: number): number => batch * (RESUMED + 1) + activity;

const toIncidentMark = (effect: number, disruption: DisruptionClass): number =>
  ObserverEventKind.DISRUPTED + incidentKindIndex(effect, failureCauseIndex(disruption));

/** The course of one failure of a unit. A domain has no mode. */
interface Response {
  readonly mode: HostFailureMode | null;
  /** By profile. They share the detection. */
  readonly timings: readonly RestartTiming[];
}

/**
 * The handlers of a pool. The replicas of a batch are released together and start together, so that one failure
 * is one outage for everything on it. Once all hosts are up again, replicas move home without downtime.
 */
export class PoolHandlers implements PlacementListener {
  private readonly responses: readonly Response[];
  private readonly hostWeights: readonly number[];
  private readonly siteWeights: readonly number[];
  private readonly hostsOf: (readonly number[])[];
  private readonly domains: PoolDomain[] = [];
  private readonly hosts: number;
  private world!: PoolWorld;
  private activities!: ActivityScheduler;
  /** The activity and unit that replicas wait for once they are placed, and by profile whether any does. */
  private startActivity: number = STARTED;
  private startUnit = 0;
  private readonly isStarting: Uint8Array;
  private readonly failures: PoolFailures;
  /** Whether the current activity has taken a service down. */
  private causesOutage = false;

  /**
   * @param profiles the distinct restart settings, the pool's first.
   * @param profileOf the index of each workload's profile.
   */
  constructor(
    private readonly scheduler: ReplicaScheduler,
    private readonly profiles: readonly PoolFailures[],
    private readonly profileOf: readonly number[],
    private readonly units: number,
    domains: readonly PoolDomain[],
    private readonly lives: { readonly host: Distribution | null; readonly replica: Distribution | null },
  ) {
    this.failures = profiles[0]!;
    this.isStarting = new Uint8Array(profiles.length);
    const { hostModes, siteTimings } = this.failures;
    const rate = sumBy(hostModes, (mode) => mode.rate);
    const ofHosts = hostModes.flatMap((mode, m) =>
      mode.timings.map((_, t) => ({ mode, timings: profiles.map((own) => own.hostModes[m]!.timings[t]!) })),
    );
    const ofSites = siteTimings.map((_, t) => ({ mode: null, timings: profiles.map((own) => own.siteTimings[t]!) }));
    this.responses = [...ofHosts, ...ofSites];
    this.hostWeights = ofHosts.map(({ mode, timings }) => (mode.rate / rate) * timings[0]!.share);
    this.siteWeights = siteTimings.map(({ share }) => share);
    this.hosts = scheduler.compiled.pool.hosts;
    this.hostsOf = range(this.hosts).map((host) => [host]);
    for (const domain of domains) {
      this.domains[domain.index] = domain;
      this.hostsOf[this.hosts + domain.index] = domain.hosts;
    }
  }

  fire(activity: number, subject: number, world: PoolWorld, activities: ActivityScheduler): void {
    this.world = world;
    this.activities = activities;
    this.causesOutage = false;
    if (activity === PoolActivity.REPLICA_CRASHES) this.crash(subject);
    else if (activity === PoolActivity.REPLICA_RESTARTS) this.restart(subject);
    else if (activity === PoolActivity.HOST_FAILS) this.fail(subject, this.choose(subject, this.hostWeights));
    else if (activity === PoolActivity.DOMAIN_FAILS) this.failDomain(subject);
    else if (activity === PoolActivity.DOMAIN_RECOVERS) this.recoverDomain(subject);
    else if (activity === DETECTED) this.detect(subject);
    else if (activity === RELEASED) this.release(subject);
    else if (activity === RETURNED) this.bringBack(subject);
    else this.redirect(toEvent(activity, subject), NOTHING);
  }

  onPlaced(replica: number): void {
    this.isStarting[this.getProfile(replica)] = 1;
    this.setReplica(replica, this.getEvent(this.startActivity, this.startUnit, replica), this.world.crashed[replica]!);
  }

  onEvicted(replica: number): void {
    this.setReplica(replica, CAPACITY, this.world.crashed[replica]!);
  }

  private getProfile(replica: number): number {
    return this.profileOf[this.scheduler.compiled.workloadOf[replica]!]!;
  }

  /** Returns the event of an activity for the batch that a replica has in a unit. */
  private getEvent(activity: number, unit: number, replica: number): number {
    return toEvent(activity, this.getProfile(replica) * this.units + unit);
  }

  private choose(unit: number, weights: readonly number[]): number {
    return weights.length > 1 ? this.activities.choose(0, unit, weights) : 0;
  }

  private crash(replica: number): void {
    const { outage, disruption } = this.profiles[this.getProfile(replica)]!.crashes!;
    this.setReplica(replica, this.world.awaits[replica]!, 1);
    this.activities.start(PoolActivity.REPLICA_RESTARTS, replica, outage);
    this.markOutage(disruption);
  }

  private restart(replica: number): void {
    this.setReplica(replica, this.world.awaits[replica]!, 0);
    this.activities.start(PoolActivity.REPLICA_CRASHES, replica, this.lives.replica!);
  }

  private failDomain(domain: number): void {
    const unit = this.hosts + domain;
    this.activities.start(PoolActivity.DOMAIN_RECOVERS, domain, this.domains[domain]!.fails.repair);
    if (this.world.isDown[unit] === 1) this.activities.cancel(RETURNED, unit);
    else this.fail(unit, this.hostWeights.length + this.choose(unit, this.siteWeights));
  }

  private recoverDomain(domain: number): void {
    const { life, restart } = this.domains[domain]!.fails;
    this.activities.start(PoolActivity.DOMAIN_FAILS, domain, life);
    this.activities.start(RETURNED, this.hosts + domain, restart);
  }

  private fail(unit: number, response: number): void {
    const { world, activities } = this;
    const { hostOf, failures, crashed } = world;
    const hosts = this.hostsOf[unit]!;
    world.isDown[unit] = 1;
    world.unitsDown[0]!++;
    world.response[unit] = response;
    for (let i = 0; i < hosts.length; i++) failures[hosts[i]!]!++;
    // Replicas on a host that was already down stay with the earlier failure.
    for (let replica = 0; replica < hostOf.length; replica++) {
      const host = hostOf[replica]!;
      if (host !== WAITING && failures[host] === 1 && (host === unit || (unit >= this.hosts && hosts.includes(host))))
        this.setReplica(replica, this.getEvent(RELEASED, unit, replica), crashed[replica]!);
    }
    for (let batch = unit; batch < world.phase.length; batch += this.units) {
      const isUsed = batch === unit || world.awaits.includes(toEvent(RELEASED, batch));
      world.phase[batch] = isUsed ? Phase.UNDETECTED : Phase.SETTLED;
      activities.cancel(RELEASED, batch);
    }
    activities.start(DETECTED, unit, this.responses[response]!.timings[0]!.detection);
    this.markOutage(this.getDisruption(unit));
  }

  private detect(unit: number): void {
    const { world } = this;
    const { mode, timings } = this.responses[world.response[unit]!]!;
    for (let p = 0, batch = unit; p < timings.length; p++, batch += this.units) {
      if (world.phase[batch] === Phase.SETTLED) continue;
      const { held } = timings[p]!;
      world.phase[batch] = Phase.HELD;
      if (held) this.activities.start(RELEASED, batch, held);
    }
    if (!mode) return;
    if (mode.needsCrew && world.busyCrews[0]! >= this.failures.crews) world.queued[unit] = ++world.queueLength[0]!;
    else this.startRepair(unit);
  }

  private startRepair(host: number): void {
    const { needsCrew, repair } = this.responses[this.world.response[host]!]!.mode!;
    if (needsCrew) this.world.busyCrews[0]!++;
    this.activities.start(RETURNED, host, repair);
  }

  private release(batch: number): void {
    const { world } = this;
    const unit = batch % this.units;
    const event = toEvent(RELEASED, batch);
    world.phase[batch] = Phase.SETTLED;
    for (let replica = 0; replica < world.awaits.length; replica++) {
      if (world.awaits[replica] !== event) continue;
      this.scheduler.release(world, replica);
      world.awaits[replica] = CAPACITY;
    }
    this.placeWaiting(STARTED, unit);
    this.markOutage(this.getDisruption(unit));
    this.settle(unit);
  }

  private bringBack(unit: number): void {
    const { world, activities } = this;
    const { mode, timings } = this.responses[world.response[unit]!]!;
    const hosts = this.hostsOf[unit]!;
    world.isDown[unit] = 0;
    world.unitsDown[0]!--;
    for (let i = 0; i < hosts.length; i++) world.failures[hosts[i]!]!--;
    if (mode) activities.start(PoolActivity.HOST_FAILS, unit, this.lives.host!);
    if (mode?.needsCrew) this.freeCrew();
    if (world.phase[unit] === Phase.UNDETECTED) activities.cancel(DETECTED, unit);
    for (let p = 0, batch = unit; p < timings.length; p++, batch += this.units) {
      const phase = world.phase[batch];
      if (phase === Phase.SETTLED || (phase === Phase.HELD && !timings[p]!.endsWithRepair)) continue;
      world.phase[batch] = Phase.SETTLED;
      activities.cancel(RELEASED, batch);
      this.resumeInPlace(batch);
    }
    this.placeWaiting(RESUMED, unit);
    this.settle(unit);
  }

  /** Starts a batch's replicas where they are. Those whose host is still down for another reason need a new one. */
  private resumeInPlace(batch: number): void {
    const { world } = this;
    for (let replica = 0; replica < world.awaits.length; replica++) {
      if (world.awaits[replica] !== toEvent(RELEASED, batch)) continue;
      const isBack = world.failures[world.hostOf[replica]!] === 0;
      if (isBack) this.isStarting[this.getProfile(replica)] = 1;
      else this.scheduler.release(world, replica);
      world.awaits[replica] = isBack ? toEvent(RESUMED, batch) : CAPACITY;
    }
  }

  private freeCrew(): void {
    const { busyCrews, queueLength, queued } = this.world;
    busyCrews[0]!--;
    if (queueLength[0] === 0) return;
    queueLength[0]!--;
    for (let host = 0; host < this.hosts; host++)
      if (queued[host]! > 0 && --queued[host]! === 0) this.startRepair(host);
  }

  private placeWaiting(activity: number, unit: number): void {
    this.startActivity = activity;
    this.startUnit = unit;
    this.scheduler.placeWaiting(this.world, this);
    this.startBatches(activity, unit);
  }

  /** Starts the batches of a unit in which replicas have just been placed. */
  private startBatches(activity: number, unit: number): void {
    const { timings } = this.responses[this.world.response[unit]!]!;
    for (let p = 0, batch = unit; p < timings.length; p++, batch += this.units) {
      if (this.isStarting[p] === 0) continue;
      this.isStarting[p] = 0;
      this.activities.cancel(activity, batch);
      this.activities.start(activity, batch, activity === STARTED ? timings[p]!.start : this.profiles[p]!.resume);
    }
  }

  /** Forgets a failure that is over, so that equal situations are equal worlds. */
  private settle(unit: number): void {
    const { world } = this;
    let isOver = world.isDown[unit] === 0;
    for (let batch = unit; batch < world.phase.length; batch += this.units)
      isOver &&= world.phase[batch] === Phase.SETTLED;
    if (isOver) world.response[unit] = 0;
    if (world.unitsDown[0]! > 0) return;
    this.scheduler.moveAllHome(world);
    // Moving home has made room for replicas that did not fit into the gaps.
    this.startActivity = RESUMED;
    this.startUnit = unit;
    for (let replica = 0; replica < world.awaits.length; replica++)
      if (world.awaits[replica] === CAPACITY) this.onPlaced(replica);
    this.startBatches(RESUMED, unit);
  }

  private redirect(from: number, to: number): void {
    const { awaits, crashed } = this.world;
    for (let replica = 0; replica < awaits.length; replica++)
      if (awaits[replica] === from) this.setReplica(replica, to, crashed[replica]!);
  }

  private setReplica(replica: number, event: number, hasCrashed: number): void {
    const { awaits, crashed, missing, health } = this.world;
    const wasServing = awaits[replica] === NOTHING && crashed[replica] === 0;
    awaits[replica] = event;
    crashed[replica] = hasCrashed;
    if (wasServing === (event === NOTHING && hasCrashed === 0)) return;
    const { workloadOf, pool } = this.scheduler.compiled;
    const workload = workloadOf[replica]!;
    const { replicas, need } = pool.workloads[workload]!;
    missing[workload]! += wasServing ? 1 : -1;
    const serving = replicas - missing[workload]!;
    if (wasServing && serving === need - 1) this.causesOutage = true;
    health[workload] =
      serving < need
        ? ServiceHealthState.DOWN
        : serving < replicas
          ? ServiceHealthState.DEGRADED
          : ServiceHealthState.UP;
  }

  private getDisruption(unit: number): DisruptionClass {
    return (this.responses[this.world.response[unit]!]!.mode ?? this.domains[unit - this.hosts]!).disruption;
  }

  private markOutage(disruption: DisruptionClass): void {
    if (this.causesOutage) this.activities.mark(toIncidentMark(IncidentEffectKind.OUTAGE, disruption), 0);
  }
}
