import type { DrillResult, ExperimentResult } from "../../results/drill.js";
import type { Fit } from "../../results/fit.js";
import type { Result } from "../../results/result.js";
import { rowsOf } from "../../results/rows.js";
import type { StackResult } from "../../results/stack.js";
import type { Sweep } from "../../results/sweep.js";
import { rankDesigns } from "../forecast/designs.js";
import type { Chart } from "./chart.js";
import { type Compared, costChart, downtimeChart } from "./comparison.js";
import { recoveryChart } from "./drill/recoveryChart.js";
import { timelineChart } from "./drill/timelineChart.js";
import { monthsChart } from "./history.js";
import { layoutChart } from "./layout.js";
import { frontChart, type Growth, growthChart, type Plan } from "./plan.js";
import {
  causesChart,
  checkpointsChart,
  drawForecast,
  leversChart,
  outagesChart,
  siteFailoverChart,
  yearsChart,
} from "./run.js";
import { stackChart } from "./stack.js";
import { sweepChart } from "./sweep.js";

/** The charts of a result, by name. The first is the main one. */
export type Charts = ReadonlyMap<string, Chart>;

/** Creates the charts of `run` and `solve`, omitting those for which the result has no data. */
export function chartsOfResult(result: Result): Charts {
  const { insight, layout, siteFailover, checkpoints } = result;
  return charts({
    causes: causesChart(result),
    ...ofOutages(result),
    levers: insight && insight.sensitivity.length > 0 && leversChart(insight),
    layout: layout && layoutChart(result, layout),
    failover: siteFailover && siteFailoverChart(siteFailover, result.rto, layout),
    checkpoints: checkpoints && checkpointsChart(checkpoints),
    forecast: result.forecast && drawForecast(result, result.forecast),
  });
}

/** Creates the charts of `run` and `solve` for a stack of dependent services. */
export const chartsOfStack = (result: StackResult): Charts =>
  charts({
    services: stackChart(result),
    ...ofOutages(result),
    forecast: result.forecast && drawForecast(result, result.forecast),
  });

const ofOutages = (result: Result | StackResult) => ({
  outages: result.outageDuration && outagesChart(result),
  years: result.yearlyDowntime && yearsChart(result.yearlyDowntime),
});

/** Creates the charts of `compare`. The forecast chart shows the design that does best in production. */
export function chartsOfComparison(comparison: Compared): Charts {
  const [best] = rankDesigns(rowsOf(comparison));
  return charts({
    downtime: downtimeChart(comparison),
    cost: costChart(comparison),
    forecast: best && drawForecast(best, best.forecast, best.name),
  });
}

/** Creates the charts of `plan`. The sensitivity chart shows the recommended design. */
export function chartsOfPlan(plan: Plan): Charts {
  const insight = plan.recommendation?.insight;
  return charts({ front: frontChart(plan), levers: insight && insight.sensitivity.length > 0 && leversChart(insight) });
}

export const chartsOfCapacity = (growth: Growth): Charts => charts({ growth: growthChart(growth) });

export const chartsOfFit = (fit: Fit): Charts => charts({ months: monthsChart(fit) });

export const chartsOfSweep = (sweep: Sweep): Charts => charts({ sweep: sweepChart(sweep) });

/** Creates the charts of a drill on a cluster or on a platform. */
export const chartsOfDrill = (result: ExperimentResult | DrillResult): Charts =>
  charts("lanes" in result ? { timeline: timelineChart(result) } : { recovery: recoveryChart(result) });

const charts = (found: Readonly<Record<string, Chart | null | undefined | false>>): Charts =>
  new Map(Object.entries(found).filter((one): one is [string, Chart] => Boolean(one[1])));
