import { createPresetRangeVariants } from "../../api/presetRangeVariants.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { resolveDesignOrThrow, resolveStackDesignsOrThrow } from "../../jobs/requests/resolveScenarioDesigns.js";
import { explainScopes, labelTargets, listScopeRows, type ScopeRow } from "../../report/assessment/assessmentText.js";
import { formatResultsCsv } from "../../report/csv.js";
import {
  describeModeledFailures,
  dropWarningsCoveredByForecast,
  type ForecastableResult,
  formatForecastRange,
} from "../../report/forecast/phrases.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import { createJsonFormatter } from "../../results/json.js";
import { type RunResult, runResultSchema } from "../../results/runResult.js";
import { type StackResult, stackResultSchema } from "../../results/serviceStackResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { evaluateDesign } from "../../study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../study/method/solverRunOptions.js";
import { analyzeInputUncertainty } from "../../study/presetUncertaintyAnalysis.js";
import { evaluateStack } from "../../study/stack/evaluateStack.js";
import { formatPreliminaryDuration } from "../formatPreliminaryDuration.js";
import { type DowntimeCause, estimateStackFigures, listDowntimeCauses } from "./application/downtimeCauses.js";
import { displayAnswer, type JobAnswer, type KindedResult } from "./jobs/jobAnswer.js";
import { parseScenarioOrThrow } from "./parseScenarioText.js";

/** The long-run metrics that the page shows. Unavailability, downtime and outages are per service. */
export interface DisplayedAvailabilityMetrics
  extends Pick<RunResult, "unavailability" | "downtimePerYear" | "outagesPerYear" | "warnings">,
    DisplayedAssessment {
  readonly services: number;
  readonly cost: Pick<StackResult["cost"], "outage">;
  /** How often per year an active node is falsely declared dead, because it stalls or its heartbeats are lost. */
  readonly falseFailovers: number;
  /** For a stack, the services, sites and pools that its downtime comes from. */
  readonly causes?: readonly DowntimeCause[];
  /** The answer and the JSON output of `hasim run`. Rough estimates have none. */
  readonly printed?: { readonly answer: JobAnswer; readonly json: string };
}

/** An assessment, phrased as on the command line. */
interface DisplayedAssessment {
  readonly assessment: Assessment;
  readonly scopes: readonly ScopeRow[];
  /** What the wider scopes assume. */
  readonly legend: string;
  /** The heading for the verdicts in `scopes`. Absent if there are no targets, or the estimate is too rough to judge them. */
  readonly verdictLabel?: string;
}

function displayRoughAssessment(assessment: Assessment, own: string): DisplayedAssessment {
  const untargeted = { ...assessment, targets: [] };
  const scopes = listScopeRows(untargeted, own).map((row) => {
    const [mean, { high }] = [assessment.downtimePerYear[row.scope], assessment.intervals[row.scope]];
    return { ...row, downtime: formatPreliminaryDuration({ mean: mean > 0 || high === 0 ? mean : null, high }) };
  });
  return { assessment, scopes, legend: explainScopes(untargeted, undefined) };
}

function displayAssessment(result: ForecastableResult): DisplayedAssessment {
  const { assessment, forecast } = result;
  return {
    assessment,
    scopes: listScopeRows(assessment, describeModeledFailures(result)),
    legend: explainScopes(assessment, forecast && formatForecastRange(forecast)),
    ...(assessment.targets.length > 0 && { verdictLabel: labelTargets(assessment.targets) }),
  };
}

const answerRun = (source: Extract<KindedResult, { kind: "result" | "stack" }>, text: string): JobAnswer => ({
  ...displayAnswer(source, []),
  csv: formatResultsCsv([source.result]),
  command: ["run", "scenario.yaml"],
  files: [{ name: "scenario.yaml", text }],
});

export const QUICK_ESTIMATE_RUN_OPTIONS: Partial<SolverRunOptions> = {
  method: "crude",
  maxEvents: 20_000,
  mttfEvents: 1000,
};

/**
 * Evaluates a scenario as `hasim run` does or, if `limit` is given, computes a first estimate: for a stack,
 * from its fault tree, which ignores any time limit.
 * @throws InputError
 */
export function computeDisplayedMetrics(text: string, limit?: Partial<SolverRunOptions>): DisplayedAvailabilityMetrics {
  const options = { ...DEFAULT_RUN_OPTIONS, ...limit };
  const parsed = parseScenarioOrThrow(text);
  const stack = resolveStackDesignsOrThrow(parsed);
  if (stack) {
    const common = { services: 1, falseFailovers: 0 };
    if (limit) {
      const figures = estimateStackFigures(stack, limit.method === "crude");
      const displayed = displayRoughAssessment(figures.assessment, "service failures");
      return { ...figures, ...common, ...displayed, causes: listDowntimeCauses(figures), warnings: [] };
    }
    const result = evaluateStack(stack, options);
    return {
      ...result,
      ...common,
      causes: listDowntimeCauses(result),
      warnings: dropWarningsCoveredByForecast(result),
      ...displayAssessment(result),
      printed: {
        answer: answerRun({ kind: "stack", result }, text),
        json: createJsonFormatter(stackResultSchema)(result),
      },
    };
  }
  const query = resolveDesignOrThrow(parsed);
  const evaluated = evaluateDesign(query.scenario, query.design, options);
  const { perService, cost, assessment } = evaluated;
  const metrics = {
    ...perService,
    cost,
    warnings: dropWarningsCoveredByForecast(evaluated),
    falseFailovers: countFalseFailovers(query.scenario),
  };
  if (limit) return { ...metrics, ...displayRoughAssessment(assessment, describeModeledFailures(evaluated)) };
  const result = {
    ...evaluated,
    ...analyzeInputUncertainty(createPresetRangeVariants(query, parsed), evaluated, options),
  };
  return {
    ...metrics,
    ...displayAssessment(result),
    printed: {
      answer: answerRun({ kind: "result", result }, text),
      json: createJsonFormatter(runResultSchema)(result),
    },
  };
}

function countFalseFailovers({ spec }: Scenario): number {
  const suspicion = spec.network?.suspicion;
  const stall = spec.classes[0].modes.find(({ passes, recovery }) => passes && recovery === "failover");
  return (suspicion ? YEAR / (suspicion.again.mean + suspicion.heard.mean) : 0) + (stall ? YEAR / stall.life.mean : 0);
}
