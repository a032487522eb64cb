import { LOST_PLACES } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { formatInteger } from "../../input/format/numbers.js";
import { camelCaseToWords, flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { readBlock, type ScenarioFields, type SectionFields } from "../../scenario/scenarioFields.js";
import { type Block, paragraph, strong } from "../format/document.js";
import { formatTargetName } from "../format/labels.js";

/** A value with more characters, such as a long schedule of downtime costs, is left to the input file. */
const MAX_VALUE_LENGTH = 110;

/** Writes a value as the user gave it, with thousands separators, and with the keys of a mapping in words. */
function formatValue(value: unknown): string {
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value !== "object" || value === null)
    return String(value).replace(/(?<![\w.,])[1-9]\d{3,14}(?![\d,])/g, (digits) => formatInteger(Number(digits)));
  if (Array.isArray(value)) return value.map(formatValue).join(", ");
  return Object.entries(value)
    .filter(([, inner]) => inner !== undefined)
    .map(([key, inner]) => `${camelCaseToWords(key)} ${formatValue(inner)}`)
    .join(", ");
}

function describeInput(label: string, value: unknown): string | false {
  if (value === undefined) return false;
  const text = formatValue(value);
  if (text.length > MAX_VALUE_LENGTH) return `${label} as in the input file`;
  return text !== "" && `${label} ${typeof value === "object" ? `(${text})` : text}`;
}

function describeSurvival(survive: unknown): string | false {
  const names = (
    String(survive ?? "")
      .toLowerCase()
      .match(/[a-z-]+/g) ?? []
  ).filter((name) => name !== "none");
  const events = names.map((name) => (LOST_PLACES.some((place) => place === name) ? `the loss of a ${name}` : name));
  return events.length > 0 && `must survive ${joinWithAnd(events)}`;
}

/**
 * Builds the paragraph that repeats the inputs on which a plan's figures depend.
 * @param asked the plan's request.
 * @param isPriced whether downtime has a cost, which a stack may state for each service.
 */
export function buildInputsParagraph(asked: ScenarioFields, isPriced: boolean): Block {
  const needs = readBlock(asked.needs);
  const read = (key: keyof ScenarioFields & keyof SectionFields<"needs">): unknown => needs[key] ?? asked[key];
  const objectives = { ...asked.objectives, ...needs.objectives };
  const inputs = flattenAndDropFalsy(
    ...Object.entries(objectives).map(([name, value]) => describeInput(formatTargetName(name), value)),
    describeInput("downtime cost", read("downtimeCost")) ||
      (isPriced ? "downtime cost set for each service" : "no downtime cost given"),
    describeInput("cost of lost data", read("dataLossCost")),
    describeInput("value of the data", read("dataValue")),
    describeInput("SLA credit", read("slaCredit")),
    describeSurvival(needs.survive),
    describeInput("data", needs.data?.size),
    describeInput("budget", needs.budget),
    describeInput("workload", needs.services),
    describeInput("sites", needs.sites),
    describeInput("environment", asked.environment),
    describeInput("constraints", needs.constraints),
  );
  return paragraph([strong("Your inputs:"), ` ${inputs.join("; ")}.`]);
}
