// Every rule that a finding can name. docs/reference/rules.md is generated from this file, which imports nothing.

/** error: it loses data, does not start or cannot fail over; warning: it costs downtime; note: for information. */
export type Severity = "error" | "warning" | "note";

/** What a kind of finding means in general. A finding's own text has the specifics. */
export interface Rule extends RuleTraits {
  /** The usual severity. A finding has another if its case is milder or worse. */
  readonly severity: Severity;
  /** The headline of a finding. With its severity and code, it fits in 80 columns. */
  readonly title: string;
  /** Is also the text of a finding that has no specifics. */
  readonly description: string;
  /** The usual fix, which is also that of a finding without its own. */
  readonly remedy: string;
}

interface RuleTraits {
  /** What a service with this finding lacks, for a headline that names the service: "mongo has no standby". */
  readonly missing?: string;
  /** Set if one failure takes the service down, unless the finding is only a note. */
  readonly isSinglePoint?: true;
  /** Set if it often applies to every service alike. For named files, one finding then names them all. */
  readonly mergesAcrossServices?: true;
  /** Set if it says that a service has too few instances, or may have. */
  readonly isAboutCount?: true;
  /** Set if it follows from the members that a daemon's file lists, which a deployment file may overrule. */
  readonly isAboutTopology?: true;
}

const withSeverity =
  (severity: Severity) =>
  (title: string, description: string, remedy: string, traits?: RuleTraits): Rule => ({
    severity,
    title,
    description,
    remedy,
    ...traits,
  });
const error = withSeverity("error");
const warning = withSeverity("warning");
const note = withSeverity("note");

