// The question as a file or a link has it.
import { listNamedTables } from "../../../api/namedTables.js";
import type { InputFile } from "../../../importers/tables/sheets.js";
import { omitUnreadText } from "../../../scenario/omitUnreadText.js";
import { namesTables } from "../../../scenario/question/keysAsFlags.js";
import { isExampleScenario } from "../../examples.js";
import { isExampleFile } from "../../forms/exampleTables.js";
import { findFiles, toFileName } from "../../forms/findFiles.js";
import type { TableFile } from "../../forms/tableFile.js";
import { QUESTION_FILE, TABS, type Tab } from "../../forms/views.js";
import type { Work } from "../tables/changeTables.js";
import { toInputFile } from "../tables/readFiles.js";
import { hasDesign, writeDesign } from "./design.js";
import { getValues, hasKey, isEmptyQuestion, listKeys, setKeys } from "./keys.js";
import { checkQuestion, showQuestion } from "./showQuestion.js";

/** Commands skip a key that begins with `x-`. */
const TAB_KEY = "x-tab";

function chooseTab(question: string): Tab {
  const keys = listKeys(question);
  if (hasDesign(question)) return "simulate";
  if (hasKey(keys, "tables.tiers", "needs.survive", "plan")) return "decide";
  if (hasKey(keys, "tables.inventory", "tables.load", "capacity", "service.demand", "needs.services.0.demand"))
    return "buy";
  return hasKey(keys, "compare") ? "compare" : "decide";
}

/**
 * Returns the question in a file, and the tab that it was saved from, or else the one that suits it.
 * @throws InputError
 */
export function readQuestionFile(text: string): { question: string; tab: Tab } {
  checkQuestion(text);
  const [saved] = getValues(listKeys(text), TAB_KEY);
  const question = setKeys(text, { [TAB_KEY]: undefined });
  return { question, tab: TABS.find((tab) => tab === saved) ?? chooseTab(question) };
}

/** What is on display is saved too, unless it is an example beside work of the user's, or would replace their design. */
function addShown(question: string, tab: Tab, preview: string | undefined): string {
  if (tab !== "simulate") {
    const { text, isBorrowed } = showQuestion(question, tab);
    return isBorrowed ? question : text || "needs: {}\n";
  }
  if (preview === undefined || hasDesign(question)) return question;
  if (isEmptyQuestion(question)) return preview;
  return isExampleScenario(preview)
    ? question
    : writeDesign(question, { before: preview, after: preview, preview }).question;
}

/** Writes the question, and after it the tables that exist only on the page. */
export function writeQuestionFiles({ question, files }: Work, tab: Tab, preview: string | undefined): InputFile[] {
  const shown = addShown(question, tab, preview);
  const text = chooseTab(shown) === tab ? shown : setKeys(shown, { [TAB_KEY]: tab });
  const isOnlyOnPage = (file: TableFile): boolean =>
    file.cells !== undefined || (isExampleFile(file.name) && !files.includes(file));
  const tables = listNamedTables(listKeys(text)).flatMap(({ paths }) =>
    paths.flatMap((path) => findFiles(path, files)),
  );
  return [
    { name: QUESTION_FILE, bytes: new TextEncoder().encode(text) },
    ...tables.filter(isOnlyOnPage).map(toInputFile),
  ];
}

/** Removes the comments, the folders of the tables and the name of a cluster, which the recipient then has to choose. */
export function reduceForSharing(question: string): string {
  const keys = listKeys(question);
  const paths = keys
    .filter((key) => namesTables(key) && key.values.some((path) => path !== toFileName(path)))
    .map(({ path, values }) => [path, values.map(toFileName)]);
  const cluster = hasKey(keys, "tables.cluster") && { "tables.cluster": "(choose one)" };
  return omitUnreadText(setKeys(question, { ...Object.fromEntries(paths), ...cluster }));
}
