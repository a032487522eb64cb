/** Lists the path and JSON type of every value that is not null. The items of a list share one path. */
export function listTypes(value: unknown, path = ""): string[] {
  if (value === null) return [];
  if (typeof value !== "object") return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([key, part]) => listTypes(part, `${path}.${Array.isArray(value) ? "*" : key}`));
}
