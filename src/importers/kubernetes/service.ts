import { counted, said } from "../../input/format/said.js";
import type { Tree } from "../../input/source/tree.js";
import { type Notes, timeOf } from "../description/notes.js";
import { dealtOut, inZones, neededOf, RENTED } from "../description/replicas.js";
import { assumed, type Fields, platformFields, type Service, type Value } from "../description/service.js";
import { areRented, gracePeriodOf, spreadOver } from "./nodes.js";
import type { Placement } from "./placement.js";
import { tolerationOf, type Workload } from "./workloads.js";

/** Builds the service for a workload on its nodes, without findings. */
export function serviceOf(workload: Workload, placement: Placement, notes: Notes): Service {
  const { name, at, manifest, replicas, most, software, volume } = workload;
  const { nodes, zones, pool } = placement;
  const hasState = software.hasData || volume !== undefined || manifest.kind === "StatefulSet";
  const fields = {
    nodes,
    state: { value: hasState ? "stateful" : "stateless", why: "" },
    ...(areRented(pool) && RENTED),
  };
  const summary = said(
    manifest.kind === "Pod" ? "Kubernetes Pod" : `Kubernetes ${manifest.kind} of ${counted(replicas.value, "pod")}`,
    most !== undefined && `autoscaled up to ${most}`,
  ).join(", ");
  const onOneNode: Service = { name, at, summary, design: "sharesLoad", fields, domains: inZones(zones) };
  if (nodes.value === 1) return onOneNode;
  if (software.isPatroni && replicas.value > 1) return withPatroni(onOneNode, replicas, zones);
  const pods = podFields(workload, placement);
  const othersServe = Number(pods["pods.count"]?.value) > Number(pods["pods.need"]?.value);
  return {
    ...onOneNode,
    design: "placesPods",
    fields: {
      ...fields,
      ...pods,
      ...platformFields("kubernetes", settingsOf(workload, placement, notes)),
    },
    othersServe,
    timeout: `platform.settings.${othersServe ? "gracePeriod" : "toleration"}`,
  };
}

/** Models the workload as Patroni, which promotes a standby long before Kubernetes reschedules a pod. */
function withPatroni(service: Service, replicas: Value<number>, zones: readonly string[]): Service {
  const why = "Patroni's defaults: asynchronous, ttl 30 s (those in force: patronictl show-config)";
  return {
    ...service,
    summary: `Patroni in a ${service.summary}`,
    design: "standbysFollow",
    fields: {
      ...service.fields,
      nodes: replicas,
      "replication.mode": assumed("async", why),
      ...platformFields("patroni", {
        store: assumed("kubernetes", "Kubernetes as Patroni's store"),
        ttl: timeOf("ttl", 30, "s"),
      }),
    },
    domains: inZones(dealtOut(replicas.value, zones)),
    timeout: "platform.settings.ttl",
  };
}

function podFields(workload: Workload, placement: Placement): Fields {
  const count = countOf(workload, placement);
  const [budget] = workload.budgets;
  const { votes } = workload.software;
  const isNeed = !votes && budget?.why === "minAvailable" && budget.value > 1 && budget.value < count.value;
  const rule = placement.rules.find(({ isOfZones, force }) => isOfZones && force !== "preferred");
  const usual = spreadOver(placement.zones)["pods.spread"];
  return {
    "pods.count": count,
    "pods.perNode": placement.perNode,
    "pods.need": isNeed
      ? assumed(budget.value, "as many pods must serve as minAvailable keeps")
      : neededOf(count.value, votes),
    "pods.minAvailable": budget?.value ? budget : undefined,
    "pods.spread": usual && rule ? { value: "required", why: "spread over zones", at: rule.at } : usual,
  };
}

function countOf({ replicas, volume }: Workload, { places }: Placement): Value<number> {
  if (volume?.isShared && replicas.value > 1)
    return { value: 1, why: "all are on the node of their volume", at: volume.at };
  return places > 0 && places < replicas.value
    ? { ...replicas, value: places, why: "those that have a place" }
    : replicas;
}

const USUAL_TOLERATION = timeOf("tolerationSeconds of node.kubernetes.io/unreachable", 300, "s");

function settingsOf(workload: Workload, { pool }: Placement, notes: Notes): Fields {
  const { pod, container } = workload;
  const bound = boundBy(workload);
  // The API treats 0 as unset.
  const unlessZero = (value: Value<number> | undefined) => (value?.value ? value : undefined);
  return {
    workload: bound,
    freedBy:
      bound && areRented(pool) ? assumed("nodeDeleted", "the cloud deletes the node of a lost machine") : undefined,
    gracePeriod: gracePeriodOf(pool),
    toleration: notes.time(tolerationOf(workload)?.get("tolerationSeconds"), "s") ?? USUAL_TOLERATION,
    probePeriod: unlessZero(notes.time(container.get("livenessProbe", "periodSeconds"), "s")),
    probeFailures: unlessZero(notes.count(container.get("livenessProbe", "failureThreshold"))),
    termination: notes.time(pod.get("terminationGracePeriodSeconds"), "s"),
    ...startOf(pod, notes),
  };
}

/** Finds what prevents a pod on a lost node from restarting elsewhere automatically. */
function boundBy(workload: Workload): Value<string> | undefined {
  const { manifest, volume, at } = workload;
  if (manifest.kind === "StatefulSet") return { value: "statefulset", why: "a StatefulSet", at };
  if (volume) return { value: "volume", why: "a volume for one node", at: volume.at };
  const toleration = tolerationOf(workload);
  if (!toleration || toleration.get("tolerationSeconds").exists) return undefined;
  return { value: "statefulset", why: "a toleration without tolerationSeconds", at: toleration.at };
}

/** The platform's preset range for pod startup, in seconds. */
const START = { from: 5, to: 30 };

/** Builds the startup time from the probes' initial delays, because no pod is ready before its first probe. */
function startOf(pod: Tree, notes: Notes): Fields {
  const [delay] = pod
    .get("containers")
    .items.flatMap((one) => [one.get("readinessProbe"), one.get("startupProbe")])
    .flatMap((probe) => notes.time(probe.get("initialDelaySeconds"), "s") ?? [])
    .sort((a, b) => b.value - a.value);
  if (!delay || delay.value <= START.from) return {};
  const more = START.to - START.from;
  return {
    startFrom: delay,
    startTo: { ...delay, value: delay.value + more, why: `${delay.why}, and up to ${more} s` },
  };
}
