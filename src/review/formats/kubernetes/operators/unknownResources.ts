import { classifyAuxiliaryRole } from "../../../catalog/auxiliaryRoles.js";
import { findStoreKind } from "../../../catalog/storeKinds.js";
import { type ConfigFinding, createUnmodeledService, type ImportedService } from "../../../model/importedService.js";
import { reportSingleInstance } from "../../../rules/redundancy.js";
import { extractLeadingIdentifier } from "../../shared/replicaZonesAndFindings.js";
import type { KubernetesManifest } from "../manifests.js";

/** Returns the API group of an object, which is empty for the core group. */
export const getApiGroup = ({ tree }: KubernetesManifest): string =>
  extractLeadingIdentifier(/^([^/]*)\//.exec(tree.get("apiVersion").text ?? "")?.[1]) ?? "";

/** Groups whose objects deploy, scale, route to or watch other things. */
const INFRASTRUCTURE_GROUP =
  /^[^.]*$|k8s\.io$|openshift\.io$|keda\.sh|fluxcd|argoproj|flagger|cattle\.io|istio|karpenter|cert-manager|monitoring\.|grafana|victoriametrics|opentelemetry|chaos|longhorn|kyverno|tekton|eksctl|^(eks|container)\w*\./;
/** Kinds that configure a part of a service. */
const ACCESSORY_KIND =
  /(Topic|User|Backup|Restore|Schedule|Snapshot|Class|Policy|Config|Configuration|Template|Binding|Grant|Role|Secret|Group|Connector|Rebalance|Autoscaler|Job|Pool)$|^Database$/;
const STORE_KIND =
  /Cluster$|Datacenter$|Installation$|DBInstance$|SQLInstance$|^Tenant$|Postgres|My[Ss][Qq][Ll]|MariaDB|Mongo|^ArangoDeployment$|Redis|Valkey|Dragonfly|Kafka|Zoo[Kk]eeper|Keycloak$/;
const COUNT_KEYS = ["replicas", "instances", "numberOfInstances", "members", "nodeSets", "clusterSize", "replicaCount"];

/** Whether an object is a custom resource that probably runs a data store or a workload. */
export function looksLikeService(object: KubernetesManifest): boolean {
  const group = getApiGroup(object);
  const { kind, spec } = object;
  if (INFRASTRUCTURE_GROUP.test(group) || ACCESSORY_KIND.test(kind)) return false;
  return (
    STORE_KIND.test(kind) ||
    spec.get("ingress", "enabled").text === "true" ||
    [spec, ...spec.entries].some((node) => COUNT_KEYS.some((key) => node.get(key).exists))
  );
}

/** Reports a store whose object asks for one instance. */
function checkSingleInstance({ spec }: KubernetesManifest, name: string): ConfigFinding[] {
  const setting = spec.entries.find(({ key, text = "" }) =>
    key === "mode" ? /^(?:single|standalone)$/i.test(text) : COUNT_KEYS.includes(key) && text === "1",
  );
  if (!setting) return [];
  const change = `Change \`${setting.key}\` so that its operator runs replicas with automatic failover.`;
  return [reportSingleInstance({ name, at: setting.at, unit: "pod", place: "node", needsStandby: true }, { change })];
}

export function createCustomResourceService(object: KubernetesManifest, serviceName: string): ImportedService {
  const { kind, name, namespace, metadata } = object;
  return {
    ...createUnmodeledService(serviceName, metadata.at, `the ${kind} ${name} (${getApiGroup(object)})`),
    hosts: namespace ? [name, `${name}.${namespace}`] : [name],
    engine: STORE_KIND.test(kind) ? (findStoreKind(kind)?.name ?? kind.toLowerCase()) : undefined,
    findings: STORE_KIND.test(kind) ? checkSingleInstance(object, serviceName) : [],
    auxiliaryRole: classifyAuxiliaryRole({ name, namespace, image: kind.toLowerCase() }),
  };
}
