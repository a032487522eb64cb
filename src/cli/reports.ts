import {
  chartsOfCapacity,
  chartsOfComparison,
  chartsOfDrill,
  chartsOfPlan,
  chartsOfResult,
  chartsOfStack,
  chartsOfSweep,
} from "../report/charts/chartsOf.js";
import { comparisonReport } from "../report/comparison.js";
import { drillReport } from "../report/html/drillReport.js";
import { resultReport } from "../report/html/resultReport.js";
import { capacityReport } from "../report/plan/capacityReport.js";
import { planReport } from "../report/plan/planReport.js";
import { withSloReport } from "../report/slo.js";
import { stackReport } from "../report/stack.js";
import { sweepReport } from "../report/sweep.js";

/** The chart and report builders for each kind of result. This module is loaded only when one is requested. */
export const REPORTS = {
  result: { charts: chartsOfResult, report: withSloReport(resultReport) },
  stack: { charts: chartsOfStack, report: withSloReport(stackReport) },
  comparison: { charts: chartsOfComparison, report: withSloReport(comparisonReport) },
  plan: { charts: chartsOfPlan, report: planReport },
  drill: { charts: chartsOfDrill, report: drillReport },
  sweep: { charts: chartsOfSweep, report: withSloReport(sweepReport) },
  capacity: { charts: chartsOfCapacity, report: capacityReport },
};
