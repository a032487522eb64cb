import { existsSync } from "node:fs";
import { InputProblems, inputProblem, requireValid } from "../api/inputProblems.js";
import type { SloFile } from "../importers/slo/definitions.js";
import { mentionsSloFormat } from "../importers/slo/recognize.js";
import type { ImportedSlo } from "../importers/slo/select.js";
import { printable } from "../input/diagnostics/printable.js";
import { Unreadable } from "../input/source/source.js";
import { parseAvailability } from "../input/units/timeShare.js";
import { quoted } from "../report/format/groundsText.js";
import { wrapped } from "../report/format/layout.js";
import { hasTelltaleKey } from "../scenario/recognize.js";
import { readSource, STDIN } from "./files.js";
import { type Flags, textsOf } from "./flags/given.js";
import { textStyle } from "./flags/outputFlags.js";

/**
 * Reads the SLOs in a file. Returns undefined if it is not in Sloth, Pyrra or OpenSLO format, in which case the parsers
 * are not loaded.
 * @throws InputError
 */
export async function readSloFile(file: string): Promise<SloFile | undefined> {
  const source = readSource(file);
  if (!mentionsSloFormat(source.text) || hasTelltaleKey(source.text)) return undefined;
  const { findSlos } = await import("../importers/slo/definitions.js");
  try {
    return findSlos(source);
  } catch (error) {
    throw error instanceof Unreadable ? new InputProblems([error.problem]) : error;
  }
}

const PLANNING: readonly string[] = ["plan", "capacity"];

/** A command's flags after its SLO files were converted to flags, and notes on what was read from them. */
interface Resolved {
  readonly flags: Flags;
  readonly understood: readonly string[];
}

/**
 * Replaces the SLO files on a command line, given as `--slo FILE` or among its other files, with the equivalent flags.
 * The planning commands use the target as their availability objective.
 * @param known the flags of the command.
 * @throws InputError
 */
export async function resolveSloFiles(given: Flags, known: readonly string[]): Promise<Resolved> {
  const named = [...textsOf(given.scenario), ...textsOf(given.others), ...textsOf(given.files)];
  const beside = new Map<string, SloFile>();
  for (const file of given.scenario === undefined ? [] : named) {
    // A file that cannot be read is reported later, when it is read as a scenario.
    const found = existsSync(file) || file === STDIN ? await readSloFile(file) : undefined;
    if (found) beside.set(file, found);
  }
  const dedicated = [...beside.keys()].filter((file) => beside.get(file)!.holdsOnlySlos);
  const explicit = findExplicitFile(given.slo);
  const name = given["slo-name"] === undefined ? undefined : String(given["slo-name"]);
  if (name !== undefined && explicit === undefined && (beside.size === 0 || given.slo !== undefined))
    throw inputProblem("--slo-name", "selects one of the SLOs in a file; name the file with --slo, or leave this out");
  if (explicit === undefined && beside.size === 0) return { flags: given, understood: [] };

  const flags = { ...withoutFiles(given, named, dedicated), sloFiles: [...dedicated, ...textsOf(explicit)] };
  if (explicit !== undefined) {
    const found = await readSloFile(explicit);
    if (!found) throw inputProblem(explicit, "is not a Sloth, Pyrra or OpenSLO file (or give a target: --slo 99.9%)");
    const selected = await select([found], name);
    if ("none" in selected) throw inputProblem(explicit, `${selected.none}; give a target (such as --slo 99.9%)`);
    return applySlo(flags, selected);
  }
  if (dedicated.length === named.length && given.arch === undefined && known.includes("slo"))
    throw inputProblem(
      named[0]!,
      "defines SLOs but no cluster; add a scenario, config files or an architecture",
      `hasim run ${quoted(named[0]!)} --arch n+1`,
    );
  const flag = known.includes("slo") ? "slo" : PLANNING.includes(textsOf(given._)[0]!) ? "availability" : undefined;
  if (flag === undefined || given[flag] !== undefined) {
    const why = flag === undefined ? "this command has no use for an SLO" : `--${flag} takes precedence`;
    return { flags, understood: dedicated.map((file) => formatNotes([`${file}: not used, as ${why}.`])) };
  }
  const files = flag === "slo" ? [...beside.keys()] : dedicated;
  if (files.length === 0) return { flags, understood: [] };
  try {
    const selected = await select(
      files.map((file) => beside.get(file)!),
      name,
    );
    if (!("none" in selected)) return flag === "slo" ? applySlo(flags, selected) : applyAvailability(flags, selected);
    if (name !== undefined) throw inputProblem("--slo-name", `${selected.none}; choose another, or leave this out`);
    return { flags, understood: [formatNotes([`${files.join(", ")}: not used: ${selected.none}.`])] };
  } catch (error) {
    // A manifest is given for its workloads, so it stays usable even if an SLO in it is not.
    if (!(error instanceof InputProblems) || dedicated.length > 0 || name !== undefined) throw error;
    const [{ file, path, message }] = error.problems as [InputProblems["problems"][number]];
    return { flags, understood: [formatNotes([`${file}: its SLOs are not used: ${path} ${message}.`])] };
  }
}

/** Returns the file that `--slo` names, or undefined if the value is a target, valid or not. */
function findExplicitFile(value: unknown): string | undefined {
  const text = value === undefined ? "" : String(value);
  if (text === "" || "value" in parseAvailability(text)) return undefined;
  return text === STDIN || existsSync(text) || /\.(ya?ml|json)$/i.test(text) ? text : undefined;
}

/**
 * Removes files from a command's flags. `compare` keeps its extra files in `others`, every other command in `files`.
 */
function withoutFiles(flags: Flags, named: readonly string[], removed: readonly string[]): Flags {
  if (removed.length === 0) return flags;
  const [scenario, ...rest] = named.filter((file) => !removed.includes(file));
  return { ...flags, scenario, [textsOf(flags.others).length > 0 ? "others" : "files"]: rest };
}

async function select(files: readonly SloFile[], name: string | undefined): Promise<ImportedSlo | { none: string }> {
  const { selectSlo } = await import("../importers/slo/select.js");
  const definitions = files.flatMap((file) => file.definitions);
  return requireValid(selectSlo(definitions, name, "--slo-name"));
}

const applySlo = (flags: Flags, { slo, notes }: ImportedSlo): Resolved => ({
  flags: { ...flags, slo: slo.target, window: flags.window ?? slo.window, "slo-name": undefined },
  understood: [formatNotes(notes)],
});

const applyAvailability = (flags: Flags, { slo, notes }: ImportedSlo): Resolved => ({
  flags: { ...flags, availability: slo.target },
  understood: [formatNotes([notes[0]!, "It is used as the long-run availability objective."])],
});

/** Formats notes with all but the first indented, followed by a blank line. */
function formatNotes(notes: readonly string[]): string {
  const { width } = textStyle();
  return `${printable(notes.flatMap((note, i) => wrapped(i === 0 ? note : `  ${note}`, width, 2)).join("\n"))}\n\n`;
}

/**
 * Returns the output of `check` for a file that holds only SLOs, or undefined for any other file.
 * @throws InputError
 */
export async function checkSloFile(file: string): Promise<string | undefined> {
  const found = await readSloFile(file);
  if (!found?.holdsOnlySlos) return undefined;
  const selected = await select([found], undefined);
  return formatNotes("none" in selected ? [`${file}: ${selected.none}.`] : selected.notes).slice(0, -1);
}
