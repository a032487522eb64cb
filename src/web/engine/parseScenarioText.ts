import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import type { ParsedValidScenario } from "../../jobs/requests/resolveScenarioDesigns.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../../scenario/parseScenario.js";

/**
 * A scenario, or one of its blocks, as editable plain data with normalized keys. An edited draft is parsed again before
 * it is used.
 */
// biome-ignore lint/suspicious/noExplicitAny: the scenario parser validates it.
export type UnvalidatedScenarioObject = Record<string, any>;

/** The style in which the command line prints to a pipe. */
export const PLAIN_TEXT_STYLE = { color: false, width: 80 };

export const parseScenarioUnvalidated = (text: string): UnvalidatedScenarioObject =>
  JSON.parse(JSON.stringify(parseAndNormalizeScenario(text, "", loadPresetCatalog()).data));

/**
 * Parses a scenario's text.
 * @throws InputError listing every problem.
 */
export const parseScenarioOrThrow = (text: string, file = "scenario.yaml"): ParsedValidScenario =>
  unwrapOrThrowInputError(parseScenario(text, file, loadPresetCatalog()));
