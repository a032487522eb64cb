// Decides for one service. The recommendation is judged at once, and its table and caveats follow.

import type { DividedQuestion } from "../../../api/ask/askedQuestion.js";
import { readScenarioInputs } from "../../../api/ask/askPlanning.js";
import type { JobOutcome } from "../../../jobs/jobOutcome.js";
import type { PlanJudge } from "../../../jobs/plan/planJudge.js";
import { createDesignCache, createPlanJudge, type JudgedDesign } from "../../../jobs/plan/planJudge.js";
import { planJob, summarizePlanJob } from "../../../jobs/plan.js";
import { NO_TABLES } from "../../../jobs/question/questionTables.js";
import { BoundedCache, getOrCompute } from "../../../kernel/memoize.js";
import { fillGrid } from "../../../planner/advice/map/fillGrid.js";
import type { PlanRequest } from "../../../planner/request/planRequest.js";
import { stagePlanAnswer } from "../../../report/answer/planAnswer.js";
import { yieldCaveatsSoFar } from "../../../report/answer/stagedAnswer.js";
import { type DesignOutline, outlineDesign } from "../../../report/charts/map/designOutline.js";
import { formatRecommendedScenario } from "../../../report/plan/recommendedScenario.js";
import type { PlanResult } from "../../../results/planResultSchema.js";
import type { SummarizedPlan } from "../../../results/planSummary.js";
import { filterOverrides, type ScenarioOverrides } from "../../../scenario/commandLineOverrides.js";
import { parseScenarioYaml } from "../../../scenario/parseYamlWithinLimits.js";
import type { Field } from "../../forms/field.js";
import { RTO } from "../../forms/jobFields.js";
import { answerView } from "../question/blameFields.js";
import { toOverride } from "../question/fieldOverrides.js";
import { toField } from "../question/keys.js";
import { readForm } from "../question/readForm.js";
import { joinTarget } from "../question/targets.js";
import {
  type DisplayedCaveats,
  type DisplayedOpening,
  displayCaveats,
  displayOpening,
  listNamedFields,
  type Reproduction,
  reproduceView,
} from "./jobAnswer.js";

/** The fields that a judge can change without generating its designs again. */
const JUDGED = /^(objectives\.(rto|rpo|availability)|downtimeCost|needs\.budget)$/;
const FIELDS = listNamedFields("service");

/** Every question of this worker shares it, so that no model is solved twice. */
const cache = createDesignCache();
const judges = new BoundedCache<PlanJudge>(12);
const verdicts = new BoundedCache<{ readonly chosen: NamedDesign | null }>(2000);
const summaries = new BoundedCache<SummarizedPlan>(1);
const mappedPlans = new BoundedCache<PlanResult>(2);

const toRequest = (question: DividedQuestion): PlanRequest =>
  readScenarioInputs(question, NO_TABLES, question.split.text).scenario;

/** A question, divided into what its designs depend on and what they are judged by. */
interface JudgedQuestion {
  readonly request: PlanRequest;
  /** Equal for equal requests. */
  readonly key: string;
  readonly targets: ScenarioOverrides;
}

function separateTargets(question: DividedQuestion): JudgedQuestion {
  const { text, overrides = {}, ...source } = toRequest(question);
  const { read } = question.split;
  // A plan prefers a key under `needs` to the same one outside it.
  const judged = read
    .filter(({ path }) => JUDGED.test(toField(path)))
    .toSorted((a, b) => a.path.length - b.path.length);
  const others = read.filter((key) => !judged.includes(key));
  const hasNeeds = (keys: typeof read): boolean => keys.some(({ path }) => /^needs\b/.test(path));
  const added = hasNeeds(judged) && !hasNeeds(others) ? ["needs: {}"] : [];
  const built = filterOverrides(overrides, (path) => !JUDGED.test(path));
  const rest = parseScenarioYaml(text, source.fileName).omit(
    judged.map((key) => key.source),
    added,
  );
  return {
    request: { ...source, text: rest, overrides: built },
    key: JSON.stringify([others.map(({ path, yaml }) => [path, yaml]), built]),
    targets: {
      ...Object.fromEntries(judged.map(({ path, yaml }) => [toField(path), toOverride(toField(path), yaml).yaml])),
      ...filterOverrides(overrides, (path) => JUDGED.test(path)),
    },
  };
}

