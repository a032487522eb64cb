import type { Pulse } from "../kernel/assembly/assemble.js";
import type { Law } from "../kernel/distributions/law.js";
import type { FaultId, NodeId, OriginId, SlotId } from "./ids.js";
import type { Poll } from "./membership/votes/votes.js";
import type { Sides } from "./network/partitions.js";

/** What parts of a cluster tell one another, in the order in which one failure goes through them. `wiring.ts` says who hears what. */
export interface Signals extends Pulse {
  /** All parts of a working node that can fail by this fault do so at once. */
  partsFail(node: NodeId, fault: FaultId): void;
  /** A fault befalls a working node. */
  nodeFails(node: NodeId, fault: FaultId): void;
  /** A node stops working: it leaves what it did, and `origin` is why. Its role is still what it was. */
  nodeStops(node: NodeId, origin: OriginId): void;
  /** A node that works gives up what it does, because it is switched off; `origin` is why. */
  workLeft(node: NodeId, origin: OriginId): void;
  /** A node is lost, and nobody has noticed. */
  nodeLost(node: NodeId): void;
  /** A failure domain is down, or back. */
  domainTurned(domain: number, isDown: boolean, origin: OriginId): void;
  /** What is in a failure domain is destroyed; it is down, and will be back with everything new. */
  domainDestroyed(domain: number): void;
  /** Nobody has to find a lost node any more: it is known to be off, or works again. */
  detectionOff(node: NodeId): void;
  /** A lost node is found by other means than its own law of detection: now, or when another law says. */
  nodeFound(node: NodeId): void;
  nodeFoundAfter(node: NodeId, law: Law): void;
  /** Restarts in place of a declared node have not helped: it is recovered from as if there had been none. */
  restartsFailed(node: NodeId): void;
  /** The cluster has declared a node lost: it is out, and another may take over its work under a law. */
  nodeGone(node: NodeId, takeover: Law): void;
  /** Planned work waits for a node to be empty: what it holds moves, as fast as it may; `fault` is the work. */
  drains(node: NodeId, fault: FaultId): void;
  /** A node takes up the slot that it holds, under a law. */
  takeUp(node: NodeId, law: Law): void;
  /** A node begins to take over what another one still holds. */
  claimBegins(node: NodeId, law: Law): void;
  /** A node that is back takes up the slot that it kept or that waited for one. */
  takeBack(node: NodeId): void;
  /** A node is back, and nothing waits for it: it takes what others could not take over. */
  serverBack(node: NodeId): void;
  /** A takeover has worked. */
  takeoverWorks(node: NodeId): void;
  /** A takeover is broken off. */
  takeoverOff(node: NodeId): void;
  /** A lost node is to be repaired, or its server to be rebuilt. */
  toRepair(node: NodeId): void;
  toRebuild(node: NodeId): void;
  /** The repair of a node stops where it is, and nobody waits for it: where it stands, nothing can be done. */
  repairHalted(node: NodeId): void;
  /** What ails a node is over now, whatever its repair would have taken. */
  repairOff(node: NodeId): void;
  /** Crews work from now on at this speed: 1, or 0 while they are at home. */
  paceTurned(speed: number): void;
  /** A crew begins to repair a node, for which it takes a spare part; some of these have come. */
  crewBegins(node: NodeId): void;
  partsCame(): void;
  /** A new part is there, and can be put in only while its node is down. */
  partReady(node: NodeId, fault: FaultId): void;
  /** A node works again; `asBefore`: it may go on serving what it still holds, as if nothing had been. */
  nodeBack(node: NodeId, asBefore: boolean): void;
  /** Parts of a node that failed by a fault are new; all parts that could fail by it are; all of its parts are. */
  partsRenewed(node: NodeId, fault: FaultId): void;
  modeRenewed(node: NodeId, fault: FaultId): void;
  nodeRenewed(node: NodeId): void;
  /** Who reaches whom may have changed. On a platform, a fault may come with the index of the timelines that it follows. */
  contactTurned(timelines?: number): void;
  /** A node may have come to work or have stopped: who watches its heartbeats takes note. */
  nodeTurned(node: NodeId): void;
  /** A living node is taken for dead; it is heard again. */
  suspected(node: NodeId): void;
  heardAgain(node: NodeId): void;
  /** An experiment's partition has these sides now; null = it is over. Whether contact has turned is told afterwards. */
  divides(partition: number, sides: Sides | null): void;
  /** The heartbeats of a node come so many seconds later. */
  beatsDelayed(node: NodeId, delay: number): void;
  /** Where groups judge anew of a node: whether it may serve, whether it is at work, and whom to blame. */
  judged(node: NodeId, may: boolean, works: boolean, origin: OriginId): void;
  /** Groups want these lost nodes off, and no others any more; `origin` is why. */
  wantedOff(nodes: ReadonlySet<NodeId>, origin: OriginId): void;
  /** A node is known to be off: it serves nothing, and its slot may go elsewhere. */
  nodeOff(node: NodeId): void;
  /** Two that wrote the same are in touch again; this one goes on. What they wrote need not be reconciled any more. */
  writersMet(node: NodeId, origin: OriginId): void;
  reconcilingOff(node: NodeId): void;
}

