// Decides for one service. The recommendation is judged at once, and its table and caveats follow.

import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import type { JobOutcome } from "../../../jobs/jobOutcome.js";
import type { PlanJudge } from "../../../jobs/plan/planJudge.js";
import { createDesignCache, createPlanJudge, type JudgedDesign } from "../../../jobs/plan/planJudge.js";
import { planJob, summarizePlanJob } from "../../../jobs/plan.js";
import { BoundedCache, getOrCompute } from "../../../kernel/memoize.js";
import { fillGrid } from "../../../planner/advice/map/fillGrid.js";
import type { PlanRequest } from "../../../planner/request/planRequest.js";
import { stagePlanAnswer } from "../../../report/answer/planAnswer.js";
import { yieldCaveatsSoFar } from "../../../report/answer/stagedAnswer.js";
import { type DesignOutline, outlineDesign } from "../../../report/charts/map/designOutline.js";
import { formatRecommendedScenario } from "../../../report/plan/recommendedScenario.js";
import type { PlanResult } from "../../../results/planResultSchema.js";
import type { SummarizedPlan } from "../../../results/planSummary.js";
import { withStatedDefaults } from "../../forms/defaultFields.js";
import { type Field, type Form, toArguments } from "../../forms/field.js";
import { DOWNTIME_COST, RPO, RTO, SERVICE_FIELDS } from "../../forms/jobFields.js";
import { blameSetKeys } from "./blameSetKeys.js";
import {
  type DisplayedCaveats,
  type DisplayedOpening,
  displayCaveats,
  displayOpening,
  type Reproduction,
} from "./jobAnswer.js";
import { readOverrides } from "./readOverrides.js";

/** The fields of a decision, and the scenario that they override, if there is one. */
export interface ServiceQuestion {
  readonly form: Form;
  readonly needs?: string | undefined;
}

const NEEDS_FILE = "needs.yaml";
/** The fields that a judge can change without generating its designs again. */
const JUDGED_FIELDS = SERVICE_FIELDS.filter(({ name }) =>
  [RTO.name, RPO.name, DOWNTIME_COST.name, "availability", "budget", "prices", "exchange"].includes(name),
);
const listFields = ({ form }: ServiceQuestion): Field[] => withStatedDefaults(SERVICE_FIELDS, form);

/** Every question of this worker shares it, so that no model is solved twice. */
const cache = createDesignCache();
const judges = new BoundedCache<PlanJudge>(12);
const verdicts = new BoundedCache<{ readonly chosen: NamedDesign | null }>(2000);
const summaries = new BoundedCache<SummarizedPlan>(1);
const mappedPlans = new BoundedCache<PlanResult>(2);

const toRequest = ({ form, needs }: ServiceQuestion, fields: readonly Field[]): PlanRequest => ({
  text: needs ?? "needs: {}",
  fileName: needs === undefined ? "plan" : NEEDS_FILE,
  catalog: loadPresetCatalog(),
  overrides: readOverrides(fields, form),
});

const identify = (question: ServiceQuestion, fields: readonly Field[] = listFields(question)): string =>
  JSON.stringify([question.needs, readOverrides(fields, question.form)]);

/** A design, with its name in two parts. */
export type NamedDesign = JudgedDesign & DesignOutline;

/**
 * Returns the design that `hasim plan` recommends; null if none meets the targets.
 * @throws InputError
 */
export const judgeService = (question: ServiceQuestion): { readonly chosen: NamedDesign | null } =>
  getOrCompute(verdicts, identify(question), () => {
    const builtIn = listFields(question).filter((field) => !JUDGED_FIELDS.includes(field));
    const request = toRequest(question, builtIn);
    const judge = getOrCompute(judges, identify(question, builtIn), () => createPlanJudge(request, cache));
    const chosen = blameSetKeys(request, () => judge(readOverrides(JUDGED_FIELDS, question.form)));
    return { chosen: chosen && outlineDesign(chosen) };
  });

/** A cell of the map: its design, null if there is none, or undefined while it is unknown. */
export type MapCell =
  | Pick<
      NamedDesign,
      "outline" | "details" | "name" | "choice" | "choiceName" | "infrastructure" | "currency" | "risks"
    >
  | null
  | undefined;

/**
 * Judges one more cell of the map of the RTO's stops against those of another field, and returns all that are known. The
 * page calls it until none is unknown, so that the worker is free for a slider in between.
 * @throws InputError
 */
export function extendMap({ form, needs }: ServiceQuestion, rowField: string): MapCell[][] {
  const rows = SERVICE_FIELDS.find(({ name }) => name === rowField)!.stops!;
  const columns = RTO.stops!;
  let hasJudged = false;
  return fillGrid(
    rows.length,
    columns.length,
    (row, column) => {
      const question = { needs, form: { ...form, [rowField]: rows[row], [RTO.name]: columns[column] } };
      if (!verdicts.has(identify(question))) {
        if (hasJudged) return undefined;
        hasJudged = true;
      }
      return judgeService(question).chosen;
    },
    (a, b) => a !== undefined && b !== undefined && a?.id === b?.id && a?.isCloseCall === b?.isCloseCall,
  );
}

/**
 * Plans in full, as `hasim plan --json` does.
 * @throws InputError
 */
export const planService = (question: ServiceQuestion, map?: "ifPossible"): JobOutcome<"plan", PlanResult> =>
  planJob({ kind: "plan", scenario: toRequest(question, listFields(question)) }, { map, cache });

const summarizeService = (question: ServiceQuestion): SummarizedPlan =>
  getOrCompute(summaries, identify(question), () =>
    summarizePlanJob(toRequest(question, listFields(question)), { cache }),
  );

export interface ServiceAnswer extends DisplayedOpening, Reproduction {
  /** The scenario of the recommended design; null if there is none. */
  readonly scenario: string | null;
  /** True if neither a target nor a price decides between the choices. */
  readonly dependsOnPrice: boolean;
}

/**
 * Answers as `hasim plan` does, up to the end of its table.
 * @throws InputError
 */
export function answerService(question: ServiceQuestion): ServiceAnswer {
  const plan = summarizeService(question);
  const files = question.needs === undefined ? [] : [{ name: NEEDS_FILE, text: question.needs }];
  return {
    ...displayOpening(stagePlanAnswer(plan).opening, SERVICE_FIELDS),
    command: ["plan", ...files.map(({ name }) => name), ...toArguments(listFields(question), question.form)],
    files,
    scenario: formatRecommendedScenario(plan.summary),
    dependsOnPrice: plan.summary.comparison?.dependsOnPrice === true,
  };
}

/**
 * Finds the caveats that follow that table.
 * @throws InputError
 */
export const findServiceCaveats = (question: ServiceQuestion): DisplayedCaveats =>
  displayCaveats([...yieldCaveatsSoFar(stagePlanAnswer(summarizeService(question)))].at(-1)!, SERVICE_FIELDS);

/**
 * Plans with the decision map, which the report and the chart file show.
 * @throws InputError
 */
export const planServiceWithMap = (question: ServiceQuestion): PlanResult =>
  getOrCompute(mappedPlans, identify(question), () => planService(question, "ifPossible").result);
