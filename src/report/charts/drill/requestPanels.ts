import type { RequestsSpan } from "../../../results/drill.js";
import { encodeCategory, layer } from "../chart.js";
import { COLOURS } from "../style/theme.js";
import { ALARM, RIVALS, rivalry, timeOf, type Window } from "./window.js";

const HEIGHT = 110;

const FAILED = "failed";

/**
 * Creates the drill chart's panel of served and failed requests, as fractions of the offered load. Requests served
 * during split brain are marked, because their writes cannot all be kept.
 */
export function requestsPanel(requests: readonly RequestsSpan[], window: Window, isLast: boolean) {
  const pixel = (window.to - window.from) / window.width;
  // Brief failures are drawn at least one pixel wide.
  const seen = (one: Fate) => (one.fate === FAILED ? { ...one, to: Math.max(one.to, one.from + pixel) } : one);
  const values = joined(fatesOf(requests, window)).map((one) => inUnit(seen(one), window));
  const colours = { served: COLOURS[0], [`served by ${RIVALS}`]: ALARM, [FAILED]: COLOURS[1] };
  const occurring = Object.entries(colours).filter(([fate]) => values.some((value) => value.fate === fate));
  const x = timeOf(window, isLast);
  const scale = { domain: occurring.map(([fate]) => fate), range: occurring.map(([, colour]) => colour) };
  return {
    width: window.width,
    height: HEIGHT,
    layer: [
      layer(values, "rect", {
        x: { ...x, field: "from" },
        x2: { field: "to" },
        y: {
          field: "low",
          type: "quantitative",
          title: "share of requests",
          scale: { domain: [0, 1] },
          axis: SHARES,
        },
        y2: { field: "high" },
        color: { field: "fate", type: "nominal", title: null, scale },
      }),
      ...rivalry(window, x),
    ],
  };
}

interface Fate {
  readonly from: number;
  readonly to: number;
  readonly low: number;
  readonly high: number;
  readonly fate: string;
}

function fatesOf(requests: readonly RequestsSpan[], window: Window): Fate[] {
  const isRival = (at: number) => window.rivals.some(({ from, to }) => at >= from && at < to);
  const served = within(requests, window).map(
    ({ from, to, offered, served }): Fate => ({
      from,
      to,
      low: 0,
      high: served / offered,
      fate: isRival(from) ? `served by ${RIVALS}` : "served",
    }),
  );
  const failed = within(requests, window).map(
    ({ from, to, offered, served, failed }): Fate => ({
      from,
      to,
      low: served / offered,
      high: (served + failed) / offered,
      fate: FAILED,
    }),
  );
  return [...served, ...failed].filter(({ low, high }) => high > low);
}

/** Merges consecutive bands whose difference would not be visible. */
function joined(fates: readonly Fate[]): Fate[] {
  const all: Fate[] = [];
  for (const next of fates) {
    const last = all.at(-1);
    const isSame =
      last?.to === next.from &&
      last.fate === next.fate &&
      Math.abs(last.low - next.low) + Math.abs(last.high - next.high) < 0.5 / HEIGHT;
    if (isSame) all[all.length - 1] = { ...last, to: next.to };
    else all.push(next);
  }
  return all;
}

const SOLID = [1, 0];
const DASHED = [4, 2];
const SHARES = { format: "~%", values: [0, 0.5, 1] };

/** Creates the drill chart's panel of mean and p99 request latency. */
export function latencyPanel(requests: readonly RequestsSpan[], window: Window) {
  const kinds = ["mean", "99 % within"];
  const spans = within(requests, window).map((one) => inUnit(one, window));
  const values = spans.flatMap(({ from, to, latency }) =>
    latency
      ? [
          { from, to, took: latency.mean, what: kinds[0] },
          { from, to, took: latency.p99, what: kinds[1] },
        ]
      : [],
  );
  const x = timeOf(window, true);
  const took = { field: "took", type: "quantitative", title: "latency, seconds", scale: { type: "log" } };
  return {
    width: window.width,
    height: HEIGHT,
    layer: [
      layer(
        values,
        { type: "rule", strokeWidth: 3 },
        {
          x: { ...x, field: "from" },
          x2: { field: "to" },
          y: { ...took, axis: { grid: true, format: "~g", tickCount: 3 } },
          color: encodeCategory("what", kinds, COLOURS.slice(0, 2)),
          strokeDash: encodeCategory("what", kinds, [SOLID, DASHED]),
        },
      ),
      ...rivalry(window, x),
    ],
  };
}

/** Clips request spans to the time window that is drawn. */
const within = (requests: readonly RequestsSpan[], { from, to }: Window) =>
  requests
    .filter((span) => span.to > from && span.from < to)
    .map((span) => ({ ...span, from: Math.max(from, span.from), to: Math.min(to, span.to) }));

const inUnit = <T extends { from: number; to: number }>(span: T, { unit }: Window): T => ({
  ...span,
  from: span.from / unit.seconds,
  to: span.to / unit.seconds,
});
