import type { PathPart } from "../diagnostics/problem.js";

type Path = readonly PathPart[];

/** Valid replacements for malformed entries of an experiment's lists, so that the other entries keep their indexes. */
const STAND_INS: Readonly<Record<string, unknown>> = {
  faults: { at: "0s", kind: "stop" },
  thresholds: "errorRate == 0",
  steadyState: "errorRate == 0",
};

/**
 * Returns the part of a document that cannot be checked further after an error at `path`. This is the top-level block,
 * except in an experiment (the key or list entry) and in a stack (the field of the service).
 */
export function partOf(path: Path): Path {
  if (path[0] === "stack") return path.slice(0, 4);
  if (path[0] !== "experiment") return path.slice(0, 1);
  return path.slice(0, Object.hasOwn(STAND_INS, path[1] ?? "") ? 3 : 2);
}

/** Returns a copy of a document without the given parts. Required parts are replaced by valid placeholders. */
export function withoutParts(data: unknown, parts: readonly Path[]): unknown {
  // Top-level keys are removed in one pass, because there may be thousands.
  const keys = new Set(parts.filter((part) => part.length === 1).map(([key]) => key));
  const within = parts.filter((part) => part.length !== 1);
  return within.reduce((rest: unknown, part) => replaced(rest, part, standInFor(part)), withoutKeys(data, keys));
}

function withoutKeys(data: unknown, keys: ReadonlySet<PathPart | undefined>): unknown {
  if (typeof data !== "object" || data === null || Array.isArray(data)) return data;
  return Object.fromEntries(Object.entries(data).filter(([key]) => !keys.has(key)));
}

function standInFor([, list = "", entry]: Path): unknown {
  if (entry !== undefined) return STAND_INS[list];
  return list === "faults" ? [STAND_INS.faults] : undefined;
}

/** Returns a copy with the value at a path replaced, or removed if `replacement` is undefined. */
function replaced(data: unknown, [key, ...below]: Path, by: unknown): unknown {
  if (key === undefined) return by;
  if (Array.isArray(data)) return data.map((entry, i) => (i === key ? replaced(entry, below, by) : entry));
  if (typeof data !== "object" || data === null) return data;
  const kept = Object.entries(data).filter(([name]) => name !== key);
  const value = replaced(Object.entries(data).find(([name]) => name === key)?.[1], below, by);
  return Object.fromEntries(value === undefined ? kept : [...kept, [key, value]]);
}
