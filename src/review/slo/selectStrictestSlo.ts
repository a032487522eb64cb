import { formatSourceLocation, type SourceLocation } from "../../input/configFiles/configFileText.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { type Problem, quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatSloWindow, parseSloWindow } from "../../input/units/sloWindow.js";
import { ImportDiagnostics, type UnmodeledConfigItem } from "../model/configValueReader.js";
import type { SloDefinition, SloTargetAndWindow } from "./parseDefinitions.js";

/** An SLO that was read from a Sloth, Pyrra or OpenSLO file. */
export interface ImportedSlo {
  readonly name: string;
  readonly at: SourceLocation;
  /** The value for the `slo:` key of a scenario. */
  readonly slo: { readonly target: string; readonly window?: string };
  /** The SLOs that are stricter, but cannot be a target. */
  readonly omission?: UnmodeledConfigItem | undefined;
  /** Sentences that say which SLO was selected and how it was interpreted. */
  readonly notes: readonly string[];
}

/** The selected SLO, the problems with the files or the name, or the reason why there is no availability SLO. */
export type SloSelectionResult = ImportedSlo | { readonly problems: readonly Problem[] } | { readonly none: string };

const isAboutAvailability = ({ measures }: SloDefinition): boolean =>
  measures !== "latency" && measures !== "threshold";

const qualify = ({ scope, name }: SloDefinition): string => (scope === undefined ? name : `${scope}/${name}`);

/** Lists names in a sentence, with the scope where a name is not unique. */
function listNames(definitions: readonly SloDefinition[], all: readonly SloDefinition[]): string {
  const shown = definitions.slice(0, 6).map((value) => nameUniquely(value, all));
  return flattenAndDropFalsy(
    shown,
    definitions.length > shown.length && `${definitions.length - shown.length} more`,
  ).join(", ");
}

const nameUniquely = (value: SloDefinition, all: readonly SloDefinition[]): string =>
  all.some((other) => other !== value && other.name === value.name) ? qualify(value) : value.name;

/**
 * Selects one availability SLO: the strictest of those that `name` matches (an SLO, a service, or `service/slo`), or of
 * all of them.
 * @param nameOption what the caller calls the name, for messages: "--slo-name".
 */
export function selectStrictestSlo(
  all: readonly SloDefinition[],
  name: string | undefined,
  nameOption: string,
): SloSelectionResult {
  const matches = (value: SloDefinition) =>
    [value.name, value.scope, qualify(value)].some(
      (known) => known !== undefined && foldCaseAndSeparators(known) === foldCaseAndSeparators(name!),
    );
  const named = name === undefined ? all : all.filter(matches);
  if (all.length === 0) return { none: "defines no SLO" };
  if (named.length === 0) {
    const message = `${quoteValueForMessage(name)} matches no SLO. The SLOs are: ${listNames(all, all)}`;
    const suggestion = findClosestMatch(name!, [...new Set(all.map((value) => value.name))]);
    return { problems: [{ file: nameOption, path: "", message, suggestion }] };
  }
  const candidates = named.filter(isAboutAvailability);
  if (candidates.length === 0) {
    const subject = named.every(({ measures }) => measures === "latency") ? "latency" : "a threshold";
    return {
      none: `${listNames(named, all)} ${named.length > 1 ? "measure" : "measures"} ${subject}, not availability`,
    };
  }
  const notes = new ImportDiagnostics();
  const values = candidates.map((value) => value.read(notes));
  if (notes.problems.length > 0) return { problems: notes.problems.slice(0, 20) };
  const perfect = candidates.filter((_, i) => values[i]!.percent === 100);
  if (perfect.length === candidates.length) {
    const message = "100% leaves no error budget, so no system can meet it; write a lower target, such as 99.99";
    return { problems: [{ ...perfect[0]!.at, path: "objective", message }] };
  }
  const percents = values.map((value) => (value!.percent === 100 ? 0 : value!.percent));
  const best = percents.reduce((first, percent, i) => (percent > percents[first]! ? i : first), 0);
  const text = `SLOs of 100%, which no system can meet: ${listNames(perfect, all)}.`;
  const chosen = candidates[best]!;
  const { percent, window } = values[best]!;
  const others = candidates.filter((value) => value !== chosen && !perfect.includes(value));
  const skipped = named.filter((value) => !isAboutAvailability(value));
  return {
    name: nameUniquely(chosen, all),
    at: chosen.at,
    slo: { target: `${percent}%`, ...(window !== undefined && { window }) },
    omission: perfect[0] && { at: perfect[0].at, text },
    notes: flattenAndDropFalsy(
      describe(chosen, values[best]!, all),
      values[best]!.remark,
      REMARKS[chosen.measures],
      others.length > 0 && `It is the strictest SLO. Use ${nameOption} to select another: ${listNames(others, all)}.`,
      perfect.length > 0 && `Skipped ${text}`,
      skipped.length > 0 && `Skipped SLOs that do not measure availability: ${listNames(skipped, all)}.`,
    ),
  };
}

const REMARKS: Readonly<Partial<Record<SloDefinition["measures"], string>>> = {
  requests:
    "This request-based SLO is treated as time-based, which assumes that traffic is constant and requests fail only during outages.",
  slices: "Its time slices are treated as continuous time: a short outage does not cost a whole slice.",
};

function describe(
  value: SloDefinition,
  { percent, window }: SloTargetAndWindow,
  all: readonly SloDefinition[],
): string {
  const parsed = window === undefined ? undefined : parseSloWindow(window);
  const period = parsed && "value" in parsed ? ` per ${formatSloWindow(parsed.value)}` : ", no window given";
  return `${formatSourceLocation(value.at)}: ${value.format} SLO ${nameUniquely(value, all)}, ${percent}%${period}.`;
}
