import { wordMessage } from "../../input/format/messages/wordMessage.js";
import { formatInteger } from "../../input/format/numbers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { unique } from "../../kernel/collections.js";
import { log } from "../../kernel/math/deterministicMath.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import { getServerRecoveryTime } from "../../results/comparisonRows.js";
import { getOverallVerdict, getServiceDowntime } from "../../results/namedRunResults.js";
import { findLostTraffic } from "../../results/relateDowntime.js";
import { buildComparisonAnswer } from "../answer/comparisonAnswer.js";
import { describeResultCauses } from "../assessment/countedCauses.js";
import {
  formatDowntimeAndTraffic,
  formatEstimatedAnnualCost,
  preparesForSiteLoss,
  titleCosts,
} from "../comparison/comparedDesigns.js";
import { formatFailoverTime, formatWorstDataLoss } from "../comparison/recoveryLabels.js";
import { findRecommendedRow, listShownDesigns } from "../comparison/shownDesigns.js";
import { explainLongRecovery } from "../comparison/suitability.js";
import { findLimits, SERVER_FAILURE_TITLE } from "../format/recoveryPhrases.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { getMeanTotalCost } from "../run/costText.js";
import { labelComparedDesigns, wrapDesignLabel } from "./designComparisonCharts.js";
import { PRIMARY_CHART_COLOR } from "./style/theme.js";
import {
  type Chart,
  createCategoryAxisEncoding,
  createChartTitle,
  createVegaLiteLayer,
  fitRowHeight,
  MAX_CHART_WIDTH,
  measureWidestLabel,
  SMALL_FONT_SIZE,
} from "./vegaLitePrimitives.js";

const PANEL_SPACING = 16;
/** The share of a panel that its longest bar fills. Only an unlimited value fills all of it. */
const LONGEST_BAR = 0.85;
/** Beside an unlimited value, a scale of time spans at least this range, so that a second looks small. */
const RANGE_BESIDE_UNLIMITED = [1, YEAR];

/** One figure of one design. `value` is infinite for "stays down" and "all data". */
interface Figure {
  readonly value: number;
  /** The value for the loss of a site, or the lost traffic, which is drawn as a paler bar. */
  readonly wider?: number | undefined;
  readonly text: string;
  readonly limit?: number | undefined;
}

interface Panel {
  readonly title: string;
  /** The target that it shows. A panel without one is linear, and the others are logarithmic. */
  readonly objective?: "availability" | "rto" | "rpo";
  /** @param withSite whether any of the designs is meant to outlast its site, so that all must say what its loss does. */
  getFigure(design: ComparedDesign, withSite: boolean): Figure | undefined;
}

const orUnlimited = (value: number | null): number => value ?? Number.POSITIVE_INFINITY;

function buildFigure(
  value: number | null,
  wider: number | null | undefined,
  format: (value: number | null, limit?: number | null) => string,
  limit: number | undefined,
  widerLimit: number | null,
): Figure {
  const own = { value: orUnlimited(value), text: format(value, limit), limit };
  if (wider === undefined) return own;
  return { ...own, wider: orUnlimited(wider), text: `${own.text}; site: ${format(wider, widerLimit)}` };
}

/** Returns the loss by which a design meets its RPO, which a rare worst case may exceed. Undefined unless it meets one. */
function findMetDataLoss({ failureTable = [] }: ComparedDesign["source"]): number | undefined {
  const judged = failureTable.filter(({ rpo, perYear }) => rpo && perYear !== null);
  const isMet = judged.length > 0 && judged.every(({ rpo }) => rpo!.verdict === "met");
  return isMet ? Math.max(...judged.map(({ dataLoss }) => dataLoss ?? 0)) : undefined;
}

const listPanels = (designs: readonly ComparedDesign[]): Panel[] => [
  {
    title: titleCosts(designs),
    getFigure: ({ purchase: { cost } }) => ({ value: getMeanTotalCost(cost), text: formatEstimatedAnnualCost(cost) }),
  },
  {
    title: "Downtime/yr",
    objective: "availability",
    getFigure(design) {
      const downtime = getServiceDowntime(design);
      const limit = design.purchase.limits?.downtimePerYear;
      return {
        value: downtime.mean ?? downtime.high,
        wider: findLostTraffic(design)?.mean ?? undefined,
        text: formatDowntimeAndTraffic(design),
        limit,
      };
    },
  },
  {
    title: SERVER_FAILURE_TITLE,
    objective: "rto",
    getFigure({ purchase: { recovery, limits }, source }, withSite) {
      if (!recovery) return undefined;
      const { siteFailoverTime, disasterRecovery } = recovery;
      const wider = siteFailoverTime === undefined && withSite ? disasterRecovery?.recoveryTime : siteFailoverTime;
      const { rto } = findLimits(source, disasterRecovery?.lostPlace);
      return buildFigure(getServerRecoveryTime(recovery), wider, formatFailoverTime, limits?.failoverTime, rto);
    },
  },
  {
    title: "Data loss",
    objective: "rpo",
    getFigure({ purchase: { recovery, limits }, source }, withSite) {
      if (!recovery) return undefined;
      const { disasterRecovery } = recovery;
      const dataLoss = findMetDataLoss(source) ?? recovery.dataLoss;
      const isWorse = withSite && disasterRecovery && orUnlimited(disasterRecovery.dataLoss) > orUnlimited(dataLoss);
      const wider = isWorse ? disasterRecovery.dataLoss : undefined;
      const { rpo } = findLimits(source, disasterRecovery?.lostPlace);
      return buildFigure(dataLoss, wider, formatWorstDataLoss, limits?.dataLoss, rpo);
    },
  },
];