const identify = ({ key, targets }: JudgedQuestion): string => JSON.stringify([key, Object.entries(targets).sort()]);

const judge = (question: JudgedQuestion): { readonly chosen: NamedDesign | null } =>
  getOrCompute(verdicts, identify(question), () => {
    const { request, key, targets } = question;
    const chosen = getOrCompute(judges, key, () => createPlanJudge(request, cache))(targets);
    return { chosen: chosen && outlineDesign(chosen) };
  });

/** A design, with its name in two parts. */
export type NamedDesign = JudgedDesign & DesignOutline;

/**
 * Returns the design that `hasim plan` recommends; null if none meets the targets.
 * @throws InputError
 */
export const judgeService = (text: string): { readonly chosen: NamedDesign | null } =>
  answerView(text, "service", (question) => judge(separateTargets(question)));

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
export const extendMap = (text: string, rowField: string): MapCell[][] =>
  answerView(text, "service", (question) => fillMap(question, FIELDS.find(({ name }) => name === rowField)!));

function fillMap(divided: DividedQuestion, rowField: Field): MapCell[][] {
  const rows = rowField.stops!;
  const columns = RTO.stops!;
  const asked = separateTargets(divided);
  const form = readForm(divided, "service");
  const toTarget = ({ name, path }: Field, stop: string): ScenarioOverrides => {
    const text = /^r[tp]o$/.test(name) ? joinTarget(name, { ...form, [name]: stop }, "service") : stop;
    return { [path!]: toOverride(path!, text).yaml };
  };
  let hasJudged = false;
  return fillGrid(
    rows.length,
    columns.length,
    (row, column) => {
      const targets = { ...asked.targets, ...toTarget(rowField, rows[row]), ...toTarget(RTO, columns[column]) };
      const question = { ...asked, targets };
      if (!verdicts.has(identify(question))) {
        if (hasJudged) return undefined;
        hasJudged = true;
      }
      return judge(question).chosen;
    },
    (a, b) => a !== undefined && b !== undefined && a?.id === b?.id && a?.isCloseCall === b?.isCloseCall,
  );
}

/**
 * Plans in full, as `hasim plan --json` does.
 * @throws InputError
 */
export const planService = (text: string, map?: "ifPossible"): JobOutcome<"plan", PlanResult> =>
  answerView(text, "service", (question) => planJob({ kind: "plan", scenario: toRequest(question) }, { map, cache }));

const summarizeService = (text: string): SummarizedPlan =>
  getOrCompute(summaries, text, () =>
    answerView(text, "service", (question) => summarizePlanJob(toRequest(question), { cache })),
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
export function answerService(text: string): ServiceAnswer {
  const plan = summarizeService(text);
  return {
    ...displayOpening(stagePlanAnswer(plan).opening, FIELDS),
    ...reproduceView(text, "service"),
    scenario: formatRecommendedScenario(plan.summary),
    dependsOnPrice: plan.summary.comparison?.dependsOnPrice === true,
  };
}

/**
 * Finds the caveats that follow that table.
 * @throws InputError
 */
export const findServiceCaveats = (text: string): DisplayedCaveats =>
  displayCaveats([...yieldCaveatsSoFar(stagePlanAnswer(summarizeService(text)))].at(-1)!, FIELDS);

/**
 * Plans with the decision map, which the report and the chart file show.
 * @throws InputError
 */
export const planServiceWithMap = (text: string): PlanResult =>
  getOrCompute(mappedPlans, text, () => planService(text, "ifPossible").result);
