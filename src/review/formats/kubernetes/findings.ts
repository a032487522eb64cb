import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import type {
  ConfigFinding,
  FindingBeforeAfterSpec,
  Fix,
  ImportedService,
  ImportedServicePatch,
} from "../../model/importedService.js";
import { assignZonesRoundRobin, buildZoneFailureDomains } from "../../model/zones.js";
import { addCaveat, createFinding, createSettingsFix } from "../../rules/findings.js";
import { checkAllNodesInOneZone, reportSingleInstance } from "../../rules/redundancy.js";
import { MOVE_SQLITE } from "../shared/localData.js";
import { HOSTNAME_LABEL_KEY, ZONE_LABEL_KEYS } from "./nodes.js";
import type { PodPlacement } from "./placement.js";
import { findIneffectiveMaxSkew, findSelectorNotMatchingOwnPods } from "./schedulingRules.js";
import type { ResolvedWorkload } from "./stateful/dataStore.js";
import { listDataVolumes } from "./volumes.js";

/** A workload with its placement and the service built from it. */
type PlacedWorkload = ResolvedWorkload & PodPlacement & { readonly service: ImportedService };
type MaybeFinding = ConfigFinding | false | undefined;

export const listKubernetesWorkloadFindings = (workload: PlacedWorkload): ConfigFinding[] =>
  flattenAndDropFalsy<ConfigFinding>(
    checkReady(workload),
    checkSchedulable(workload) || checkHeadroom(workload),
    checkBudgetBlocksDrain(workload),
    checkPersistence(workload) || checkLocalState(workload),
    adviseOnLocalState(workload, checkSingleHost(workload) || checkSinglePod(workload)) ||
      checkSpreadSelector(workload) ||
      checkSpread(workload),
    checkZones(workload),
    checkStuckOnLostNode(workload),
    checkProbes(workload),
    checkBudgetExists(workload),
  );

const countPoolHosts = ({ service }: PlacedWorkload): number => Number(service.pool?.fields.hosts?.value ?? 1);

/** Checks whether the estimate already has so many of a workload's pods on one node that its loss is an outage. */
const sharesNodeInEstimate = ({ service: { fields }, replicas, crowdedNode }: PlacedWorkload): boolean =>
  crowdedNode !== undefined ||
  (replicas.value > 1 && Number(fields["pool.perHost"]?.value) > replicas.value - Number(fields["pods.need"]?.value));

/** Builds a change to `count` pods that are spread over the nodes. */
function withPods(workload: PlacedWorkload, count: number, need = 1): ImportedServicePatch {
  const { nodes, zones } = workload;
  const enough = Math.max(nodes.value, count, 2);
  const domains = buildZoneFailureDomains(assignZonesRoundRobin(enough, zones));
  const pods = { count, need, perNode: 1, spread: domains.length > 1 ? "preferred" : undefined };
  const pool = count > 1 && countPoolHosts(workload) === 1 ? { hosts: count } : undefined;
  return { design: "placesPods", domains, fields: { nodes: enough, pods }, pool };
}

/** Builds the effect of pods sharing one node, where they fail together like a single pod. */
function buildSharedNodeEffect(workload: PlacedWorkload): FindingBeforeAfterSpec {
  const { service, nodes, replicas } = workload;
  if (service.design !== "placesPods" && Number(service.fields.nodes?.value) > 1)
    return {
      metric: "downtime",
      conditions: { domains: [{ name: "node", kind: "host", nodes: Number(service.fields.nodes?.value) }] },
      fixed: { domains: [] },
    };
  const fixed = withPods(workload, Math.max(2, replicas.value), Number(service.fields["pods.need"]?.value ?? 1));
  return {
    metric: "downtime",
    conditions: nodes.value > 1 && !sharesNodeInEstimate(workload) ? withPods(workload, 1) : {},
    fixed,
  };
}

function checkReady({ name, observed }: PlacedWorkload): MaybeFinding {
  if (!observed || observed.ready >= observed.wanted) return false;
  const { ready, wanted, at } = observed;
  const text = `Only ${ready} of the ${wanted} pods of ${name} ${ready === 1 ? "is" : "are"} ready now.`;
  return ready > 0
    ? createFinding("pods-not-ready", { at, text })
    : createFinding("down-now", { isFatal: true, at, text: `${name} is down now, because none of its pods is ready.` });
}

const checkSchedulable = ({ name, at, replicas, podCapacity }: PlacedWorkload): MaybeFinding =>
  podCapacity < replicas.value &&
  createFinding("unschedulable", {
    isFatal: podCapacity === 0,
    at: replicas.at ?? at,
    text: `${name} needs ${formatCountWithNoun(replicas.value, "pod")}, but taints, selectors, affinity and resource requests leave room for ${podCapacity === 0 ? "none" : `only ${podCapacity}`}.`,
  });

