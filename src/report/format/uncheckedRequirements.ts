import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { type Message, say } from "../../input/format/messages/message.js";
import { listUncheckedRequirements, UNCHECKED_REQUIREMENT_CODE } from "../../results/unusedInputWarnings.js";
import { paragraph, type Section, warning } from "./document.js";

/** Advice with its warnings. */
interface Advice {
  readonly warnings: readonly ScenarioWarning[];
}

/** Says, in a sentence each, which requirements some advice has not checked. They come before its verdict. */
export const describeUncheckedRequirements = (advice: Advice): Message[] =>
  listUncheckedRequirements(advice).map((one) => say`Inconclusive: ${one}.`);

/** Builds those sentences as the opening of a text. */
export const buildUncheckedRequirementsSection = (advice: Advice): Section =>
  listUncheckedRequirements(advice).map(({ text }) => paragraph([warning("Inconclusive:"), ` ${text}.`]));

/** Lists the warnings that those sentences leave. */
export const listOtherWarnings = ({ warnings }: Advice): ScenarioWarning[] =>
  warnings.filter(({ code }) => code !== UNCHECKED_REQUIREMENT_CODE);
