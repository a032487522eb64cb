import { counted, said } from "../../input/format/said.js";
import type { Place } from "../../input/source/source.js";
import { either, type Tree } from "../../input/source/tree.js";
import type { Notes } from "../description/notes.js";
import { groupsOf, inZones, nameOf, oneZone, RENTED, singleReplica, someOf } from "../description/replicas.js";
import {
  assumed,
  type Fields,
  type Finding,
  platformFields,
  type Service,
  type Value,
} from "../description/service.js";
import { voterFindings } from "../description/voters.js";
import { type Amounts, amounts, field, type Manifest, quantityOf } from "./objects.js";

export interface Node {
  readonly name: string;
  readonly at: Place;
  readonly labels: Tree;
  readonly zone: string | undefined;
  /** The resources available to pods; infinite if the file does not state them. */
  readonly room: Amounts;
  /**
   * The taints that keep pods away permanently. A node that is not ready now still counts, because it returns in the
   * long run.
   */
  readonly taints: readonly Tree[];
  readonly isCordoned: boolean;
  readonly isControlPlane: boolean;
  readonly isRented: boolean;
  readonly ready: Tree | undefined;
  readonly version: Tree;
}

export const ZONE_LABELS = ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"];
export const HOST_LABEL = "kubernetes.io/hostname";

export function nodeOf({ name, metadata, spec, status }: Manifest, notes: Notes): Node {
  const labels = metadata.get("labels");
  const size = either(field(status, "allocatable"), field(status, "capacity"));
  const ready = field(status, "conditions").items.find((one) => field(one, "type").text === "Ready");
  const lasts = (taint: Tree) => !field(taint, "key").text?.startsWith("node.kubernetes.io/");
  return {
    name,
    at: metadata.at,
    labels,
    zone: ZONE_LABELS.map((key) => nameOf(labels.get(key).text)).find(Boolean),
    room: amounts((resource) => quantityOf(size.get(resource), notes) || Number.POSITIVE_INFINITY),
    taints: field(spec, "taints").items.filter((one) => lasts(one) && field(one, "effect").text !== "PreferNoSchedule"),
    isCordoned: notes.flag(field(spec, "unschedulable"))?.value === true,
    isControlPlane: labels.entries.some(({ key }) => /^node-role\.kubernetes\.io\/(master|control-?plane)$/.test(key)),
    isRented: /^(aws|gce|azure|digitalocean|hcloud|linode):/.test(field(spec, "providerID").text ?? ""),
    ready: ready && field(ready, "status"),
    version: field(field(status, "nodeInfo"), "kubeletVersion"),
  };
}

/** Returns the zone of each node, or an empty list unless all have one. */
export const zonesOf = (nodes: readonly Node[]): string[] =>
  nodes.every(({ zone }) => zone) ? nodes.map(({ zone }) => zone!) : [];

export const areRented = (nodes: readonly Node[]): boolean => nodes.length > 0 && nodes.every((one) => one.isRented);

/** Returns the default node-monitor-grace-period for the nodes' version. It was raised in Kubernetes 1.32. */
export function gracePeriodOf([node]: readonly Node[]): Value<number> {
  const minor = Number(/^v?1\.(\d+)/.exec(node?.version.text ?? "")?.[1]);
  return { value: minor < 32 ? 40 : 50, why: "node-monitor-grace-period", written: (seconds) => `${seconds}s` };
}

/** Builds the service fields for nodes whose workloads are unknown, assuming one pod per node. */
export function bareNodes(
  nodes: Value<number>,
  gracePeriod = gracePeriodOf([]),
): Pick<Service, "design" | "fields" | "timeout" | "othersServe"> {
  if (nodes.value === 1) return { design: "sharesLoad", fields: { nodes } };
  const why = "with no manifest to say what runs: a Deployment with a pod for each node, of which half must serve";
  return {
    design: "placesPods",
    fields: {
      nodes,
      state: assumed("stateless", why),
      "pods.count": assumed(nodes.value, why),
      "pods.perNode": assumed(2, why),
      "pods.need": assumed(Math.ceil(nodes.value / 2), why),
      ...platformFields("kubernetes", { gracePeriod }),
    },
    othersServe: true,
    timeout: "platform.settings.gracePeriod",
  };
}

/** Returns the field for the scheduler's default of spreading a service's pods over zones where it can. */
export const spreadOver = (zones: readonly string[]): Fields =>
  new Set(zones).size > 1 ? { "pods.spread": { value: "preferred", why: "as the scheduler does unless told" } } : {};

/** Builds the service for a node list without workloads. */
export function workersOf(all: readonly Node[]): Service {
  const open = all.filter((one) => !one.isCordoned && !(one.isControlPlane && one.taints.length > 0));
  const workers = open.length > 0 ? open : all;
  const { at, version } = workers[0]!;
  const zones = zonesOf(workers);
  const domains = inZones(zones);
  const nodes = { value: workers.length, why: "nodes that take pods", at };
  const bare = bareNodes(nodes, gracePeriodOf(workers));
  const cores = groupsOf(workers, ({ room }) => Math.ceil(room.cpu)).map(([{ room }]) => Math.ceil(room.cpu));
  return {
    ...bare,
    name: "workers",
    at,
    summary: said(
      "workers of Kubernetes",
      /(?<!\d)\d+\.\d+/.exec(version.text ?? "")?.[0],
      cores.every(Number.isFinite) && `with ${cores.join(" or ")} cores`,
      domains.length > 0 && `in ${counted(domains.length, "zone")}`,
    ).join(" "),
    fields: { ...bare.fields, ...spreadOver(zones), ...(areRented(workers) && RENTED) },
    domains,
    findings: said<Finding>(
      oneZone(at, "the cluster", domains, "add nodes in other zones"),
      workers.length === 1 &&
        singleReplica(at, "one node runs all pods", "add a node", { domains: [], fields: { nodes: 2 } }),
    ),
  };
}

export function notReady(nodes: readonly Node[]): Finding | undefined {
  const away = nodes.filter(({ ready }) => ready && ready.text !== "True");
  return (
    away[0] && {
      code: "node-not-ready",
      severity: "warning",
      at: away[0].ready!.at,
      text: `not ready: ${someOf(away.map(({ name }) => name))}; the figures are those with all nodes back`,
      change: `kubectl describe node ${away[0].name}`,
    }
  );
}

/**
 * Builds the control plane's service. Pods keep running without it, but none is rescheduled. etcd is assumed to run on
 * its nodes.
 */
export function controlPlaneOf(all: readonly Node[]): Service | undefined {
  const nodes = all.filter(({ isControlPlane }) => isControlPlane);
  const at = nodes[0]?.at;
  return (
    at && {
      name: "control plane",
      at,
      summary: `the control plane (${counted(nodes.length, "node")})`,
      design: "majorityDecides",
      fields: { nodes: { value: nodes.length, why: "nodes of the control plane", at } },
      standIn: { formats: ["etcd"], isAside: true },
      findings: voterFindings(nodes.length, at, "node of the control plane"),
    }
  );
}
