import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import {
  findAddressesInCommand,
  findAddressesInEnvironment,
  findAddressesInFile,
  findAddressesInVariable,
  isSecretKey,
  MAX_ADDRESS_VALUE_LENGTH,
} from "../../../catalog/addresses.js";
import { classifyAuxiliaryRole } from "../../../catalog/auxiliaryRoles.js";
import { isFeatureDisabled } from "../../../catalog/disabledFeatures.js";
import { findStoreKind } from "../../../catalog/storeKinds.js";
import type { ImportEvidence } from "../../../model/evidence.js";
import type { CalledAddress } from "../../../model/importedService.js";
import { extractLeadingIdentifier } from "../../shared/replicaZonesAndFindings.js";
import type { KubernetesWorkload } from "../workloads.js";
import type { ConfigEntry, ConfigSource } from "./configSources.js";
import type { NamespacedIndex } from "./namespacedIndex.js";

/** A pod's use of a ConfigMap or Secret. */
export interface ConfigReference extends ImportEvidence {
  readonly kind: "ConfigMap" | "Secret";
  /** "ConfigMap NAME" or "Secret NAME", by which it is looked up. */
  readonly label: string;
  readonly name: string;
  /** Undefined if it is not in the files. */
  readonly source: ConfigSource | undefined;
  readonly isOptional: boolean;
  /** Whether the pod takes all its keys as variables. */
  readonly isImported: boolean;
}

/** An address, with the pod's reference to the ConfigMap or Secret that holds it. */
export interface PodAddress extends CalledAddress {
  readonly reference?: ConfigReference | undefined;
}

interface Variable {
  readonly entry: ConfigEntry;
  readonly name: string;
  readonly text: string | undefined;
  readonly from?: ConfigReference | undefined;
  readonly isFromPod?: boolean;
}

/** `$(NAME)` of Kubernetes, `${NAME}` and `$NAME` of shells and templates, and Spring's `${NAME:default}`. */
const VARIABLE_REFERENCE = /\$\((\w{1,100})\)|\$\{([\w.]{1,100})(?::-?([^${}\n]{0,500}))?\}|\$([A-Z_][A-Z\d_]{0,100})/g;
const MAX_SUBSTITUTED_LENGTH = 500;
const MESH_SIDECAR = /^(?:istio|linkerd)-(?:proxy|init)$/;

/** Substitutes variables, except passwords: their special characters could pass for the end of a URL's user part. */
function expand(text: string, variables: ReadonlyMap<string, Variable>): string {
  return text.replace(VARIABLE_REFERENCE, (whole, a?: string, b?: string, fallback?: string, c?: string) => {
    const name = (a ?? b ?? c)!;
    if (isSecretKey(name)) return "$secret";
    // Kubernetes sets NAME_SERVICE_HOST for every Service.
    const injected = /^(\w+)_SERVICE_HOST$/.exec(name)?.[1]?.toLowerCase().replaceAll("_", "-");
    const value = variables.has(name) ? variables.get(name)!.text : (fallback ?? injected);
    return value !== undefined && value.length <= MAX_SUBSTITUTED_LENGTH && !value.includes("\n") ? value : whole;
  });
}

const describeSource = ({ from }: Variable): string => (from ? ` ${from.source ? "in" : "from"} ${from.label}` : "");

/** Finds the addresses in pods' variables, commands and mounted files. */
export class PodAddressReader {
  /** Many pods share one ConfigMap, so each value without variables is searched once. */
  private readonly searched = new Map<ConfigEntry, Map<string, readonly CalledAddress[]>>();

  constructor(private readonly sources: NamespacedIndex<ConfigSource>) {}

