import { parseDuration } from "./duration.js";

/** Multiplies every duration in a value in scenario notation, so that a distribution keeps its shape. */
export function scaleDurations(value: unknown, factor: number): unknown {
  if (Array.isArray(value)) return value.map((item) => scaleDurations(item, factor));
  if (typeof value === "object" && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, scaleDurations(item, factor)]));
  const parsed = typeof value === "string" ? parseDuration(value) : undefined;
  return parsed && "value" in parsed ? `${(parsed.value * factor).toFixed(6)}s` : value;
}
