// The scenario as a report or an audit record shows it.

import { omitUnreadText } from "../scenario/omitUnreadText.js";
import { getImportedSystem, readInputText } from "./inputFiles.js";

/** The files that were config files on the machine that wrote a shard. */
const importedElsewhere = new Set<string>();

export const markAsImported = (file: string): void => void importedElsewhere.add(file);

/** Checks whether `file` reads as a scenario that hasim wrote for config files. */
export const isImported = (file: string): boolean =>
  getImportedSystem(file) !== undefined || importedElsewhere.has(file);

/**
 * Reads a scenario without the user's comments. Those that hasim wrote stay, because they say where each value is from.
 * @throws InputError if it cannot be read.
 */
export const readSharedScenario = (file: string): string =>
  isImported(file) ? readInputText(file) : omitUnreadText(readInputText(file));
