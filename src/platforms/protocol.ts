import type { EvictionRule } from "../cluster/failover/evictionRule.js";
import type { Model } from "../kernel/model.js";
import type { HasClients } from "./shared/clients/clientsSettings.js";
import type { ClientsWay } from "./shared/clients/clientsWay.js";
import type { Absence } from "./shared/incident/absences.js";
import type { DiskFault } from "./shared/incident/disk.js";

/**
 * What befalls the node that leads or serves. The host of a killed process stays up and refuses connections at once; a
 * lost host answers nothing; a partition cuts off the network of one that goes on working; a frozen process keeps its
 * connections; a stop is in good order. Of two processes that watch one another, the database alone may be killed or frozen, or
 * the agent alone killed, or the parent first. The link between a healthy node and the store that holds its lease may be cut.
 */
export type FaultKind =
  | "kill"
  | "hostLoss"
  | "partition"
  | "stop"
  | "freeze"
  | "linkDown"
  | "databaseKill"
  | "databaseFreeze"
  | "agentKill"
  | "parentKill"
  | "dcsCut"
  | DiskFault;

/** The faults of a whole node, which most platforms support, in the order in which messages list them. */
export const NODE_FAULTS: readonly FaultKind[] = ["kill", "stop", "hostLoss", "freeze", "partition", "linkDown"];

/** Members that may be away, and how they may come to be. */
export interface Members {
  readonly names: readonly string[];
  readonly faults: readonly Absence["kind"][];
}

/**
 * What a cluster software does between a fault and the service restored, as a small model of its own: the same
 * mechanism is played in a drill and distilled into laws for the years.
 */
export interface Protocol<Settings> {
  readonly faults: readonly FaultKind[];
  /** Those that strike no node, last as long as a drill says, and may be ridden out: the service is up until it suffers. */
  readonly passing?: readonly FaultKind[];
  /** Those of `faults` that may also be over soon, `lasts` seconds later: what was struck goes on where it stopped. */
  readonly ending?: readonly FaultKind[];
  /** Those after which the service comes back on the node that was struck. */
  readonly inPlace?: readonly FaultKind[];
  /**
   * The fault after whose declaration nothing is left but to start: so it
   * also starts what waited for a node; left out where the scenario says how.
   */
  readonly startsAsAfter?: FaultKind;
  /** Settings that apply when planned work stops a node, such as a switchover in place of a deleted pod. */
  readonly plannedWork?: Partial<Settings>;
  /** True: by plan it moves what a node does while that runs. */
  readonly movesRunning?: boolean;
  /** When it moves nothing from a zone in which many nodes are lost; left out where it always does. */
  readonly evictions?: EvictionRule;
  /**
   * The model of one incident. It begins in the steady state at the instant of the fault, marks DETECTED when the
   * cluster has declared it and RESTORED when the service is served again, and is down until then. Seconds throughout.
   * `lasts`: when a fault that is passing or ending is over; never unless told. `absences`: members that are away meanwhile.
   */
  incident(settings: Settings, fault: FaultKind, lasts?: number, absences?: readonly Absence[]): Model;
  /** The members that may be away while it recovers, by name; left out where none has a say in that. */
  members?(settings: Settings): Members;
  /** The way of its clients, where more than `settings.clients` says so. */
  clients?(settings: Settings & HasClients, fault: FaultKind): ClientsWay;
}

const SILENT: readonly FaultKind[] = ["hostLoss", "partition", "linkDown", "freeze", "databaseFreeze", "diskSlow"];

/** Does what was struck answer nothing from then on, not even with a refusal? */
export const isSilent = (fault: FaultKind): boolean => SILENT.includes(fault);