  read({ pod, manifest, container: main }: Pick<KubernetesWorkload, "pod" | "manifest" | "container">): {
    calls: PodAddress[];
    references: ConfigReference[];
  } {
    const references: ConfigReference[] = [];
    const refer = (kind: ConfigReference["kind"], reference: YamlConfigNode, variable?: string): ConfigReference => {
      const name = reference.get(reference.get("secretName").exists ? "secretName" : "name");
      const source = extractLeadingIdentifier(name.text) ?? "";
      const label = `${kind} ${source}`;
      references.push({
        kind,
        label,
        name: source,
        source: this.sources.get(manifest.namespace, label)[0],
        at: name.at,
        basis: variable ? { kind: "variable", name: variable, source } : { kind: "reference", source },
        origin: variable ? `${variable} from ${label}` : label,
        isOptional: reference.get("optional").text === "true",
        isImported: /^(?:configMap|secret)Ref$/.test(reference.key),
      });
      return references.at(-1)!;
    };
    const containers = [...pod.get("containers").items, ...pod.get("initContainers").items]
      .filter((container) => !MESH_SIDECAR.test(container.get("name").text ?? ""))
      .map((container) => ({ container, variables: listVariables(container, refer) }));
    const isTelemetry = (container: YamlConfigNode): boolean =>
      container !== main &&
      Boolean(classifyAuxiliaryRole({ name: container.get("name").text ?? "", image: container.get("image").text }));
    const mounts = new Map(
      containers
        .toReversed()
        .flatMap((item) => item.container.get("volumeMounts").items.map((mount) => [mount.get("name").text, item])),
    );
    const soften = (container: YamlConfigNode, calls: readonly PodAddress[]): readonly PodAddress[] =>
      isTelemetry(container) ? calls.map((call) => ({ ...call, isSoft: true })) : calls;
    const inContainers = containers.flatMap(({ container, variables }) =>
      soften(container, [
        ...[...variables.values()].flatMap((variable) =>
          variable.isFromPod || isFeatureDisabled(variable.name, variables)
            ? []
            : doubtIfUndefined(this.searchVariable(variable, variables), variable, variables, references),
        ),
        ...findAddressesInCommand(
          ["command", "args"]
            .flatMap((key) => container.get(key).items)
            .map(({ text = "", at }) => ({ text: expand(text, variables), at })),
        ),
      ]),
    );
    const inVolumes = pod.get("volumes").items.flatMap((volume) => {
      const user = mounts.get(volume.get("name").text);
      if (!user) return [];
      const parts = [volume, ...volume.get("projected", "sources").items].flatMap((part) =>
        listByKind(part, "configMap", "secret"),
      );
      return soften(
        user.container,
        parts.flatMap(([kind, part]) => this.searchVolume(refer(kind, part), part, user.variables)),
      );
    });
    return { calls: [...inContainers, ...inVolumes], references };
  }

  private searchVariable(variable: Variable, variables: ReadonlyMap<string, Variable>): readonly PodAddress[] {
    const { entry, name, text, from } = variable;
    const importedFrom = from?.isImported ? from.source?.id : undefined;
    // A Secret's name may say what a key such as `url` does not.
    const key =
      text === undefined && from && !findStoreKind(name) && /^(?:host|ur[il]|dsn)$/i.test(name)
        ? `${from.label} ${name}`
        : name;
    const found = this.search(entry, key, text);
    return findAddressesInEnvironment({ key: name, text, at: entry.at }, variables, found).map((call) => ({
      ...call,
      basis:
        call.basis.kind === "variable"
          ? { ...call.basis, ...(key !== name && { name }), source: from?.name }
          : call.basis,
      origin: (key === name ? call.origin : name) + describeSource(variable),
      importedFrom,
      reference: from,
    }));
  }

  private searchVolume(
    { source }: ConfigReference,
    volume: YamlConfigNode,
    variables: ReadonlyMap<string, Variable>,
  ): CalledAddress[] {
    const chosen = volume.get("items").items.flatMap((item) => source?.entries.get(item.get("key").text ?? "") ?? []);
    return (chosen.length > 0 ? chosen : [...(source?.entries.values() ?? [])])
      .flatMap((entry) => this.search(entry, entry.key, entry.text && expand(entry.text, variables)))
      .map((call) => ({ ...call, importedFrom: chosen.length > 0 ? undefined : source!.id }));
  }

