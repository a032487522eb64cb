import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { mapOpening } from "../../input/format/messages/combineMessages.js";
import { say, toTypedText } from "../../input/format/messages/message.js";
import { groupBy } from "../../kernel/collections.js";
import { isSplitBrainCode } from "../../results/safeguardWarningCodes.js";
import { DOUBTFUL_INPUT_CODE } from "../../results/unusedInputWarnings.js";
import { PARTITION_CLIENTS_CODE } from "../../study/design/partitionClients.js";
import { REPLACED_INPUT_WARNING_CODE } from "../../study/warnings/inputWarnings.js";
import { capitalize } from "../format/labels.js";
import type { Caveat } from "./answer.js";

/** The warnings that built-in designs raise by themselves. They are facts about the design, not faults of the input. */
const DESIGN_FACTS: ReadonlyMap<string, string> = new Map([
  ["no-copy", "the data has no backup or replica, so a disk failure loses it"],
  ["async-loses", "a failover loses the latest writes, as replication is asynchronous"],
]);

/** The text of such a warning states how hasim has read the input, what it assumed where that is silent, or what the design lacks. */
const isAssumption = (code: string): boolean =>
  code.startsWith("assumed-") ||
  isSplitBrainCode(code) ||
  code === "sla-as-availability" ||
  code === REPLACED_INPUT_WARNING_CODE ||
  code === PARTITION_CLIENTS_CODE;

/** These say how hasim reads any input of their kind, so they yield to other caveats. */
const ROUTINE_ASSUMPTIONS: readonly string[] = ["assumed-outside-vote", "sla-as-availability"];

/** These are about the recovery of a whole stack, and name no service. */
const SITE_WIDE_ASSUMPTIONS: readonly string[] = [
  "assumed-backup-place",
  "assumed-link",
  "assumed-no-site-loss",
  "assumed-restore-rate",
  "assumed-staff-time",
];

/** The most warnings with one code that an answer repeats. */
const MAX_OF_A_KIND = 2;
/** Each doubt about a file can change the answer by itself. */
const MAX_DOUBTS = 16;

/** A warning, with the designs that it is about if the result has several. */
type Warning = ScenarioWarning & { readonly subject?: string };

/**
 * Turns warnings into caveats. Every kind is kept; of many of one kind, the rest are counted.
 * @param namesServices true for a stack, whose warnings begin with the names of services and so keep their own words.
 */
export function listWarningCaveats(warnings: readonly Warning[], namesServices = false): Caveat[] {
  return [...groupBy(warnings, ({ code }) => code)].flatMap(([code, same]) => {
    // Each input without an effect is a separate mistake.
    const shown = same.some(({ field }) => field)
      ? same
      : same.slice(0, code === DOUBTFUL_INPUT_CODE ? MAX_DOUBTS : MAX_OF_A_KIND);
    return shown.map(({ subject, ...message }, i): Caveat => {
      const more =
        i === shown.length - 1 && same.length > shown.length ? ` (and ${same.length - shown.length} more)` : "";
      const prefix = subject === undefined ? "" : `${subject}: `;
      if (!DESIGN_FACTS.has(code) && !isAssumption(code))
        return { ...toTypedText(say`${prefix}${message}${more}`), isEssential: true, warningCode: code };
      const fact = namesServices ? message : (DESIGN_FACTS.get(code) ?? message);
      return {
        ...toTypedText(
          say`${prefix}${prefix || (namesServices && !SITE_WIDE_ASSUMPTIONS.includes(code)) ? fact : mapOpening(fact, capitalize)}${more}.`,
        ),
        isEssential: !ROUTINE_ASSUMPTIONS.includes(code),
      };
    });
  });
}
