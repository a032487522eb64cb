import { existsSync } from "node:fs";
import { loadCatalogue } from "../api/catalogue.js";
import { inputProblem } from "../api/inputProblems.js";
import { mentionsSloFormat } from "../importers/slo/recognize.js";
import { hasTelltaleKey, resemblesScenario } from "../scenario/recognize.js";
import { readSource } from "./files.js";
import { type Flags, textsOf } from "./flags/given.js";
import type { About } from "./imported.js";
import { readSloFile } from "./sloFiles.js";

/**
 * Checks whether a file belongs to another program, known or not, rather than being a scenario. The importers are
 * loaded only when in doubt.
 * @throws InputError if the file cannot be read.
 */
export async function isForeign(file: string): Promise<boolean> {
  const source = readSource(file);
  if (hasTelltaleKey(source.text)) return false;
  if (mentionsSloFormat(source.text)) return true;
  const { formatOf } = await import("../importers/system.js");
  return formatOf(source) !== undefined || !resemblesScenario(source.text, file, loadCatalogue());
}

/**
 * Returns the files after the first, if a command that takes one scenario is given several config files instead, or SLO
 * files next to it.
 */
export async function furtherFiles(words: readonly string[]): Promise<string[]> {
  const files = words.slice(
    0,
    [...words, "-"].findIndex((word) => word.startsWith("-")),
  );
  if (files.length < 2 || !files.every(existsSync)) return [];
  const slos = await Promise.all(files.map(readSloFile));
  const others = files.filter((_, i) => !slos[i]?.holdsOnlySlos);
  return others.length < 2 || (await Promise.all(others.map(isForeign))).every(Boolean) ? files.slice(1) : [];
}

/**
 * Imports the other programs' files on the command line, so that they read as scenarios.
 * @returns a description of each import.
 * @throws InputError
 */
export async function takeForeign(flags: Flags, about: About): Promise<string[]> {
  const understood: string[] = [];
  const scenarios = [...textsOf(flags.scenario), ...textsOf(flags.others)];
  for (const file of scenarios) {
    if (!(await isForeign(file))) continue;
    const { takeAsScenario } = await import("./imported.js");
    understood.push(`${takeAsScenario([file, ...textsOf(flags.files)], flags, about)}\n`);
  }
  const readsItself = textsOf(flags.files).length > 0 || flags.scenarios !== undefined;
  if (flags.service !== undefined && understood.length === 0 && !readsItself)
    throw inputProblem(
      "--service",
      "picks one of the services in another program's files, and there are none; leave it out",
    );
  return understood;
}
