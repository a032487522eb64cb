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
    text: `${name} has ${formatCountWithNoun(replicas.value, "pod")} and the nodes have a place for ${podCapacity}, by taints, selectors, affinity and requests`,
    change: "add nodes that take them, or ask for less",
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
    ? `pods request more ${scarceResource} than the others have`
    : "the others take no more of them";
  const full = { count: nodes.value, need: nodes.value, perNode: 1 };
  return {
    code: "no-room",
    severity: scarceResource ? "warning" : "note",
    at: perNode.at ?? container.get("resources").at,
    text: `pods of ${name} may have to wait for a lost node, as ${reason} (counted as down: any pod is missing)`,
    change: scarceResource ? "add a node, or lower the requests" : "add a node",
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
    const text = `two disruption budgets select the pods of ${name}: such pods are never evicted, so no drain of their nodes ends`;
    return { ...base, at: second.at, text, change: "keep one of them" };
  }
  return (
    budget?.value === replicas.value && {
      ...base,
      at: budget.at,
      text: `${budget.origin} keeps ${budget.value} of ${formatCountWithNoun(replicas.value, "pod")} of ${name}: no drain of their nodes ends, and upgrades hang`,
      change: "maxUnavailable: 1 in its place",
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
    text: `${name} has no volume that outlives its pod: ${software.name} starts empty on another node`,
    change: "mount a PersistentVolumeClaim",
  };

const SPREAD = `topologySpreadConstraints with topologyKey: ${HOSTNAME_LABEL_KEY}`;

function checkSingleHost(workload: PlacedWorkload): MaybeFinding {
  const { name, at, nodes, volume, replicas, runsOn, eligible, manifest } = workload;
  const base = { code: "one-host", severity: "warning", effect: buildSharedNodeEffect(workload) } as const;
  if (nodes.value === 1) {
    const text = `${name} has one node only (${nodes.origin}), and is down as long as that is`;
    const action =
      manifest.kind === "Pod"
        ? "make it a Deployment"
        : eligible.length === 1
          ? "add a node that takes it"
          : "let it run on other nodes";
    return { ...base, at: nodes.at ?? at, text, change: `${action}, with 2 replicas or more` };
  }
  if (volume?.isShared && replicas.value > 1) {
    const text = `the ${replicas.value} pods of ${name} share a volume for one node: those on other nodes do not start`;
    return { ...base, at: volume.at, text, change: "a volume for each (volumeClaimTemplates), or ReadWriteMany" };
  }
  const text = `all pods of ${name} run on ${extractLeadingIdentifier(runsOn[0])} now, and are lost with it together`;
  return runsOn.length > 1 && new Set(runsOn).size === 1 && { ...base, at, text, change: SPREAD };
}

function checkSinglePod(workload: PlacedWorkload): MaybeFinding {
  const { name, at, replicas, service, software } = workload;
  if (replicas.value > 1) return false;
  const report = (change: string, fixed: ImportedServicePatch) =>
    singleReplicaFinding(
      replicas.at ?? at,
      `${name} has one pod: each crash, lost node and drain is an outage`,
      change,
      fixed,
    );
  if (software.needsQuorum) return report("run 3 members", withPods(workload, 3, 2));
  if (service.fields.state?.value === "stateless") return report(`${replicas.origin}: 2`, withPods(workload, 2));
  return report("add a standby with a copy of the data and automatic failover; more replicas alone copy nothing", {
    design: "standbysFollow",
    domains: buildZoneFailureDomains(assignZonesRoundRobin(2, workload.zones)),
    fields: { nodes: 2, pods: undefined, platform: undefined },
  });
}

function checkSpreadSelector(workload: PlacedWorkload): MaybeFinding {
  const at = workload.rules.length === 0 && findSelectorNotMatchingOwnPods(workload)?.at;
  return (
    at && {
      code: "rule-selects-nothing",
      severity: "warning",
      at,
      text: `this selector matches no pod of ${workload.name}, so they may share one node (the figure is for when they do)`,
      change: "select the labels of spec.template.metadata",
      effect: buildSharedNodeEffect(workload),
    }
  );
}

const checkSpread = (workload: PlacedWorkload): MaybeFinding =>
  workload.rules.length === 0 && {
    code: "not-spread",
    severity: "note",
    at: workload.pod.at,
    text: `nothing keeps the pods of ${workload.name} from sharing one node (the figure is for when they do)`,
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
    `use nodes in other zones, and spread the pods over ${ZONE_LABEL_KEYS[0]}`,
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
    text: `a pod of ${name} (${bound.origin}) starts nowhere else until its lost node is back or deleted`,
    change: "have lost nodes switched off and tainted node.kubernetes.io/out-of-service, unless a cloud deletes them",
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
  const findings = checkVoterCount(replicas.value, replicas.at ?? at, `pod of ${name}`);
  return findings.map((finding) => ({ ...finding, effect: { metric: "downtime", fixed } }));
}

function checkProbes({ name, pod, container, software }: PlacedWorkload): MaybeFinding {
  const lacks = (key: string) => !pod.get("containers").items.some((tree) => tree.get(key).exists);
  const base = { code: "no-probe", severity: "note", at: container.at } as const;
  if (lacks("ports")) return false;
  if (lacks("readinessProbe"))
    return { ...base, text: `${name} is sent requests while it starts or hangs`, change: "add a readinessProbe" };
  const text = `a process of ${name} that hangs is never started anew`;
  return lacks("livenessProbe") && !software.hasData && { ...base, text, change: "add a livenessProbe" };
}

const checkBudgetExists = ({ name, at, replicas, budgets }: PlacedWorkload): MaybeFinding =>
  replicas.value > 1 &&
  budgets.length === 0 && {
    code: "no-budget",
    severity: "note",
    at,
    text: `no disruption budget in these files keeps drains from taking all pods of ${name} at once`,
    change: "add a PodDisruptionBudget with maxUnavailable: 1",
  };
