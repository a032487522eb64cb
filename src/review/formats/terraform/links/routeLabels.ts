import { listKnownNames } from "../attributes.js";
import type { ResourceLink } from "./resourceLinks.js";

/** A key of `paths` in an OpenAPI definition in YAML or JSON. */
const OPENAPI_PATH = /["'\s](\/[\w{}+./-]{0,80})["']?:\s{0,9}[{\n]/g;

const LABELS = new Map(Object.entries({ fqdns: "a backend pool", connection_id: "its VPC link" }));

/** Names the route, backend pool or origin that holds a reference of a gateway or CDN, or else its attribute. */
export function describeRoute({ from: { values }, to, path, key }: ResourceLink): string {
  const [attribute = "", index] = path;
  if (attribute === "body") {
    const text = values.get("body").text ?? "";
    const before = text.slice(0, Math.max(0, text.indexOf(`⟦${to.address}|`)));
    const route = [...(index === "paths" ? ` ${path[2]}:\n` : before).matchAll(OPENAPI_PATH)].at(-1)?.[1];
    return route ? `route ${route}` : "its OpenAPI definition";
  }
  const block = values.get(attribute).items[Number(index)];
  const [name] = block ? listKnownNames(block.get("name")) : [];
  const kind = /^backend_(?:address_)?pool$/.test(attribute) ? "backend pool" : attribute === "origin" && attribute;
  return kind && name ? `${kind} ${name}` : (LABELS.get(attribute) ?? LABELS.get(key) ?? key);
}