/**
 * Creates the main chart of a comparison: each design's annual cost, downtime, failover time and data loss side by side,
 * with the targets and their verdicts. A panel for which no design has a figure is left out.
 */
export function createComparisonOverviewChart(comparison: StackComparisonResult): Chart {
  const designs = listShownDesigns(comparison);
  const chosen = findRecommendedRow(comparison);
  const rows = labelComparedDesigns(designs).map((name, i) => {
    const { copies } = designs[i]!.purchase;
    return `${i === chosen ? "→ " : ""}${copies > 1 ? `${copies} × ` : ""}${wrapDesignLabel(name)}`;
  });
  const panels = listPanels(designs).filter((panel) => designs.some((design) => panel.getFigure(design, false)));
  const width = Math.floor((MAX_CHART_WIDTH - measureWidestLabel(rows) - 10) / panels.length) - PANEL_SPACING;
  const { services } = comparison.unit;
  return {
    title: createChartTitle(
      buildComparisonAnswer(comparison)
        .conclusion.map((one) => wordMessage(one))[0]
        ?.replace(/\.$/, "") ?? "Cost and availability of each design",
      describeResultCauses(comparison.results),
      "Times are on log scales",
      ...explainLongRecovery(designs),
      `Estimated costs${services > 1 ? ` for ${formatInteger(services)} services` : ""}${designs.some(({ cost }) => cost.total) ? ", with downtime" : ""}`,
    ),
    spacing: PANEL_SPACING,
    hconcat: panels.map((panel, i) => createPanel(panel, designs, rows, width, i === 0, chosen)),
  };
}

function createPanel(
  { title, objective, getFigure }: Panel,
  designs: readonly ComparedDesign[],
  rows: readonly string[],
  width: number,
  hasNames: boolean,
  chosen: number,
) {
  const withSite = designs.some((one) => preparesForSiteLoss(one) || one.objectives.some(({ lostPlace }) => lostPlace));
  const figures = designs.map((design) => getFigure(design, withSite));
  const limits = unique(figures.flatMap((figure) => figure?.limit ?? []));
  const place = createScale(
    [...figures.flatMap((figure) => (figure ? [figure.value, figure.wider ?? 0] : [])), ...limits],
    objective !== undefined,
  );
  const values = figures.map((figure, i) => {
    const objectives = designs[i]!.objectives.filter(({ name }) => name.split(" ")[0] === objective);
    const verdict = getOverallVerdict({ objectives });
    return {
      row: rows[i]!,
      text: !figure ? "–" : verdict === "none" ? figure.text : `${markVerdict(verdict).text} ${figure.text}`,
      isMissed: verdict === "missed",
      to: place(figure?.value ?? 0),
      toWider: place(figure?.wider ?? 0),
      limit: figure?.limit === undefined ? undefined : place(figure.limit),
    };
  });
  const y = { ...createCategoryAxisEncoding(rows), ...(!hasNames && { axis: null }) };
  const at = (field: string) => ({ field, type: "quantitative", scale: { domain: [0, 1] }, axis: null });
  const bars = (field: "to" | "toWider", opacity: number) =>
    [false, true].map((isMissed) =>
      createVegaLiteLayer(
        values.filter((value) => value.isMissed === isMissed && value[field] > 0),
        {
          type: "bar",
          height: 11,
          yOffset: 7,
          opacity,
          ...(isMissed ? { style: "alarm" } : { color: PRIMARY_CHART_COLOR }),
        },
        { y, x: at(field) },
      ),
    );
  const target =
    limits.length === 1 ? `target ${formatRoughDuration(limits[0]!)}` : limits.length > 1 ? "targets vary" : " ";
  const hasTargets = designs.some(({ purchase }) => Object.keys(purchase.limits ?? {}).length > 0);
  return {
    title: {
      text: title,
      ...(hasTargets && { subtitle: target }),
      fontSize: SMALL_FONT_SIZE,
      offset: 4,
      subtitlePadding: 3,
      frame: "group",
    },
    width,
    height: fitRowHeight(rows, 38),
    layer: [
      createVegaLiteLayer(
        chosen < 0 ? [] : [{ row: rows[chosen], whole: 1 }],
        { type: "bar", style: "success", height: 36, opacity: 0.14 },
        { y, x: at("whole") },
      ),
      ...bars("toWider", 0.4),
      ...bars("to", 1),
      createVegaLiteLayer(
        values.filter(({ limit }) => limit !== undefined),
        { type: "tick", style: "ink", size: 16, thickness: 2, yOffset: 7, opacity: 1 },
        { y, x: at("limit") },
      ),
      createVegaLiteLayer(
        values,
        { type: "text", align: "left", dy: -8 },
        { y, x: { value: 0 }, text: { field: "text" } },
      ),
    ].filter(({ data }) => data.values.length > 0),
  };
}

/** Returns a function from a value to its share of a panel's width. A logarithmic scale starts below the smallest one. */
function createScale(values: readonly number[], isLogarithmic: boolean): (value: number) => number {
  const anchors = isLogarithmic && values.includes(Number.POSITIVE_INFINITY) ? RANGE_BESIDE_UNLIMITED : [];
  const finite = [...values, ...anchors].filter((value) => value > 0 && Number.isFinite(value));
  const [start, end] = [Math.min(...finite) / 4, Math.max(...finite)];
  return (value) => {
    if (value <= 0) return 0;
    if (!Number.isFinite(value)) return 1;
    return LONGEST_BAR * (isLogarithmic ? log(value / start) / log(end / start) : value / end);
  };
}
