import { loadCatalogue } from "../../api/catalogue.js";
import { requireValid } from "../../api/inputProblems.js";
import { questionIn, stackIn, type Understood } from "../../api/question.js";
import { readDocument } from "../../scenario/document.js";
import { readScenario } from "../../scenario/readScenario.js";

/**
 * A scenario, or one of its blocks, as editable plain data with normalized keys. An edited draft is parsed again before
 * it is used.
 */
// biome-ignore lint/suspicious/noExplicitAny: the scenario parser validates it.
export type Draft = Record<string, any>;

/** The style in which the command line prints to a pipe. */
export const PLAIN = { colour: false, width: 100 };

export const draftOf = (text: string): Draft =>
  JSON.parse(JSON.stringify(readDocument(text, "", loadCatalogue()).data));

/**
 * Parses a scenario's text.
 * @throws InputError listing every problem.
 */
export const read = (text: string, file = "scenario.yaml"): Understood =>
  requireValid(readScenario(text, file, loadCatalogue()));

/**
 * Checks that `hasim run` can evaluate a parsed scenario.
 * @throws InputError otherwise.
 */
export function requireSound(asked: Understood): void {
  if (!stackIn(asked)) questionIn(asked);
}
