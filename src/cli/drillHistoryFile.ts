import { escapeControlChars } from "../input/diagnostics/escapeControlChars.js";
import { createInputError } from "../input/diagnostics/inputError.js";
import { sha256Hex } from "../parallel/serializedTask.js";
import {
  type DrillHistoryEntry,
  type DrillProvenance,
  parseDrillHistory,
} from "../report/drill/auditHistoryAndJunitRecords.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import { readInputText } from "./inputFiles.js";
import { appendLineToFile } from "./outputs/atomicWrite.js";
import { resolveOutputPath } from "./outputs/outputPathResolution.js";
import { readSharedScenario } from "./sharedScenario.js";
import { readPackageVersion } from "./version.js";

/**
 * Records when a drill is run, with which version and on which scenario. Only the timestamp differs between identical
 * runs.
 */
export function createDrillProvenance(file: string | undefined, overrides: ScenarioOverrides): DrillProvenance {
  const scenarioText = file === undefined ? "{}" : readInputText(file);
  return {
    version: readPackageVersion(),
    scenarioHash: sha256Hex(scenarioText),
    overrides,
    scenarioText: file === undefined ? scenarioText : readSharedScenario(file),
    playedAt: new Date().toISOString(),
  };
}

/**
 * Checks that a drill can be appended to a history file. A damaged line is reported and left in place.
 * @throws InputError if the file is not a drill history.
 */
export function validateDrillHistoryFile(file: string): void {
  const { entries, invalid } = readHistoryFile(file);
  if (invalid === undefined) return;
  const location = `${file}:${invalid.line}:1`;
  const message = invalid.newer
    ? `uses history format ${invalid.newer}, which needs a newer version of hasim`
    : "is not a drill history entry";
  if (entries.length === 0) throw createInputError(location, `${message}; pass a new file to --history`);
  process.stderr.write(
    escapeControlChars(`${location}: ${message}. The line is kept in the file, but left out of the trend.\n`),
  );
}

/**
 * Appends a drill to a history file, safely alongside other writers. Returns all entries for the same scenario, this
 * one last.
 */
export function appendToDrillHistory(file: string, drill: DrillHistoryEntry): DrillHistoryEntry[] {
  const { entries } = readHistoryFile(file);
  appendLineToFile(file, JSON.stringify(drill));
  return [...entries.filter(({ scenario }) => scenario === drill.scenario), drill];
}

/** Reads a history file. It counts as empty if it does not exist yet or is a stream. */
function readHistoryFile(file: string): ReturnType<typeof parseDrillHistory> {
  const { stats, fd } = resolveOutputPath(file);
  return stats?.isFile() && fd === undefined ? parseDrillHistory(readInputText(file)) : { entries: [] };
}
