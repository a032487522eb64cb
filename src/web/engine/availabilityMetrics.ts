import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { countFalseFailovers } from "../../cluster/node/falseFailovers.js";
import { estimateStackFigures } from "../../jobs/run/estimateStackFigures.js";
import type { RunRequest } from "../../jobs/run.js";
import { createRunRequest, runJob } from "../../jobs/run.js";
import { shiftEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { explainScopes, labelTargets, listScopeRows, type ScopeRow } from "../../report/assessment/assessmentText.js";
import {
  describeModeledFailures,
  dropWarningsCoveredByForecast,
  type ForecastableResult,
  formatForecastRange,
} from "../../report/forecast/phrases.js";
import { summarizeOutcome } from "../../report/shortAnswer/summarizeOutcome.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import { formatJson, toPublicJson } from "../../results/json.js";
import { type RunResult, runResultSchema } from "../../results/runResult.js";
import { type StackResult, stackResultSchema } from "../../results/serviceStackResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../study/method/solverRunOptions.js";
import { formatPreliminaryDuration } from "../formatPreliminaryDuration.js";
import { type DowntimeCause, listDowntimeCauses } from "./application/downtimeCauses.js";
import { displayAnswer, type JobAnswer } from "./jobs/jobAnswer.js";
import { parseScenarioOrThrow } from "./parseScenarioText.js";

/** The long-run metrics that the page shows. Unavailability, downtime and outages are per service. */
export interface DisplayedAvailabilityMetrics
  extends Pick<RunResult, "unavailability" | "downtimePerYear" | "outagesPerYear" | "warnings">,
    DisplayedAssessment {
  readonly services: number;
  readonly cost: Pick<StackResult["cost"], "outage">;
  /** The yearly cost beyond the infrastructure: downtime, SLA credits, lost data and a lost site. Null if downtime has no price. */
  readonly losses: StackResult["cost"]["outage"];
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
    const mean = assessment.downtimePerYear[row.scope];
    const { high } = assessment.intervals[row.scope];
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
  const request = createRunRequest(parseScenarioOrThrow(text), loadPresetCatalog());
  if (limit) return estimateMetrics(request, limit);
  const outcome = runJob(request, DEFAULT_RUN_OPTIONS, { varyDefaults: true });
  const { kind, result } = outcome;
  return {
    ...(kind === "stack" ? displayStack(result) : displayCluster(result, request.subject.scenario)),
    ...displayAssessment(result),
    warnings: dropWarningsCoveredByForecast(result),
    printed: {
      answer: {
        ...displayAnswer(outcome, []),
        command: ["run", "scenario.yaml"],
        files: [{ name: "scenario.yaml", text }],
      },
      json: formatJson({
        answer: summarizeOutcome(outcome),
        ...toPublicJson(kind === "stack" ? stackResultSchema : runResultSchema, result),
      }),
    },
  };
}

function estimateMetrics(
  { subject, ...source }: RunRequest,
  limit: Partial<SolverRunOptions>,
): DisplayedAvailabilityMetrics {
  if ("stack" in subject) {
    const figures = estimateStackFigures(subject, limit.method === "crude");
    return {
      ...displayStack(figures),
      ...displayRoughAssessment(figures.assessment, "service failures"),
      warnings: [],
    };
  }
  const { result } = runJob({ ...source, subject }, { ...DEFAULT_RUN_OPTIONS, ...limit }, { skipSlo: true });
  return {
    ...displayCluster(result, subject.scenario),
    ...displayRoughAssessment(result.assessment, describeModeledFailures(result)),
    warnings: dropWarningsCoveredByForecast(result),
  };
}

type DisplayedFigures = Omit<DisplayedAvailabilityMetrics, keyof DisplayedAssessment | "warnings">;

/** Returns the expected losses that the answer's table states, with the uncertainty of their main part. */
const estimateLosses = (
  { outage }: Pick<StackResult["cost"], "outage">,
  { annualCost, infrastructureCost }: Assessment,
): DisplayedFigures["losses"] => outage && shiftEstimate(outage, annualCost - infrastructureCost - (outage.mean ?? 0));

const displayStack = (figures: StackResult | ReturnType<typeof estimateStackFigures>): DisplayedFigures => ({
  ...figures,
  losses: estimateLosses(figures.cost, figures.assessment),
  services: 1,
  falseFailovers: 0,
  causes: listDowntimeCauses(figures),
});

const displayCluster = ({ perService, cost, assessment }: RunResult, scenario: Scenario): DisplayedFigures => ({
  ...perService,
  cost,
  losses: estimateLosses(cost, assessment),
  falseFailovers: countFalseFailovers(scenario.spec),
});
