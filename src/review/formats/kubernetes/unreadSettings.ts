// A setting is unread unless it is listed here as read or harmless. A new field of Kubernetes or of an operator
// therefore makes the single points of failure unknown, and never passes unseen.

import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { anyWord, toWords } from "../../catalog/words.js";
import type { UnreadSetting } from "../../model/importedService.js";
import { extractLeadingIdentifier, groupByKey } from "../shared/replicaZonesAndFindings.js";
import { matchesLabelSelector } from "./manifests.js";
import { HOSTNAME_LABEL_KEY, ZONE_LABEL_KEYS } from "./nodes.js";
import {
  findAffinityToOwnNode,
  findSelectorNotMatchingOwnPods,
  listRequiredTerms,
  NODE_NAME_KEYS,
  PREFERRED,
  REQUIRED,
} from "./schedulingRules.js";
import type { ResolvedWorkload } from "./stateful/dataStore.js";
import type { KubernetesWorkload } from "./workloads.js";

/** Builds a pattern for exactly these blank-separated keys. */
const anyKey = (keys: string): RegExp => new RegExp(`^(?:${keys.trim().split(/\s+/).join("|")})$`);

/** The keys of a pod that are read, those that do not affect scheduling, and those of Knative and of charts. */
const POD_KEY = anyKey(`
  affinity containers hostNetwork initContainers nodeName nodeSelector overhead resources restartPolicy
  terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes
  automountServiceAccountToken dnsConfig dnsPolicy enableServiceLinks ephemeralContainers hostAliases hostIPC hostPID
  hostUsers hostname hostnameOverride imagePullSecrets os preemptionPolicy priority priorityClassName readinessGates
  securityContext serviceAccount serviceAccountName setHostnameAsFQDN shareProcessNamespace subdomain
  annotations labels containerConcurrency \\w*[tT]imeoutSeconds`);
const TERM_KEY = anyKey(`
  labelSelector matchLabelKeys maxSkew namespaces namespaceSelector nodeTaintsPolicy topologyKey whenUnsatisfiable`);
const RESOURCE_NAME = anyKey("cpu memory ephemeral-storage");

/** Words in the keys of an operator's object that say nothing about how many pods run, where, or what is before them. */
const HARMLESS_WORD = anyWord(`
  annotations? auth backups? certificates? config databases? description env exporter images? init labels? log logging
  logs? maintenance metadata metrics monitor(?:ing)? plugins pmm ports? probes? resources \\w*secrets? security services?
  sidecars? storage timeouts? tls update upgrade users? version volumes?`);

/** Whether a setting has a value that asks for nothing. */
const isOff = (node: YamlConfigNode): boolean =>
  !node.exists ||
  (node.isList && node.items.length === 0) ||
  /^(?:|false|default-scheduler|Honor)$/.test(node.text ?? node.get("enabled").text ?? "on");

const listOtherKeys = ({ entries }: YamlConfigNode, known: RegExp): YamlConfigNode[] =>
  entries.filter((entry) => !known.test(entry.key) && !isOff(entry));

/**
 * Lists the unread sections of an operator's object or configuration.
 * @param knownKeys the blank-separated keys that are read or harmless, beyond those of a pod and the harmless words.
 */
export const listUnreadSections = (spec: YamlConfigNode, knownKeys: string): YamlConfigNode[] =>
  listOtherKeys(spec, anyKey(knownKeys)).filter(({ key }) => !POD_KEY.test(key) && !HARMLESS_WORD.test(toWords(key)));

/**
 * Lists the settings that could reduce a workload's redundancy, and that hasim does not read.
 * @param hasNodes whether the files list the nodes, whose labels show what any topology key means.
 */
export function listUnreadSettings(workload: ResolvedWorkload, hasNodes: boolean): UnreadSetting[] {
  const { members = [], operatedPods = [], unreadSettings = [] } = workload.store ?? {};
  const found = [
    ...[workload, ...members, ...operatedPods].flatMap((one) => listUnreadInPod(one, hasNodes)),
    ...unreadSettings,
  ];
  return groupByKey<UnreadSetting>(found, ({ key }) => key).map(([{ key, at, risk }]) => ({
    key: key.split("/").map(extractLeadingIdentifier).join("/"),
    at,
    ...(risk && { risk }),
  }));
}

function listUnreadInPod(workload: KubernetesWorkload, hasNodes: boolean): YamlConfigNode[] {
  const { pod, labels } = workload;
  const affinity = pod.get("affinity");
  const terms = listRequiredTerms(pod);
  const pin = findAffinityToOwnNode(workload);
  const mistaken = findSelectorNotMatchingOwnPods(workload);
  const isAboutOthers = (selector: YamlConfigNode) => selector !== mistaken && !matchesLabelSelector(selector, labels);
  const namesPlace = (term: YamlConfigNode) =>
    ["matchExpressions", "matchFields"]
      .flatMap((key) => term.get("preference", key).items)
      .some((one) => [...NODE_NAME_KEYS, ...ZONE_LABEL_KEYS].includes(one.get("key").text ?? ""));
  const select = (kind: string, strength: string, isUnread: (term: YamlConfigNode) => boolean) =>
    affinity.get(kind, strength).items.some(isUnread) ? [affinity.get(kind)] : [];
  return [
    ...listOtherKeys(pod, POD_KEY),
    ...listOtherKeys(affinity, /^(?:node|pod|podAnti)Affinity$/),
    ...affinity.entries.flatMap((rules) => listOtherKeys(rules, anyKey(`${REQUIRED} ${PREFERRED}`))),
    ...terms.flatMap((term) => listOtherKeys(term, TERM_KEY)),
    ...terms
      .map((term) => term.get("topologyKey"))
      .filter(({ text = HOSTNAME_LABEL_KEY }) => !hasNodes && ![HOSTNAME_LABEL_KEY, ...ZONE_LABEL_KEYS].includes(text)),
    ...select("podAffinity", REQUIRED, (term) => term !== pin),
    // A preference can draw all pods to one place, but one that keeps pods apart cannot.
    ...select("podAffinity", PREFERRED, () => true),
    ...select("nodeAffinity", PREFERRED, namesPlace),
    ...select("podAntiAffinity", REQUIRED, (term) => isAboutOthers(term.get("labelSelector"))),
    ...pod
      .get("containers")
      .items.flatMap((container) => ["requests", "limits"].map((key) => container.get("resources", key)))
      .flatMap((amounts) => listOtherKeys(amounts, RESOURCE_NAME)),
  ];
}
