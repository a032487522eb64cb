/** What a kind of finding means in general, and how it is usually fixed. A finding's own text has the specifics. */
export interface ConfigRuleDescription {
  readonly description: string;
  readonly fix: string;
}

const RULES: Readonly<Record<string, readonly [description: string, fix: string]>> = {
  "cannot-be-read": [
    "The file is invalid or of an unknown format, so it was not analyzed.",
    "Correct the reported line.",
  ],
  "failover-exceeds-rto": ["Failover takes longer than the RTO.", "Shorten the detection timeout, or relax the RTO."],

  "does-not-start": ["The daemon does not start with this configuration.", "Correct the reported setting."],
  "files-disagree": ["Files of one cluster contradict each other.", "Use the same value in all of them."],
  "setting-ignored": ["The daemon ignores this setting.", "Remove it, or move it to where it takes effect."],
  "setting-refused": ["The daemon rejects this value.", "Use a value in the accepted range."],
  "setting-rewritten": ["The daemon replaces this value with another.", "Configure the value that is in effect."],

  "no-standby": ["The database has no standby to fail over to.", "Add a standby in another zone."],
  "not-spread": ["Nothing keeps replicas from sharing a node.", "Add anti-affinity or a topology spread constraint."],
  "one-gateway": ["Several zones depend on the NAT gateway of one zone.", "Run a gateway in each zone."],
  "one-host": ["Replicas share a host and fail with it.", "Spread them over several hosts."],
  "one-zone": ["All nodes are in one zone and fail with it.", "Spread them over several zones."],
  "rule-selects-nothing": ["A placement rule matches none of the pods.", "Match the selector to the pods' labels."],
  "single-balancer": [
    "The load balancer may be a single point of failure.",
    "Run a second one with a floating address.",
  ],
  "single-link": ["Cluster traffic depends on one network link.", "Add a link over another switch."],
  "single-replica": ["The service has no replica that could take over.", "Add a replica."],
  "single-server": ["A backend has only one server.", "Add a second server."],

  "arbiter-in-majority": [
    "Majority writes stall while one data member is down.",
    "Replace the arbiter with a data member.",
  ],
  "deciding-voter": [
    "The cluster loses quorum with one particular node.",
    "Give each node one vote and add a witness.",
  ],
  "even-voters": ["An even number of voters tolerates no more failures than one fewer.", "Add a voter or a witness."],
  "expected-votes": ["expected_votes differs from the configured votes.", "Remove expected_votes."],
  "forces-new-cluster": ["The member starts a new cluster on every start.", "Remove the bootstrap setting."],
  "no-spare-sentinel": ["Failover is impossible if a sentinel fails with the master.", "Add sentinels on other hosts."],
  "node-twice": ["Two nodes have the same identity.", "Give each node its own ID, name and address."],
  "quorum-ignored": [
    "Nodes keep serving without quorum, which risks split brain.",
    "Stop service when quorum is lost.",
  ],
  "quorum-out-of-reach": ["The quorum exceeds the number of voters.", "Lower the quorum or add voters."],
  "single-voter": ["The only voter is a single point of failure.", "Run three voters."],
  "strict-without-spare": [
    "Strict synchronous mode blocks writes while one of two nodes is down.",
    "Add a third node.",
  ],
  "two-node-of-many": ["two_node in a larger cluster lets a minority keep quorum.", "Remove two_node."],
  "witness-shares-fate": ["The quorum device fails together with a node.", "Move it to a separate host."],

  "fence-race": ["Two nodes can fence each other at the same time.", "Add a fencing delay on one side."],
  "no-fence-device": ["Fencing is enabled, but there is no device to do it.", "Configure a fence device."],
  "no-fencing": ["Without fencing, a hung or isolated node can keep writing.", "Enable fencing."],
  "no-watchdog": ["A primary whose manager hangs keeps writing after failover.", "Enable the watchdog."],
  "stop-ignored": ["A failed stop counts as success, so a resource can run twice.", "Remove on-fail=ignore."],
  "two-masters": ["Mismatched VRRP settings make both nodes hold the address.", "Use the same settings on both."],
  "two-node-needs-fencing": ["A two-node cluster is safe only with fencing.", "Verify that fencing is enabled."],
  "two-node-without-fencing": ["Both nodes serve during a partition: split brain.", "Enable fencing."],

  "check-only-connects": [
    "A TCP check passes a server that hangs or returns errors.",
    "Use an application-level check.",
  ],
  "check-too-hasty": ["The health check's timeout removes healthy servers.", "Lengthen the check interval."],
  "health-check-unheeded": [
    "Instances with a dead application are never replaced.",
    "Use an application health check.",
  ],
  "no-health-check": ["Traffic keeps going to failed servers.", "Add a health check."],
  "no-monitor": ["Failures of a resource go undetected.", "Add a recurring monitor operation."],
  "no-probe": ["A container gets requests while it starts or hangs.", "Add a readiness probe."],
  "no-role-check": ["The load balancer can send writes to replicas.", "Check which server is the primary."],
  "nothing-tracked": ["The address stays on a node whose service has died.", "Track the service with a script."],
  "unknown-script": ["A tracked script is not defined before its use.", "Define it above the instance."],
  "weight-never-moves": ["A failed check cannot lower the priority enough to fail over.", "Increase the weight."],
  "weight-unchecked": ["Failover depends on the other node's priority.", "Check both nodes' files together."],

  "leftover-constraint": ["A constraint from a manual move or ban is still in force.", "Clear the constraint."],
  "no-automatic-failover": ["No node takes over without an operator.", "Enable failover and allow promotion."],
  "no-restart": ["A container stays down after a crash or reboot.", "Set a restart policy."],
  "no-room": ["The remaining nodes cannot hold the pods of a failed node.", "Add capacity or relax placement rules."],
  "node-in-standby": ["A node in standby or maintenance takes over nothing.", "Bring it back online."],
  "node-not-ready": ["Some nodes are not ready.", "Repair or remove them."],
  "not-for-a-swarm": ["A swarm would reject this restart condition.", "Use none, on-failure or any."],
  "port-taken": ["Replicas publish the same host port, so only one starts.", "Remove the fixed host port."],
  "rejoins-by-hand": ["After failover there is no standby until an operator acts.", "Enable automatic registration."],
  "restarts-end": ["The service is not restarted after max_attempts.", "Remove max_attempts."],
  "sessions-not-cut": ["Sessions stay on a failed primary until they time out.", "Close them when it is marked down."],
  "stays-on-lost-node": [
    "A pod cannot move until its failed node returns or is deleted.",
    "Fence and remove failed nodes.",
  ],
  unmanaged: ["An unmanaged resource is neither restarted nor moved.", "Return it to managed mode."],
  unschedulable: ["The nodes cannot hold all pods.", "Add nodes, or relax requests and placement rules."],

  "budget-blocks-drain": ["A disruption budget blocks every node drain.", "Use one budget that allows an eviction."],
  "no-budget": ["A drain can evict all pods at once.", "Add a PodDisruptionBudget."],

  "data-not-kept": ["Data is lost when the container is replaced.", "Mount a persistent volume."],
  "database-replaced": [
    "Applying the plan destroys a database and its data.",
    "Avoid the change that forces replacement.",
  ],
  "no-backups": ["The database has no automatic backups.", "Set a backup retention period."],
  "volume-stays-behind": ["A local volume does not follow its service to another node.", "Use shared storage."],
};

const FALLBACK_RULE = [
  "The configuration puts availability at risk.",
  "Apply the change that the finding names.",
] as const;

/** Describes the rule behind a finding's code. The description does not depend on the files that were checked. */
export function describeConfigReviewRule(code: string): ConfigRuleDescription {
  const [description, fix] = RULES[code] ?? FALLBACK_RULE;
  return { description, fix };
}
