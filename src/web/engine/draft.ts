import { loadCatalogue } from "../../api/catalogue.js";
import { requireValid } from "../../api/inputProblems.js";
import { questionIn, stackIn, type Understood } from "../../api/question.js";
import { readDocument } from "../../scenario/document.js";
import { readScenario } from "../../scenario/readScenario.js";

/** A scenario, or a block of it, as plain data in the spelling of the schema. What is made of it is read again before it is used. */
// biome-ignore lint/suspicious/noExplicitAny: the reader of scenarios checks it.
export type Draft = Record<string, any>;

/** As the command line prints into a pipe. */
export const PLAIN = { colour: false, width: 100 };

export const draftOf = (text: string): Draft =>
  JSON.parse(JSON.stringify(readDocument(text, "", loadCatalogue()).data));

/** @throws InputProblems */
export const read = (text: string, file = "scenario.yaml"): Understood =>
  requireValid(readScenario(text, file, loadCatalogue()));

/** @throws InputProblems unless `hasim run` answers it. */
export function requireSound(asked: Understood): void {
  if (!stackIn(asked)) questionIn(asked);
}
