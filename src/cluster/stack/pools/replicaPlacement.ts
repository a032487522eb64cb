import { type CompiledPool, countHostsForQuorum } from "./hostPool.js";

/** Where the replicas of a pool are. In a simulation these arrays are views of the world's cells. */
export interface PlacementState {
  /** Per replica: its host, or `WAITING`. */
  readonly hostOf: Int32Array;
  /** Per host: the resources that its replicas use, and the number of failures that keep it down. */
  readonly usedCores: Int32Array;
  readonly usedMemory: Int32Array;
  readonly failures: Int32Array;
}

/** Is told about each replica that gets a host or is evicted from one. */
export interface PlacementListener {
  onPlaced(replica: number): void;
  onEvicted(replica: number): void;
}

export const WAITING = -1;

/** Exceeds any difference in the free share of two hosts, so that a host in the replica's own site always wins. */
const OTHER_SITE_PENALTY = 4;

/** The scheduler of a pool: restarts replicas by priority on the hosts that are up. It allocates nothing. */
export class ReplicaScheduler {
  private readonly hasSibling: Uint8Array;
  private readonly freedCores: Int32Array;
  private readonly freedMemory: Int32Array;
  private readonly hostsForQuorum: number;

  /** @param home the host of each replica while all hosts are up. */
  constructor(
    readonly compiled: CompiledPool,
    readonly home: Int32Array,
  ) {
    const { hosts } = compiled.pool;
    this.hasSibling = new Uint8Array(hosts);
    this.freedCores = new Int32Array(hosts);
    this.freedMemory = new Int32Array(hosts);
    this.hostsForQuorum = countHostsForQuorum(compiled.pool);
  }

  createState(): PlacementState {
    const perHost = () => new Int32Array(this.compiled.pool.hosts);
    return { hostOf: this.home.slice(), usedCores: perHost(), usedMemory: perHost(), failures: perHost() };
  }

  /** Puts every replica on its home host. */
  moveAllHome(state: PlacementState): void {
    state.usedCores.fill(0);
    state.usedMemory.fill(0);
    for (let replica = 0; replica < this.home.length; replica++) this.assign(state, replica, this.home[replica]!);
  }

  /** Takes a replica off its host. It waits until `placeWaiting` finds it another. */
  release(state: PlacementState, replica: number): void {
    const host = state.hostOf[replica]!;
    state.usedCores[host]! -= this.compiled.cores[replica]!;
    state.usedMemory[host]! -= this.compiled.memory[replica]!;
    state.hostOf[replica] = WAITING;
  }

  /** Gives a host to each waiting replica that fits on one, in order of priority. Without a quorum, none has a host. */
  placeWaiting(state: PlacementState, listener?: PlacementListener): void {
    if (!this.hasQuorum(state)) return this.evictAll(state, listener);
    const { restartOrder, pool } = this.compiled;
    for (let i = 0; i < restartOrder.length; i++) {
      const replica = restartOrder[i]!;
      if (state.hostOf[replica] !== WAITING) continue;
      this.markSiblingHosts(state, replica, 1);
      let host = this.findBestFit(state, replica);
      if (host < 0 && pool.preemption) host = this.findHostToPreempt(state, replica);
      this.markSiblingHosts(state, replica, 0);
      if (host < 0) continue;
      this.assign(state, replica, host);
      if (!this.hasRoom(state, host, 0, 0)) this.evictLowerPriorities(state, host, i, listener);
      listener?.onPlaced(replica);
    }
  }

  private hasQuorum({ failures }: PlacementState): boolean {
    if (this.hostsForQuorum === 1) return true;
    let up = 0;
    for (let host = 0; host < failures.length; host++) if (failures[host] === 0) up++;
    return up >= this.hostsForQuorum;
  }

  /** Stops the replicas on the hosts that are still up, as their watchdogs do when quorum is lost. */
  private evictAll(state: PlacementState, listener?: PlacementListener): void {
    for (let replica = 0; replica < state.hostOf.length; replica++) {
      const host = state.hostOf[replica]!;
      if (host === WAITING || state.failures[host]! > 0) continue;
      this.release(state, replica);
      listener?.onEvicted(replica);
    }
  }

