import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import type { KubernetesManifest } from "../manifests.js";
import type { NamespacedIndex } from "./namespacedIndex.js";

/** Whether a Gateway in the files accepts a route, those that it names lack its listener, or one is not in the files. */
export type GatewayAttachment = "attached" | "noListener" | "elsewhere";

/** Finds how a route of the Gateway API or of Istio is attached. Returns undefined if it names no Gateway. */
export function findGatewayAttachment(
  { spec, namespace }: KubernetesManifest,
  gateways: NamespacedIndex<KubernetesManifest>,
): GatewayAttachment | undefined {
  const parents = [...spec.get("parentRefs").items, ...spec.get("gateways").items];
  const attachments = parents
    .filter(({ text }) => text !== "mesh")
    .map((parent): GatewayAttachment => {
      // Istio writes NAMESPACE/NAME.
      const [name = "", own] = parent.text?.split("/").reverse() ?? [parent.get("name").text];
      const [gateway] = gateways.get(own ?? parent.get("namespace").text ?? namespace, name);
      if (!gateway) return "elsewhere";
      const listeners = [...gateway.spec.get("listeners").items, ...gateway.spec.get("servers").items];
      return listeners.some((listener) => isMeant(listener, parent)) ? "attached" : "noListener";
    });
  return (["attached", "elsewhere", "noListener"] as const).find((one) => attachments.includes(one));
}

function isMeant(listener: YamlConfigNode, parent: YamlConfigNode): boolean {
  const section = parent.get("sectionName").text;
  const port = parent.get("port").text;
  return (!section || section === listener.get("name").text) && (!port || port === listener.get("port").text);
}
