import { type PathPart, pathText } from "../input/diagnostics/problem.js";
/** What a scenario holds, by the names of its fields. */
export type Document = Readonly<Record<string, unknown>>;

/** A block of it; empty where none is written. */
export const block = (value: unknown): Document =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Document) : {};

/** Everything that a document says, by its path: `needs.services[0].demand`. */
export function fieldsOf(value: unknown, path: readonly PathPart[] = []): Map<string, string> {
  if (typeof value !== "object" || value === null) return new Map([[pathText(path), String(value)]]);
  const parts = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return new Map(parts.flatMap(([key, part]) => [...fieldsOf(part, [...path, key])]));
}
