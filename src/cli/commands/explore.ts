import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Argv } from "yargs";
import { loadCatalogue, packageFolder } from "../../api/catalogue.js";
import { inputProblem } from "../../api/inputProblems.js";
import { questionIn, stackIn } from "../../api/question.js";
import { readDocument } from "../../scenario/document.js";
import type { Overrides } from "../../scenario/overrides.js";
import { rewritten } from "../../scenario/rewritten.js";
import { readText } from "../files.js";
import { type Flags, text } from "../flags/given.js";
import { overridesOf, withScenarioFlags } from "../flags/scenarioFlags.js";
import { fileToWrite } from "../outputs/fileToWrite.js";
import { writeWhole } from "../outputs/write.js";
import { questionOf, scenarioRead } from "../question.js";
import { Exit } from "../terminal/exit.js";

export const command = "explore [scenario]";
export const about = "stack";
export const describe = "write a page on which to play a failover, change the design and send the link";

const USUAL = "hasim.html";
/** The tag in the page that holds its initial state. */
const GIVEN = '<script type="application/json" id="given">';

export const builder = (yargs: Argv): Argv =>
  withScenarioFlags(yargs)
    .option("out", text("Output:", `write the page to this .html file: ${USUAL}`))
    .example("$0 explore", "a pair of servers to begin with")
    .example("$0 explore patroni.yml --out database.html", "your own cluster, in one file that needs no server");

/** Writes the page and prints its URL. */
export async function handler(flags: Flags): Promise<number> {
  const out = fileToWrite({ ...flags, out: flags.out ?? USUAL }, "out", [".html"])!;
  if (flags.out === undefined && isFile(out) && !readFileSync(out, "utf8").includes(GIVEN))
    throw inputProblem(out, "is there already and is no page of hasim explore, so it stays", "--out another.html");
  const scenario = scenarioText(flags.scenario as string | undefined, overridesOf(flags));
  const given = JSON.stringify(scenario === undefined ? null : { setting: { scenario } }).replaceAll("<", "\\u003c");
  const empty = readFileSync(join(packageFolder, "dist/page/hasim.html"), "utf8");
  writeWhole(
    out,
    empty.replace(`${GIVEN}null`, () => GIVEN + given),
  );
  // Nothing may follow a page that is written to a pipe.
  if (out.endsWith(".html"))
    process.stdout.write(`The page is written; open it in a browser:\n\n  ${pathToFileURL(out)}\n`);
  return Exit.DONE;
}

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/**
 * Returns the scenario file and flags merged into one text, or undefined if there are neither.
 * @throws InputError
 */
function scenarioText(file: string | undefined, overrides: Overrides): string | undefined {
  const isFlagged = Object.keys(overrides).length > 0;
  if (file !== undefined) {
    const read = scenarioRead(file, file, overrides);
    if (!stackIn(read) && !read.isForPlan && !read.scenario.drill?.alone) questionIn(read);
  } else if (isFlagged) questionOf(file, overrides);
  else return undefined;
  const text = file === undefined ? "{}" : readText(file);
  return isFlagged ? rewritten(readDocument(text, "", loadCatalogue(), overrides).data, text) : text;
}
