import { formatDuration, secondsIn } from "../../../input/units/duration.js";
import { DAY, HOUR, MINUTE, YEAR } from "../../../input/units/time.js";
import type { Estimate } from "../../../results/result.js";

/** Familiar durations for axis ticks, each several times the previous one. */
const KNOWN = [
  ...[1e-6, 1e-5, 1e-4, 1e-3, 0.01, 0.1, 1, 10],
  ...[MINUTE, 10 * MINUTE, HOUR, 8 * HOUR, 3 * DAY, 30 * DAY, YEAR, 10 * YEAR, 100 * YEAR],
];

/** Creates a logarithmic time axis that covers all of `seconds`, with ticks at familiar durations. */
export function timeAxis(seconds: readonly number[]) {
  const drawn = seconds.filter((time) => time > 0 && Number.isFinite(time));
  const longest = drawn.reduce((a, b) => Math.max(a, b), 0);
  const least = KNOWN.findLastIndex((time, i) => i === 0 || drawn.every((one) => time <= one));
  const most = KNOWN.findIndex((time) => time >= longest);
  const values = KNOWN.slice(least, Math.max(least + 2, most < 0 ? KNOWN.length : most + 1));
  const domain = [values[0]!, Math.max(values.at(-1)!, longest)] as const;
  const labels = JSON.stringify(Object.fromEntries(values.map((time) => [time, formatDuration(time)])));
  return {
    domain,
    scale: { type: "log", domain, nice: false },
    axis: { values, tickCount: values.length, labelExpr: `${labels}[datum.value]`, grid: true },
  };
}

/**
 * Clamps confidence intervals to the domain of a logarithmic axis. An interval that includes zero extends to the edge.
 */
export function within<One extends Estimate>([from, to]: readonly [number, number], all: readonly One[]): One[] {
  const cut = (seconds: number) => Math.min(to, Math.max(from, seconds));
  return all.map((one) => ({ ...one, low: cut(one.low), high: cut(one.high) }));
}

const WORDS: Readonly<Record<string, string>> = { s: "seconds", min: "minutes", h: "hours", d: "days", y: "years" };

/** Chooses the natural time unit for a linear axis from zero to `largest` seconds. */
export function timeUnitFor(largest: number): { readonly name: string; readonly seconds: number } {
  const unit = formatDuration(largest).split(" ")[1] ?? "s";
  return { name: WORDS[unit] ?? unit, seconds: secondsIn(unit) ?? 1 };
}

/** Formats a downtime as a chart label, without its confidence interval. An upper bound is labeled as such. */
export function formatDowntime({ mean, high }: Pick<Estimate, "mean" | "high">): string {
  if (mean === null) return Number.isFinite(high) ? `at most ${formatDuration(high)}` : "not known";
  return mean === 0 ? "none" : formatDuration(mean);
}
