import { stringify } from "yaml";
import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { escapeControlChars } from "../../input/diagnostics/escapeControlChars.js";
import { nameSchema } from "../../input/document/nameSchema.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { OpenQuestion } from "../../results/systemReviewSchemas.js";
import { describeRole } from "../model/roles.js";
import type { ServiceNeed } from "../study/classifyServices.js";
import type { RangeEstimate } from "../study/estimateRange.js";
import { formatStake } from "./questionText.js";

const HEADING = [
  "# What hasim cannot tell from the other files. For each service, replace `unknown` with",
  "#   optional: true    if users are still served while it is down",
  "#   optional: false   if they are not",
  "# and run hasim check again. `optional` also corrects a service that is written as {}.",
];

/** Quotes a name unless YAML reads it as that text anyway. */
const quote = (name: string): string =>
  /^[a-z][\w.-]*$/i.test(name) ? stringify(name, { version: "1.1" }).trim() : JSON.stringify(name);

function describeEvidence({ service, link, isOpen }: ServiceNeed): string {
  const place = formatSourceLocation((link?.evidence ?? service).at);
  if (service.auxiliaryRole && !isOpen) return `${place} (${describeRole(service.auxiliaryRole)})`;
  return `${link?.caller ? `from ${link.caller}, ` : ""}${place} (${link?.evidence.origin ?? "no caller found"})`;
}

/**
 * Writes a hasim.yaml with a line for each service: first the open questions in their order, then the others by their
 * impact. Without answers, the file changes no result.
 * @param isOptional the answers, by service.
 * @param environment the one to record, if the user chose it.
 */
export function formatSettingsFile(
  { needs, questions, worst }: RangeEstimate,
  isOptional: ReadonlyMap<string, boolean>,
  environment?: string,
): string {
  const formatLine = (name: string, value: string, comment: string): string => {
    // A line whose name hasim.yaml cannot hold becomes a comment.
    const entry = `${nameSchema.safeParse(name).success ? "" : "# "}${quote(name)}: ${value}`;
    return `  ${escapeControlChars(`${entry.padEnd(39)}  # ${comment}`).replace(/[\r\n\u2028\u2029]/g, " ")}`;
  };
  const formatOpen = (question: OpenQuestion): string =>
    formatLine(
      question.service,
      `{optional: ${isOptional.get(question.service) ?? "unknown"}}`,
      `${formatStake(question)}; ${describeEvidence(needs.get(question.service)!)}`,
    );
  const formatSettled = (need: ServiceNeed): string => {
    const status = need.status === "unconfirmed" ? "needed if its callers are" : need.status;
    return formatLine(need.service.name, "{}", `${status}; ${describeEvidence(need)}`);
  };
  const settled = [...needs.values()]
    .filter(({ isOpen }) => !isOpen)
    .map((need) => ({ need, impact: worst.estimate?.measureService(need.service.name)?.impactPerYear ?? 0 }))
    .sort((a, b) => b.impact - a.impact);
  const lines = flattenAndDropFalsy<string>(
    HEADING,
    environment !== undefined && `env: ${quote(environment)}`,
    "services:",
    questions.map(formatOpen),
    settled.map(({ need }) => formatSettled(need)),
  );
  return `${lines.join("\n")}\n`;
}
