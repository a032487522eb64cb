import { sum } from "../../input/format/numbers.js";
import { YEAR } from "../../input/units/time.js";
import { log } from "../../kernel/math/maths.js";
import type { Filled } from "../../kernel/statistics/schemas.js";
import type { capacitySchema } from "../../results/capacity.js";
import type { planSchema } from "../../results/plan.js";
import { type Chart, drawing, drawLabels, encodeCategory, layer, SMALL, titled, WIDTH } from "./chart.js";
import { along, placed } from "./style/placed.js";
import { shortened } from "./style/textWidth.js";
import { COLOURS } from "./style/theme.js";
import { formatDowntime, timeAxis } from "./style/time.js";

/** The result of `plan`. */
export type Plan = Filled<typeof planSchema>;

const [PLOT, HEIGHT] = [WIDTH - 80, 320];
const KINDS = ["recommended", "would do", "would not do, or unclear"];
/** The maximum number of legend rows. A Pareto front can have dozens of nearly identical candidates. */
const MOST_KEYS = 14;

/**
 * Creates a scatter plot of each candidate's infrastructure cost against its downtime. A line joins the Pareto front,
 * and a legend names the candidates on it. A candidate with no modeled downtime lies on the bottom edge.
 */
export function frontChart({ scenario, currency, candidates, pareto, recommendation }: Plan): Chart {
  const chosen = recommendation?.candidate.id;
  const downtimes = candidates.map(({ downtimePerYear: { mean, high } }) => mean ?? high);
  const { domain, ...time } = timeAxis(downtimes);
  const most = 1.05 * Math.max(...candidates.map(({ infrastructure }) => infrastructure));
  const down = (seconds: number) => (log(domain[1]) - log(seconds)) / (log(domain[1]) - log(domain[0]));
  const values = candidates.map(({ id, infrastructure, feasible, downtimePerYear }, i) => {
    const downtime = Math.max(domain[0], downtimes[i]!);
    const kind = KINDS[id === chosen ? 0 : feasible ? 1 : 2]!;
    const label = formatDowntime(downtimePerYear);
    return { id, infrastructure, downtime, label, kind, x: (PLOT * infrastructure) / most, y: HEIGHT * down(downtime) };
  });
  const front = values
    .filter(({ id }) => pareto.includes(id) || id === chosen)
    .sort((a, b) => a.infrastructure - b.infrastructure);
  const keyed = front
    .filter(({ id }, i) => i < MOST_KEYS || id === chosen)
    .map((one, i) => ({ ...one, text: String(i + 1), isChosen: one.id === chosen }));
  const money = { format: ",.0f" };
  const x = {
    type: "quantitative",
    title: `bought for, ${currency} per year`,
    scale: { domain: [0, most] },
    axis: money,
  };
  const y = { type: "quantitative", title: "downtime per year and service", ...time };
  const at = { x: { ...x, field: "infrastructure" }, y: { ...y, field: "downtime" } };

  const told = chosen === undefined ? "nothing considered will do" : `recommended: ${chosen}`;
  const plot = {
    width: PLOT,
    height: HEIGHT,
    layer: [
      layer(front, { type: "line", style: "soft", strokeDash: [4, 3] }, at),
      layer(
        values,
        { type: "point", filled: true, opacity: 1, size: 110 },
        {
          ...at,
          color: encodeCategory("kind", KINDS, [COLOURS[1], COLOURS[0], COLOURS[8]]),
          shape: encodeCategory("kind", KINDS, ["diamond", "circle", "cross"]),
        },
      ),
      ...placed(keyed, [...values, ...along(front)], PLOT, HEIGHT).map(({ x: left, y: top, text, isChosen }) =>
        drawLabels([{ text }], { fontWeight: isChosen ? "bold" : "normal" }, { value: left }, { value: top }),
      ),
    ],
  };
  return {
    title: titled(scenario, `what less downtime costs; ${told}`),
    spacing: 16,
    vconcat: [
      plot,
      table(
        keyed.map((one) => keyOf(one, currency)),
        keyed.findIndex(({ isChosen }) => isChosen),
      ),
    ],
  };
}

const keyOf = (
  { text, id, infrastructure, label }: { text: string; id: string; infrastructure: number; label: string },
  currency: string,
) => [text, id, `${sum(infrastructure, currency)} a year`, `${label} down`];

/** The x positions of the legend's columns, in pixels. */
const COLUMNS = [0, 30, 350, 480];
const WIDEST = 310;
const LINE = 18;

function table(lines: readonly (readonly string[])[], bold: number) {
  const wordsOf = (row: number) =>
    lines[row]!.map((text, i) => ({
      x: COLUMNS[i]!,
      y: LINE * (row + 0.5),
      text: shortened(text, WIDEST, SMALL, row === bold),
    }));
  const others = [...lines.keys()].filter((row) => row !== bold);
  return drawing(PLOT, LINE * lines.length, [
    { words: others.flatMap(wordsOf), mark: { align: "left" } },
    { words: bold < 0 ? [] : wordsOf(bold), mark: { align: "left", fontWeight: "bold" } },
  ]);
}

/** The fields of a `capacity` result that its chart needs. */
export type Growth = Pick<Filled<typeof capacitySchema>, "scenario" | "horizon" | "steps">;

const COUNTS = ["must serve", "to have", "to lose a zone"];

/**
 * Creates a chart of node counts over the years: those needed to serve the load, the total with spares, and the total
 * needed to survive the loss of a zone.
 */
export function growthChart({ scenario, horizon, steps }: Growth): Chart {
  const values = [...steps, { ...steps.at(-1)!, after: horizon }].flatMap(({ after, need, nodes, withoutZone }) => {
    const counts = withoutZone === null ? [need, nodes] : [need, nodes, withoutZone];
    return counts.map((count, i) => ({ year: after / YEAR, count, kind: COUNTS[i]! }));
  });
  const domain = COUNTS.slice(0, steps[0]!.withoutZone === null ? 2 : 3);
  const dashes = [
    [1, 0],
    [7, 5],
    [2, 4],
  ].slice(0, domain.length);
  const range = [COLOURS[8], COLOURS[0], COLOURS[1]].slice(0, domain.length);
  return {
    title: titled("Nodes needed over the years", scenario),
    width: WIDTH - 70,
    height: 280,
    data: { values },
    mark: { type: "line", interpolate: "step-after", strokeWidth: 2.5 },
    encoding: {
      x: { field: "year", type: "quantitative", title: "years from now", scale: { nice: false } },
      y: { field: "count", type: "quantitative", title: "nodes", axis: { grid: true, tickMinStep: 1, format: "d" } },
      color: encodeCategory("kind", domain, range),
      // Lines can coincide; distinct dash patterns keep each visible, even without color.
      strokeDash: encodeCategory("kind", domain, dashes),
    },
  };
}