  private search(entry: ConfigEntry, key: string, text: string | undefined): readonly CalledAddress[] {
    const run = (): readonly CalledAddress[] => {
      const { at, isEncoded } = entry;
      if (text === undefined || !(text.trim().includes("\n") || /\.(?:conf|cfg|ya?ml|properties|env)$/.test(key)))
        return findAddressesInVariable({ key, text, at });
      // A block scalar starts below its key. A generated ConfigMap's key is located in the file that it came from.
      const firstLine = at.file.endsWith(entry.key) && at.line === 1 ? 1 : at.line + 1;
      const calls = findAddressesInFile({ key, text, at: { ...at, line: firstLine } });
      return isEncoded || at.file.endsWith(".json") || !text.includes("\n")
        ? calls.map((call) => ({ ...call, at }))
        : calls;
    };
    return text === entry.text
      ? getOrCompute(
          getOrCompute(this.searched, entry, () => new Map()),
          key,
          run,
        )
      : run();
  }
}

/**
 * Kubernetes leaves `$(NAME)` as it is if the container has no such variable, so the address leads nowhere. Charts emit
 * such addresses for features that are off.
 */
function doubtIfUndefined(
  calls: readonly PodAddress[],
  { name, text = "" }: Variable,
  variables: ReadonlyMap<string, Variable>,
  references: readonly ConfigReference[],
): readonly PodAddress[] {
  const host = /(?:^|\/\/|@)\$\((\w{1,100})\)(?!.*@)/.exec(text.slice(0, MAX_ADDRESS_VALUE_LENGTH))?.[1];
  if (!host || variables.has(host) || references.some(hasUnknownVariables)) return calls;
  return calls.map((call) =>
    call.host ? call : { ...call, isUncertain: true, setting: `${name} with an undefined host` },
  );
}

/** Whether a pod imports variables whose names the files do not show. */
export const hasUnknownVariables = ({ isImported, source }: ConfigReference): boolean =>
  isImported && !source?.isComplete;

/** Returns whichever of a ConfigMap and a Secret a mapping refers to under these keys. */
const listByKind = (tree: YamlConfigNode, configMapKey: string, secretKey: string) =>
  (
    [
      ["ConfigMap", tree.get(configMapKey)],
      ["Secret", tree.get(secretKey)],
    ] as const
  ).filter(([, { exists }]) => exists);

/** Lists a container's variables as the kubelet builds them: `envFrom` in order, then `env`, which overrides it. */
function listVariables(
  container: YamlConfigNode,
  refer: (kind: ConfigReference["kind"], reference: YamlConfigNode, variable?: string) => ConfigReference,
): Map<string, Variable> {
  const variables = new Map<string, Variable>();
  for (const item of container.get("envFrom").items)
    for (const [kind, reference] of listByKind(item, "configMapRef", "secretRef")) {
      const from = refer(kind, reference);
      for (const entry of from.source?.entries.values() ?? []) {
        const name = (item.get("prefix").text ?? "") + entry.key;
        variables.set(name, { name, entry, text: entry.text, from });
      }
    }
  for (const item of container.get("env").items) {
    const name = extractLeadingIdentifier(item.get("name").text) ?? "";
    const [[kind, reference] = []] = listByKind(item.get("valueFrom"), "configMapKeyRef", "secretKeyRef");
    if (!kind || !reference) {
      const entry = item.get("value");
      const text = entry.text ?? "";
      // A value from `fieldRef`, such as the pod's own address, names no other service.
      variables.set(name, {
        name,
        entry,
        isFromPod: item.get("valueFrom").exists,
        text: text.length > MAX_ADDRESS_VALUE_LENGTH ? text : expand(text, variables),
      });
      continue;
    }
    const from = refer(kind, reference, name);
    const key = reference.get("key").text ?? "";
    const entry = from.source?.entries.get(key);
    if (entry || !from.isOptional)
      variables.set(name, { name, from, text: entry?.text, entry: entry ?? { key, at: item.at, text: undefined } });
  }
  return variables;
}
