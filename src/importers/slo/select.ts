import { nearest } from "../../input/diagnostics/nearest.js";
import { type Problem, quote } from "../../input/diagnostics/problem.js";
import { alike } from "../../input/document/keys.js";
import { said } from "../../input/format/said.js";
import { type Place, placeText } from "../../input/source/source.js";
import { formatWindow, parseWindow } from "../../input/units/window.js";
import { Notes } from "../description/notes.js";
import type { SloDefinition, SloValues } from "./definitions.js";

/** An SLO that was read from a Sloth, Pyrra or OpenSLO file. */
export interface ImportedSlo {
  readonly name: string;
  readonly at: Place;
  /** The value for the `slo:` key of a scenario. */
  readonly slo: { readonly target: string; readonly window?: string };
  /** Sentences that say which SLO was selected and how it was interpreted. */
  readonly notes: readonly string[];
}

/** The selected SLO, the problems with the files or the name, or the reason why there is no availability SLO. */
export type Selection = ImportedSlo | { readonly problems: readonly Problem[] } | { readonly none: string };

const isAboutAvailability = ({ measures }: SloDefinition): boolean =>
  measures !== "latency" && measures !== "threshold";

const qualify = ({ scope, name }: SloDefinition): string => (scope === undefined ? name : `${scope}/${name}`);

/** Lists names in a sentence, with the scope where a name is not unique. */
function listNames(some: readonly SloDefinition[], all: readonly SloDefinition[]): string {
  const shown = some.slice(0, 6).map((one) => nameUniquely(one, all));
  return said(shown, some.length > shown.length && `${some.length - shown.length} more`).join(", ");
}

const nameUniquely = (one: SloDefinition, all: readonly SloDefinition[]): string =>
  all.some((other) => other !== one && other.name === one.name) ? qualify(one) : one.name;

/**
 * Selects one availability SLO: the strictest of those that `name` matches (an SLO, a service, or `service/slo`), or of all of them.
 * @param nameOption what the caller calls the name, for messages: "--slo-name".
 */
export function selectSlo(all: readonly SloDefinition[], name: string | undefined, nameOption: string): Selection {
  const matches = (one: SloDefinition) =>
    [one.name, one.scope, qualify(one)].some((known) => known !== undefined && alike(known) === alike(name!));
  const named = name === undefined ? all : all.filter(matches);
  if (all.length === 0) return { none: "defines no SLO" };
  if (named.length === 0) {
    const message = `${quote(name)} is none of these SLOs: ${listNames(all, all)}`;
    const suggestion = nearest(name!, [...new Set(all.map((one) => one.name))]);
    return { problems: [{ file: nameOption, path: "", message, suggestion }] };
  }
  const candidates = named.filter(isAboutAvailability);
  if (candidates.length === 0) {
    const what = named.every(({ measures }) => measures === "latency") ? "latency" : "a threshold";
    return { none: `${listNames(named, all)} ${named.length > 1 ? "are" : "is"} about ${what}, not availability` };
  }
  const notes = new Notes();
  const values = candidates.map((one) => one.read(notes));
  if (notes.problems.length > 0) return { problems: notes.problems.slice(0, 20) };
  const best = values.reduce((first, one, i) => (one!.percent > values[first]!.percent ? i : first), 0);
  const [chosen, { percent, window }] = [candidates[best]!, values[best]!];
  const others = candidates.filter((one) => one !== chosen);
  const skipped = named.filter((one) => !isAboutAvailability(one));
  return {
    name: nameUniquely(chosen, all),
    at: chosen.at,
    slo: { target: `${percent}%`, ...(window !== undefined && { window }) },
    notes: said(
      describe(chosen, values[best]!, all),
      values[best]!.remark,
      REMARKS[chosen.measures],
      others.length > 0 && `It is the strictest. ${nameOption} selects another: ${listNames(others, all)}.`,
      skipped.length > 0 && `Skipped, as not about availability: ${listNames(skipped, all)}.`,
    ),
  };
}

const REMARKS: Readonly<Partial<Record<SloDefinition["measures"], string>>> = {
  requests: "This request-based SLO is treated as time-based: traffic is even, and requests fail only during outages.",
  slices: "Its time slices are treated as continuous time: a short outage does not cost a whole slice.",
};

function describe(one: SloDefinition, { percent, window }: SloValues, all: readonly SloDefinition[]): string {
  const parsed = window === undefined ? undefined : parseWindow(window);
  const period = parsed && "value" in parsed ? ` per ${formatWindow(parsed.value)}` : ", no window given";
  return `${placeText(one.at)}: ${one.format} SLO ${nameUniquely(one, all)}, ${percent}%${period}.`;
}
