import { isTemplatePlaceholder } from "../../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { minBy, unique } from "../../../../kernel/collections.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import { listNamePrefixes, parseClusterHostName } from "../../../catalog/hostNames.js";
import { hasWord, toWords } from "../../../catalog/words.js";
import type { ImportedService } from "../../../model/importedService.js";
import { hasAllLabels, type KubernetesManifest } from "../manifests.js";
import type { ResolvedWorkload } from "../stateful/dataStore.js";
import type { KubernetesWorkload } from "../workloads.js";
import { NamespacedIndex } from "./namespacedIndex.js";

/** Where a host name leads. */
interface ResolvedHost {
  /** The services that answer there, the main one first. Empty if none is in the files. */
  readonly names: readonly string[];
  /** The host name after following ExternalName Services. */
  readonly host: string;
  /** The last Service on the way. */
  readonly service?: KubernetesManifest | undefined;
}

const MAX_EXTERNAL_NAME_HOPS = 5;

/** Labels that name an application. Others, such as `role`, may be set while a pod runs. */
const NAME_LABEL = /^(?:app|name|component|app\.kubernetes\.io\/(?:name|instance|component))$/;

const toStem = (name: string): string => name.replace(/-(?:service|svc|deployment|deploy|depl)$/, "");

/** Resolves host names as the cluster's DNS and its Services would. */
export class ServiceDirectory {
  private readonly services = new NamespacedIndex<KubernetesManifest>();
  private readonly byLabel = new NamespacedIndex<{
    readonly owner: ResolvedWorkload;
    readonly part: KubernetesWorkload;
  }>();
  /** Names that lead to a workload although the files have no Service for them. */
  private readonly byName = new NamespacedIndex<string>();
  /** Releases and operators' objects, whose Services begin with their name. */
  private readonly byPrefix = new NamespacedIndex<string>();
  private readonly byStem = new NamespacedIndex<ResolvedWorkload>();
  /** Workloads by their name without its first word, which is often the project's. */
  private readonly byShortStem = new NamespacedIndex<ResolvedWorkload>();
  private readonly serviceStems: ReadonlySet<string>;
  /** The workloads that any Service matches. */
  private readonly matched: ReadonlySet<string>;
  private readonly selected = new Map<KubernetesManifest, readonly string[]>();

  constructor(
    manifests: readonly KubernetesManifest[],
    workloads: readonly ResolvedWorkload[],
    unmodeled: readonly ImportedService[],
  ) {
    for (const manifest of manifests.filter(isService)) this.services.add(manifest.namespace, manifest.name, manifest);
    for (const owner of workloads) {
      const { namespace } = owner.manifest;
      for (const part of unique([owner, ...(owner.store?.members ?? [])])) {
        for (const { key, text = "" } of part.labels.entries)
          this.byLabel.add(namespace, `${key}=${text}`, { owner, part });
        for (const name of [part.manifest.name, part.manifest.spec.get("serviceName").text])
          if (name) this.byName.add(namespace, name, owner.name);
      }
      for (const name of owner.store?.serviceNames ?? []) this.byName.add(namespace, name, owner.name);
      if (owner.store?.members.length === 0) this.byPrefix.add(namespace, owner.manifest.name, owner.name);
      else if (owner.manifest.spec.get("template").exists) {
        const stem = toStem(owner.manifest.name);
        this.byStem.add(namespace, stem, owner);
        this.byShortStem.add(namespace, stem.replace(/^[^-]*-/, ""), owner);
      }
    }
    for (const { name, hosts = [name] } of unmodeled) {
      const qualified = hosts.filter((host) => host.includes("."));
      for (const [label, namespace] of (qualified[0] ? qualified : hosts).map((host) => host.split(".")))
        this.byPrefix.add(namespace, label!, name);
    }
    this.serviceStems = new Set(manifests.filter(isService).map(({ name }) => toStem(name)));
    this.matched = new Set(manifests.filter(isService).flatMap((service) => this.match(service)));
  }

  /** Resolves a host name as a pod in the given namespace would. */
  resolve(host: string, from: string | undefined, hops = 0): ResolvedHost {
    const parsed = parseClusterHostName(host);
    if (!parsed) return { names: [], host };
    const namespace = parsed.namespace ?? from;
    const [service] = this.services.get(namespace, parsed.service);
    const alias = service?.spec.get("externalName").text?.toLowerCase().replace(/\.$/, "");
    if (alias && hops < MAX_EXTERNAL_NAME_HOPS) return { service, ...this.resolve(alias, namespace, hops + 1) };
    const candidates = [
      service ? this.select(service) : [],
      this.byName.get(namespace, parsed.service),
      // A single pod of a StatefulSet.
      this.byName.get(namespace, parsed.service.replace(/-\d+$/, "")),
      ...listNamePrefixes(parsed.service).map((prefix) =>
        pickByHost(this.byPrefix.get(namespace, prefix), parsed.service.slice(prefix.length)),
      ),
    ];
    return {
      names: unique(candidates.find((names) => names.length > 0) ?? []).slice(0, MAX_ALTERNATIVES),
      host,
      ...(service && { service }),
    };
  }

