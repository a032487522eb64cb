const SUBSCHEMA_KEYWORDS = ["anyOf", "oneOf", "allOf", "items", "prefixItems"];

/** Lists the keys of a JSON Schema, each with its parent key (`busy.hours`). `*` stands for a user-defined name. */
export function listSchemaKeys(schema) {
  const keys = new Set();
  const visit = (node, parent) => {
    if (Array.isArray(node)) for (const item of node) visit(item, parent);
    else if (node && typeof node === "object") {
      for (const [key, value] of Object.entries(node.properties ?? {})) {
        keys.add(parent ? `${parent}.${key}` : key);
        visit(value, key);
      }
      visit(node.additionalProperties, "*");
      for (const keyword of SUBSCHEMA_KEYWORDS) visit(node[keyword], parent);
    }
  };
  visit(schema, "");
  for (const [name, node] of Object.entries(schema.$defs ?? {})) visit(node, name.startsWith("__") ? "*" : name);
  return [...keys].sort();
}
