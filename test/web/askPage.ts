// Does what the page does, without a browser: opens files, fills in the fields of a view, and answers.
import { answerPurchase } from "../../src/web/engine/jobs/buy.js";
import { answerComparison } from "../../src/web/engine/jobs/compare.js";
import { answerService } from "../../src/web/engine/jobs/decide.js";
import { answerPlan } from "../../src/web/engine/jobs/planTables.js";
import { chooseView, editQuestion, showQuestion } from "../../src/web/engine/question/showQuestion.js";
import type { Work } from "../../src/web/engine/tables/changeTables.js";
import { openTables } from "../../src/web/engine/tables/openTables.js";
import { readTables } from "../../src/web/engine/tables/readTables.js";
import type { Form } from "../../src/web/forms/field.js";
import { findUsedTables } from "../../src/web/forms/usedTables.js";
import { VIEWS, type View } from "../../src/web/forms/views.js";

export type Files = Readonly<Record<string, string | Uint8Array>>;

export const NO_WORK: Work = { question: "", files: [] };

export function toTableFile(name: string, content: string | Uint8Array) {
  const bytes = Buffer.from(content);
  return { id: `${name} ${bytes.toString("base64")}`, name, bytes };
}

export const dropFiles = (files: Files, view?: View, work = NO_WORK) =>
  openTables(
    work,
    Object.entries(files).map(([name, content]) => ({ file: toTableFile(name, content) })),
    view,
  );

/** Returns the question after these values were entered in a view. */
export const fillView = (view: View, form: Form, question = ""): string =>
  editQuestion(chooseView(question, view), view, form);

export async function showWork({ question, files }: Work, view: View) {
  const shown = showQuestion(question, VIEWS[view].tab);
  const used = findUsedTables(shown, files);
  return { shown, read: await readTables(used.named, used.files, shown.choices) };
}

/** Returns what the tab of a view answers for a question. */
export async function answerWork(work: Work, view: View) {
  const { shown, read } = await showWork(work, view);
  if (shown.view !== view || !read.isComplete)
    throw new Error(`no answer for ${view}: ${JSON.stringify(read.accounts)}`);
  if (view === "architectures" || view === "designs") return answerComparison(shown.text, view, "all");
  if (view === "service") return answerService(shown.text);
  return (VIEWS[view].job === "plan" ? answerPlan : answerPurchase)(shown.text, view, read.tables);
}

export async function askPage(view: View, form: Form = {}, files: Files = {}, question = "") {
  const opened = await dropFiles(files, view, { question, files: [] });
  if (opened.refused.length > 0) throw new Error(JSON.stringify(opened.refused[0].account.problems));
  return answerWork({ ...opened, question: fillView(view, form, opened.question) }, view);
}

/** Returns the question that compares these scenarios. */
export const listDesigns = (...scenarios: string[]): string =>
  `compare:\n  designs:\n${scenarios.map((text) => `    - ${text.trim().replaceAll("\n", "\n      ")}\n`).join("")}`;
