// Opens whatever is chosen, dropped or pasted: a question with its tables, tables alone, or config files.
import type { InputFile } from "../../importers/tables/sheets.js";
import { activeTab } from "./activeTab.js";
import { enqueueAction, quickCallEngineWorker } from "./changeQueue.js";
import { addConfigFiles } from "./configFilesState.js";
import { loadFiles } from "./loadFiles.js";
import { replacePage } from "./pageState.js";
import { getWork, openFiles } from "./question.js";
import { changeTables, commitTables, toOffers, unloadedTables } from "./tables.js";

const TABLE_FILE = /\.(?:xls[xm]?|csv|tsv|md)$/i;

/** Whether a scenario is more than a design. */
const isQuestion = (text: string): boolean =>
  /^(tables|purchase|run|compare|plan|capacity|simulation|zones|regions|sites: \d|needs|x-tab)\b/m.test(text);

/** Returns the one scenario among files. In Simulate, a design by itself only takes the place of the one there. */
async function findQuestion(files: readonly InputFile[]): Promise<{ file: InputFile; text: string } | undefined> {
  const candidates = files.filter(({ name }) => /\.(?:ya?ml|json)$/i.test(name));
  const texts = await Promise.all(candidates.map((file) => quickCallEngineWorker.call("readScenarioFile", file)));
  const found = candidates.flatMap((file, i) => (texts[i] === undefined ? [] : { file, text: texts[i] }));
  if (found.length !== 1) return undefined;
  const hasTables = files.some(({ name }) => TABLE_FILE.test(name));
  return hasTables || activeTab.value !== "simulate" || isQuestion(found[0]!.text) ? found[0] : undefined;
}

export const openAnyFiles = (files: readonly File[]): Promise<void> =>
  enqueueAction(async () => {
    const { loaded, problems } = await loadFiles(files);
    const found = await findQuestion(loaded);
    const takesTables = ["decide", "buy"].includes(activeTab.value) || files.every(({ name }) => TABLE_FILE.test(name));
    if (found) {
      const offered = toOffers(loaded.filter((file) => file !== found.file));
      await replacePage({ question: { text: found.text }, files: openFiles.value, offered });
    } else if (takesTables) await changeTables(() => commitTables(getWork(), toOffers(loaded)));
    else {
      activeTab.value = "simulate";
      // It queues changes of its own.
      return void addConfigFiles(loaded, problems);
    }
    unloadedTables.value = problems;
  });
