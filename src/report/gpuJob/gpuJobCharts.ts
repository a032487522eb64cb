import { formatPercent } from "../../input/units/fraction.js";
import type { GpuJob } from "../../results/gpuJobSchema.js";
import type { RunResult } from "../../results/runResult.js";
import { createCheckpointIntervalChart, toShareOfAllTime } from "../charts/runResultCharts.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import { CHART_COLORS, PRIMARY_CHART_COLOR } from "../charts/style/theme.js";
import {
  type Chart,
  computeChartRowLayout,
  createCategoryStyleEncoding,
  createChartRowLabelLayer,
  createChartTitle,
  createStackedBarLayers,
  createVegaLiteLayer,
  fitRowHeight,
  wrapLabel,
} from "../charts/vegaLitePrimitives.js";
import { markVerdict } from "../format/verdictBlocks.js";
import {
  formatHourPrice,
  formatMachines,
  formatSpares,
  formatUsefulShare,
  formatWaitingShare,
} from "../run/gpuJobPhrases.js";
import { divideJobTime, type JobOption } from "./jobOptions.js";

const PART_NAMES = {
  useful: "Useful",
  overhead: "Checkpoints and lost work",
  restarting: "Restarts and outages",
  waiting: "Waiting for repairs",
} as const;
const PART_COLORS = [PRIMARY_CHART_COLOR, CHART_COLORS[4], CHART_COLORS[8], CHART_COLORS[2]];

const ROW_HEIGHT = 26;
/** In pixels. */
const MAX_NAME_WIDTH = 260;

/** Says what a job makes of its time: "With 25 spares, 96.0% of the time is useful, at $1.34 per useful GPU-hour". */
function describeUsefulTime({ job, currency }: Pick<JobOption, "job" | "currency">): string {
  const price = job.costPerUsefulGpuHour == null ? "" : `, at ${formatHourPrice(job, currency)} per useful GPU-hour`;
  return `With ${formatSpares(job.spares)}, ${formatUsefulShare(job.usefulShare!)} of the time is useful${price}`;
}

/** Creates a bar for each option that divides its time, with the price of a useful hour beside it. */
function createUsefulTimeChart(all: readonly JobOption[], scenario: string): Chart | undefined {
  const options = all.filter(divideJobTime);
  if (!options[0]) return undefined;
  const names = options.map(({ name }) => wrapLabel(name, MAX_NAME_WIDTH));
  const labels = options.map(({ job, currency, verdict, isChosen }, i) => ({
    row: `${isChosen ? "→ " : ""}${names[i]}${names.indexOf(names[i]!) < i ? ` #${i + 1}` : ""}`,
    text: `${formatUsefulShare(job.usefulShare!)}, ${formatHourPrice(job, currency)}${verdict ? ` ${markVerdict(verdict).text}` : ""}`,
  }));
  const segments = options.flatMap((option, i) => {
    let to = 0;
    return Object.entries(divideJobTime(option)!).map(([part, share]) => {
      const from = to;
      to += share;
      return { row: labels[i]!.row, name: "", part: PART_NAMES[part as keyof typeof PART_NAMES], from, to };
    });
  });
  const { y, width } = computeChartRowLayout(labels);
  const x = { type: "quantitative", title: "Share of all time", scale: { domain: [0, 1] }, axis: { format: "%" } };
  const color = createCategoryStyleEncoding("part", Object.values(PART_NAMES), PART_COLORS);
  const chosen = options.find(({ isChosen }) => isChosen);
  const hasTargets = options.some(({ verdict }) => verdict);
  return {
    title: createChartTitle(
      chosen
        ? describeUsefulTime(chosen)
        : `At most ${formatUsefulShare(Math.max(...options.map(({ job }) => job.usefulShare!)))} of the time is useful`,
      `Beside each bar: the useful time${hasTargets ? ", the price of a useful GPU-hour, and the verdict on the targets" : " and the price of a useful GPU-hour"}`,
      getScenarioTitle(scenario),
    ),
    width,
    height: fitRowHeight(names, ROW_HEIGHT),
    layer: [
      ...createStackedBarLayers(
        // A thinner part would be drawn a whole pixel wide.
        segments.filter(({ from, to }) => (to - from) * width > 0.25),
        y,
        x,
        width,
        color,
      ),
      createChartRowLabelLayer(labels, y, width),
    ],
  };
}

/** Creates the charts of `plan` and `compare` for a job on GPUs: the useful time of each option, and the checkpoints of the chosen one. */
export function createJobOptionCharts(
  options: readonly JobOption[],
  scenario = "",
): Record<"useful" | "checkpoints", Chart | null | undefined> {
  const chosen = options.find(({ isChosen }) => isChosen);
  return {
    useful: createUsefulTimeChart(options, scenario),
    checkpoints:
      chosen?.checkpoints &&
      createCheckpointIntervalChart(
        toShareOfAllTime(chosen.checkpoints, {
          figures: { effectiveTime: { mean: chosen.job.usefulShare ?? null } },
          unavailability: chosen.unavailability,
        }),
      ),
  };
}

/** Creates the chart of `run` for a job on GPUs: a bar for each way in which it loses time. */
export function createLostTimeChart(result: RunResult, job: GpuJob): Chart | undefined {
  const { figures, unavailability, cost, scenario } = result;
  const parts = divideJobTime({ job, unavailability });
  if (!parts) return undefined;
  const getShare = (name: string): number => figures[name]?.mean ?? 0;
  const values = Object.entries({
    [PART_NAMES.waiting]: parts.waiting,
    [PART_NAMES.restarting]: parts.restarting,
    "Work lost since a checkpoint": getShare("lostTime"),
    "Pauses for checkpoints": getShare("checkpointTime"),
    ...(getShare("slowTime") > 0 && { "Slow servers": getShare("slowTime") }),
  })
    .sort(([, a], [, b]) => b - a)
    .map(([row, share]) => ({ row, share, text: formatWaitingShare(share) }));
  const { y, width } = computeChartRowLayout(values);
  const x = { field: "share", type: "quantitative", title: "Share of all time", axis: { format: "~%" } };
  return {
    title: createChartTitle(
      describeUsefulTime({ job, currency: cost.currency }),
      `Where the other ${formatPercent(1 - parts.useful, 2)} of the time on ${formatMachines(job.gpus, "GPU")} goes`,
      getScenarioTitle(scenario),
    ),
    width,
    height: { step: ROW_HEIGHT },
    layer: [
      createVegaLiteLayer(values, { type: "bar", color: PRIMARY_CHART_COLOR }, { x, y }),
      createChartRowLabelLayer(values, y, width),
    ],
  };
}
