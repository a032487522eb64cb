import { escapeControlCharsDeep } from "../../../input/diagnostics/escapeControlChars.js";
import type { Message } from "../../../input/format/messages/message.js";
import type { Money } from "../../../input/units/money.js";
import { type Answer, type AnswerOpening, type Caveat, selectCaveats } from "../../../report/answer/answer.js";
import { buildComparisonAnswer } from "../../../report/answer/comparisonAnswer.js";
import { buildPlanAnswer } from "../../../report/answer/planAnswer.js";
import { buildPurchaseAnswer } from "../../../report/answer/purchaseAnswer.js";
import { buildRecoveryAnswer } from "../../../report/answer/recoveryAnswer.js";
import { buildRunAnswer } from "../../../report/answer/runAnswer.js";
import { buildStackAnswer } from "../../../report/answer/stackAnswer.js";
import { buildStackPlanAnswer } from "../../../report/answer/stackPlanAnswer.js";
import { formatCsv } from "../../../report/csv.js";
import { type Span, toPlainText } from "../../../report/format/document.js";
import { wordBlock } from "../../../report/format/wordBlocks.js";
import { renderHtmlBlocks } from "../../../report/html/renderHtmlBlocks.js";
import type { Field } from "../../forms/field.js";
import { FIELDS_OF_VIEWS, TABLE_FIELDS } from "../../forms/jobFields.js";
import { QUESTION_FILE, VIEWS, type View } from "../../forms/views.js";
import { wordForPage } from "../../forms/wordForPage.js";

const ANSWER_BUILDERS = {
  result: buildRunAnswer,
  stack: buildStackAnswer,
  comparison: buildComparisonAnswer,
  plan: buildPlanAnswer,
  stackPlan: buildStackPlanAnswer,
  recoveryPlan: buildRecoveryAnswer,
  capacity: buildPurchaseAnswer,
  inventoryCapacity: buildPurchaseAnswer,
};
type Builders = typeof ANSWER_BUILDERS;

/** A result, with the kind that selects its answer, its charts and its report. */
export type KindedResult = {
  [Kind in keyof Builders]: { readonly kind: Kind; readonly result: Parameters<Builders[Kind]>[0] };
}[keyof Builders];

/** The answer of a command up to the end of its tables, as the page shows it. */
export interface DisplayedOpening {
  readonly verdict: Span | undefined;
  readonly conclusion: readonly string[];
  /** HTML in which all text is escaped. */
  readonly tables: string;
  /** The same tables, to download. */
  readonly csv: string;
}

export interface DisplayedCaveats {
  /** The caveats that the command shows, and those that it leaves out for lack of room. */
  readonly caveats: readonly Caveat[];
  readonly otherCaveats: readonly Caveat[];
}

export interface DisplayedAnswer extends DisplayedOpening, DisplayedCaveats {
  readonly source: KindedResult;
}

/** The arguments of the command that gives a result, and the files that the page wrote for it. */
export interface Reproduction {
  readonly command: readonly string[];
  readonly files: readonly { readonly name: string; readonly text: string }[];
}

export interface JobAnswer extends DisplayedAnswer, Reproduction {
  /** For applications, what the best plan adds a year if there is no budget. */
  readonly fullCost?: Money | undefined;
  /** What the command writes with `--csv`, if that is more than the tables on display. */
  readonly list?: { readonly label: string; readonly name: string; readonly csv: string } | undefined;
}

/** Returns the command that answers a question for a view. */
export const reproduceView = (text: string, view: View): Reproduction => ({
  command: [VIEWS[view].job, QUESTION_FILE],
  files: [{ name: QUESTION_FILE, text: text || "needs: {}\n" }],
});

/** Lists the fields that the answer of a view may name. */
export const listNamedFields = (view: View): Field[] => [...FIELDS_OF_VIEWS[view], ...TABLE_FIELDS];

/** Builds the command's answer to a result, in which flags have the names of these fields. */
export function displayAnswer(source: KindedResult, fields: readonly Field[]): DisplayedAnswer {
  const build = ANSWER_BUILDERS[source.kind] as (result: KindedResult["result"]) => Answer;
  const answer = build(escapeControlCharsDeep(source.result));
  return { source, ...displayOpening(answer, fields), ...displayCaveats(answer.caveats, fields) };
}

function wordCaveat(caveat: Caveat, fields: readonly Field[]): Caveat {
  const { parts: _, ...rest } = caveat;
  return { ...rest, text: wordForPage(caveat, fields) };
}

export function displayCaveats(caveats: readonly Caveat[], fields: readonly Field[]): DisplayedCaveats {
  const shown = selectCaveats(caveats);
  const reword = (some: readonly Caveat[]) =>
    some.map((one) => wordCaveat(one, fields)).filter(({ text }) => text !== "");
  return { caveats: reword(shown), otherCaveats: reword(caveats.filter((caveat) => !shown.includes(caveat))) };
}

export function displayOpening(
  { verdict, conclusion, tables }: AnswerOpening,
  fields: readonly Field[],
): DisplayedOpening {
  const word = (message: Message): string => wordForPage(message, fields);
  const blocks = tables.flat().flatMap((block) => wordBlock(block, word));
  const rows = blocks.flatMap((block) =>
    block.kind === "table" ? [...(block.header ? [block.header] : []), ...block.rows] : [],
  );
  const width = Math.max(0, ...rows.map(({ length }) => length));
  return {
    verdict,
    conclusion: conclusion.map(word),
    tables: renderHtmlBlocks(blocks, { figures: new Map(), headingTag: "h3" }),
    csv: formatCsv(rows.map((row) => Array.from({ length: width }, (_, i) => toPlainText(row[i] ?? "")))),
  };
}
