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

/**
 * Reads a scenario from a file, from flags alone, or from both.
 * @throws InputError listing every problem.
 */
function scenarioOf(file: string | undefined, overrides: Overrides) {
  if (file === undefined && overrides.architecture === undefined) {
    throw inputProblem("--arch", "say what to look at: a scenario file or an architecture", "--arch n+1");
  }
  const read = scenarioRead(file, `${overrides.architecture}`, overrides);
  if (file !== undefined) return read;
  // Use the architecture's canonical spelling as the title, however the flag spelled it.
  return { ...read, scenario: { ...read.scenario, title: read.scenario.architecture } };
}

/**
 * Reads a scenario file with flags applied over it or, without a file, a scenario of flags alone that messages call
 * `name`.
 * @throws InputError
 */
export function scenarioRead(file: string | undefined, name: string, overrides: Overrides = {}) {
  const text = file === undefined ? "{}" : readText(file);
  const read = requireValid(readScenario(text, file ?? name, loadCatalogue(), overrides));
  if (!LIST_WARNINGS.has(wordsOfCall()[0] ?? "")) printInputWarnings(read.scenario.inputWarnings);
  return read;
}

/** The commands whose results list a scenario's input warnings. The others print them to stderr. */
const LIST_WARNINGS: ReadonlySet<string> = new Set(["run", "solve", "compare", "check"]);

/** Prints the input warnings of a scenario that a command reads without `readScenarioWithFlags`. */
export function warnAboutInput(text: string, fileName: string, overrides: Overrides = {}): void {
  printInputWarnings(readDocument(text, fileName, loadCatalogue(), overrides).warnings);
}

/** Checks whether a scenario file has an `experiment` section, without validating it. */
export function hasExperiment(file: string): boolean {
  return "experiment" in documentOf(file);
}

/** Returns the node count in a scenario file, or undefined if it is missing or not a number. */
export function writtenNodes(file: string): number | undefined {
  const { nodes } = documentOf(file);
  return typeof nodes === "number" ? nodes : undefined;
}

/** Returns the overrides that drill a scenario on its own platform, if it names one and has no `drill` section. */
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

/** Returns a file's unvalidated contents with normalized keys, or an empty object if it cannot be parsed. */
function documentOf(file: string): Glanced {
  const { data } = readDocument(readText(file), file, loadCatalogue());
  return typeof data === "object" && data !== null ? data : {};
}

/**
 * Reads a scenario and resolves its design.
 * @throws InputError listing every problem, including settings that do not fit the design.
 */
export function questionOf(file: string | undefined, overrides: Overrides): Question {
  return questionIn(scenarioOf(file, overrides));
}

/**
 * Reads a scenario and resolves its design, returning any problems instead of throwing. Use it when one of several
 * queries may be invalid.
 */
export function questionOrProblems(file: string | undefined, overrides: Overrides): Question | InvalidInput {
  try {
    return questionOf(file, overrides);
  } catch (error) {
    return { problems: problemsIn(error) };
  }
}

/**
 * Reads the stack that a scenario describes or, for a single cluster, its query with the preset variations.
 * @throws InputError
 */
export function stackOrCluster(file: string | undefined, overrides: Overrides): StackQuestion | Varied {
  const read = scenarioOf(file, overrides);
  return stackIn(read) ?? varied(questionIn(read), read);
}
