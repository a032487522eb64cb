import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { mapYamlChildren } from "../../../../input/configFiles/yamlTreeEdits.js";
import { toWords } from "../../../catalog/words.js";
import type { TerraformResource } from "../parseResources.js";
import { buildConfigNode } from "../translatedResource.js";
import { parseEmbeddedYaml } from "./helmReleases.js";

const READ_KINDS = /^(?:Deployment|StatefulSet|Service|Ingress|HorizontalPodAutoscaler)$/;

const toSnakeCase = (name: string): string => toWords(name).replaceAll("-", "_");

/** Gives fields the names that the provider's own resources have. Labels and annotations keep theirs. */
function renameFields(node: YamlConfigNode): YamlConfigNode {
  if (/^(?:labels|annotations|selector)$/.test(node.key)) return node;
  const key = node.key === "containers" ? "container" : toSnakeCase(node.key);
  return buildConfigNode(key, node.at, node.text === undefined ? mapYamlChildren(node, renameFields) : node);
}

/** Turns a `kubernetes_manifest` or `kubectl_manifest` into the provider's resource for its kind, if that is read. */
export function translateManifest(resource: TerraformResource): TerraformResource {
  const { type, values } = resource;
  if (!/^kube(?:rnetes|ctl)_manifest$/.test(type)) return resource;
  const [manifest = values.get("manifest")] = parseEmbeddedYaml(values.get("yaml_body"));
  const { text: kind = "" } = manifest.get("kind");
  // Knative has a kind named Service too.
  const isRead = READ_KINDS.test(kind) && !manifest.get("apiVersion").text?.includes("knative");
  return isRead ? { ...resource, type: `kubernetes_${toSnakeCase(kind)}`, values: renameFields(manifest) } : resource;
}
