import { nearest } from "../../input/diagnostics/nearest.js";
import { MOST_PROBLEMS } from "../../input/diagnostics/problem.js";
import { remembered } from "../../kernel/remembered.js";
import type { Estimate } from "../../kernel/statistics/estimates.js";

/** The value at a path of a result. */
export type Found =
  | ({ readonly is: "estimate" } & Estimate)
  | { readonly is: "number"; readonly mean: number }
  | { readonly is: "word"; readonly word: string }
  | { readonly is: "block"; readonly keys: readonly string[] }
  /** The result has this metric but no value for it: the metric or an enclosing block is null. */
  | { readonly is: "absent" }
  /** There is no such metric; `why` lists those that exist. */
  | { readonly is: "unknown"; readonly why: string };

/**
 * Creates a cached lookup of a result's metrics. Suggestions are slow to find and long to read, so only the first
 * unknown metrics get them.
 */
export function figuresOf(result: object): (path: string) => Found {
  let unknowns = 0;
  return remembered((path: string) => {
    const figure = figureAt(result, path, unknowns < MOST_PROBLEMS);
    if (figure.is === "unknown") unknowns++;
    return figure;
  });
}

/** Looks up a metric by its path in `--json`: `mission.downtime`, `warnings.0.code`. */
function figureAt(result: object, path: string, advises: boolean): Found {
  let here: unknown = result;
  let walked = "";
  for (const key of path.split(".")) {
    if (here === null) return { is: "absent" };
    if (typeof here !== "object" || !Object.hasOwn(here, key)) return unknown(here, key, walked, advises);
    here = (here as Record<string, unknown>)[key];
    walked = walked === "" ? key : `${walked}.${key}`;
  }
  return found(here);
}

function found(value: unknown): Found {
  if (value === null || value === undefined) return { is: "absent" };
  if (typeof value === "number") return { is: "number", mean: value };
  if (typeof value !== "object") return { is: "word", word: String(value) };
  if (!isEstimate(value)) return { is: "block", keys: Object.keys(value) };
  return saysNothing(value) ? { is: "absent" } : { is: "estimate", ...value };
}

/** Checks whether an estimate has no mean and an unbounded interval, so that any expected value would pass. */
function saysNothing({ mean, low, high }: Estimate): boolean {
  return mean === null && low <= 0 && high === Number.POSITIVE_INFINITY;
}

function isEstimate(value: object): value is Estimate {
  const { mean, low, high, level } = value as Record<string, unknown>;
  return [low, high, level].every((part) => typeof part === "number") && (mean === null || typeof mean === "number");
}

function unknown(here: unknown, key: string, walked: string, advises: boolean): Found {
  const where = walked === "" ? "the result" : walked;
  if (!advises) return { is: "unknown", why: `${where} has no "${key}"` };
  const known = typeof here === "object" && here !== null ? Object.keys(here) : [];
  if (known.length === 0) return { is: "unknown", why: `${where} has no "${key}": it has no parts` };
  const meant = nearest(key, known);
  const advice = meant === undefined ? `it has ${known.join(", ")}` : `did you mean "${meant}"?`;
  return { is: "unknown", why: `${where} has no "${key}"; ${advice}` };
}
