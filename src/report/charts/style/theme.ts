import type { TopLevelSpec } from "vega-lite";
import { DOWNTIME_PHASES } from "../../../cluster/nodeRolesAndEventKinds.js";
import { formatPhaseLabel } from "../../format/labels.js";
import { type Chart, LABEL_LINE_HEIGHT, LARGE_FONT_SIZE, SMALL_FONT_SIZE } from "../vegaLitePrimitives.js";

/** The color scheme of a chart, for a light or a dark page. */
export type ChartTheme = "light" | "dark";

interface Palette {
  readonly page: string;
  readonly ink: string;
  readonly soft: string;
  readonly line: string;
  readonly wash: string;
  readonly alarm: string;
  readonly success: string;
}

const THEMES: Readonly<Record<ChartTheme, Palette>> = {
  light: {
    page: "#ffffff",
    ink: "#1f2328",
    soft: "#59636e",
    line: "#dfe3e8",
    wash: "#e4edf7",
    alarm: "#c1121f",
    success: "#1a7337",
  },
  dark: {
    page: "#1b1e23",
    ink: "#e6e8eb",
    soft: "#a3abb5",
    line: "#3b424c",
    wash: "#243244",
    alarm: "#ff5c5c",
    success: "#6fcf85",
  },
};

/** These fonts are no wider than DejaVu Sans, so text fits wherever a chart is shown. */
const FONT = "DejaVu Sans, Verdana, Arial, sans-serif";

/** The lines of a label that `wrapLabel` has wrapped, as a Vega expression. */
export const LABEL_LINES = "split(datum.label, '\\n')";

/** Adds a theme's styling to a chart, producing a complete Vega-Lite specification that other programs can render. */
export function applyChartTheme(chart: Chart, theme: ChartTheme): TopLevelSpec {
  const { page, ink, soft, line, wash, alarm, success } = THEMES[theme];
  const fonts = {
    labelFontSize: SMALL_FONT_SIZE,
    titleFontSize: SMALL_FONT_SIZE,
    titleFontWeight: "normal",
    labelLimit: 0,
    titleLimit: 0,
  };
  const labels = { labelColor: ink, titleColor: soft };
  return {
    $schema: "https://vega.github.io/schema/vega-lite/v6.json",
    background: page,
    padding: 10,
    ...chart,
    config: {
      font: FONT,
      title: {
        anchor: "start",
        frame: "bounds",
        limit: 0,
        fontSize: LARGE_FONT_SIZE,
        color: ink,
        subtitleFontSize: SMALL_FONT_SIZE,
        subtitleColor: soft,
        subtitlePadding: 6,
        offset: 14,
      },
      axis: {
        ...fonts,
        ...labels,
        titlePadding: 8,
        tickCount: 5,
        gridColor: line,
        domainColor: soft,
        tickColor: soft,
        labelOverlap: "greedy",
        labelSeparation: 6,
        labelFlush: false,
      },
      axisY: { grid: false, domain: false, ticks: false, labelPadding: 8 },
      axisYDiscrete: {
        labelExpr: LABEL_LINES,
        labelOffset: { expr: `(1 - length(${LABEL_LINES})) * ${LABEL_LINE_HEIGHT / 2}` },
      },
      legend: { ...fonts, ...labels, orient: "bottom", direction: "horizontal", columns: 4, symbolLimit: 0 },
      header: { ...fonts, ...labels },
      view: { stroke: null },
      rule: { color: ink },
      text: { color: ink, fontSize: SMALL_FONT_SIZE },
      style: {
        ink: { color: ink },
        soft: { color: soft },
        alarm: { color: alarm },
        onAlarm: { color: page },
        success: { color: success },
        card: { color: wash, stroke: PRIMARY_CHART_COLOR, strokeWidth: 1 },
        quiet: { color: line },
        onColour: { color: "#111111" },
        frame: { stroke: alarm, strokeWidth: 3, fillOpacity: 0 },
        chosen: { stroke: ink, strokeWidth: 1.5, fillOpacity: 0, cornerRadius: 3 },
        place: { color: page, stroke: soft, strokeWidth: 1.5 },
        // Separates the segments of a bar, so that they do not rely on color alone.
        piece: { stroke: page, strokeWidth: 1 },
      },
    },
  } as unknown as TopLevelSpec;
}

/** Ten colors that stand out on both light and dark pages, and on which dark text is readable. */
export const CHART_COLORS = [
  "#5b8fc7",
  "#de7a1d",
  "#e45756",
  "#3f9d97",
  "#b39122",
  "#b47bc0",
  "#a87d5f",
  "#e0708a",
  "#8f8b88",
  "#4f9f47",
] as const;

/** The color of single-series charts. */
export const PRIMARY_CHART_COLOR = CHART_COLORS[0];

const TONE_COLORS = {
  good: CHART_COLORS[9],
  busy: CHART_COLORS[0],
  doubt: CHART_COLORS[4],
  bad: CHART_COLORS[2],
  idle: CHART_COLORS[8],
};

/** Returns the mark of a cell that is tinted by how well a design does. The worst is darkest, so that it shows in black and white too. */
export const toToneMark = (tone: keyof typeof TONE_COLORS): object => ({
  color: TONE_COLORS[tone],
  opacity: tone === "bad" ? 0.45 : 0.28,
  cornerRadius: 3,
});

/** There is one more phase than there are `CHART_COLORS`. */
const SPLIT_BRAIN_PHASE_COLOR = "#d765c1";

/**
 * Creates the color scale for the downtime phases that occur, in their standard order. Each phase has the same color in
 * every chart.
 */
export function createDowntimePhaseColorScale(occurring: readonly string[]): { domain: string[]; range: string[] } {
  const known = DOWNTIME_PHASES.map((phase, i) => ({
    name: formatPhaseLabel(phase),
    color: CHART_COLORS[i] ?? SPLIT_BRAIN_PHASE_COLOR,
  }));
  const used = known.filter(({ name }) => occurring.includes(name));
  return { domain: used.map(({ name }) => name), range: used.map(({ color }) => color) };
}
