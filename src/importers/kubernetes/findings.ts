import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type {
  ConfigFinding,
  FindingBeforeAfterSpec,
  ImportedService,
  ImportedServicePatch,
} from "../shared/importedService.js";
import { checkVoterCount } from "../shared/quorumService.js";
import {
  assignZonesRoundRobin,
  buildZoneFailureDomains,
  checkAllNodesInOneZone,
  extractLeadingIdentifier,
  singleReplicaFinding,
} from "../shared/replicaZonesAndFindings.js";
import { HOSTNAME_LABEL_KEY, ZONE_LABEL_KEYS } from "./nodes.js";
import type { PodPlacement } from "./placement.js";
import { findSelectorNotMatchingOwnPods } from "./schedulingRules.js";
import type { KubernetesWorkload } from "./workloads.js";

/** A workload with its placement and the service built from it. */
type PlacedWorkload = KubernetesWorkload & PodPlacement & { readonly service: ImportedService };
type MaybeFinding = ConfigFinding | false | undefined;

export const listKubernetesWorkloadFindings = (workload: PlacedWorkload): ConfigFinding[] =>
  flattenAndDropFalsy<ConfigFinding>(
    checkSchedulable(workload) || checkHeadroom(workload),
    checkBudgetBlocksDrain(workload),
    checkPersistence(workload),
    checkSingleHost(workload) || checkSinglePod(workload) || checkSpreadSelector(workload) || checkSpread(workload),
    checkZones(workload),
    checkStuckOnLostNode(workload),
    checkEvenVoters(workload),
    checkProbes(workload),
    checkBudgetExists(workload),
  );

/** Builds a change to `count` pods, each on its own node. */
function withPods({ nodes, zones }: PlacedWorkload, count: number, need = 1): ImportedServicePatch {
  const enough = Math.max(nodes.value, count, 2);
  const domains = buildZoneFailureDomains(assignZonesRoundRobin(enough, zones));
  const pods = { count, need, perNode: 1, spread: domains.length > 1 ? "preferred" : undefined };
  return { design: "placesPods", domains, fields: { nodes: enough, pods } };
}

/** Builds the effect of pods sharing one node, where they fail together like a single pod. */
function buildSharedNodeEffect(workload: PlacedWorkload): FindingBeforeAfterSpec {
  const { service, nodes, replicas } = workload;
  if (service.design === "standbysFollow")
    return {
      metric: "downtime",
      conditions: { domains: [{ name: "node", kind: "host", nodes: replicas.value }] },
      fixed: { domains: [] },
    };
  const fixed = withPods(workload, Math.max(2, replicas.value), Number(service.fields["pods.need"]?.value ?? 1));
  return { metric: "downtime", conditions: nodes.value > 1 ? withPods(workload, 1) : {}, fixed };
}

const checkSchedulable = ({ name, at, replicas, podCapacity }: PlacedWorkload): MaybeFinding =>
  podCapacity < replicas.value && {
    code: "unschedulable",
    severity: "error",
    at: replicas.at ?? at,
    text: `${name} needs ${formatCountWithNoun(replicas.value, "pod")}, but taints, selectors, affinity and resource requests leave room for ${podCapacity === 0 ? "none" : `only ${podCapacity}`}.`,
    change: "Add nodes that can run these pods, or relax their requests and placement rules.",
  };

function checkHeadroom({
  name,
  container,
  replicas,
  eligible,
  nodes,
  perNode,
  scarceResource,
  service,
}: PlacedWorkload): MaybeFinding {
  const isFull = perNode.value * (nodes.value - 1) < replicas.value;
  if (eligible.length === 0 || service.design !== "placesPods" || !(scarceResource || isFull)) return false;
  const reason = scarceResource
    ? `the other nodes have too little free ${scarceResource === "cpu" ? "CPU" : scarceResource}`
    : "the other nodes cannot run any more of them";
  const full = { count: nodes.value, need: nodes.value, perNode: 1 };
  return {
    code: "no-room",
    severity: scarceResource ? "warning" : "note",
    at: perNode.at ?? container.get("resources").at,
    text: `If a node fails, pods of ${name} may stay Pending, because ${reason}. The estimate counts any missing pod as downtime.`,
    change: scarceResource ? "Add a node, or lower the resource requests." : "Add a node.",
    effect: {
      metric: "downtime",
      conditions: { domains: [], fields: { pods: full } },
      fixed: { fields: { nodes: nodes.value + 1 } },
    },
  };
}

