import { CUT_KINDS, type CutKind, type OldPrimary } from "../cluster/membership/isolation/partitionHandling.js";
import type { FaultKind } from "./protocol.js";
import type { Platform } from "./registry.js";
import type { SettingsOf } from "./shared/settings/defaults.js";

/** Who may serve on a platform when its nodes cannot all reach each other. How long it takes is in the platform's incident model. */
export interface PartitionRules {
  /** Who decides: a majority of the nodes, each side for itself, or something outside the nodes, named as a sentence would name it. */
  readonly decidedBy: "majority" | "nobody" | { readonly arbiter: string };
  readonly oldPrimary: OldPrimary;
  /** True if an operator has to reconcile the data after two writers. Otherwise the old primary steps back by itself. */
  readonly needsReconciling?: boolean;
  /** True if the platform's quorum can be configured, or turned off, so that the scenario's `quorum:` applies as it is written. */
  readonly hasConfigurableQuorum?: boolean;
  /** What the platform leaves open, if it does not settle who writes. Continues a sentence that begins with its name. */
  readonly leavesOpen?: string;
  /** True if a provider runs the arbiter and the fencing as part of the service. */
  readonly isManaged?: boolean;
  /** True if the platform switches a lost node off, so that each node needs a fence device. */
  readonly usesFenceDevices?: boolean;
  /** Settings with which the old primary stops, where the defaults let it write on. */
  readonly singleWriterSettings?: Readonly<Record<string, string>>;
}

/** The nodes vote. If the platform's settings count more voters than there are nodes, the others break ties from outside. */
const voting = (voters: number, nodes: number): PartitionRules["decidedBy"] =>
  voters > nodes ? { arbiter: "the votes outside the nodes (platform.settings)" } : "majority";

/** A write needs a majority, so the minority side cannot write. */
const consensus = (): PartitionRules => ({ decidedBy: "majority", oldPrimary: "stops" });

const arbitrated = (arbiter: string, oldPrimary: OldPrimary = "stops"): PartitionRules => ({
  decidedBy: { arbiter },
  oldPrimary,
});

const balanced = (): PartitionRules => arbitrated("the load balancer");
/** With dynamic quorum the larger side goes on, down to the last node. A pair is taken to have a witness. */
const windowsCluster = (): PartitionRules => arbitrated("the quorum witness");
const managed = (): PartitionRules => ({ ...arbitrated("the provider's control plane"), isManaged: true });

/** For software that tracks membership and has no say in what runs on it. */
const membershipOnly = (decidedBy: PartitionRules["decidedBy"], leavesOpen: string): PartitionRules => ({
  decidedBy,
  oldPrimary: "stopsWithoutQuorum",
  needsReconciling: true,
  hasConfigurableQuorum: true,
  leavesOpen,
});
const ONLY_MEMBERSHIP = "only tracks membership, and cannot say whether a node that is cut off stops writing";

/**
 * Derived from what each platform's own file says about its old primary, unless a comment names a source. Unlike the timing, these rules
 * are not validated against measured daemons.
 */
