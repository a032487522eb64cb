// Fixes quote the fields of an object in the notation that the user wrote it in.

import { toWords } from "../../catalog/words.js";
import type { KubernetesManifest } from "./manifests.js";

/**
 * The key that marks an object which is written in HCL. Its value is "provider" for a resource of Terraform's Kubernetes
 * provider, whose fields have names of their own, and "object" otherwise.
 */
export const HCL_NOTATION = "hclNotation";

/** The lists that the provider writes as repeated blocks with a singular name. */
export const SINGULAR_BLOCKS: ReadonlySet<string> = new Set(
  `container init_container port volume volume_mount toleration topology_spread_constraint node_selector_term rule path
  volume_claim_template webhook`.split(/\s+/),
);

function toProviderName(field: string): string {
  const name = toWords(field).replaceAll("-", "_");
  return SINGULAR_BLOCKS.has(name.slice(0, -1)) ? name.slice(0, -1) : name;
}

/** Quotes a field or a path of fields, with or without a value: "`maxSkew: 1`", or "`max_skew = 1`" for Terraform. */
export function quoteField({ tree }: KubernetesManifest, path: string, value?: string | number): string {
  const notation = tree.get(HCL_NOTATION).text;
  const name = notation === "provider" ? path.split(".").map(toProviderName).join(".") : path;
  if (value === undefined) return `\`${name}\``;
  return notation ? `\`${name} = ${JSON.stringify(value)}\`` : `\`${name}: ${value}\``;
}
