import { loadCatalogue } from "../api/catalogue.js";
import { inputProblem, problemsIn, requireValid } from "../api/inputProblems.js";
import { questionIn, stackIn } from "../api/question.js";
import { varied } from "../api/varied.js";
import type { InvalidInput } from "../input/diagnostics/problem.js";
import { readDocument } from "../scenario/document.js";
import type { Overrides } from "../scenario/overrides.js";
import { readScenario } from "../scenario/readScenario.js";
import type { Question } from "../study/answer.js";
import type { Varied } from "../study/inputUncertainty.js";
import type { StackQuestion } from "../study/stack/stackQuestion.js";
import { readText } from "./files.js";
import { wordsOfCall } from "./parallel/call.js";
import { printInputWarnings } from "./terminal/warn.js";

/** The scenario of a file, of flags alone, or of both. @throws InputProblems with everything that is wrong. */
function scenarioOf(file: string | undefined, overrides: Overrides) {
  if (file === undefined && overrides.architecture === undefined) {
    throw inputProblem("--arch", "say what to look at: a scenario file or an architecture", "--arch n+1");
  }
  const read = scenarioRead(file, `${overrides.architecture}`, overrides);
  if (file !== undefined) return read;
  // In whatever letters the flag had it.
  return { ...read, scenario: { ...read.scenario, title: read.scenario.architecture } };
}

/** The scenario of a file with flags over it, or of flags alone, which `name` then stands for. @throws InputProblems */
export function scenarioRead(file: string | undefined, name: string, overrides: Overrides = {}) {
  const text = file === undefined ? "{}" : readText(file);
  const read = requireValid(readScenario(text, file ?? name, loadCatalogue(), overrides));
  if (!LIST_WARNINGS.has(wordsOfCall()[0] ?? "")) printInputWarnings(read.scenario.inputWarnings);
  return read;
}

/** The commands whose results list a scenario's input warnings. The others print them to stderr. */
const LIST_WARNINGS: ReadonlySet<string> = new Set(["run", "solve", "compare", "check"]);

/** Prints the input warnings of a scenario that a command reads without `scenarioRead`. */
export function warnAboutInput(text: string, fileName: string, overrides: Overrides = {}): void {
  printInputWarnings(readDocument(text, fileName, loadCatalogue(), overrides).warnings);
}

/** Has the file an experiment? Whether it is sound is another question. */
export function hasExperiment(file: string): boolean {
  return "experiment" in documentOf(file);
}

/** The number of nodes a file says; undefined where it says none, or none that is a number. */
export function writtenNodes(file: string): number | undefined {
  const { nodes } = documentOf(file);
  return typeof nodes === "number" ? nodes : undefined;
}

/** A scenario that names its platform and has no drill is drilled on that: the fields that say so. */
export function drillOnItsPlatform(file: string): Overrides {
  const { platform, drill } = documentOf(file);
  if (drill !== undefined || typeof platform?.name !== "string") return {};
  return { "drill.platform": platform.name, "drill.settings": JSON.stringify(platform.settings ?? {}) };
}

interface Glanced {
  readonly nodes?: unknown;
  readonly drill?: unknown;
  readonly platform?: { readonly name?: unknown; readonly settings?: unknown };
}

/** What a file says, in the spelling of the schema; nothing where it cannot be read. */
function documentOf(file: string): Glanced {
  const { data } = readDocument(readText(file), file, loadCatalogue());
  return typeof data === "object" && data !== null ? data : {};
}

/** The scenario and its design. @throws InputProblems with everything that is wrong, what does not fit the design included. */
export function questionOf(file: string | undefined, overrides: Overrides): Question {
  return questionIn(scenarioOf(file, overrides));
}

/** The same, or the problems, where one of several questions may be wrong. */
export function questionOrProblems(file: string | undefined, overrides: Overrides): Question | InvalidInput {
  try {
    return questionOf(file, overrides);
  } catch (error) {
    return { problems: problemsIn(error) };
  }
}

/** The stack that a file is about, or else the cluster: as it is, and with its presets elsewhere in their ranges. @throws InputProblems */
export function stackOrCluster(file: string | undefined, overrides: Overrides): StackQuestion | Varied {
  const read = scenarioOf(file, overrides);
  return stackIn(read) ?? varied(questionIn(read), read);
}