const RULES: { readonly [Name in Platform]: (settings: SettingsOf<Name>, nodes: number) => PartitionRules } = {
  etcd: consensus,
  consul: consensus,
  zookeeper: consensus,
  kafka: consensus,
  mongodb: consensus,
  "nomad-servers": consensus,
  elasticsearch: consensus,
  rabbitmq: consensus,
  nats: consensus,
  cockroachdb: consensus,
  "innodb-cluster": consensus,
  ceph: consensus,
  galera: consensus,
  akka: consensus,
  vault: ({ storage, servers }, nodes) =>
    storage === "raft" ? { decidedBy: voting(servers, nodes), oldPrimary: "stops" } : arbitrated("Consul"),
  patroni: () => arbitrated("the store of the leader key"),
  "pg-auto-failover": () => arbitrated("the monitor"),
  // The primary lease gates promotion and does not fence (CloudNativePG 1.30 release notes).
  cloudnativepg: ({ isolationCheck }) =>
    arbitrated("the Kubernetes API server", isolationCheck ? "stops" : "keepsWriting"),
  // A standby needs to see most of the standbys, which in a pair is itself (repmgrd-physical.c, do_election).
  repmgr: (_, nodes) => ({
    decidedBy: nodes > 2 ? "majority" : "nobody",
    oldPrimary: "keepsWriting",
    needsReconciling: true,
  }),
  orchestrator: () => ({ ...arbitrated("Orchestrator", "keepsWriting"), needsReconciling: true }),
  sentinel: () => arbitrated("a majority of the sentinels", "keepsWriting"),
  // A master refuses writes once it has missed the majority for the node timeout, which is before its replica is promoted.
  "redis-cluster": () => arbitrated("a majority of the masters"),
  keepalived: () => ({ decidedBy: "nobody", oldPrimary: "keepsWriting" }),
  pacemaker: ({ ring, quorum, fencing }, nodes) => ({
    decidedBy: {
      majority: voting(ring.nodes, nodes),
      qdevice: { arbiter: "the quorum device" },
      two_node: fencing > 0 ? { arbiter: "the fence device" } : ("nobody" as const),
    }[quorum],
    oldPrimary: fencing > 0 ? "stops" : "stopsWithoutQuorum",
    usesFenceDevices: fencing > 0,
    needsReconciling: true,
    hasConfigurableQuorum: true,
  }),
  proxmox: (settings, nodes) => ({ decidedBy: voting(settings.nodes, nodes), oldPrimary: "stops" }),
  windows: windowsCluster,
  "sql-server": windowsCluster,
  vsphere: () => arbitrated("the heartbeat datastores"),
  // The pod runs on until its kubelet hears of the eviction. A volume is detached, or its node switched off, before it moves.
  kubernetes: ({ workload, freedBy }) => {
    const runsTwice = workload === "deployment" || (workload === "statefulset" && freedBy !== "outOfServiceTaint");
    return {
      ...arbitrated("the control plane", runsTwice ? "keepsWriting" : "stops"),
      usesFenceDevices: freedBy === "outOfServiceTaint",
      singleWriterSettings: { workload: "statefulset", freedBy: "outOfServiceTaint" },
    };
  },
  nomad: () => arbitrated("the Nomad servers", "keepsWriting"),
  haproxy: balanced,
  nginx: balanced,
  "aws-alb": balanced,
  rds: managed,
  aurora: managed,
  corosync: (settings, nodes) => membershipOnly(voting(settings.nodes, nodes), ONLY_MEMBERSHIP),
  serf: () => membershipOnly("nobody", ONLY_MEMBERSHIP),
  cassandra: () => ({
    ...membershipOnly(
      "nobody",
      "leaves it to the consistency level of each write whether both sides of a partition accept it",
    ),
    needsReconciling: false,
  }),
};

/** The partition rules of a platform with these settings, on a cluster of so many nodes. */
export const findPartitionRules = (platform: Platform, settings: object, nodes: number): PartitionRules =>
  (RULES[platform] as (settings: object, nodes: number) => PartitionRules)(settings, nodes);

/** Whether a fault cuts a node off from the network. */
export const isCut = (fault: FaultKind): fault is CutKind => CUT_KINDS.some((kind) => kind === fault);

/**
 * Whether a failover after such a cut leaves two writers; null if the platform leaves that open. A node whose link is down gets no
 * writes, so it counts only if it is still a primary when it comes back.
 */
export function leavesTwoWriters(
  { oldPrimary, needsReconciling = false, leavesOpen }: PartitionRules,
  cut: CutKind,
): boolean | null {
  if (leavesOpen) return null;
  return oldPrimary !== "stops" && (cut === "partition" || needsReconciling);
}