  private assign(state: PlacementState, replica: number, host: number): void {
    state.hostOf[replica] = host;
    state.usedCores[host]! += this.compiled.cores[replica]!;
    state.usedMemory[host]! += this.compiled.memory[replica]!;
  }

  private hasRoom({ usedCores, usedMemory }: PlacementState, host: number, cores: number, memory: number): boolean {
    return (
      usedCores[host]! + cores <= this.compiled.getCores(host) &&
      usedMemory[host]! + memory <= this.compiled.getMemory(host)
    );
  }

  private markSiblingHosts({ hostOf }: PlacementState, replica: number, mark: number): void {
    const { firstReplica, workloadOf, keptApart, pool } = this.compiled;
    const workload = workloadOf[replica]!;
    for (const group of keptApart[workload]!)
      for (const member of group) if (hostOf[member] !== WAITING) this.hasSibling[hostOf[member]!] = mark;
    if (pool.workloads[workload]!.perHost !== undefined) return;
    for (let sibling = firstReplica[workload]!; sibling < firstReplica[workload + 1]!; sibling++)
      if (hostOf[sibling] !== WAITING) this.hasSibling[hostOf[sibling]!] = mark;
  }

  /**
   * Returns the fullest host with room, preferably in the replica's own site, or −1. Best fit keeps the large gaps for
   * the large replicas of the next failure.
   */
  private findBestFit(state: PlacementState, replica: number): number {
    const { pool, getCores, getMemory, cores, memory } = this.compiled;
    const sites = Math.max(1, pool.sites.length);
    const site = this.home[replica]! % sites;
    let best = -1;
    let bestScore = Number.NEGATIVE_INFINITY;
    for (let host = 0; host < pool.hosts; host++) {
      if (state.failures[host]! > 0 || this.hasSibling[host] === 1) continue;
      if (!this.hasRoom(state, host, cores[replica]!, memory[replica]!)) continue;
      const load = state.usedCores[host]! / getCores(host) + state.usedMemory[host]! / getMemory(host);
      const score = host % sites === site ? load : load - OTHER_SITE_PENALTY;
      if (score <= bestScore) continue;
      best = host;
      bestScore = score;
    }
    return best;
  }

  /** Returns the host on which evicting the least urgent replicas makes room, or −1. */
  private findHostToPreempt(state: PlacementState, replica: number): number {
    const { restartOrder, priority, cores, memory } = this.compiled;
    const { freedCores, freedMemory } = this;
    freedCores.fill(0);
    freedMemory.fill(0);
    for (let i = restartOrder.length - 1; priority[restartOrder[i]!]! < priority[replica]!; i--) {
      const victim = restartOrder[i]!;
      const host = state.hostOf[victim]!;
      if (host === WAITING || state.failures[host]! > 0 || this.hasSibling[host] === 1) continue;
      freedCores[host]! += cores[victim]!;
      freedMemory[host]! += memory[victim]!;
      if (this.hasRoom(state, host, cores[replica]! - freedCores[host]!, memory[replica]! - freedMemory[host]!))
        return host;
    }
    return -1;
  }

  /**
   * Makes room on an overfull host as kube-scheduler does: removes all replicas of lower priority, and puts back as many
   * as fit, the most urgent first.
   * @param position the preempting replica's position in the restart order.
   */
  private evictLowerPriorities(state: PlacementState, host: number, position: number, listener?: PlacementListener) {
    const { restartOrder, priority, cores, memory } = this.compiled;
    let first = position;
    while (priority[restartOrder[first]!] === priority[restartOrder[position]!]) first++;
    for (let i = first; i < restartOrder.length; i++) {
      const victim = restartOrder[i]!;
      if (state.hostOf[victim] !== host) continue;
      state.usedCores[host]! -= cores[victim]!;
      state.usedMemory[host]! -= memory[victim]!;
    }
    for (let i = first; i < restartOrder.length; i++) {
      const victim = restartOrder[i]!;
      if (state.hostOf[victim] !== host) continue;
      if (this.hasRoom(state, host, cores[victim]!, memory[victim]!)) this.assign(state, victim, host);
      else {
        state.hostOf[victim] = WAITING;
        listener?.onEvicted(victim);
      }
    }
  }
}
