import type { DividedQuestion } from "../../../api/ask/askedQuestion.js";
import { readSizeRequest } from "../../../api/ask/askPlanning.js";
import { createInputError, extractInputProblems, InputError } from "../../../input/diagnostics/inputError.js";
import type { QuestionTables } from "../../../jobs/question/questionTables.js";
import { sizeJob } from "../../../jobs/size.js";
import { formatBillOfMaterialsCsv } from "../../../report/capacity/billOfMaterialsCsv.js";
import { toFlag } from "../../forms/field.js";
import { HOST_FIELDS } from "../../forms/jobFields.js";
import { answerView } from "../question/blameFields.js";
import { readForm } from "../question/readForm.js";
import { displayAnswer, type JobAnswer, type KindedResult, listNamedFields, reproduceView } from "./jobAnswer.js";

/** @throws InputError at each field that a load cannot do without. */
function requireLoad(question: DividedQuestion, { history }: QuestionTables): void {
  const form = readForm(question, "load");
  const missing = [...(history ? [] : ["demand"]), "capacity-per-node"].filter((name) => !form[name]);
  if (missing.length > 0)
    throw new InputError(
      missing.map((name) => ({ file: toFlag({ name }), path: "", message: "is needed", suggestion: "900/s" })),
    );
}

/** If nothing says how large a host is, asks for that in the page's terms. */
function explainUnknownHost(error: unknown, question: DividedQuestion, { inventory, quotes }: QuestionTables): unknown {
  if (!inventory || quotes) return error;
  const { cores, memory, models } = readForm(question, "inventory");
  const hasHosts = inventory.clusters.some(({ hosts }) => hosts.some(({ memoryBytes }) => memoryBytes > 0));
  const isOfOtherFlag = extractInputProblems(error).some(({ file }) => file.startsWith("--") && file !== "--host");
  if (hasHosts || models || (cores && memory) || isOfOtherFlag) return error;
  const labels = HOST_FIELDS.map(({ label }) => `“${label}”`);
  return createInputError(
    "",
    `${question.flags.scenario} does not say how large a host is. Open a file of quotes, or fill in ${labels[0]}, ${labels[1]} and ${labels[2]}.`,
  );
}

/** A load takes a quote only as its host. */
const omitQuotes = ({ history, account }: QuestionTables): QuestionTables => ({
  history,
  account: { columns: account?.columns?.filter(({ file }) => file === history?.file) },
  replacesScenario: history !== undefined,
});

function size(question: DividedQuestion, tables: QuestionTables): ReturnType<typeof sizeJob> {
  try {
    return sizeJob(readSizeRequest(question, tables));
  } catch (error) {
    throw explainUnknownHost(error, question, tables);
  }
}

/**
 * Answers as `hasim capacity` does.
 * @throws InputError
 */
export const answerPurchase = (text: string, view: "inventory" | "load", tables: QuestionTables): JobAnswer =>
  answerView(text, view, (question) => {
    if (view === "load") requireLoad(question, tables);
    const outcome = size(question, view === "load" ? omitQuotes(tables) : tables);
    const { purchase } = outcome.result;
    // The page shows the totals beside each file, but not those of one cluster.
    const omitsTotals = view === "inventory" && question.flags.cluster === undefined;
    const shown = omitsTotals ? { ...outcome, result: { ...outcome.result, read: [] } } : outcome;
    return {
      ...displayAnswer(shown as KindedResult, listNamedFields(view)),
      ...reproduceView(text, view),
      source: outcome as KindedResult,
      list: purchase && { label: "Bill of materials", name: "bill.csv", csv: formatBillOfMaterialsCsv(purchase) },
    };
  });
