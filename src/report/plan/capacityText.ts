import { availability, sum } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatShare } from "../../input/units/share.js";
import type { CapacityResult, CapacityStep, Range, Spread, ZoneLoss } from "../../results/capacity.js";
import { columns, listed, paintOf, type Style, wrapped } from "../format/layout.js";

/** The most steps shown. A longer table shows its first rows and its last. */
const MOST = 15;

/** Formats a capacity plan for the terminal: when to buy the next node, every step, and the impact of a zone outage. */
export function capacityText(result: CapacityResult, style: Style): string {
  const paint = paintOf(style);
  const { steps, zoneLoss, unavailability, spread } = result;
  const last = steps.at(-1)!;
  const shown = steps.length > MOST ? [...steps.slice(0, MOST - 1), last] : steps;
  const seen = `With ${last.nodes} nodes, ${last.need} of which must serve, available ${availability(unavailability)}.`;
  return [
    ...wrapped(headline(result), style.width, 2).map((line) => paint.bold(line)),
    "",
    ...columns(stepRows(shown)),
    ...(shown.length < steps.length ? [`  (${steps.length - shown.length} steps between are in --json)`] : []),
    "",
    ...wrapped([seen, ...[SPREAD[spread] ?? []].flat()].join(" "), style.width),
    ...result.notes.flatMap((note) => wrapped(`Note: ${note}.`, style.width)),
    ...(zoneLoss ? ["", paint.bold("When a zone is lost"), ...listed(zoneTexts(zoneLoss, result), style.width)] : []),
    "",
  ].join("\n");
}

/** Formats the sentence that says when to buy the next node. */
export function headline({ steps, architecture, availability: asked, horizon, growth }: CapacityResult): string {
  const [now] = steps;
  const next = steps.find(({ nodes }) => nodes > now!.nodes);
  const has = `${now!.nodes} nodes of ${architecture} keep ${formatShare(asked)} now`;
  if (next)
    return `${has}; ${next.date ? `by ${next.date}` : `in ${formatDuration(next.after)}`} it takes ${next.nodes}.`;
  return growth > 0 ? `${has}, and for ${formatDuration(horizon)}.` : `${has}; demand does not grow (--growth 25%).`;
}

/** Returns the table of capacity steps, header first. */
export function stepRows(steps: readonly CapacityStep[]): string[][] {
  const inZones = steps[0]!.withoutZone !== null;
  const rows = steps.map((step, i) => [
    i === 0 ? "now" : (step.date ?? `in ${formatDuration(step.after)}`),
    `${Number(step.demand.toPrecision(4))}/s`,
    `${step.need}`,
    `${step.nodes}`,
    `${step.nodes - (steps[i - 1]?.nodes ?? 0)}`,
    formatShare(1 - step.closedForm),
    ...(inZones ? [`${step.withoutZone}`] : []),
  ]);
  const head = ["when", "demand", "must serve", "nodes", "to buy", "k of n up", ...(inZones ? ["to lose a zone"] : [])];
  return [head, ...rows];
}

/** Formats a value computed from presets, with its range. */
const ranged = ({ value, low, high }: Range, words: (value: number) => string): string =>
  low === high ? words(value) : `${words(value)} (${words(low)} to ${words(high)})`;

/** Explains how the demand is sharded in each mode; null if all nodes serve all of it. */
export const SPREAD: Readonly<Record<Spread, string | null>> = {
  shared: null,
  pooled: "The demand is split into parts, a node each; a spare takes any of them. Available is each part.",
  own: "The demand is split into parts, each with a cluster of its own. Available is each part.",
};

/** Describes the options for surviving a zone outage: headroom, or launching nodes. */
export function zoneTexts(loss: ZoneLoss, { currency, steps }: CapacityResult): string[] {
  const { zones, lossesPerYear, launches, shortPerYear, extraNodes, extraCost } = loss;
  const last = steps.at(-1)!;
  if (launches === 0) return [`the others carry everything: ${last.nodes} nodes in ${zones} zones are enough`];
  const digits = (times: number) => `${Number(times.toPrecision(2))}`;
  const often = `${ranged(lossesPerYear, digits)} times a year`;
  const short = (seconds: Range) => ranged(seconds, formatDuration);
  return [
    `room kept: ${extraNodes} more nodes, ${last.nodes + extraNodes} in all, ${sum(extraCost, currency)} a year; ${zones - 1} zones of ${zones} then carry everything`,
    `nodes launched instead: ${launches} at once, ${often}; too few serve for ${short(shortPerYear.launched)} a year when every launch works, and for ${short(shortPerYear.refused)} when none does until the zone is back, since everybody asks for them then`,
  ];
}
