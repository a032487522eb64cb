import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { say, toTypedText } from "../../input/format/messages/message.js";
import { getProblemMessage } from "../../input/format/messages/problemText.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** The warning code for a stated value that does less or more than its author may expect. */
export const INPUT_NOTICE_CODE = "input-notice";

/** The warning code for a value that hasim chose because the input has none. */
export const ASSUMED_INPUT_WARNING_CODE = "assumed-input";

/** The warning code for a stated value in whose place an answer uses another. */
export const REPLACED_INPUT_WARNING_CODE = "replaced-input";

/** Converts a scenario's input warnings to result warnings, each prefixed with the path of its field. */
export const listInputNotices = ({ inputWarnings = [] }: Scenario): ScenarioWarning[] =>
  inputWarnings.map((problem) => ({
    code: INPUT_NOTICE_CODE,
    ...toTypedText(say`${problem.path}: ${getProblemMessage(problem)}`),
  }));
