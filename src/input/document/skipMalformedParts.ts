import type { FieldPathSegment } from "../diagnostics/inputProblem.js";

type Path = readonly FieldPathSegment[];

/** Valid replacements for malformed entries of an experiment's lists, so that the other entries keep their indexes. */
const PLACEHOLDERS: Readonly<Record<string, unknown>> = {
  faults: { at: "0s", kind: "stop" },
  thresholds: "errorRate == 0",
  steadyState: "errorRate == 0",
};

/**
 * Returns the part of a document that cannot be checked further after an error at `path`. This is the top-level block,
 * except in an experiment (the key or list entry) and in a stack (the field of the service).
 */
export function findPathToSkipAfterError(path: Path): Path {
  if (path[0] === "stack") return path.slice(0, 4);
  if (path[0] !== "experiment") return path.slice(0, 1);
  return path.slice(0, Object.hasOwn(PLACEHOLDERS, path[1] ?? "") ? 3 : 2);
}

/** Returns a copy of a document without the given parts. Required parts are replaced by valid placeholders. */
export function removeMalformedInputParts(data: unknown, parts: readonly Path[]): unknown {
  // Top-level keys are removed in one pass, because there may be thousands.
  const keys = new Set(parts.filter((part) => part.length === 1).map(([key]) => key));
  const nested = parts.filter((part) => part.length !== 1);
  return nested.reduce((rest: unknown, part) => replaceAt(rest, part, findPlaceholder(part)), withoutKeys(data, keys));
}

function withoutKeys(data: unknown, keys: ReadonlySet<FieldPathSegment | undefined>): unknown {
  if (typeof data !== "object" || data === null || Array.isArray(data)) return data;
  return Object.fromEntries(Object.entries(data).filter(([key]) => !keys.has(key)));
}

function findPlaceholder([, list = "", entry]: Path): unknown {
  if (entry !== undefined) return PLACEHOLDERS[list];
  return list === "faults" ? [PLACEHOLDERS.faults] : undefined;
}

/** Returns a copy with the value at a path replaced, or removed if `replacement` is undefined. */
function replaceAt(data: unknown, [key, ...subpath]: Path, replacement: unknown): unknown {
  if (key === undefined) return replacement;
  if (Array.isArray(data)) return data.map((entry, i) => (i === key ? replaceAt(entry, subpath, replacement) : entry));
  if (typeof data !== "object" || data === null) return data;
  const kept = Object.entries(data).filter(([name]) => name !== key);
  const value = replaceAt(Object.entries(data).find(([name]) => name === key)?.[1], subpath, replacement);
  return Object.fromEntries(value === undefined ? kept : [...kept, [key, value]]);
}
