import { type FieldPathSegment, formatFieldPath } from "../../input/diagnostics/inputProblem.js";

/** Flattens a document into its leaf values, keyed by paths such as `needs.services[0].demand`. */
export function flattenToValuesByPath(value: unknown, path: readonly FieldPathSegment[] = []): Map<string, string> {
  if (typeof value !== "object" || value === null) return new Map([[formatFieldPath(path), String(value)]]);
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return new Map(entries.flatMap(([key, child]) => [...flattenToValuesByPath(child, [...path, key])]));
}
