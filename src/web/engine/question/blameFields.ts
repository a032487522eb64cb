// Moves the problems of a question to the fields that show their keys.
import type { DividedQuestion } from "../../../api/ask/askedQuestion.js";
import { extractInputProblems, InputError } from "../../../input/diagnostics/inputError.js";
import type { Problem } from "../../../input/diagnostics/inputProblem.js";
import { foldCaseAndSeparators as fold } from "../../../input/document/foldCaseAndSeparators.js";
import { keepDistinct } from "../../../kernel/collections.js";
import { isWithin } from "../../../scenario/question/flagsOfKeys.js";
import { type Form, toFlag } from "../../forms/field.js";
import { QUESTION_FILE, VIEWS, type View } from "../../forms/views.js";
import { divideFor, toField } from "./keys.js";
import { listShownKeys } from "./readForm.js";
import type { ShownKey } from "./settingFields.js";

/**
 * Does the job of a view.
 * @throws InputError in which each problem that has a field names that in place of its file.
 */
export function answerView<Answer>(text: string, view: View, answer: (question: DividedQuestion) => Answer): Answer {
  const question = divideFor(text, VIEWS[view].job);
  try {
    return answer(question);
  } catch (error) {
    const shown = listShownKeys(question, view);
    const problems = extractInputProblems(error).map((problem) => {
      const values = shown.findLast((one) => isCause(one, problem))?.values;
      return values ? { ...problem, file: toFlag({ name: chooseField(values, problem) }), line: undefined } : problem;
    });
    // Each design of a comparison reports a faulty key.
    throw new InputError(keepDistinct(problems, ({ file, message }) => `${file} ${message}`));
  }
}

const toName = (path: string): string =>
  fold(toField(path.replace(/\[(\d+)\]/g, ".$1")).replace(/^(defaults|platform\.settings)\.|[\\"]/g, ""));

function isCause({ key }: ShownKey, { file, path }: Problem): boolean {
  if (key.flag !== undefined && file.split(" ")[0] === `--${key.flag}`) return true;
  return (file === QUESTION_FILE || file === "--set") && isWithin(toName(path), toName(key.path));
}

/** Chooses among the fields of one key: those of a target, or the parts of a host. */
function chooseField(values: Form, { file, path }: Problem): string {
  const names = Object.keys(values).filter((name) => values[name] !== "");
  const part = names.find((name) => file === `--host ${name}`);
  const ofSite = /\bsite$/.test(path) ? names.find((name) => name.startsWith("site-")) : undefined;
  return part ?? ofSite ?? names[0] ?? Object.keys(values)[0]!;
}
