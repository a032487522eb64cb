import { said } from "../../input/format/said.js";
import { requireRendered, type Source, Unreadable } from "../../input/source/source.js";
import type { Format } from "../description/format.js";
import type { Notes } from "../description/notes.js";
import { SHARED_NODES, someOf, toldOnce } from "../description/replicas.js";
import type { Finding, Service } from "../description/service.js";
import { findingsOf } from "./findings.js";
import { controlPlaneOf, nodeOf, notReady, workersOf } from "./nodes.js";
import { type Manifest, manifestsIn } from "./objects.js";
import { placing } from "./placement.js";
import { serviceOf } from "./service.js";
import { hasPods, isOwned, type Workload, workloadsIn } from "./workloads.js";

const GET = "kubectl get nodes,deploy,sts,ds,pdb,pvc,hpa -A -o json";

/** Matches the table that kubectl prints without -o. */
const TABLE = /^(NAMESPACE +)?NAME +(STATUS +ROLES|READY) .*\bAGE\b/m;

export const kubernetesConfig: Format = {
  name: "Kubernetes",
  files: `manifests, \`helm template\`, \`${GET}\``,
  reads:
    "nodes with zones, sizes and taints; replicas, requests, spread, budgets, probes, tolerations, volumes, autoscalers",
  recognises: ({ text }) =>
    (/(^[ \t-]*|["{] ?)apiVersion"? *:/m.test(text) && /(^[ \t-]*|["{,] ?)kind"? *: *["']?[A-Z]/m.test(text)) ||
    /"[kK]ubeletVersion" *:/.test(text) ||
    TABLE.test(text),
  read: servicesIn,
};

const SAID_OF_MANY = ["no-room", "not-spread", "one-host", "one-zone", "stays-on-lost-node", "no-probe", "no-budget"];

function servicesIn(sources: readonly Source[], notes: Notes): Service[] {
  for (const source of sources) requireObjects(source);
  const manifests = manifestsIn(sources);
  const nodes = manifests.filter(({ kind }) => kind === "Node").map((one) => nodeOf(one, notes));
  const workloads = workloadsIn(manifests, notes);
  const placementOf = placing(workloads, nodes);
  const own = serving(workloads, manifests, notes).map((workload) => {
    const placement = placementOf(workload);
    const service = serviceOf(workload, placement, notes);
    return { ...service, findings: findingsOf({ ...workload, ...placement, service }) };
  });
  if (own.length + nodes.length === 0) throw nothingServes(sources, manifests, notes);
  const [first = workersOf(nodes), ...others] = toldOnce(own, SAID_OF_MANY);
  if (others.length > 0) notes.leaveOut(first.at, SHARED_NODES);
  return said<Service>(
    { ...first, findings: said<Finding>(notReady(nodes), first.findings) },
    others,
    controlPlaneOf(nodes),
  );
}

function requireObjects(source: Source): void {
  if (TABLE.test(source.text))
    throw new Unreadable(source, "is a table for people, without zones, sizes and settings", GET);
  // A rendered chart may contain templates as string values, but those are indented deeper.
  if (/^ {0,2}(\w+: *["']?)?\$‹(if_|include_|template_|Values_|Release_)/m.test(source.text))
    throw new Unreadable(source, "is a template of a Helm chart", "helm template CHART | hasim check -");
}

function nothingServes(sources: readonly Source[], manifests: readonly Manifest[], notes: Notes): Unreadable {
  for (const source of sources) requireRendered(source);
  const kinds = manifests.map(({ kind }) => kind);
  const left = notes.leftOut.filter(({ at }) => sources.some(({ file }) => file === at.file)).map(({ text }) => text);
  const has = left.length > 0 ? `left out: ${left.join("; ")}` : `it has ${someOf(kinds) || "no objects"}`;
  const instead = kinds.includes("Kustomization") ? "kubectl kustomize" : GET;
  return new Unreadable(
    sources[0]!,
    `has no nodes and no Deployment or StatefulSet that runs pods (${has})`,
    `${instead} | hasim check -`,
  );
}

/** Returns the workloads that serve users. The others still consume node resources. */
function serving(workloads: readonly Workload[], manifests: readonly Manifest[], notes: Notes): Workload[] {
  const left = new Set<Manifest>();
  const tell = (those: readonly Manifest[], why: string) => {
    if (those[0]) notes.leaveOut(those[0].metadata.at, `${someOf(those.map(({ name }) => name))}: ${why}`);
  };
  const leave = (those: readonly Manifest[], why: string) => {
    tell(
      those.filter((one) => !left.has(one)),
      why,
    );
    for (const one of those) left.add(one);
  };
  const where = (is: (one: Workload) => unknown) => workloads.filter(is).map(({ manifest }) => manifest);
  const ofSystem = where(({ manifest }) => manifest.namespace === "kube-system");
  const unread = manifests.filter((one) => !isOwned(one) && !workloads.some(({ manifest }) => manifest === one));
  if (ofSystem.length < workloads.length) leave(ofSystem, "of kube-system only the requests count");
  leave(
    where(({ manifest }) => manifest.kind === "DaemonSet"),
    "of a DaemonSet only the requests count",
  );
  leave(
    where(({ replicas }) => replicas.value === 0),
    "scaled to 0",
  );
  const ending = where(({ pod }) => /Never|OnFailure/.test(pod.get("restartPolicy").text ?? ""));
  leave([...ending, ...unread.filter(({ kind }) => kind.endsWith("Job"))], "work that ends");
  leave(unread.filter(hasPods), "no containers, as in a patch");
  leave(unread.filter(isOfOperator), "what an operator makes of it");
  const kept = workloads.filter(({ manifest }) => !left.has(manifest));
  const copying = kept.filter(
    ({ software, replicas }) => software.hasData && !software.isPatroni && replicas.value > 1,
  );
  tell(
    copying.map(({ manifest }) => manifest),
    "how the pods copy their data and choose a leader",
  );
  return kept;
}

const isOfOperator = ({ spec }: Manifest): boolean =>
  [spec, ...spec.entries].some(({ entries }) =>
    entries.some(({ key }) =>
      /^(replicas|instances|numberOfInstances|members|size|nodeSets|minReplicaCount|chart)$/.test(key),
    ),
  );
