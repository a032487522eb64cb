import { anyWord, toWords } from "../../../catalog/words.js";
import { type KubernetesManifest, listSameNamespaceManifests } from "../manifests.js";
import type { KubernetesWorkload } from "../workloads.js";

const PROXY = anyWord("kong envoy traefik apisix krakend tyk nginx haproxy caddy (?:api)?gateway");

/**
 * Lists the names of the ConfigMaps that may hold a gateway's routes although it does not mount them, as when a Job loads
 * them through its admin API. They are named after the gateway or its product, or have a key that is.
 */
export function listRouteConfigMaps(
  { manifest, software }: KubernetesWorkload,
  manifests: readonly KubernetesManifest[],
): string[] {
  // Many workloads run nginx to serve files, so only one that is named after it is taken for a gateway.
  const products = [manifest.name, software.name.replace("nginx", "")].flatMap(
    (name) => PROXY.exec(toWords(name))?.[0].replaceAll("-", "") ?? [],
  );
  if (products.length === 0) return [];
  const pattern = anyWord(products.join(" "));
  return listSameNamespaceManifests(manifest, manifests, "ConfigMap")
    .filter(({ name, tree }) =>
      [name, ...tree.get("data").entries.flatMap(({ key }) => (key.includes(".") ? key : []))].some((text) =>
        pattern.test(toWords(text)),
      ),
    )
    .map(({ name }) => name);
}
