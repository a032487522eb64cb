import { counted } from "../../input/format/said.js";
import type { Fit } from "../../results/fit.js";
import { percent, periodText } from "../history.js";
import { type Chart, layer, layOutRows, titled, words } from "./chart.js";
import { BLUE } from "./style/theme.js";

const MOST = 36;

/** Creates a chart of the unavailability in each month of an outage history, with a line for the whole period. */
export function monthsChart(fit: Fit): Chart {
  const values = fit.months.slice(-MOST).map(({ month, outages, availability: { mean } }) => ({
    row: month,
    down: 1 - mean!,
    text: outages === 0 ? "no outage" : `${percent(mean!)} % up, ${counted(outages, "outage")}`,
  }));
  const { y, width } = layOutRows(values);
  const overall = 1 - fit.availability.mean!;
  const domain = [0, Math.max(overall, ...values.map(({ down }) => down)) || 0.001];
  const axis = { format: "~%", tickCount: 5 };
  const x = { field: "down", type: "quantitative", title: "share of the time down", scale: { domain }, axis };
  return {
    title: titled(
      fit.months.length > MOST ? `Downtime of the last ${MOST} months` : "Downtime by month",
      `${periodText(fit)}; the line is the whole period, ${percent(1 - overall)} % up`,
    ),
    width,
    height: { step: 20 },
    layer: [
      layer(values, { type: "bar", color: BLUE }, { y, x }),
      layer([{ down: overall }], { type: "rule", style: "ink", strokeDash: [4, 3] }, { x }),
      words(values, y, width),
    ],
  };
}
