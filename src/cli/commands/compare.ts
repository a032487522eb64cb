import type { Argv } from "yargs";
import { eachAwaited, InputProblems, inputProblem } from "../../api/inputProblems.js";
import { briefCompare, compareText } from "../../report/comparison.js";
import { resultCsv } from "../../report/csv.js";
import { withSloText } from "../../report/slo.js";
import { compareSchema } from "../../results/comparison.js";
import { inJson } from "../../results/json.js";
import { willDo } from "../../results/rows.js";
import type { Overrides } from "../../scenario/overrides.js";
import type { Question } from "../../study/answer.js";
import { compare } from "../../study/compare/compare.js";
import type { SameWork } from "../../study/compare/purchases.js";
import { forSameWork } from "../../study/compare/sameWork.js";
import { askOf, withAskFlags } from "../flags/askFlags.js";
import { type Flags, textsOf } from "../flags/given.js";
import { withOutputFlags } from "../flags/outputFlags.js";
import { overridesOf, withScenarioFlags } from "../flags/scenarioFlags.js";
import { withSloFlags } from "../flags/sloFlags.js";
import { conclude, told } from "../outputs/conclude.js";
import { fileToWrite } from "../outputs/fileToWrite.js";
import { writeWhole } from "../outputs/write.js";
import { picturesAsked, writePictures } from "../pictures.js";
import { questionOf, questionOrProblems, writtenNodes } from "../question.js";
import { Exit } from "../terminal/exit.js";
import { endProgress } from "../terminal/progress.js";

export const command = "compare [scenario] [others..]";
export const isLong = true;
export const describe = "several architectures, or several scenarios, on the same failures";

export const builder = (yargs: Argv): Argv =>
  withOutputFlags(withAskFlags(withSloFlags(withScenarioFlags(yargs))), ["downtime", "cost", "forecast"])
    .positional("others", { type: "string", array: true, describe: "more scenario files" })
    .example("$0 compare --arch active-passive,n+1", "two architectures, each with its own number of nodes")
    .example("$0 compare a.yaml b.yaml --chart both.svg", "two scenarios, with a chart");

export const asked = (flags: Flags) =>
  eachAwaited(
    () => fieldOf(flags),
    () => askOf(flags),
    () => fileToWrite(flags, "csv", [".csv"]),
    () => picturesAsked(flags),
  );

/** Compares the designs and reports which differences are statistically significant. */
export async function handler(flags: Flags): Promise<number> {
  const [{ contenders, work }, ask, csv, pictures] = await asked(flags);
  const comparison = compare(contenders, ask, work);
  endProgress();
  const origin = { scenarios: filesOf(flags) };
  await conclude(
    [
      csv && (() => writeWhole(csv, resultCsv(comparison.results))),
      () => writePictures(pictures, "comparison", comparison, origin),
    ],
    () => told(flags, comparison, inJson(compareSchema), withSloText(flags.details ? compareText : briefCompare)),
  );
  return comparison.results.every(willDo) ? Exit.DONE : Exit.MISSED;
}

/** Lists the scenario files on the command line. */
const filesOf = (flags: Flags): string[] => [...textsOf(flags.scenario), ...textsOf(flags.others)];

/**
 * Reads the designs to compare and, if they are sized to match, their common workload.
 * @throws InputError
 */
function fieldOf(flags: Flags): { contenders: readonly Question[]; work?: SameWork } {
  const overrides = overridesOf(flags);
  const files = filesOf(flags);
  const names = overrides.architecture?.split(",").map((name) => name.trim());
  if (names === undefined || names.length === 1 || files.length > 1)
    return { contenders: eachAsItIs(files, names, overrides) };
  const [file] = files;
  const { nodes, architecture: _, ...others } = overrides;
  const field = forSameWork(names, nodes ?? nodesIn(file), (own) => questionOrProblems(file, { ...others, ...own }));
  if ("problems" in field) throw new InputProblems(field.problems);
  return field;
}

/** Returns the node count in a scenario file, or undefined if there is no file or no count. */
function nodesIn(file: string | undefined): string | undefined {
  const written = file === undefined ? undefined : writtenNodes(file);
  return written === undefined ? undefined : String(written);
}

function eachAsItIs(files: readonly string[], names: readonly string[] | undefined, overrides: Overrides): Question[] {
  const contenders = names
    ? names.flatMap((architecture) =>
        (files.length === 0 ? [undefined] : files).map((file) => questionOf(file, { ...overrides, architecture })),
      )
    : files.map((file) => questionOf(file, overrides));
  if (contenders.length > 1) return contenders;
  throw inputProblem("compare", "needs at least two designs", "--arch active-passive,n+1, or two scenario files");
}
