import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { Place, PlacedServers } from "../failureDomains/place.js";
import type { ReplicaSpreadSpec } from "../failureDomains/replicaSpread.js";
import type { NetworkElementFailureSpec } from "../network/networkSpec.js";
import type { StorageHosts } from "../storage/storageHostsSpec.js";
import type { CorosyncConfQuorumSettings, QdeviceSettings } from "./corosync/votequorumSettings.js";

/** Which nodes may serve when not all of them can reach each other. */
export interface QuorumSpec {
  /**
   * `majority`: more than half of all votes. `votequorum`: Corosync's rules. `dynamic`: Windows dynamic quorum.
   * `autopilot`: Consul's Autopilot. `none`: every group keeps serving as if it were alone.
   */
  readonly policy: "majority" | "votequorum" | "dynamic" | "autopilot" | "none";
  /**
   * If true, a write commits only when a majority has it, as in Raft, so a leader stops being a writer the moment it is
   * cut off and needs no fencing. If false, a node serves until it is stopped.
   */
  readonly commits: boolean;
  /**
   * The no-quorum policy: a group without quorum stops its work, keeps it but starts nothing new, or ignores quorum.
   */
  readonly whenLost: "stop" | "freeze" | "ignore";
  /** Time from detecting the loss of quorum until the work is stopped. */
  readonly stop: Distribution;
  /** Votes of each node. Default: one each. */
  readonly votes?: readonly number[] | undefined;
  /** Index of the tie-breaker rack. In an even split, the half with most of this rack's nodes keeps quorum. */
  readonly tieBreaker?: number | undefined;
  /**
   * The witness. With `votequorum` it is the quorum device's daemon. With `dynamic` it votes only if that makes the
   * total odd.
   */
  readonly witness?: WitnessSpec | undefined;
  readonly votequorum?: VotequorumSpec | undefined;
  readonly autopilot?: AutopilotSpec | undefined;
}

/** How Consul's Autopilot manages the set of voters. */
interface AutopilotSpec {
  /** How long a change must be stable before votes follow it (server_stabilization_time). */
  readonly stable: Distribution;
  /** If true, one server per zone votes and the others are non-voting standbys. */
  readonly redundancyZones: boolean;
}

/** Returns whether quorum under this policy depends on earlier events, and not only on the current state. */
export const isHistoryDependentQuorum = ({ policy }: Pick<QuorumSpec, "policy">): boolean =>
  policy !== "majority" && policy !== "none";

/**
 * Corosync's votequorum options, apart from the nodes' votes. The quorum device takes its availability, reachability
 * and votes from the witness.
 */
export interface VotequorumSpec extends Omit<CorosyncConfQuorumSettings, "votes" | "device"> {
  /** Time from the last loss of a member until expected votes are recalculated (last_man_standing_window). */
  readonly window: Distribution;
  readonly device?: Omit<QdeviceSettings, "votes"> | undefined;
}

/** A vote outside the nodes, such as a small machine, a disk or a cloud share. */
export interface WitnessSpec extends NetworkElementFailureSpec, Place {
  readonly votes: number;
  /**
   * Index of the witness's rack, through whose switch it is reached. If absent, it is at an independent location that
   * all nodes reach.
   */
  readonly rack?: number | undefined;
  /** Which group gets its votes: the largest, or the one with nodes of the first rack. */
  readonly grants: "largest" | "first";
}

/** How many nodes a platform needs in order to serve at all, whether or not they hold any work. */
export interface RequiredNodesSpec {
  /** The fewest nodes that must be up.  */
  readonly minimum: number;
  /** How many of the nodes, counting from the last, only vote. In an experiment, no write needs them. */
  readonly arbiters?: number;
  /** Set if they must also have a majority of votes whose number shrinks as nodes leave. */
  readonly shrinking?: ShrinkingQuorumSpec | undefined;
  /** Set if it matters in which zones they are, because replicas are spread over those. */
  readonly spread?: ReplicaSpreadSpec | undefined;
  /**
   * The place of each vote outside the nodes that has one, and how many nodes make a majority with all outside
   * votes.
   */
  readonly outsideVoters?: OutsideVotersSpec | undefined;
  readonly coordinators?: CoordinatorsSpec | undefined;
  /** The machines that hold the shared storage, if it is lost or cut off together with some of the nodes. */
  readonly copies?: StorageHosts | undefined;
}

interface OutsideVotersSpec {
  readonly places: readonly Place[];
  readonly nodesNeeded: number;
}

/** Servers besides the nodes without which no node fails over. */
interface CoordinatorsSpec extends PlacedServers {
  readonly whenLost: CoordinatorLossEffect;
  /** True if `places` lists all of them, and clients cannot find the service unless one is up. */
  readonly areAskedByClients?: boolean;
}

/** Whether a cluster without its coordinators stops, stops once any node is down too, or only cannot fail over. */
export type CoordinatorLossEffect = "stops" | "stopsOnNodeLoss" | "noFailover";

interface ShrinkingQuorumSpec {
  /** True if a node that is shut down gracefully gives up its vote. */
  readonly removesStopped: boolean;
  /** True if a majority takes away the votes of failed nodes, once it has detected all of them. */
  readonly removesFailed: boolean;
  /** Votes outside the nodes, which fail only as `outsideVoters` says. */
  readonly outsideVotes: number;
}

/**
 * Whether only one side of a partition can have quorum, and a primary on another side stops writing as soon as it
 * notices.
 */
export function stopsAtOnce({ policy, votequorum, whenLost, stop }: QuorumSpec): boolean {
  const needsMajority = policy !== "none" && !votequorum?.twoNode && !votequorum?.lastManStanding;
  return needsMajority && whenLost === "stop" && stop.mean === 0;
}