function checkBudgetBlocksDrain({ name, replicas, budgets: [budget, second] }: PlacedWorkload): MaybeFinding {
  const base = { code: "budget-blocks-drain", severity: "error" } as const;
  if (second) {
    const text = `Two PodDisruptionBudgets select the pods of ${name}. Kubernetes refuses to evict such pods, so draining their nodes never finishes.`;
    return { ...base, at: second.at, text, change: "Keep only one PodDisruptionBudget for these pods." };
  }
  return (
    budget?.value === replicas.value && {
      ...base,
      at: budget.at,
      text: `The PodDisruptionBudget's ${budget.origin} requires ${budget.value} of ${formatCountWithNoun(replicas.value, "pod")} of ${name} to stay up. No pod can be evicted, so node drains and upgrades hang.`,
      change: "Use `maxUnavailable: 1` instead.",
    }
  );
}

const EPHEMERAL_VOLUMES = ["emptyDir", "configMap", "secret", "projected", "downwardAPI"];

const checkPersistence = ({ name, manifest, pod, container, software }: PlacedWorkload): MaybeFinding =>
  software.hasData &&
  !software.isCache &&
  !container.get("command").exists &&
  !manifest.spec.get("volumeClaimTemplates").exists &&
  pod.get("volumes").items.every((volume) => EPHEMERAL_VOLUMES.some((key) => volume.get(key).exists)) && {
    code: "data-not-kept",
    severity: "warning",
    at: container.get("image").at,
    text: `${name} has no persistent volume, so ${software.name} starts without its data when the pod is rescheduled.`,
    change: "Mount a PersistentVolumeClaim.",
  };

const SPREAD = `Add \`topologySpreadConstraints\` with \`topologyKey: ${HOSTNAME_LABEL_KEY}\`.`;

function checkSingleHost(workload: PlacedWorkload): MaybeFinding {
  const { name, at, nodes, volume, replicas, runsOn, eligible, manifest } = workload;
  const base = { code: "one-host", severity: "warning", effect: buildSharedNodeEffect(workload) } as const;
  if (nodes.value === 1) {
    const text = `${name} can run on only one node (${nodes.origin}), so it is down whenever that node is down.`;
    const action =
      manifest.kind === "Pod"
        ? "Make it a Deployment"
        : eligible.length === 1
          ? "Add another node that can run it"
          : "Allow it to run on other nodes";
    return { ...base, at: nodes.at ?? at, text, change: `${action}, and run at least 2 replicas.` };
  }
  if (volume?.isShared && replicas.value > 1) {
    const text = `The ${replicas.value} pods of ${name} share a volume that only one node can mount. Pods on other nodes cannot start.`;
    return {
      ...base,
      at: volume.at,
      text,
      change: "Give each pod its own volume with `volumeClaimTemplates`, or use a `ReadWriteMany` volume.",
    };
  }
  const text = `All pods of ${name} currently run on ${extractLeadingIdentifier(runsOn[0])}. If that node fails, they all go down.`;
  return runsOn.length > 1 && new Set(runsOn).size === 1 && { ...base, at, text, change: SPREAD };
}

function checkSinglePod(workload: PlacedWorkload): MaybeFinding {
  const { name, at, replicas, service, software } = workload;
  if (replicas.value > 1) return false;
  const report = (change: string, fixed: ImportedServicePatch) =>
    singleReplicaFinding(
      replicas.at ?? at,
      `${name} has only one pod, so every crash, node failure and node drain is an outage.`,
      change,
      fixed,
    );
  if (software.needsQuorum) return report("Run 3 replicas.", withPods(workload, 3, 2));
  if (service.fields.state?.value === "stateless")
    return report(`Set \`${replicas.origin}: 2\`.`, withPods(workload, 2));
  return report(
    "Add a standby with data replication and automatic failover. Raising the replica count alone does not replicate the data.",
    {
      design: "standbysFollow",
      domains: buildZoneFailureDomains(assignZonesRoundRobin(2, workload.zones)),
      fields: { nodes: 2, pods: undefined, platform: undefined },
    },
  );
}