/** What parts of a cluster ask one another. Who passes a question on answers undefined. */
export interface Gates {
  /** Does the failure of an idle spare stay unseen? */
  staysUnseen(node: NodeId): boolean;
  /** Does it still matter, once a node is declared, of which class its incident was? */
  keepsIncident(node: NodeId): boolean;
  /** Is a node down because that was planned, or taking over from one that is? Then people stand by, and it works. */
  isAttended(node: NodeId): boolean;
  /** Is a node down, or being emptied, for work that has waited for the hours in which least is asked? */
  isQuietWork(): boolean;
  /** Must what a node holds move before planned work takes it down? */
  isToBeDrained(node: NodeId): boolean;
  /** Was a slot lost by plan? */
  isPlanned(slot: SlotId): boolean;
  /** Is a slot that no node has for itself being started on one? */
  isStarting(slot: SlotId): boolean;
  /** Can a node be repaired where it stands, or replaced already? */
  mayRepair(node: NodeId): boolean | undefined;
  /** Was a node destroyed with the domain that it is in? */
  isDestroyed(node: NodeId): boolean;
  /** Is a failure domain down, or one that it lies in? */
  isDark(domain: number): boolean;
  /** To how many slots of lost sites clients still turn, though the loss is known. */
  slotsAstray(): number;
  /** How fast crews work just now: 1, or 0 while they are at home. */
  pace(): number;
  /** Is there a spare part for a repair? */
  hasPart(): boolean;
  /** A repair has ended: does the node work? If not, what comes next has begun. */
  isMended(node: NodeId): boolean;
  /** Is a lost server rebuilt from its backup instead of being repaired? */
  isRebuilt(node: NodeId): boolean;
  /** What a node holds beside a slot of its own, as a number that nodes alike have in common; 0 = nothing. */
  load(node: NodeId): number;
  /** May what a lost node holds go elsewhere? */
  mayLeave(node: NodeId): boolean;
  /** How many slots stay with lost nodes for now: until a person says that these are gone, or in case they are soon back? */
  slotsHeld(byPerson: boolean): number;
  /** Does a node lack what a lost one has written, so that nobody promotes it before that is back? */
  isBehind(node: NodeId): boolean;
  /** An idle node that works, of those `near` sees, for a slot that needs one; −1 = none. */
  spareFor(slot: SlotId, near: Near): NodeId;
  /** Writes for each node whether its group has quorum, where that depends on what went before; false = it does not. */
  count(poll: Poll): boolean;
  /** Is a living node taken for dead? */
  isSuspected(node: NodeId): boolean;
  /** Does a node send no heartbeats? Else, the share of them that leaves it well. */
  isSilent(node: NodeId): boolean;
  beatsKept(node: NodeId): number;
  /** May groups make sure that a node they have lost is off before they take over what it did? */
  canFence(): boolean;
  /** How many nodes are about to be switched off. */
  fencedNow(): number;
  /** How far the fencing of a node has come (`Shot`). */
  shotAt(node: NodeId): number;
  /** Adds seconds of downtime to what they are due to (see `Model.attribute`); true once that is done. */
  attribute(seconds: number, sums: Float64Array, from: number): true | undefined;
}

/** The nodes among which a spare is looked for. */
export interface Near {
  /** How many of them have a role. */
  count(role: number): number;
  /** Of those with a role the one to take; −1 = there is none. */
  pick(role: number): NodeId;
  /** All that might be taken as well as that one. */
  alike(role: number): readonly NodeId[];
}