function checkHeadroom(workload: PlacedWorkload): MaybeFinding {
  const { name, container, replicas, eligible, nodes, perNode, scarceResource, service } = workload;
  // Pods that a spread constraint leaves pending are intended, as long as enough others run.
  const wanted = perNode.isBySkew ? Number(service.fields["pods.need"]?.value) : replicas.value;
  const isFull = perNode.value * (nodes.value - 1) < wanted;
  if (eligible.length === 0 || service.design !== "placesPods" || !(scarceResource || isFull)) return false;
  const reason = scarceResource
    ? `the other nodes have too little free ${scarceResource === "cpu" ? "CPU" : scarceResource}`
    : "the other nodes cannot run any more of them";
  return createFinding("no-room", {
    severity: scarceResource ? "warning" : "note",
    at: perNode.at ?? container.get("resources").at,
    text: `If a node fails, pods of ${name} may stay Pending, because ${reason}.`,
    change: scarceResource ? "Add a node, or lower the resource requests." : "Add a node.",
    effect: {
      metric: "downtime",
      fixed: {
        domains: buildZoneFailureDomains(assignZonesRoundRobin(nodes.value + 1, workload.zones)),
        fields: { nodes: nodes.value + 1 },
        pool: { hosts: countPoolHosts(workload) + 1 },
      },
    },
  });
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

function checkPersistence(workload: PlacedWorkload): MaybeFinding {
  const { name, manifest, pod, container, software, store, volume } = workload;
  if (!software.hasData || software.isCache || (!store && container.get("command").exists)) return false;
  const base = { code: "data-not-kept", severity: "warning" } as const;
  const volumes = listDataVolumes(pod);
  const hasClaims = manifest.spec.get("volumeClaimTemplates").exists;
  if (!hasClaims && volumes.length === 0) {
    const isInEmptyDir = pod
      .get("volumes")
      .items.some((one) => one.get("emptyDir").exists && /data|stor/.test(one.get("name").text ?? ""));
    return {
      ...base,
      at: container.get("image").at,
      text: `${name} ${isInEmptyDir ? "keeps its data in an emptyDir" : "has no persistent volume"}, so ${software.name} starts without its data when the pod is rescheduled.`,
      change: "Mount a PersistentVolumeClaim.",
    };
  }
  const isOnHost = !hasClaims && volumes.every((one) => one.get("hostPath").exists);
  const at = volume?.hostPath ?? (isOnHost && volumes[0]!.get("hostPath").at);
  const isPinned =
    pod.get("nodeName").exists ||
    pod.get("nodeSelector").entries.some(({ key }) => !/\/(os|arch)$/.test(key)) ||
    pod.get("affinity", "nodeAffinity").exists;
  return (
    at &&
    !isPinned && {
      ...base,
      at,
      text: `${name} keeps its data in a hostPath, a folder of whichever node runs the pod. On any other node, ${software.name} starts without its data.`,
      change: "Use a PersistentVolumeClaim whose storage class provides network or replicated disks.",
    }
  );
}

function checkLocalState({ name, manifest, pod, software, localState, replicas }: PlacedWorkload): MaybeFinding {
  if (!localState || software.product) return false;
  const base = { code: "data-not-kept", severity: "warning", at: localState.at } as const;
  // Several pods with an emptyDir each do not rely on its files.
  if (localState.kind === "emptyDir")
    return (
      replicas.value === 1 && {
        ...base,
        text: `${name} has its data folder on an emptyDir, so the files in it are lost when the pod is replaced.`,
        change: "Mount a PersistentVolumeClaim, unless it can rebuild these files.",
      }
    );
  return (
    !manifest.spec.get("volumeClaimTemplates").exists &&
    listDataVolumes(pod).length === 0 && {
      ...base,
      text: `${name} uses SQLite and has no persistent volume, so its database and files are lost when the pod is replaced.`,
      change: "Mount a PersistentVolumeClaim, or use a database server.",
    }
  );
}

/** Adds to the advice to run more pods that their local data must move first. */
function adviseOnLocalState({ localState, software, service }: PlacedWorkload, finding: MaybeFinding): MaybeFinding {
  if (!finding || !localState || software.product) return finding;
  const isStateless = service.fields.state?.value === "stateless";
  const files = "its files to object storage or a `ReadWriteMany` volume";
  if (localState.kind === "emptyDir" && !isStateless) return finding;
  const move = localState.kind === "SQLite" ? `${MOVE_SQLITE}${isStateless ? `, and ${files}` : ""}` : files;
  return addCaveat(finding, { kind: "moveData", subject: move });
}

const SPREAD = `Add \`topologySpreadConstraints\` with \`maxSkew: 1\`, \`topologyKey: ${HOSTNAME_LABEL_KEY}\`, \`whenUnsatisfiable: DoNotSchedule\` and a \`labelSelector\` for these pods.`;

const REPLICATION =
  "data replication and automatic failover. Raising the replica count alone does not replicate the data.";

const SHARE_FILES =
  "Move its files to object storage or a `ReadWriteMany` network volume, and run at least 2 replicas.";

const withStandby = ({ zones }: PlacedWorkload): ImportedServicePatch => ({
  design: "standbysFollow",
  domains: buildZoneFailureDomains(assignZonesRoundRobin(2, zones)),
  fields: { nodes: 2, pods: undefined, platform: undefined },
});

const findSingleMemberFinding = ({ store }: PlacedWorkload): ConfigFinding | undefined =>
  store?.findings.find(({ code }) => code === "single-replica");

/** Returns the fix for a data store that is confined to one node. More pods help only if they replicate its data. */
function planStoreOnSeveralNodes(workload: PlacedWorkload): Pick<ConfigFinding, "change" | "effect"> {
  const { replicas, software } = workload;
  if (replicas.value > 1) return { change: "Run each of its pods on a different node, with its own copy of the data." };
  const cluster = findSingleMemberFinding(workload);
  return cluster || software.needsQuorum
    ? {
        change: "Run it as a cluster that replicates its data across 3 nodes.",
        effect: cluster?.effect ?? { metric: "downtime", fixed: withPods(workload, 3, 2) },
      }
    : {
        change: `Add a standby on another node, with ${REPLICATION}`,
        effect: { metric: "downtime", fixed: withStandby(workload) },
      };
}

function checkSingleHost(workload: PlacedWorkload): MaybeFinding {
  const { name, at, nodes, volume, replicas, observed, crowdedNode, eligible, manifest, software } = workload;
  const base = { code: "one-host", severity: "warning", effect: buildSharedNodeEffect(workload) } as const;
  if (nodes.value === 1) {
    const text = `${name} ${volume?.hostPath && nodes.at === volume.at ? "depends on" : "can run on only"} one node (${nodes.origin}), so it is down whenever that node is down.`;
    // Each further member of a cluster gets a local volume of its own, so the finding about the single pod suffices.
    if (volume && nodes.at === volume.at && findSingleMemberFinding(workload)) return false;
    if (software.hasData) return { ...base, at: nodes.at ?? at, text, ...planStoreOnSeveralNodes(workload) };
    const action =
      manifest.kind === "Pod"
        ? "Make it a Deployment"
        : eligible.length === 1
          ? "Add another node that can run it"
          : "Allow it to run on other nodes";
    if (volume && nodes.at === volume.at) return { ...base, at: volume.at, text, change: SHARE_FILES };
    const files = volume ? ", move its files to shared storage" : "";
    return { ...base, at: nodes.at ?? at, text, change: `${action}${files}, and run at least 2 replicas.` };
  }
  if (volume?.isShared && replicas.value > 1) {
    const text = `The ${replicas.value} pods of ${name} share a volume that only one node can mount. Pods on other nodes cannot start.`;
    return {
      ...base,
      at: volume.at,
      text,
      change: `Give each pod its own volume with \`volumeClaimTemplates\`, ${software.hasData ? "and replicate the data between them" : "or use a `ReadWriteMany` volume"}.`,
    };
  }
  if (!crowdedNode) return false;
  const pods = observed!.nodes.length;
  const there = observed!.nodes.filter((node) => node === crowdedNode).length;
  const text =
    there === pods
      ? `All ${pods < observed!.wanted ? "ready " : ""}pods of ${name} currently run on ${crowdedNode}. If that node fails, they all go down.`
      : `${there} of the ${pods} pods of ${name} currently run on ${crowdedNode}. If that node fails, too few remain.`;
  return { ...base, at, text, change: SPREAD };
}

function checkSinglePod(workload: PlacedWorkload): MaybeFinding {
  const { name, at, replicas, maxReplicas, service, software, manifest } = workload;
  if (replicas.value > 1) return false;
  const report = (fix: Fix, fixed: ImportedServicePatch) =>
    reportSingleInstance({ name, at: replicas.at ?? at, unit: "pod" }, fix, fixed);
  if (software.needsQuorum) return report({ change: "Run 3 replicas." }, withPods(workload, 3, 2));
  const addPod = createSettingsFix([{ name: replicas.origin, value: "2" }]);
  const isUdp = workload.container.get("ports").items.some((port) => port.get("protocol").text === "UDP");
  const singletonSign = isUdp
    ? "It serves UDP"
    : manifest.spec.get("strategy", "type").text === "Recreate" && "Its strategy is Recreate";
  if (singletonSign && !workload.localState && service.fields.state?.value === "stateless")
    return report(addCaveat(addPod, { kind: "maybeSingleton", subject: singletonSign }), withPods(workload, 2));
  if (service.fields.state?.value === "stateless")
    return report(maxReplicas === 1 ? addCaveat(addPod, { kind: "autoscalerMaximum" }) : addPod, withPods(workload, 2));
  const isApplication = !software.product && manifest.kind !== "StatefulSet";
  return report(
    {
      change: isApplication
        ? "If it can run as several pods, move its files to object storage or a `ReadWriteMany` volume and run 2 replicas. Otherwise, add a standby with a copy of its data."
        : `Add a standby with ${REPLICATION}`,
    },
    withStandby(workload),
  );
}

function checkSpreadSelector(workload: PlacedWorkload): MaybeFinding {
  const at = workload.rules.length === 0 && findSelectorNotMatchingOwnPods(workload)?.at;
  return (
    at &&
    createFinding("rule-selects-nothing", {
      at,
      text: `This labelSelector matches no pod of ${workload.name}, so all its pods may land on one node. The effect below assumes that they do.`,
      effect: buildSharedNodeEffect(workload),
    })
  );
}

function checkSpread(workload: PlacedWorkload): MaybeFinding {
  const { name, pod, rules, service } = workload;
  if (rules.length > 0) return false;
  const skew = findIneffectiveMaxSkew(workload);
  const cause = skew ? "This maxSkew lets the scheduler place" : "Nothing stops the scheduler from placing";
  const isCertain = service.design === "placesPods" && sharesNodeInEstimate(workload);
  const consequence = isCertain
    ? "With so few nodes, too many end up together as soon as one node is drained, and they do not move back."
    : "The effect below assumes that they share one.";
  return createFinding("not-spread", {
    severity: isCertain ? "warning" : "note",
    at: skew?.at ?? pod.at,
    text: `${cause} all pods of ${name} on one node. ${consequence}`,
    change: skew ? "Set `maxSkew: 1`." : SPREAD,
    effect: buildSharedNodeEffect(workload),
  });
}

function checkZones({ name, at, replicas, service, volume }: PlacedWorkload): MaybeFinding {
  // Infrastructure code has its own finding about its nodes.
  if (replicas.value === 1 || volume?.isShared || service.pool?.replaces) return false;
  const { domains = [] } = service;
  const finding = checkAllNodesInOneZone(
    at,
    name,
    domains,
    `Use nodes in other zones, and spread the pods by \`${ZONE_LABEL_KEYS[0]}\`.`,
  );
  if (!finding) return false;
  const spread = service.design === "placesPods" ? "preferred" : undefined;
  const spreadOut = finding.effect?.fixed?.domains;
  // If the pool has other zones, these pods alone are confined, which takes a model of their own.
  const isWholePool = service.pool?.domains?.length === 1;
  const conditions = {
    domains,
    fields: { "pods.spread": undefined, ...(!isWholePool && { "pool.replicas": undefined }) },
  };
  const pool = isWholePool ? { domains: spreadOut } : undefined;
  const fixed = { domains: spreadOut, fields: { "pods.spread": spread }, pool };
  return { ...finding, effect: { metric: "downtime", conditions, fixed } };
}

function checkStuckOnLostNode({ name, at, service: { fields, othersServe } }: PlacedWorkload): MaybeFinding {
  const bound = fields["platform.settings.workload"];
  if (!bound || fields["platform.settings.freedBy"]) return false;
  return createFinding("stays-on-lost-node", {
    severity: othersServe ? "note" : "warning",
    at: bound.at ?? at,
    text: `If a node fails, its pods of ${name} are not rescheduled until the node returns or is deleted, because ${name} ${bound.origin}.`,
    effect: othersServe
      ? undefined
      : { metric: "failover", fixed: { fields: { "platform.settings.freedBy": "outOfServiceTaint" } } },
  });
}

function checkProbes({ name, pod, container, software }: PlacedWorkload): MaybeFinding {
  const lacks = (key: string) => !pod.get("containers").items.some((tree) => tree.get(key).exists);
  const base = { code: "no-probe", severity: "note", at: container.at } as const;
  if (lacks("ports")) return false;
  if (lacks("readinessProbe"))
    return {
      ...base,
      text: `${name} has no readinessProbe, so its pods get requests while they are ${lacks("startupProbe") ? "starting or " : ""}hung.`,
      change: "Add a `readinessProbe`.",
    };
  const text = `${name} has no livenessProbe, so a hung container is never restarted.`;
  return lacks("livenessProbe") && !software.hasData && { ...base, text, change: "Add a `livenessProbe`." };
}

const checkBudgetExists = ({ name, at, replicas, budgets }: PlacedWorkload): MaybeFinding =>
  replicas.value > 1 &&
  budgets.length === 0 &&
  createFinding("no-budget", {
    at,
    text: `These files have no PodDisruptionBudget for ${name}, so node drains can evict all its pods at once.`,
  });