function checkSpreadSelector(workload: PlacedWorkload): MaybeFinding {
  const at = workload.rules.length === 0 && findSelectorNotMatchingOwnPods(workload)?.at;
  return (
    at && {
      code: "rule-selects-nothing",
      severity: "warning",
      at,
      text: `This labelSelector matches no pod of ${workload.name}, so all its pods may land on one node. The effect below assumes that they do.`,
      change: "Make the selector match the labels in `spec.template.metadata`.",
      effect: buildSharedNodeEffect(workload),
    }
  );
}

const checkSpread = (workload: PlacedWorkload): MaybeFinding =>
  workload.rules.length === 0 && {
    code: "not-spread",
    severity: "note",
    at: workload.pod.at,
    text: `Nothing stops the scheduler from placing all pods of ${workload.name} on one node. The effect below assumes that they share one.`,
    change: SPREAD,
    effect: buildSharedNodeEffect(workload),
  };

function checkZones({ name, at, replicas, service, volume, eligible, runsOn }: PlacedWorkload): MaybeFinding {
  if (replicas.value === 1 || volume?.isShared) return false;
  const now = runsOn.map((host) => eligible.find((node) => node.name === host)?.zone ?? host);
  const isNow = new Set(runsOn).size > 1 && new Set(now).size === 1;
  const domains = isNow
    ? buildZoneFailureDomains(assignZonesRoundRobin(Number(service.fields.nodes?.value), now))
    : (service.domains ?? []);
  const finding = checkAllNodesInOneZone(
    at,
    name,
    domains,
    `Use nodes in other zones, and spread the pods by \`${ZONE_LABEL_KEYS[0]}\`.`,
  );
  if (!finding) return false;
  const spread = service.design === "placesPods" ? "preferred" : undefined;
  const conditions = { domains, fields: { "pods.spread": undefined } };
  return {
    ...finding,
    effect: { metric: "downtime", conditions, fixed: { ...finding.effect?.fixed, fields: { "pods.spread": spread } } },
  };
}

function checkStuckOnLostNode({ name, at, service: { fields, othersServe } }: PlacedWorkload): MaybeFinding {
  const bound = fields["platform.settings.workload"];
  if (!bound || fields["platform.settings.freedBy"]) return false;
  return {
    code: "stays-on-lost-node",
    severity: othersServe ? "note" : "warning",
    at: bound.at ?? at,
    text: `If a node fails, its pods of ${name} are not rescheduled until the node returns or is deleted, because ${name} ${bound.origin}.`,
    change:
      "Power off failed nodes and taint them with `node.kubernetes.io/out-of-service`, unless your cloud provider deletes them.",
    effect: othersServe
      ? undefined
      : { metric: "failover", fixed: { fields: { "platform.settings.freedBy": "outOfServiceTaint" } } },
  };
}

/** Reports an even number of voters. Kafka is skipped, because its brokers need not be its voters. */
function checkEvenVoters(workload: PlacedWorkload): ConfigFinding[] {
  const { name, at, replicas, software } = workload;
  if (!software.needsQuorum || software.name.includes("kafka") || replicas.value === 1) return [];
  const fixed = withPods(workload, replicas.value + 1, replicas.value / 2 + 1);
  const findings = checkVoterCount(replicas.value, replicas.at ?? at, name, "pod");
  return findings.map((finding) => ({ ...finding, effect: { metric: "downtime", fixed } }));
}

function checkProbes({ name, pod, container, software }: PlacedWorkload): MaybeFinding {
  const lacks = (key: string) => !pod.get("containers").items.some((tree) => tree.get(key).exists);
  const base = { code: "no-probe", severity: "note", at: container.at } as const;
  if (lacks("ports")) return false;
  if (lacks("readinessProbe"))
    return {
      ...base,
      text: `${name} has no readinessProbe, so its pods get requests while they are starting or hung.`,
      change: "Add a `readinessProbe`.",
    };
  const text = `${name} has no livenessProbe, so a hung container is never restarted.`;
  return lacks("livenessProbe") && !software.hasData && { ...base, text, change: "Add a `livenessProbe`." };
}

const checkBudgetExists = ({ name, at, replicas, budgets }: PlacedWorkload): MaybeFinding =>
  replicas.value > 1 &&
  budgets.length === 0 && {
    code: "no-budget",
    severity: "note",
    at,
    text: `These files have no PodDisruptionBudget for ${name}, so node drains can evict all its pods at once.`,
    change: "Add a PodDisruptionBudget with `maxUnavailable: 1`.",
  };
