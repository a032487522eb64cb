import { type PathPart, pathText } from "../input/diagnostics/problem.js";
/** An unvalidated scenario, or a section of one, keyed by field name. */
export type Document = Readonly<Record<string, unknown>>;

/** Returns the value if it is a mapping, and an empty mapping otherwise. */
export const block = (value: unknown): Document =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Document) : {};

/** Flattens a document into its leaf values, keyed by paths such as `needs.services[0].demand`. */
export function fieldsOf(value: unknown, path: readonly PathPart[] = []): Map<string, string> {
  if (typeof value !== "object" || value === null) return new Map([[pathText(path), String(value)]]);
  const parts = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return new Map(parts.flatMap(([key, part]) => [...fieldsOf(part, [...path, key])]));
}
