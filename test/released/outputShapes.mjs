/**
 * Reduces a JSON value to its keys and types: every number becomes 0, every string "" and every boolean true. Nulls are
 * dropped, and a list keeps one item of each shape.
 */
export function toShape(value) {
  if (typeof value !== "object") return { number: 0, string: "", boolean: true }[typeof value];
  const parts = Object.entries(value).flatMap(([key, part]) => (part === null ? [] : [[key, toShape(part)]]));
  if (!Array.isArray(value)) return Object.fromEntries(parts);
  const seen = new Set();
  const addsType = (shape) => listTypes(shape).filter((type) => !seen.has(type) && seen.add(type)).length > 0;
  return parts.map(([, shape]) => shape).filter(addsType);
}

/** Lists the values of `shape` that `value` lacks, has as null or has with another type. A list may become empty. */
export function listLostTypes(shape, value) {
  const current = new Set(listTypes(value));
  const lists = listEmptyLists(value);
  const isKept = (type) => current.has(type) || lists.some((path) => type.startsWith(`${path}.*`));
  return [...new Set(listTypes(shape))].filter((type) => !isKept(type));
}

function listEmptyLists(value, path = "") {
  if (value === null || typeof value !== "object") return [];
  if (Array.isArray(value) && value.length === 0) return [path];
  return Object.entries(value).flatMap(([key, part]) => listEmptyLists(part, toPath(path, value, key)));
}

const toPath = (path, parent, key) => `${path}.${Array.isArray(parent) ? "*" : key}`;

/** Lists the path and JSON type of every value that is not null. The items of a list share one path. */
export function listTypes(value, path = "") {
  if (value === null) return [];
  if (typeof value !== "object") return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([key, part]) => listTypes(part, toPath(path, value, key)));
}
