// Lists the Kubernetes objects that Terraform creates, as manifests that the Kubernetes importer can read.

import { parseYamlConfigDocuments, type YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlScalar,
  mapYamlChildren,
  measureYamlTree,
  relocateYamlTree,
} from "../../../../input/configFiles/yamlTreeEdits.js";
import { undefinedIfThrows } from "../../../../kernel/undefinedIfThrows.js";
import { toWords } from "../../../catalog/words.js";
import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import type { TerraformResource } from "../parseResources.js";
import { buildConfigNode, getOriginalKey } from "../translatedResource.js";
import { explainUnknownValue, listResourceReferences } from "../valueMarkers.js";
import { translateProviderObject } from "./providerObjects.js";

/** Larger YAML in a string is not read. */
export const MAX_EMBEDDED_VALUES = 5000;

/** Further objects with an unknown name keep a placeholder in it. */
const MAX_UNKNOWN_NAMES = 200;

const MARKER = /⟦[^⟦⟧]*⟧/g;

/** Parses YAML in a string, such as one item of `values`. Markers are hidden from the YAML parser, because they may hold quotes and colons. */
export function parseEmbeddedYaml({ text = "", at }: YamlConfigNode): YamlConfigNode[] {
  const markers: string[] = [];
  const plain = text.replace(MARKER, (marker) => `⟦${markers.push(marker.replaceAll("\\", "")) - 1}⟧`);
  const [tree] = undefinedIfThrows(() => parseYamlConfigDocuments({ file: at.file, text: plain })) ?? [];
  if (!tree?.isMapping || measureYamlTree(tree, MAX_EMBEDDED_VALUES) > MAX_EMBEDDED_VALUES) return [];
  const restored = replaceTexts(tree, (node) => node.text!.replace(/⟦(\d+)⟧/g, (_, i) => markers[Number(i)] ?? ""));
  // The text is a whole file, the result of `yamlencode`, a string in a plan, or a heredoc that starts on the next line.
  const isFile = !/\.(?:tf|tofu|hcl|json|tfstate)$/.test(at.file);
  const isOneLine = /^["{]/.test(text) || /\.(?:json|tfstate)$/.test(at.file);
  const locate = (line: number): number => (isFile ? line : isOneLine ? at.line : at.line + line);
  return [relocateYamlTree(restored, ({ line }) => ({ ...at, line: locate(line) }))];
}

/** Replaces the text of each scalar in a tree. */
function replaceTexts(node: YamlConfigNode, replace: (scalar: YamlConfigNode) => string | undefined): YamlConfigNode {
  if (node.text === undefined) return mapYamlChildren(node, (child) => replaceTexts(child, replace));
  const text = replace(node);
  return text === node.text ? node : createYamlScalar(node, text);
}

/** Gives a `kubectl_manifest` its object as a tree, as a `kubernetes_manifest` has it. */
export function parseYamlBody(resource: TerraformResource): TerraformResource {
  const [manifest] = resource.type === "kubectl_manifest" ? parseEmbeddedYaml(resource.values.get("yaml_body")) : [];
  if (!manifest) return resource;
  const values = buildConfigNode("", resource.at, { manifest, isYaml: true });
  return { ...resource, type: "kubernetes_manifest", values };
}

/** A Kubernetes object, and the resource that creates it. */
export interface TerraformManifest {
  readonly resource: TerraformResource;
  readonly tree: YamlConfigNode;
  /** The number of pods that it sets, as it is written. */
  readonly count?: YamlConfigNode | undefined;
}

/** Returns the name that the service of a resource has: `shop.api` for `module.shop.kubernetes_deployment.api`. */
export const formatWorkloadName = ({ address, translatedFrom }: TerraformResource): string =>
  translatedFrom?.name ??
  address.replace(/\bmodule\.|\[0\]|\.this(?![\w-])|\b(?:helm_release|kube(?:rnetes|ctl)_\w+)\./g, "");

/** Lists the objects of one root module. What is known only after apply becomes a placeholder, as in a template. */
export function listManifests(resources: readonly TerraformResource[], notes: ImportDiagnostics): TerraformManifest[] {
  const objects = resources.flatMap((resource) => {
    const tree = resource.isData ? undefined : (readManifest(resource) ?? translateProviderObject(resource));
    return tree?.get("kind").text ? { resource, tree } : [];
  });
  const resolve = createMarkerResolver(objects);
  const fill = (node: YamlConfigNode): string | undefined => {
    const text = resolve(node.text!);
    const cause = explainUnknownValue(text);
    if (cause === undefined) return text;
    if (COUNT_KEYS.includes(node.key)) return String(ASSUMED_PODS);
    if (!HAS_DEFAULT.test(node.key)) return text.replace(MARKER, toPlaceholder);
    if (node.key !== "namespace") notes.omit(node.at, `The value of ${getOriginalKey(node)}, because ${cause}.`);
    return undefined;
  };
  return objects.map(({ resource, tree }) => ({
    resource,
    tree: replaceTexts(tree, fill),
    count: COUNT_KEYS.map((key) => tree.get("spec", key)).find(({ exists }) => exists),
  }));
}

const COUNT_KEYS = ["replicas", "minReplicas"];

/** The number of pods if it is unknown. Like that of any other group, it causes no warning. */
export const ASSUMED_PODS = 2;

/** The fields that are left out if they are unknown, because a placeholder would be an invalid value. */
const HAS_DEFAULT = /^(?:namespace|\w+Seconds|\w+Threshold|minAvailable|max(?:Unavailable|Surge|Skew|Replicas))$/;

/** Equal markers give equal placeholders, so that a selector still matches its labels. */
const toPlaceholder = (marker: string): string => `$‹${marker.match(/\w+/g)?.join("_").slice(0, 60) ?? ""}›`;

const readManifest = ({ type, values }: TerraformResource): YamlConfigNode | undefined =>
  type === "kubernetes_manifest" ? values.get("manifest") : undefined;

/** Returns a function that fills in what objects take from each other: their names, and the address of a Service. */
function createMarkerResolver(objects: readonly TerraformManifest[]): (text: string) => string {
  const byAddress = new Map(objects.map(({ resource, tree }) => [resource.address, tree]));
  // The name of its resource stands in for an object's name that is unknown.
  const standIns = new Map<string, string>();
  for (const { resource, tree } of objects) {
    const { text = "" } = tree.get("metadata", "name");
    if (explainUnknownValue(text) !== undefined && !standIns.has(text) && standIns.size < MAX_UNKNOWN_NAMES)
      standIns.set(text, toWords(formatWorkloadName(resource)).replace(/-$/, ""));
  }
  const longestFirst = [...standIns].sort(([a], [b]) => b.length - a.length);
  const readAttribute = (marker: string): string => {
    const [{ address = "", attribute = "" } = {}] = listResourceReferences(marker);
    const tree = byAddress.get(address);
    const [name, namespace] = ["name", "namespace"].map((key) => tree?.get("metadata", key).text);
    if (!tree || !name) return marker;
    const kind = tree.get("kind").text;
    if (kind === "Service" && /^(?:spec.*cluster_ip|status|load_balancer)/.test(attribute))
      return namespace ? `${name}.${namespace}.svc` : name;
    if (attribute.endsWith(".namespace")) return "default";
    return attribute === "id" && /^(?:Namespace|StorageClass)$/.test(kind!) ? name : marker;
  };
  return (text) =>
    text.includes("⟦")
      ? longestFirst.reduce(
          (result, [unknown, name]) => result.replaceAll(unknown, name),
          // The namespace of a Service may itself refer to a Namespace.
          text.replace(MARKER, readAttribute).replace(MARKER, readAttribute),
        )
      : text;
}
