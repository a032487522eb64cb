import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { formatInputError, type Problem } from "../../input/diagnostics/inputProblem.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { sumBy } from "../../kernel/collections.js";
import { headline, list, paragraph, type Section } from "../../report/format/document.js";
import { buildWarningsSection } from "../../report/format/verdictBlocks.js";

/** A scenario or SLO file that passed validation. */
export interface ValidFile {
  readonly file: string;
  /** One line that begins with the file's name and says what it describes. */
  readonly description: string;
  readonly warnings: readonly ScenarioWarning[];
}

/** Builds the output of `check` for valid scenarios and SLO files, out of `total` such files. */
export function buildValidFileSections(valid: readonly ValidFile[], total: number): Section[] {
  if (valid.length === 0) return [];
  const count = sumBy(valid, ({ warnings }) => warnings.length);
  const subject =
    valid.length < total
      ? `${valid.length} of ${total} files ${valid.length === 1 ? "is" : "are"}`
      : total === 1
        ? `${valid[0]!.file} is`
        : `${total === 2 ? "Both" : `All ${total}`} files are`;
  return [
    [headline(`${subject} valid${count > 0 ? `, with ${formatCountWithNoun(count, "warning")}` : ""}.`)],
    ...valid.map(({ description, warnings }) => [
      paragraph(description, { hang: 4 }),
      ...buildWarningsSection(warnings),
    ]),
  ];
}

/** Builds the list of input errors for a Markdown report, whose readers do not see standard error. */
export const buildInputErrorSection = (problems: readonly Problem[]): Section =>
  problems.length === 0
    ? []
    : [headline(`Found ${formatCountWithNoun(problems.length, "input error")}.`), list(problems.map(formatInputError))];
