import { counted, said } from "../../input/format/said.js";
import { dealtOut, inZones, nameOf, oneZone, singleReplica } from "../description/replicas.js";
import type { Change, Effect, Finding, Service } from "../description/service.js";
import { voterFindings } from "../description/voters.js";
import { HOST_LABEL, ZONE_LABELS } from "./nodes.js";
import type { Placement } from "./placement.js";
import { idleRuleOf } from "./rules.js";
import type { Workload } from "./workloads.js";

/** A workload with its placement and the service built from it. */
type Seen = Workload & Placement & { readonly service: Service };
type Found = Finding | false | undefined;

export const findingsOf = (seen: Seen): Finding[] =>
  said<Finding>(
    unschedulable(seen) || noRoom(seen),
    blockingBudget(seen),
    dataNotKept(seen),
    oneHost(seen) || onePod(seen) || idleRule(seen) || notSpread(seen),
    inOneZone(seen),
    stuck(seen),
    evenVoters(seen),
    noProbe(seen),
    noBudget(seen),
  );

/** Builds a change to `count` pods, each on its own node. */
function withPods({ nodes, zones }: Seen, count: number, need = 1): Change {
  const enough = Math.max(nodes.value, count, 2);
  const domains = inZones(dealtOut(enough, zones));
  const pods = { count, need, perNode: 1, spread: domains.length > 1 ? "preferred" : undefined };
  return { design: "placesPods", domains, fields: { nodes: enough, pods } };
}

/** Builds the effect of pods sharing one node, where they fail together like a single pod. */
function ofSharing(seen: Seen): Effect {
  const { service, nodes, replicas } = seen;
  if (service.design === "standbysFollow")
    return {
      of: "downtime",
      given: { domains: [{ name: "node", kind: "host", nodes: replicas.value }] },
      mended: { domains: [] },
    };
  const mended = withPods(seen, Math.max(2, replicas.value), Number(service.fields["pods.need"]?.value ?? 1));
  return { of: "downtime", given: nodes.value > 1 ? withPods(seen, 1) : {}, mended };
}

const unschedulable = ({ name, at, replicas, places }: Seen): Found =>
  places < replicas.value && {
    code: "unschedulable",
    severity: "error",
    at: replicas.at ?? at,
    text: `${name} has ${counted(replicas.value, "pod")} and the nodes have a place for ${places}, by taints, selectors, affinity and requests`,
    change: "add nodes that take them, or ask for less",
  };

function noRoom({ name, container, replicas, pool, nodes, perNode, scarce, service }: Seen): Found {
  const isFull = perNode.value * (nodes.value - 1) < replicas.value;
  if (pool.length === 0 || service.design !== "placesPods" || !(scarce || isFull)) return false;
  const why = scarce ? `pods request more ${scarce} than the others have` : "the others take no more of them";
  const full = { count: nodes.value, need: nodes.value, perNode: 1 };
  return {
    code: "no-room",
    severity: scarce ? "warning" : "note",
    at: perNode.at ?? container.get("resources").at,
    text: `pods of ${name} may have to wait for a lost node, as ${why} (counted as down: any pod is missing)`,
    change: scarce ? "add a node, or lower the requests" : "add a node",
    effect: {
      of: "downtime",
      given: { domains: [], fields: { pods: full } },
      mended: { fields: { nodes: nodes.value + 1 } },
    },
  };
}

function blockingBudget({ name, replicas, budgets: [budget, second] }: Seen): Found {
  const found = { code: "budget-blocks-drain", severity: "error" } as const;
  if (second) {
    const text = `two disruption budgets select the pods of ${name}: such pods are never evicted, so no drain of their nodes ends`;
    return { ...found, at: second.at, text, change: "keep one of them" };
  }
  return (
    budget?.value === replicas.value && {
      ...found,
      at: budget.at,
      text: `${budget.why} keeps ${budget.value} of ${counted(replicas.value, "pod")} of ${name}: no drain of their nodes ends, and upgrades hang`,
      change: "maxUnavailable: 1 in its place",
    }
  );
}

const PASSING = ["emptyDir", "configMap", "secret", "projected", "downwardAPI"];

const dataNotKept = ({ name, manifest, pod, container, software }: Seen): Found =>
  software.hasData &&
  !software.isCache &&
  !container.get("command").exists &&
  !manifest.spec.get("volumeClaimTemplates").exists &&
  pod.get("volumes").items.every((volume) => PASSING.some((key) => volume.get(key).exists)) && {
    code: "data-not-kept",
    severity: "warning",
    at: container.get("image").at,
    text: `${name} has no volume that outlives its pod: ${software.name} starts empty on another node`,
    change: "mount a PersistentVolumeClaim",
  };

const SPREAD = `topologySpreadConstraints with topologyKey: ${HOST_LABEL}`;

