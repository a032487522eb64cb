// What the three subjects of `hasim capacity` share in their output.

import type { ScenarioWarning } from "../../../cluster/scenarioSection.js";
import type { ColumnUse } from "../../../importers/tables/columns.js";
import type { TerminalStyle } from "../../../report/format/renderDocument.js";
import { formatJson } from "../../../results/json.js";
import { UNJUDGED_TARGET_CODE } from "../../../results/unusedInputWarnings.js";
import type { UnjudgedTarget } from "../../../scenario/question/unjudgedTargets.js";
import type { Flags } from "../../flags/flagHelpers.js";
import { formatCommandOutput } from "../../outputs/writeFilesAndPrint.js";
import { withColumns } from "./columnDetails.js";

interface SizedResult {
  readonly columns?: readonly ColumnUse[];
  readonly warnings?: readonly ScenarioWarning[];
}

type Formatter<Result> = (result: Result, style: TerminalStyle) => string;

/** Returns the targets that `openQuestion` has set aside for `plan`. */
export const getUnjudgedTargets = (flags: Flags): readonly UnjudgedTarget[] | undefined =>
  flags.unjudgedTargets as readonly UnjudgedTarget[] | undefined;

/** Formats a result as the flags ask. The text omits the targets that are left to `plan`, because the line of unused keys names them. */
export function formatCapacityOutput<Result extends SizedResult>(
  flags: Flags,
  result: Result,
  formatAnswer: Formatter<Result>,
  formatDetails: Formatter<Result>,
): string {
  const formatText = withColumns(flags, flags.details ? formatDetails : formatAnswer);
  return formatCommandOutput(flags, result, formatJson, (escaped, style) =>
    formatText({ ...escaped, warnings: escaped.warnings?.filter(({ code }) => code !== UNJUDGED_TARGET_CODE) }, style),
  );
}
