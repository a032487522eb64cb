/** Whether a value is an array or a plain object, and not a typed array or another instance of a class. */
export function isPlainContainer(node: unknown): node is object {
  if (typeof node !== "object" || node === null) return false;
  return Array.isArray(node) || [Object.prototype, null].includes(Object.getPrototypeOf(node));
}

/** Copies data, with every string and key converted. Shared references stay shared, and instances of classes stay as they are. */
export function mapStrings<Data>(data: Data, convert: (text: string) => string): Data {
  const copies = new Map<unknown, unknown>();
  const copyNode = (node: unknown): unknown => {
    if (typeof node === "string") return convert(node);
    if (!isPlainContainer(node)) return node;
    if (copies.has(node)) return copies.get(node);
    const copy: Record<string, unknown> | unknown[] = Array.isArray(node) ? [] : {};
    copies.set(node, copy);
    for (const [key, value] of Object.entries(node)) Object.assign(copy, { [convert(key)]: copyNode(value) });
    return copy;
  };
  return copyNode(data) as Data;
}