function oneHost(seen: Seen): Found {
  const { name, at, nodes, volume, replicas, runsOn, pool, manifest } = seen;
  const found = { code: "one-host", severity: "warning", effect: ofSharing(seen) } as const;
  if (nodes.value === 1) {
    const text = `${name} has one node only (${nodes.why}), and is down as long as that is`;
    const how =
      manifest.kind === "Pod"
        ? "make it a Deployment"
        : pool.length === 1
          ? "add a node that takes it"
          : "let it run on other nodes";
    return { ...found, at: nodes.at ?? at, text, change: `${how}, with 2 replicas or more` };
  }
  if (volume?.isShared && replicas.value > 1) {
    const text = `the ${replicas.value} pods of ${name} share a volume for one node: those on other nodes do not start`;
    return { ...found, at: volume.at, text, change: "a volume for each (volumeClaimTemplates), or ReadWriteMany" };
  }
  const text = `all pods of ${name} run on ${nameOf(runsOn[0])} now, and are lost with it together`;
  return runsOn.length > 1 && new Set(runsOn).size === 1 && { ...found, at, text, change: SPREAD };
}

function onePod(seen: Seen): Found {
  const { name, at, replicas, service, software } = seen;
  if (replicas.value > 1) return false;
  const found = (change: string, mended: Change) =>
    singleReplica(
      replicas.at ?? at,
      `${name} has one pod: each crash, lost node and drain is an outage`,
      change,
      mended,
    );
  if (software.votes) return found("run 3 members", withPods(seen, 3, 2));
  if (service.fields.state?.value === "stateless") return found(`${replicas.why}: 2`, withPods(seen, 2));
  return found("add a standby with a copy of the data and automatic failover; more replicas alone copy nothing", {
    design: "standbysFollow",
    domains: inZones(dealtOut(2, seen.zones)),
    fields: { nodes: 2, pods: undefined, platform: undefined },
  });
}

function idleRule(seen: Seen): Found {
  const at = seen.rules.length === 0 && idleRuleOf(seen)?.at;
  return (
    at && {
      code: "rule-selects-nothing",
      severity: "warning",
      at,
      text: `this selector matches no pod of ${seen.name}, so they may share one node (the figure is for when they do)`,
      change: "select the labels of spec.template.metadata",
      effect: ofSharing(seen),
    }
  );
}

const notSpread = (seen: Seen): Found =>
  seen.rules.length === 0 && {
    code: "not-spread",
    severity: "note",
    at: seen.pod.at,
    text: `nothing keeps the pods of ${seen.name} from sharing one node (the figure is for when they do)`,
    change: SPREAD,
    effect: ofSharing(seen),
  };

function inOneZone({ name, at, replicas, service, volume, pool, runsOn }: Seen): Found {
  if (replicas.value === 1 || volume?.isShared) return false;
  const now = runsOn.map((host) => pool.find((node) => node.name === host)?.zone ?? host);
  const isNow = new Set(runsOn).size > 1 && new Set(now).size === 1;
  const domains = isNow ? inZones(dealtOut(Number(service.fields.nodes?.value), now)) : (service.domains ?? []);
  const found = oneZone(at, name, domains, `use nodes in other zones, and spread the pods over ${ZONE_LABELS[0]}`);
  if (!found) return false;
  const spread = service.design === "placesPods" ? "preferred" : undefined;
  const given = { domains, fields: { "pods.spread": undefined } };
  return {
    ...found,
    effect: { of: "downtime", given, mended: { ...found.effect?.mended, fields: { "pods.spread": spread } } },
  };
}

function stuck({ name, at, service: { fields, othersServe } }: Seen): Found {
  const bound = fields["platform.settings.workload"];
  if (!bound || fields["platform.settings.freedBy"]) return false;
  return {
    code: "stays-on-lost-node",
    severity: othersServe ? "note" : "warning",
    at: bound.at ?? at,
    text: `a pod of ${name} (${bound.why}) starts nowhere else until its lost node is back or deleted`,
    change: "have lost nodes switched off and tainted node.kubernetes.io/out-of-service, unless a cloud deletes them",
    effect: othersServe
      ? undefined
      : { of: "failover", mended: { fields: { "platform.settings.freedBy": "outOfServiceTaint" } } },
  };
}

/** Reports an even number of voters. Kafka is skipped, because its brokers need not be its voters. */
function evenVoters(seen: Seen): Finding[] {
  const { name, at, replicas, software } = seen;
  if (!software.votes || software.name.includes("kafka") || replicas.value === 1) return [];
  const mended = withPods(seen, replicas.value + 1, replicas.value / 2 + 1);
  const found = voterFindings(replicas.value, replicas.at ?? at, `pod of ${name}`);
  return found.map((one) => ({ ...one, effect: { of: "downtime", mended } }));
}

function noProbe({ name, pod, container, software }: Seen): Found {
  const lacks = (key: string) => !pod.get("containers").items.some((one) => one.get(key).exists);
  const found = { code: "no-probe", severity: "note", at: container.at } as const;
  if (lacks("ports")) return false;
  if (lacks("readinessProbe"))
    return { ...found, text: `${name} is sent requests while it starts or hangs`, change: "add a readinessProbe" };
  const text = `a process of ${name} that hangs is never started anew`;
  return lacks("livenessProbe") && !software.hasData && { ...found, text, change: "add a livenessProbe" };
}

const noBudget = ({ name, at, replicas, budgets }: Seen): Found =>
  replicas.value > 1 &&
  budgets.length === 0 && {
    code: "no-budget",
    severity: "note",
    at,
    text: `no disruption budget in these files keeps drains from taking all pods of ${name} at once`,
    change: "add a PodDisruptionBudget with maxUnavailable: 1",
  };
