import type { Argv } from "yargs";
import { inputProblem } from "../../api/inputProblems.js";
import { isClusterModel } from "../../cluster/model.js";
import { prismExplicit } from "../../exporters/prism/prismExplicit.js";
import { prismModel, prismProperties } from "../../exporters/prism/prismModel.js";
import { printable, printableJson } from "../../input/diagnostics/printable.js";
import { scenarioJson } from "../../report/scenarioJson.js";
import { enumerate } from "../../solvers/markov/stateSpace/enumerate.js";
import type { Question } from "../../study/answer.js";
import { askOf } from "../flags/askFlags.js";
import { type Flags, oneOf, text } from "../flags/given.js";
import { overridesOf, withScenarioFlags } from "../flags/scenarioFlags.js";
import { fileToWrite } from "../outputs/fileToWrite.js";
import { writeTogether, writeWhole } from "../outputs/write.js";
import { questionOf } from "../question.js";
import { Exit } from "../terminal/exit.js";

export const command = "export [scenario]";
export const describe = "write a scenario down for another program: a model for PRISM, its list of states, or JSON";

/** The export formats and the file extensions of each. */
const ENDINGS: Readonly<Record<string, readonly string[]>> = {
  prism: [".sm", ".prism"],
  "prism-explicit": [".tra", ""],
  json: [".json"],
};

const CHECKING = `Check a figure with PRISM (prismmodelchecker.org):
  hasim export pair.yaml --to prism --out pair.sm    writes pair.sm and pair.props
  prism pair.sm pair.props -sparse -gs -epsilon 1e-12 -maxiters 1000000
  hasim solve pair.yaml                              the same figures
Where that is refused, the list of states, any architecture:
  hasim export pair.yaml --to prism-explicit --out pair
  prism -ctmc -importmodel pair.all pair.props -sparse -gs -epsilon 1e-12 -maxiters 1000000
Rates are per hour and times in hours. Laws that are not exponential become
exponential with the same mean, as with solve; the files say which.
Without --out, prism and json are printed.`;

export const builder = (yargs: Argv): Argv =>
  withScenarioFlags(yargs)
    .option("to", { ...oneOf(Object.keys(ENDINGS)), demandOption: true, describe: "the form", group: "Output:" })
    .option("out", text("Output:", "file to write; prism-explicit writes several that begin so"))
    .option("phases", { ...text("Method:", "prism-explicit: activity=k Erlang phases or activity=match"), array: true })
    .option("max-states", text("Method:", "prism-explicit: largest chain"))
    .epilogue(CHECKING);

export async function handler(flags: Flags): Promise<number> {
  const to = String(flags.to);
  const out = outOf(to, flags);
  const question = questionOf(flags.scenario as string | undefined, overridesOf(flags));
  if (to === "json") print(scenarioJson(question.scenario, question.design.understood), out);
  else if (to === "prism") exportModel(question, out);
  else exportStates(question, out, flags);
  return Exit.DONE;
}

/**
 * Returns the output path, after checking that the files written next to it can be written too.
 * @throws InputError
 */
function outOf(to: string, flags: Flags): string | undefined {
  const { out } = flags;
  const beside = (ending: string) => fileToWrite({ ...flags, out: `${stemOf(to, String(out))}${ending}` }, "out");
  if (to === "prism-explicit" && typeof out === "string") beside(".tra");
  else fileToWrite(flags, "out", ENDINGS[to]);
  if (to !== "json" && out !== undefined) beside(".props");
  return out as string | undefined;
}

/** Returns the common prefix of the files that are written together. */
const stemOf = (to: string, out: string): string => out.replace(to === "prism" ? /\.\w+$/ : /\.tra$/, "");

function print(text: string, out: string | undefined): void {
  if (out === undefined) process.stdout.write(printableJson(text));
  else writeWhole(out, text);
}

/** Writes the PRISM model and its properties file. On standard output, the properties follow as comments. */
function exportModel({ scenario, design }: Question, out: string | undefined): void {
  const { title, horizon } = scenario;
  const text = isClusterModel(design.model)
    ? prismModel(design.model.cluster.plant, title, horizon)
    : { obstacles: ["the design brings a model of its own"] };
  if ("obstacles" in text) {
    throw inputProblem(
      "--to prism",
      `cannot be written as a model one can read: ${text.obstacles.join("; ")}`,
      "--to prism-explicit --out FILE",
    );
  }
  if (out !== undefined) {
    writeTogether([
      { file: out, text: text.model },
      { file: `${stemOf("prism", out)}.props`, text: text.properties },
    ]);
    return;
  }
  const comments = text.properties.trimEnd().split("\n");
  const remarks = comments.map((line) => (line === "" ? "" : `// ${line.replace(/^\/\/ /, "")}`)).join("\n");
  process.stdout.write(printable(`${text.model}\n${remarks}\n`));
}

function exportStates({ scenario, design }: Question, out: string | undefined, flags: Flags): void {
  if (out === undefined)
    throw inputProblem("--to prism-explicit", "is several files: say how their names begin", "--out pair");
  const { phases, "max-states": maxStates } = flags;
  const { exact } = askOf({ replications: "auto", phases, "max-states": maxStates });
  const chain = enumerate(design.model, exact);
  const base = stemOf("prism-explicit", out);
  const files = prismExplicit(chain).map(({ ending, text }) => ({ file: base + ending, text }));
  const replaced = chain.approximated.map(({ activity, kind, by }) => `The ${kind} law of ${activity} became ${by}.`);
  const properties = prismProperties(scenario.title, scenario.horizon, replaced);
  writeTogether([...files, { file: `${base}.props`, text: properties }]);
}
