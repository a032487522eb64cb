import type { DividedQuestion } from "../../../api/ask/askedQuestion.js";
import { readInventoryInputs, readScenarioInputs } from "../../../api/ask/askPlanning.js";
import { unwrapOrThrowInputError } from "../../../input/diagnostics/inputError.js";
import { createDesignCache } from "../../../jobs/plan/planJudge.js";
import { planJob } from "../../../jobs/plan.js";
import { asksForSiteRecovery, chooseScenarioPlan, planInventoryInputs } from "../../../jobs/question/planInputs.js";
import type { QuestionTables } from "../../../jobs/question/questionTables.js";
import { sumBy } from "../../../kernel/collections.js";
import { formatApplicationsCsv } from "../../../report/portfolio/applicationsCsv.js";
import { hasPortfolio } from "../../../report/portfolio/portfolioSentences.js";
import { formatRunbookCsv } from "../../../report/recoveryPlan/runbookCsv.js";
import type { View } from "../../forms/views.js";
import { answerView } from "../question/blameFields.js";
import { displayAnswer, type JobAnswer, type KindedResult, listNamedFields, reproduceView } from "./jobAnswer.js";

/** It keeps what does not depend on the budget. */
const cache = createDesignCache();

/** The keys that the job takes as flags leave gaps, whose length would make each budget another question. */
const omitGaps = (text: string): string => text.replace(/ +$/gm, "").replace(/^\n/gm, "");

function plan(question: DividedQuestion, tables: QuestionTables): KindedResult {
  const { flags, split } = question;
  if (!tables.inventory) {
    const inputs = readScenarioInputs(question, tables, omitGaps(split.text));
    return planJob({ ...inputs, kind: chooseScenarioPlan(inputs, flags).kind }, { cache });
  }
  const inputs = readInventoryInputs(question, tables);
  return asksForSiteRecovery(flags)
    ? planJob({ ...inputs, kind: "recoveryPlan" })
    : unwrapOrThrowInputError(planInventoryInputs(inputs, flags));
}

function listRows(source: KindedResult, view: View): JobAnswer["list"] {
  if (source.kind !== "recoveryPlan") return undefined;
  const { disasterRecovery: recovery } = source.result;
  return view === "applications" && hasPortfolio(recovery)
    ? { label: "All figures", name: "plan.csv", csv: formatApplicationsCsv(recovery) }
    : { label: "Runbook", name: "runbook.csv", csv: formatRunbookCsv(recovery) };
}

/** The steps below the line of a budget lead on to the best plan without one. */
function findFullCost(source: KindedResult): JobAnswer["fullCost"] {
  const recovery = source.kind === "recoveryPlan" ? source.result.disasterRecovery : undefined;
  if (!recovery || !hasPortfolio(recovery)) return undefined;
  return { amount: sumBy(recovery.portfolio.steps, ({ costPerYear }) => costPerYear), currency: recovery.currency };
}

/**
 * Answers as `hasim plan` does for applications, a site or a stack.
 * @throws InputError
 */
export const answerPlan = (text: string, view: View, tables: QuestionTables): JobAnswer =>
  answerView(text, view, (question) => {
    const source = plan(question, tables);
    return {
      ...displayAnswer(source, listNamedFields(view)),
      ...reproduceView(text, view),
      list: listRows(source, view),
      fullCost: findFullCost(source),
    };
  });