  /** Returns the services that a Service selects or is meant to select, the one with the most pods first. */
  select(service: KubernetesManifest): readonly string[] {
    const intended = this.findWrongSelector(service);
    return intended ? [intended.name] : this.match(service);
  }

  /** Checks whether the selector of any Service matches the pods of a workload. */
  isSelected(workload: string): boolean {
    return this.matched.has(workload);
  }

  /** If a Service matches no pod, finds the workload that it is named after, and the label that differs. */
  findWrongSelector(service: KubernetesManifest): { name: string; label: YamlConfigNode } | undefined {
    const namesakes = this.byStem.get(service.namespace, toStem(service.name));
    const [workload, other] = namesakes[0]
      ? namesakes
      : this.byShortStem
          .get(service.namespace, toStem(service.name))
          .filter((one) => !this.matched.has(one.name) && listensFor(service, one));
    if (!workload || other || this.match(service).length > 0) return undefined;
    const label = service.spec.get("selector").entries.find(({ key, text = "" }) => {
      const actual = workload.labels.get(key).text;
      return NAME_LABEL.test(key) && text !== actual && ![text, actual ?? ""].some(isTemplatePlaceholder);
    });
    return label && { name: workload.name, label };
  }

  /** Returns the services whose pods the selector of a Service matches, the one with the most pods first. */
  match(service: KubernetesManifest): readonly string[] {
    return getOrCompute(this.selected, service, () => {
      const selector = service.spec.get("selector");
      const lists = selector.entries.map(({ key, text = "" }) => this.byLabel.get(service.namespace, `${key}=${text}`));
      if (lists.length === 0) return [];
      const owners = minBy(lists, ({ length }) => length)
        .filter(({ part }) => hasAllLabels(selector, part.labels))
        .map(({ owner }) => owner);
      // Pods that only share the labels, such as a worker's, do not listen on the port.
      const listening = owners.filter((owner) => listensFor(service, owner));
      const candidates = listening.length > 0 ? listening : owners;
      // An application with a copied label and its own Service is no alternative to the one that this Service is named after.
      const isNamesake = ({ manifest }: ResolvedWorkload): boolean =>
        `${manifest.name}-`.startsWith(`${toStem(service.name)}-`);
      const hasNamesake = candidates.some(isNamesake);
      return unique(
        candidates
          .filter((one) => !hasNamesake || isNamesake(one) || !this.serviceStems.has(toStem(one.manifest.name)))
          .toSorted(
            (a, b) =>
              Number(hasWord(a.name, "secondaryTrack")) - Number(hasWord(b.name, "secondaryTrack")) ||
              b.replicas.value - a.replicas.value ||
              (a.name < b.name ? -1 : 1),
          )
          .map(({ name }) => name),
      );
    });
  }
}

/** Of several releases and operators' objects with one name, returns those that the rest of a host name mentions. */
function pickByHost(names: readonly string[], rest: string): readonly string[] {
  const words = rest.split("-").filter(Boolean);
  const named = names.filter((name) =>
    words.some((word) =>
      toWords(name)
        .split("-")
        .some((own) => own.startsWith(word)),
    ),
  );
  return named.length > 0 ? named : names;
}

/** The most workloads that are taken as alternatives behind one name. */
const MAX_ALTERNATIVES = 10;

/** Knative has a kind of the same name, which has a pod template. */
export const isService = ({ kind, spec }: KubernetesManifest): boolean =>
  kind === "Service" && !spec.get("template").exists;

/** Lists the numbers and names of the ports that a workload's containers declare. */
const listPorts = ({ pod }: KubernetesWorkload): string[] =>
  pod
    .get("containers")
    .items.flatMap((container) => container.get("ports").items)
    .flatMap((port) => ["containerPort", "name"].flatMap((key) => port.get(key).text ?? []));

/** Whether a workload declares a port to which a Service forwards. */
const listensFor = ({ spec }: KubernetesManifest, workload: KubernetesWorkload): boolean =>
  spec
    .get("ports")
    .items.some((port) => listPorts(workload).includes(port.get("targetPort").text ?? port.get("port").text!));