/** The rules by code. A released code never changes, because saved checks and code scanning alerts refer to it. */
export const RULES = {
  "cannot-be-built": warning(
    "The kustomization cannot be built",
    "It lists a file or folder that does not exist, so `kustomize build` fails and it cannot be deployed.",
    "Correct the path.",
  ),
  "cannot-be-read": warning(
    "The file cannot be read",
    "The file is invalid, a template or of an unknown format, so it was not analyzed.",
    "Correct the reported line.",
  ),
  "needed-service-lost": warning(
    "A service that users need is gone",
    "Compared with the base revision, a service that users need is no longer defined or no longer runs.",
    "Restore it, or remove what refers to it.",
  ),
  "request-path-broken": warning(
    "Requests may no longer reach a service",
    "Compared with the base revision, an entry point, a route or a port on the way to a service that users need is gone or leads elsewhere.",
    "Restore it, or change both of its ends together.",
  ),
  "scaled-to-zero": error(
    "The service is scaled to 0",
    "A service that users need, or may need, has no instance.",
    "Keep it running, or remove what needs it.",
    { isAboutCount: true },
  ),
  "failover-exceeds-rto": error(
    "Failover is slower than your RTO",
    "Failover takes longer than the RTO.",
    "Shorten the detection timeout, or relax the RTO.",
  ),

  "does-not-start": error(
    "The daemon rejects this config",
    "The daemon does not start with this configuration.",
    "Correct the reported setting.",
  ),
  "files-disagree": warning(
    "Config files contradict each other",
    "Files of one cluster contradict each other.",
    "Use the same value in all of them.",
  ),
  "setting-ignored": warning(
    "A setting has no effect",
    "The daemon ignores this setting.",
    "Remove it, or move it to where it takes effect.",
  ),
  "setting-refused": error(
    "The daemon rejects a value",
    "The daemon rejects this value.",
    "Use a value in the accepted range.",
  ),
  "setting-rewritten": warning(
    "The daemon overrides a value",
    "The daemon replaces this value with another.",
    "Configure the value that is in effect.",
  ),

  "unknown-count": note(
    "The number of instances is unknown",
    "The number of instances depends on a value that is not in the files, so redundancy was not checked.",
    "Commit the value that production uses, check a Terraform plan, or set `nodes` for this service in hasim.yaml.",
    { isAboutCount: true },
  ),
  "no-standby": warning(
    "The data store has no standby",
    "The database has no standby to fail over to.",
    "Add a standby in another zone.",
    { missing: "standby", isSinglePoint: true },
  ),
  "not-spread": note(
    "Pods are not spread across nodes",
    "Nothing keeps replicas from sharing a node.",
    "Add anti-affinity or a topology spread constraint.",
    { mergesAcrossServices: true },
  ),
  "one-gateway": warning(
    "Zones share one NAT gateway",
    "Several zones depend on the NAT gateway of one zone.",
    "Run a gateway in each zone.",
  ),
  "one-host": warning(
    "One host is a single point of failure",
    "Replicas share a host and fail with it.",
    "Spread them over several hosts.",
    { isSinglePoint: true, mergesAcrossServices: true, isAboutTopology: true },
  ),
  "one-zone": warning(
    "All nodes are in one zone",
    "All nodes are in one zone and fail with it.",
    "Spread them over several zones.",
    { mergesAcrossServices: true },
  ),
  "zonal-storage": warning(
    "Storage is in one zone",
    "A storage account or file share is in one zone and fails with it.",
    "Choose zone-redundant storage.",
  ),
  "rule-selects-nothing": warning(
    "A placement rule matches no pods",
    "A placement rule matches none of the pods.",
    "Make the selector match the labels in `spec.template.metadata`.",
  ),
  "service-selects-nothing": error(
    "A Service matches no pods",
    "The selector of a Service matches none of the pods, so requests to it fail.",
    "Make the selector match the labels in `spec.template.metadata`.",
  ),
  "single-balancer": note(
    "The load balancer may not be redundant",
    "The load balancer may be a single point of failure.",
    "Run two instances with keepalived, and pass keepalived.conf along with this file.",
    { isSinglePoint: true, isAboutTopology: true },
  ),
  "single-link": note(
    "Corosync has no redundant link",
    "Corosync has only one link. Unless it is bonded across two switches, one switch failure isolates all nodes from each other.",
    "Add a link over another switch.",
    { isAboutTopology: true },
  ),
  "single-replica": warning(
    "The service has no redundancy",
    "The service has no replica that could take over.",
    "Add a replica.",
    { missing: "redundancy", isSinglePoint: true, isAboutCount: true, isAboutTopology: true },
  ),
  "single-server": warning("A backend has only one server", "A backend has only one server.", "Add a second server.", {
    isSinglePoint: true,
    isAboutTopology: true,
  }),

  "arbiter-in-majority": warning(
    "Majority writes need every data member",
    "Majority writes stall while one data member is down.",
    "Replace the arbiter with a data-bearing member.",
  ),
  "deciding-voter": warning(
    "Quorum depends on one node",
    "One node holds the deciding vote. If it fails, the rest of the cluster loses quorum.",
    "Give each node one vote and add a witness.",
  ),
  "even-voters": warning(
    "Even number of voters",
    "An even number of voters tolerates no more failures than the odd number below it.",
    "Add a voter or a witness.",
    { isAboutTopology: true },
  ),
  "expected-votes": warning(
    "expected_votes does not match the cluster",
    "expected_votes differs from the configured votes.",
    "Remove `expected_votes`.",
  ),
  "forces-new-cluster": error(
    "Every start creates a new cluster",
    "The member starts a new cluster on every start.",
    "Remove the bootstrap setting.",
  ),
  "no-spare-sentinel": warning(
    "Failover needs every sentinel",
    "Failover is impossible if a sentinel fails with the master.",
    "Add sentinels on other hosts.",
    { isAboutTopology: true },
  ),
  "node-twice": error(
    "Two nodes have the same identity",
    "Two nodes have the same identity.",
    "Give each node its own ID, name and address.",
    { isAboutTopology: true },
  ),
  "quorum-ignored": error(
    "Nodes keep running without quorum",
    "Nodes keep serving without quorum, which risks split brain.",
    "Stop service when quorum is lost.",
  ),
  "quorum-out-of-reach": error(
    "Quorum can never be reached",
    "The quorum exceeds the number of voters.",
    "Lower the quorum or add voters.",
    { isAboutTopology: true },
  ),
  "single-voter": warning("Only one voter", "The only voter is a single point of failure.", "Run three voters.", {
    isSinglePoint: true,
    isAboutTopology: true,
  }),
  "strict-without-spare": warning(
    "Losing one node blocks all writes",
    "A write needs a copy on every node, so writes block while any node is down.",
    "Add a node, or require fewer copies.",
    { isSinglePoint: true },
  ),
  "too-few-copies": error(
    "Writes need more copies than exist",
    "A write needs more copies than the cluster has, so it never succeeds.",
    "Add nodes or replicas, or require fewer copies.",
  ),
  "two-node-of-many": error(
    "two_node is set with more than two nodes",
    "two_node in a larger cluster lets a minority keep quorum.",
    "Remove `two_node`.",
  ),
  "witness-shares-fate": warning(
    "The quorum device runs on a cluster node",
    "The quorum device runs on one of the cluster nodes. If that node fails, the cluster loses both votes.",
    "Run corosync-qnetd on a host outside the cluster.",
  ),

  "fence-race": warning(
    "Both nodes can fence each other",
    "In a network partition, both nodes fence each other at the same time, and both may be powered off.",
    "Set `priority-fencing-delay=15s` and give the resources a priority, or set `pcmk_delay_base=15s` for one node.",
  ),
  "no-fence-device": error(
    "No usable fence device",
    "Fencing is enabled, but there is no device to do it.",
    "Add a power or storage fence device, or use SBD.",
  ),
  "no-fencing": error(
    "Fencing is disabled",
    "STONITH is disabled. A hung or isolated node may keep writing after another node has taken over (split brain).",
    "Enable fencing.",
  ),
  "no-watchdog": note(
    "The watchdog is disabled",
    "Without a watchdog, if Patroni is killed or hangs, the old primary keeps accepting writes after a failover (split brain).",
    "Set the watchdog to `mode: required`.",
  ),
  "stop-ignored": warning(
    "Failed stops are ignored",
    "A failed stop is treated as a success, so the resource may run on two nodes at once.",
    "Remove `on-fail=ignore` from the stop operation.",
  ),
  "two-masters": error(
    "Both nodes become VRRP master",
    "Mismatched VRRP settings make both nodes hold the virtual IP.",
    "Use the same settings on both.",
  ),
  "two-node-needs-fencing": note(
    "A 2-node cluster needs fencing",
    "A two-node cluster is safe only with fencing.",
    "Make sure that fencing is enabled. To have it checked, also pass Pacemaker's CIB.",
  ),
  "two-node-without-fencing": error(
    "2-node cluster without fencing",
    "Both nodes become active in a network partition (split brain).",
    "Enable fencing.",
  ),

  "check-only-connects": note(
    "The health check is TCP only",
    "A TCP check passes a server that hangs or returns errors.",
    "Add `option httpchk` with the path of a health endpoint.",
  ),
  "check-too-hasty": warning(
    "The health check interval is too short",
    "The health check's timeout removes healthy servers.",
    "Add a unit, as in `inter 2s`. HAProxy reads a bare number as milliseconds.",
  ),
  "health-check-unheeded": warning(
    "Auto Scaling ignores application health",
    "Instances with a dead application are never replaced.",
    "Use an application health check.",
  ),
  "no-health-check": error(
    "Servers have no health check",
    "Traffic keeps going to failed servers.",
    "Add a health check.",
  ),
  "no-monitor": warning(
    "Resources are not monitored",
    "Without a recurring monitor operation, Pacemaker does not notice when a resource fails on a healthy node.",
    "Add `op monitor interval=10s`.",
  ),
  "no-probe": note(
    "A container lacks a health probe",
    "A container gets requests while it starts or hangs.",
    "Add a readiness probe.",
    { mergesAcrossServices: true },
  ),
  "no-role-check": warning(
    "Writes can go to replicas",
    "The load balancer can send writes to replicas.",
    "Check which server is the primary.",
  ),
  "nothing-tracked": warning(
    "keepalived does not track the service",
    "keepalived tracks no script or process, so the virtual IP stays on a node whose service has failed.",
    "Track the service with a script.",
  ),
  "unknown-script": error(
    "A tracked check is not defined",
    "A tracked script is not defined before its use.",
    "Define it above the instance.",
  ),
  "weight-never-moves": error(
    "A failed check does not trigger failover",
    "A failed check cannot lower the priority enough to fail over.",
    "Remove `weight`, so that a failed check releases the virtual IP.",
  ),
  "weight-unchecked": note(
    "Failover depends on the peer's priority",
    "Failover depends on the other node's priority.",
    "Pass the other node's keepalived.conf too, so that the priorities can be compared.",
  ),

  "leftover-constraint": warning(
    "Leftover move or ban constraint",
    "A manual move or ban left a location constraint behind. It keeps a resource off a node, or moves it back and causes a second outage.",
    "Run `pcs resource clear` or `crm resource clear`.",
  ),
  "listener-bypassed": warning(
    "Clients bypass the failover group",
    "A connection string names the primary server, so its clients do not follow a failover.",
    "Connect to the failover group's listener.",
  ),
  "load-carried": note(
    "The other servers carry the load if one fails",
    "Under the given load, hardly any request fails while one server is down.",
    "None is needed.",
  ),
  "load-inconclusive": warning(
    "The other servers may not carry the load",
    "They do in the model, but the load balancer has a setting that could change that and is not modeled, such as unequal weights or sticky sessions.",
    "Run a real drill, and pass its log to `hasim drill --measured`.",
  ),
  "manual-region-failover": note(
    "Failover to the other region is manual",
    "The secondary database takes over only when an operator starts the failover.",
    'Alert on the outage and rehearse the failover. With `mode = "Automatic"`, Microsoft starts it, but after an hour at the earliest.',
  ),
  "no-automatic-failover": error(
    "No automatic failover",
    "No node takes over without an operator.",
    "Enable failover and allow promotion.",
    { isSinglePoint: true },
  ),
  "no-restart": warning(
    "Containers are not restarted",
    "A container stays down after a crash or reboot.",
    "Set a restart policy.",
    { mergesAcrossServices: true },
  ),
  "no-room": warning(
    "No headroom for a node failure",
    "The remaining nodes cannot hold the pods of a failed node.",
    "Add capacity or relax placement rules.",
    { mergesAcrossServices: true },
  ),
  "node-in-standby": warning(
    "A node is in standby or maintenance",
    "A node in standby or maintenance mode cannot take over resources.",
    "Run `pcs node unstandby` or `pcs node unmaintenance`. With crmsh, run `crm node online` or `crm node ready`.",
  ),
  "down-now": error(
    "The service is down now",
    "In the output of `kubectl get`, none of the workload's pods is ready.",
    "Find the cause with `kubectl describe pod`. If this `status` is out of date, export it again or delete it.",
  ),
  "pods-not-ready": warning(
    "Some pods are not ready",
    "In the output of `kubectl get`, the workload has fewer ready pods than it should.",
    "Find the cause with `kubectl describe pod`. If this `status` is out of date, export it again or delete it.",
  ),
  "node-not-ready": warning("Nodes are not Ready", "Some nodes are not ready.", "Repair or remove them."),
  "not-for-a-swarm": note(
    "The restart condition is invalid in Swarm",
    "A swarm would reject this restart condition.",
    "Use none, on-failure or any.",
  ),
  "overload-collapse": warning(
    "The loss of a server starts a lasting overload",
    "Under the given load, queues outgrow the timeout, and requests still fail after the server is back.",
    "Limit the requests at each server and their time in the queue, or add servers.",
  ),
  "port-taken": warning(
    "Replicas publish the same host port",
    "Replicas publish the same host port, so only one starts.",
    "Put a proxy in front of the replicas, and publish only its port.",
  ),
  "rejoins-by-hand": warning(
    "The old primary does not rejoin on its own",
    "After a failover, there is no standby until an operator registers the old primary.",
    "Set `AUTOMATED_REGISTER=true`, unless you want to inspect the old primary's data first.",
  ),
  "restarts-end": note(
    "Restart attempts are limited",
    "The service is not restarted after max_attempts.",
    "Remove `max_attempts`.",
    { mergesAcrossServices: true },
  ),
  "requests-not-retried": note(
    "Failed requests are not retried",
    "A request to a failed server is not passed to another server.",
    "Allow retries on the next server.",
  ),
  "resources-not-grouped": warning(
    "Related resources can run on different nodes",
    "No group or colocation keeps an address or file system on the node of its service. Pacemaker spreads unrelated resources over the nodes, and moves them one by one.",
    "Put the resources of a service in one group, in the order in which they start: `pcs resource group add GROUP FIRST SECOND`.",
  ),
  "resources-not-ordered": warning(
    "Resources can start in the wrong order",
    "No group or order constraint mounts a file system before its service starts, so the start can fail after a failover.",
    "Add `pcs constraint order FILESYSTEM then SERVICE`, or put both in one group.",
  ),
  "restart-only-on-failure": warning(
    "Containers are restarted only after an error",
    "With on-failure, a container stays down after a clean exit, and may stay down after a reboot.",
    "Use unless-stopped.",
    { mergesAcrossServices: true },
  ),
  "slow-connect-timeout": warning(
    "Requests to a lost host wait too long",
    "The proxy waits for a long connect timeout before it tries another server.",
    "Shorten the connect timeout.",
  ),
  "sessions-not-cut": warning(
    "Sessions stay on a failed primary",
    "Sessions stay on a failed primary until they time out.",
    "Add `default-server on-marked-down shutdown-sessions`.",
  ),
  "stays-on-lost-node": warning(
    "Pods get stuck on a failed node",
    "A pod cannot move until its failed node returns or is deleted.",
    "Power off failed nodes and taint them with `node.kubernetes.io/out-of-service`, unless your cloud provider deletes them.",
    { mergesAcrossServices: true },
  ),
  unmanaged: warning(
    "Resources are unmanaged",
    "Pacemaker does not restart or move an unmanaged resource.",
    "Remove `is-managed=false` or `maintenance=true` when the maintenance is done.",
  ),
  unschedulable: error(
    "Pods cannot be scheduled",
    "The nodes cannot hold all pods.",
    "Add nodes that can run these pods, or relax their requests and placement rules.",
  ),

  "deploy-downtime": warning(
    "Every deploy is an outage",
    "A rollout stops all old pods before a new one is ready.",
    "Use a rolling update that keeps a pod serving.",
  ),
  "killed-while-starting": error(
    "A probe kills pods while they start",
    "A liveness or startup probe gives up before the container has started.",
    "Add a startup probe that allows for the slowest start.",
  ),
  "webhook-blocks-itself": error(
    "A webhook blocks its own pods",
    "While an admission webhook is down, it rejects the pods that would bring it back.",
    "Exempt the webhook's own namespace.",
  ),

  "budget-blocks-drain": error(
    "A PodDisruptionBudget blocks node drains",
    "A PodDisruptionBudget blocks every node drain.",
    "Use a single PodDisruptionBudget that allows at least one eviction.",
  ),
  "no-budget": note(
    "No PodDisruptionBudget",
    "A drain can evict all pods at once.",
    "Add a PodDisruptionBudget with `maxUnavailable: 1`.",
    { mergesAcrossServices: true },
  ),

  "data-not-kept": warning(
    "Data is not on a persistent volume",
    "Data is lost when the container is replaced.",
    "Mount a persistent volume.",
  ),
  "database-replaced": error(
    "The plan destroys a database",
    "Applying the plan destroys a database and its data.",
    "Revert the change that forces the replacement. Add `lifecycle { prevent_destroy = true }` to block such plans.",
  ),
  "no-backups": error(
    "The database has no backups",
    "The database has no automatic backups.",
    "Set a backup retention period.",
  ),
  "unclean-election": warning(
    "A stale replica can become the leader",
    "A replica that is out of sync can become the leader of a partition, which loses acknowledged messages.",
    "Set `unclean.leader.election.enable` to false, unless availability matters more than these messages.",
  ),
  "unreplicated-topics": error(
    "Topics have only one replica",
    "A partition with one replica is unavailable while its broker is down.",
    "Use a replication factor of 3.",
    { isSinglePoint: true },
  ),
  "survivors-overloaded": warning(
    "The other servers cannot carry the load",
    "Under the given load, requests fail or pile up while one server is down.",
    "Add servers.",
  ),
  "two-copies": warning(
    "Data has only two copies",
    "While one copy is down, writes go to a single disk.",
    "Keep three copies.",
  ),
  "volume-stays-behind": warning(
    "A local volume does not follow its service",
    "A local volume does not follow its service to another node.",
    "Pin it to its node with `constraints: [node.hostname == NAME]`, or use a volume driver for shared storage.",
    { mergesAcrossServices: true },
  ),
} satisfies Record<string, Rule>;

export type RuleCode = keyof typeof RULES;

/** Finds the rule of a code in a result. A check that another version saved may have a code without one. */
export const findRule = (code: string): Rule | undefined =>
  Object.hasOwn(RULES, code) ? RULES[code as RuleCode] : undefined;
