import { createPresetRangeVariants } from "../../api/presetRangeVariants.js";
import { resolveDesignOrThrow, resolveStackDesignsOrThrow } from "../../api/resolveScenarioDesigns.js";
import { escapeControlCharsDeep } from "../../input/diagnostics/escapeControlChars.js";
import { getPreferredKey } from "../../input/document/synonyms.js";
import { YEAR } from "../../input/units/timeConstants.js";
import {
  describeAtRiskTarget,
  describeLargestCauses,
  dropWarningsCoveredByForecast,
  formatClusterOnlyDowntime,
  formatForecastRange,
  formatOpsEnvironmentName,
  formatProductionDowntime,
  listAtRiskTargets,
} from "../../report/forecast/phrases.js";
import { formatTargetLabel } from "../../report/format/labels.js";
import { formatRunResultSummary } from "../../report/run/summaryText.js";
import { formatServiceStackSummary } from "../../report/serviceStackOutput.js";
import { createJsonFormatter } from "../../results/json.js";
import { type RunResult, runResultSchema } from "../../results/runResult.js";
import { type StackResult, stackResultSchema } from "../../results/serviceStackResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { evaluateDesign } from "../../study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../study/method/solverRunOptions.js";
import { analyzeInputUncertainty } from "../../study/presetUncertaintyAnalysis.js";
import { evaluateStack } from "../../study/stack/evaluateStack.js";
import { formatStackSizeSummary } from "../../study/stack/notesAndWarnings.js";
import { formatPreliminaryDuration } from "../formatPreliminaryDuration.js";
import { type DowntimeCause, estimateStackFigures, listDowntimeCauses } from "./application/downtimeCauses.js";
import {
  PLAIN_TEXT_STYLE,
  parseScenarioOrThrow,
  parseScenarioUnvalidated,
  type UnvalidatedScenarioObject,
} from "./parseScenarioText.js";

/** The long-run metrics that the page shows. Unavailability, downtime and outages are per service. */
export interface DisplayedAvailabilityMetrics
  extends Pick<RunResult, "unavailability" | "downtimePerYear" | "outagesPerYear" | "objectives" | "warnings"> {
  readonly forecast: ProductionForecastText | undefined;
  readonly name: string;
  /** The scenario's other settings, field by field, which distinguish designs with the same name. */
  readonly fields: readonly string[];
  readonly services: number;
  readonly cost: Pick<StackResult["cost"], "infrastructure" | "outage" | "currency">;
  /** How often per year an active node is falsely declared dead, because it stalls or its heartbeats are lost. */
  readonly falseFailovers: number;
  /** For a stack, the services, sites and pools that its downtime comes from. */
  readonly causes?: readonly DowntimeCause[];
  /** The text and JSON output of `hasim run`. Rough estimates have none. */
  readonly printed?: { readonly text: string; readonly json: string };
}

/** A production forecast, phrased as on the command line. Downtimes are per year and service. */
export interface ProductionForecastText {
  readonly isModeled: boolean;
  /** "cluster" or "stack". `alone` is its downtime without the environment. */
  readonly subject: string;
  readonly alone: string;
  readonly inProduction: string;
  /** The environment, the range and the largest causes. */
  readonly context: string;
  readonly risks: readonly string[];
}

function formatForecast(
  forecast: RunResult["forecast"] | null,
  subject: "cluster" | "stack",
  modeled: RunResult["downtimePerYear"],
  isRough: boolean,
): ProductionForecastText | undefined {
  if (!forecast) return undefined;
  return {
    isModeled: forecast.isModeled,
    subject,
    alone: isRough
      ? formatPreliminaryDuration(forecast.clusterDowntimePerYear > 0 ? forecast.clusterDowntimePerYear : modeled)
      : formatClusterOnlyDowntime(forecast, modeled),
    inProduction: isRough
      ? formatPreliminaryDuration(forecast.perService.downtimePerYear.mean)
      : formatProductionDowntime(forecast),
    context: `The production forecast adds the outages of a typical ${formatOpsEnvironmentName(forecast)} (90% range: ${formatForecastRange(forecast)}). Largest causes: ${describeLargestCauses(forecast, subject)}.`,
    risks: listAtRiskTargets(forecast).map(describeAtRiskTarget),
  };
}

/** Replaces the name of each target with its display label. */
const labelTargets = (objectives: RunResult["objectives"]): RunResult["objectives"] =>
  objectives.map((objective) => ({ ...objective, name: formatTargetLabel(objective.name) }));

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
  const fields = describeFields(parseScenarioUnvalidated(text)).filter((field) => !OMITTED_FIELDS.test(field));
  const stack = resolveStackDesignsOrThrow(parsed);
  if (stack) {
    const common = { name: formatStackSizeSummary(stack), fields, services: 1, falseFailovers: 0 };
    if (limit) {
      const figures = estimateStackFigures(stack, limit.method === "crude");
      const forecast = formatForecast(figures.forecast, "stack", figures.downtimePerYear, true);
      return { ...figures, ...common, forecast, causes: listDowntimeCauses(figures), objectives: [], warnings: [] };
    }
    const result = evaluateStack(stack, options);
    return {
      ...result,
      ...common,
      causes: listDowntimeCauses(result),
      warnings: dropWarningsCoveredByForecast(result),
      forecast: formatForecast(result.forecast, "stack", result.downtimePerYear, false),
      objectives: labelTargets(result.objectives),
      printed: {
        text: formatServiceStackSummary(escapeControlCharsDeep(result), PLAIN_TEXT_STYLE),
        json: createJsonFormatter(stackResultSchema)(result),
      },
    };
  }
  const query = resolveDesignOrThrow(parsed);
  const evaluated = evaluateDesign(query.scenario, query.design, options);
  const { architecture, understood, perService, cost, objectives } = evaluated;
  const name = `${architecture}: ${understood}`;
  const metrics = {
    ...perService,
    name,
    fields,
    cost,
    objectives: labelTargets(objectives),
    warnings: dropWarningsCoveredByForecast(evaluated),
    forecast: formatForecast(evaluated.forecast, "cluster", perService.downtimePerYear, limit !== undefined),
    falseFailovers: countFalseFailovers(query.scenario),
  };
  if (limit) return metrics;
  const result = {
    ...evaluated,
    ...analyzeInputUncertainty(createPresetRangeVariants(query, parsed), evaluated, options),
  };
  return {
    ...metrics,
    printed: {
      text: formatRunResultSummary(escapeControlCharsDeep(result), PLAIN_TEXT_STYLE),
      json: createJsonFormatter(runResultSchema)(result),
    },
  };
}

const OMITTED_FIELDS = /^(title|description|architecture|nodes|expect|experiment)\b/;

/**
 * Describes each field of a block, such as "failover 5s" or "detection heartbeat misses 3". A list is described by its
 * length.
 */
const describeFields = (block: UnvalidatedScenarioObject): string[] =>
  Object.entries(block).flatMap(([key, value]) => {
    const inner = Array.isArray(value) ? [value.length] : value instanceof Object ? describeFields(value) : [value];
    return inner.length > 0 ? inner.map((field) => `${getPreferredKey(key)} ${field}`) : [key];
  });

function countFalseFailovers({ spec }: Scenario): number {
  const suspicion = spec.network?.suspicion;
  const stall = spec.classes[0].modes.find(({ passes, recovery }) => passes && recovery === "failover");
  return (suspicion ? YEAR / (suspicion.again.mean + suspicion.heard.mean) : 0) + (stall ? YEAR / stall.life.mean : 0);
}
